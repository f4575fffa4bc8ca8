-- The rounds of some instances.
-- ?1 instance ids
-- Gives: index of the id in the array (from 0) and the row.
SELECT wanted.n - 1, r.message_id, r.step_name, r.version, r.state,
       r.unanswered, r.snoozed, r.message_json, r.metadata_json, r.outcome,
       r.result_json, r.problem, r.resolved_at
  FROM unnest(?1::text[]) WITH ORDINALITY AS wanted (id, n)
 CROSS JOIN LATERAL (
       SELECT i.* FROM ${saga_rounds_table} AS i
        WHERE i.instance_id = wanted.id::uuid
       OFFSET 0) AS r
