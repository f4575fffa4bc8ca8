-- The number of requests that are not done.
SELECT count(*) FROM ${erasures_table} WHERE state <> 'done'
