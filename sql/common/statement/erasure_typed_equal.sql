-- Like erasure_typed.sql, but an index on the subject's column can serve it.
-- ?1 subject, of the column's type
SELECT event_id FROM ${outbox_table} AS events WHERE ordering_key = ?1
