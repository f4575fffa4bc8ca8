-- statement: indexes
-- The name of every index.
SELECT name FROM sqlite_master WHERE type = 'index'
