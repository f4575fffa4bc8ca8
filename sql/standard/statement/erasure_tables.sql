SELECT LOWER(c.table_name) FROM information_schema.columns AS c
 WHERE c.table_schema = CURRENT_SCHEMA AND c.column_name = UPPER(?1)
   AND c.table_name NOT IN (SELECT table_name FROM information_schema.views
                             WHERE table_schema = CURRENT_SCHEMA)
 ORDER BY 1
