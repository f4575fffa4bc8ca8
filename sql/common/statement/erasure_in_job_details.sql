-- The past errors of jobs that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids  ?3 ids of events
SELECT @as_text(d.job_id), j.listener, CASE WHEN j.status <> 'done' THEN 0 ELSE 1 END,
       @as_text(j.event_id), d.gave_up, d.errors, d.unique_text
  FROM ${job_details_table} AS d
  LEFT JOIN ${jobs_table} AS j ON j.id = d.job_id
 WHERE @in_list(d.job_id, ?2, uuid)
    OR @holds(d.gave_up, ?1)
    OR @holds(d.errors, ?1)
    OR @holds(d.unique_text, ?1)
    OR @in_list(j.event_id, ?3, uuid)
