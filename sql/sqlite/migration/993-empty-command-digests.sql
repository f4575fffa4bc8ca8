-- Empty the old table of command digests.
-- statement: convert
-- DROP TABLE would keep a journal of all its pages in memory.
DELETE FROM ${command_digests_table}
