-- The jobs of a listener that wait without using an attempt, and one of their errors.
-- ?1 listener  ?2 the pattern of the error
SELECT count(*), min(last_error) FROM ${jobs_table}
 WHERE listener = ?1::text AND status = 'delayed' AND last_error LIKE ?2::text
