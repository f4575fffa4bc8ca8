-- statement: convert
UPDATE ${job_details_table} AS d
  STRAIGHT_JOIN ${jobs_table} AS j ON j.id = d.job_id
   SET j.priority = coalesce(d.priority, 0), j.unique_text = d.unique_text,
       j.gave_up = CASE WHEN j.status IN ('failing', 'running') THEN d.gave_up END,
       j.hook_tries = coalesce(d.hook_tries, 0), j.errors = d.errors
 WHERE d.job_id > ?1 AND d.job_id <= ?2
