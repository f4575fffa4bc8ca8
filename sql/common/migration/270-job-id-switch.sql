-- Delete the rosters of job handlers, and the switch for the ids of new jobs.
-- statement: convert
DELETE FROM ${state_table} WHERE kind = 'job-listener' OR (kind = 'job-route' AND name = '')
