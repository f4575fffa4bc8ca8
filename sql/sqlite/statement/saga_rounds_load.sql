-- The rounds of some instances.
-- ?1 instance ids
-- Gives: index of the id in the array (from 0) and the row.
SELECT wanted.key, r.message_id, r.step_name, r.version, r.state,
       r.unanswered, r.snoozed, r.message_json, r.metadata_json, r.outcome,
       r.result_json, r.problem, r.resolved_at
  FROM json_each(?1) AS wanted
 CROSS JOIN ${saga_rounds_table} AS r
 WHERE r.instance_id = wanted.value
