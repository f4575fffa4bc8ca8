-- Delete the switch for the ids of new jobs.
-- statement: convert
DELETE FROM ${state_table} WHERE kind = 'job-route' AND name = ''
