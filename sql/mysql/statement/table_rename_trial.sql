-- A statement that needs the lock and the privileges of table_rename.sql, and
-- changes nothing.
-- ?1 table  ?2 new name
-- not for: postgres sqlite standard
SELECT CONCAT('RENAME TABLE ', @quoted(?1), ' TO ', @quoted(?2), ', ', @quoted(?2), ' TO ', @quoted(?1))
