-- The statement that drops a query table and the objects that depend on it.
-- ?1 table
SELECT format('DROP TABLE %I CASCADE', lower(?1::text))
