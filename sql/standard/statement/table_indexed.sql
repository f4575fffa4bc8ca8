-- The columns that have an index of their own, and whether it is unique.
-- ?1 table
-- not for: sqlite postgres mysql
SELECT LOWER(min(column_name)), is_unique FROM @indexes(CURRENT_SCHEMA) AS i
 WHERE table_name = UPPER(?1) AND NOT is_primary
 GROUP BY index_name, is_unique HAVING count(*) = 1
