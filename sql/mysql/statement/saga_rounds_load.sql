-- The rounds of some instances.
-- ?1 instance ids
-- Gives: index of the id in the array (from 0) and the row.
SELECT wanted.place - 1, r.message_id, r.step_name, r.version, r.state,
       r.unanswered, r.snoozed, r.message_json, r.metadata_json, r.outcome,
       r.result_json, r.problem, r.resolved_at
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           place FOR ORDINALITY,
           id @uuid_column PATH '$')) AS wanted
  STRAIGHT_JOIN ${saga_rounds_table} AS r ON r.instance_id = wanted.id
