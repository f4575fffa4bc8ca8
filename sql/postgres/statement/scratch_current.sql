-- The schema in which the session creates tables.
-- not for: sqlite h2 hsqldb
SELECT current_schema()::text
