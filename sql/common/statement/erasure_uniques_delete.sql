-- Deletes a unique text that no job has any more.
-- ?1 text
DELETE FROM ${job_uniques_table}
 WHERE unique_text = ?1::text
   AND NOT EXISTS (SELECT 1 FROM ${job_details_table} AS d WHERE d.unique_text = ?1::text)
