-- The views, indexes and tables of the database, for undoing committed DDL.
-- Gives: 'index', 'table' or 'view', name, table, the statement that drops it.
-- not for: postgres sqlite
SELECT IF(table_type = 'VIEW', 'view', 'table'), @name(table_name), @name(table_name),
       CONCAT(IF(table_type = 'VIEW', 'DROP VIEW ', 'DROP TABLE '), @quoted(table_name))
  FROM information_schema.tables WHERE table_schema = DATABASE()
UNION
SELECT 'index', @name(index_name), @name(table_name),
       CONCAT('DROP INDEX ', @quoted(index_name), ' ON ', @quoted(table_name))
  FROM information_schema.statistics
 WHERE table_schema = DATABASE() AND index_name <> 'PRIMARY'
