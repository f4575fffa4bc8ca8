-- The statement that drops a query table and the objects that depend on it.
-- ?1 table
SELECT CONCAT('DROP TABLE ', @quoted(?1))
