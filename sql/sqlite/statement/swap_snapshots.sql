-- No transaction delays a switch: a snapshot includes the schema, so it reads the old table.
SELECT '' WHERE 0
