-- Deletes a unique text that no job has any more.
-- ?1 text
DELETE FROM ${job_uniques_table}
 WHERE unique_text = ?1::text
   AND NOT EXISTS (SELECT 1 FROM ${jobs_table} AS j WHERE j.unique_text = ?1::text)
