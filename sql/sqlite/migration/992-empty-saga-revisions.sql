-- Empty the old table of saga revisions.
-- statement: convert
-- DROP TABLE would keep a journal of all its pages in memory.
DELETE FROM ${saga_revisions_table}
