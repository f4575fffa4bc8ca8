-- The statement that drops a query table and the objects that depend on it.
-- ?1 table
SELECT printf('DROP TABLE "%w"', ?1)
