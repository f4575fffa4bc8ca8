-- The tables that have a column, without views.
-- ?1 column
SELECT CAST(table_name AS CHAR) FROM information_schema.columns
 WHERE table_schema = DATABASE() AND LOWER(column_name) = ?1
   AND table_name NOT IN (SELECT table_name FROM information_schema.tables
                           WHERE table_schema = DATABASE() AND table_type = 'VIEW')
 ORDER BY 1
