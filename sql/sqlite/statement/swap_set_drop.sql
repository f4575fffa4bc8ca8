-- Statements that drop a set of tables.
-- ?1 suffix
-- Dropping a table deletes its rows, which other tables of the set may refer to.
SELECT 'PRAGMA defer_foreign_keys = ON'
UNION ALL
SELECT printf('DROP TABLE "%w"', name) FROM @set_of(?1)
