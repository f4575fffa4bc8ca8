-- One row if the table, or the sequence in its place, exists.
-- ?1 table
SELECT 1 FROM information_schema.tables
 WHERE table_schema = DATABASE() AND LOWER(table_name) = LOWER(?1)
 LIMIT 1
