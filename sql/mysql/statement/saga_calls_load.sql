-- saga_rounds_load with the status and due time of each call's job. One
-- statement reads both, because a claim or an outcome changes both.
-- ?1 instance ids
SELECT wanted.place - 1, r.message_id, r.step_name, r.version, r.state,
       r.unanswered, r.snoozed, r.message_json, r.metadata_json, r.outcome,
       r.result_json, r.problem, r.resolved_at, j.status, j.due_at
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           place FOR ORDINALITY,
           id @uuid_column PATH '$')) AS wanted
  STRAIGHT_JOIN ${saga_rounds_table} AS r ON r.instance_id = wanted.id
  LEFT JOIN ${jobs_table} AS j ON j.id = r.message_id
