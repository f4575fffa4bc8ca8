SELECT 1 FROM information_schema.tables
 WHERE table_schema = CURRENT_SCHEMA AND table_name = UPPER(?1)
