-- saga_rounds_load with the status and due time of each call's job. One
-- statement reads both, because a claim or an outcome changes both.
-- ?1 instance ids
SELECT wanted.n - 1, r.message_id, r.step_name, r.version, r.state,
       r.unanswered, r.snoozed, r.message_json, r.metadata_json, r.outcome,
       r.result_json, r.problem, r.resolved_at, j.status, j.due_at
  FROM unnest(?1::text[]) WITH ORDINALITY AS wanted (id, n)
 CROSS JOIN LATERAL (
       SELECT i.* FROM ${saga_rounds_table} AS i
        WHERE i.instance_id = wanted.id::uuid
       OFFSET 0) AS r
  LEFT JOIN LATERAL (
       SELECT i.status, i.due_at FROM ${jobs_table} AS i
        WHERE i.id = r.message_id
       OFFSET 0) AS j ON true
