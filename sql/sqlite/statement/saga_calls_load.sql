-- saga_rounds_load with the status and due time of each call's job. One
-- statement reads both, because a claim or an outcome changes both.
-- ?1 instance ids
SELECT wanted.key, r.message_id, r.step_name, r.version, r.state,
       r.unanswered, r.snoozed, r.message_json, r.metadata_json, r.outcome,
       r.result_json, r.problem, r.resolved_at, j.status, j.due_at
  FROM json_each(?1) AS wanted
 CROSS JOIN ${saga_rounds_table} AS r
  LEFT JOIN ${jobs_table} AS j ON j.id = r.message_id
 WHERE r.instance_id = wanted.value
