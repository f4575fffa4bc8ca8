-- statement: indexes
-- The name of every index.
SELECT DISTINCT index_name FROM @indexes(CURRENT_SCHEMA) AS i
