SELECT 1 FROM information_schema.tables
 WHERE table_schema = CURRENT_SCHEMA
   AND (LENGTH(?1) > 0 AND RIGHT(table_name, LENGTH(?1)) = UPPER(?1) OR table_name = UPPER(?2))
 LIMIT 1
