SELECT LOWER(table_name), 0 FROM information_schema.views WHERE table_schema = CURRENT_SCHEMA
