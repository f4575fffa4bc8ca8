-- The typed events of a subject. A subquery of the type's table replaces the
-- outbox table, and names the subject's column ordering_key.
-- ?1 subject
SELECT event_id FROM ${outbox_table} AS events
 WHERE @as_text(ordering_key) = ?1::text
