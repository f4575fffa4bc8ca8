-- The tables that have a column, without views.
-- ?1 column
SELECT t.name FROM sqlite_master AS t JOIN pragma_table_info(t.name) AS c
 WHERE t.type = 'table' AND t.sql NOT LIKE 'CREATE VIRTUAL%' AND lower(c.name) = ?1
 ORDER BY 1
