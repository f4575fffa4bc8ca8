-- Empty the old table of job details.
-- statement: convert
-- DROP TABLE would keep a journal of all its pages in memory.
DELETE FROM ${job_details_table}
