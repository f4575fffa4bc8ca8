SELECT CASE WHEN table_type = 'VIEW' THEN TRIM('view') ELSE TRIM('table') END,
       LOWER(table_name), LOWER(table_name),
       CASE WHEN table_type = 'VIEW' THEN 'DROP VIEW "' || REPLACE(table_name, '"', '""') || '"'
            ELSE 'DROP TABLE "' || REPLACE(table_name, '"', '""') || '"' END
  FROM information_schema.tables WHERE table_schema = CURRENT_SCHEMA
 UNION
SELECT 'index', LOWER(index_name), LOWER(table_name),
       'DROP INDEX "' || REPLACE(index_name, '"', '""') || '"'
  FROM @indexes(CURRENT_SCHEMA) AS i WHERE NOT is_primary
