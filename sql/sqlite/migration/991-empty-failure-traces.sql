-- Empty the old table of stack traces.
-- statement: convert
-- DROP TABLE would keep a journal of all its pages in memory.
DELETE FROM ${failure_traces_table}
