SELECT table_name, index_name, column_name FROM @indexes(CURRENT_SCHEMA) AS i WHERE is_unique
 UNION ALL
SELECT table_name, '', NULL FROM information_schema.views WHERE table_schema = CURRENT_SCHEMA
 ORDER BY 1, 2
