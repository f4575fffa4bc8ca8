SELECT CAST(table_name AS CHAR) FROM information_schema.tables
 WHERE table_schema = DATABASE() AND table_type NOT IN ('VIEW', 'SEQUENCE')
 ORDER BY 1
