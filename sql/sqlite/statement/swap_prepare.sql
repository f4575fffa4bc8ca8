-- Statements that prepare a table to replace a query table. They can be repeated.
-- ?1 live table  ?2 incoming table
-- SQLite cannot rename an index, so swap_tables creates the indexes.
SELECT ?1 WHERE ?2 IS NULL
