-- The number of requests that have left data in a table kept for a rollback.
-- ?1 the line of that table in `copies`
SELECT count(*) FROM ${erasures_table}
 WHERE state <> 'done' AND @contains(copies, ?1)
