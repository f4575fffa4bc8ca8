-- Move the details of jobs into their rows.
-- key: uuid
-- statement: page
SELECT job_id FROM ${job_details_table} WHERE job_id > ?1::uuid ORDER BY job_id LIMIT ?2::bigint
-- statement: convert
-- gave_up was ignored unless the job waited for on_failed or ran it.
UPDATE ${jobs_table}
   SET (priority, unique_text, gave_up, hook_tries, errors) = (
       SELECT coalesce(d.priority, 0), d.unique_text,
              CASE WHEN ${jobs_table}.status IN ('failing', 'running') THEN d.gave_up END,
              coalesce(d.hook_tries, 0), d.errors
         FROM ${job_details_table} AS d WHERE d.job_id = ${jobs_table}.id)
 WHERE id IN (SELECT p.job_id FROM ${job_details_table} AS p
               WHERE p.job_id > ?1::uuid AND p.job_id <= ?2::uuid)
