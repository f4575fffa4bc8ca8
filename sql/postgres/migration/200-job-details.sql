-- statement: convert
-- The range on both tables keeps any plan from reading all jobs for each page.
UPDATE ${jobs_table} AS j
   SET priority = coalesce(d.priority, 0), unique_text = d.unique_text,
       gave_up = CASE WHEN j.status IN ('failing', 'running') THEN d.gave_up END,
       hook_tries = coalesce(d.hook_tries, 0), errors = d.errors
  FROM ${job_details_table} AS d
 WHERE j.id = d.job_id AND d.job_id > ?1::uuid AND d.job_id <= ?2::uuid
   AND j.id > ?1::uuid AND j.id <= ?2::uuid
