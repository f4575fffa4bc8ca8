-- Objects that would not follow a table to its new name, one description per row.
-- ?1 table
SELECT CONCAT('view ', @name(table_name)) FROM information_schema.views
 WHERE LOCATE(CONCAT('`', CONVERT(DATABASE() USING utf8mb4), '`.', @quoted(?1)),
              REPLACE(@name(view_definition), '"', '`')) > 0
UNION
SELECT CONCAT('the grants to ', @name(grantee)) FROM information_schema.table_privileges
 WHERE table_schema = DATABASE() AND table_name = ?1
UNION
SELECT CONCAT('the grants to ', @name(grantee)) FROM information_schema.column_privileges
 WHERE table_schema = DATABASE() AND table_name = ?1
