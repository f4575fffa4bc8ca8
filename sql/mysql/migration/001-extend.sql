-- statement: indexes
-- The name of every index.
SELECT DISTINCT @as_text(index_name) FROM information_schema.statistics WHERE table_schema = DATABASE()
