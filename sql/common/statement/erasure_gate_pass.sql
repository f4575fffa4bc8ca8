-- A command holds this lock from before it loads its aggregate until it commits.
-- An erasure can therefore wait for the commands that have read the old events.
SELECT 1 FROM ${partition_metadata_table} @for_share
