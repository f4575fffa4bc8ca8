-- Statements that replace a query table atomically.
-- ?1 live table  ?2 incoming table  ?3 new name of the live table
-- A legacy rename leaves views unchanged, so they read the incoming table.
WITH added AS (
    SELECT i.name, i.sql FROM sqlite_schema AS i
     WHERE i.type = 'index' AND lower(i.tbl_name) = lower(?1) AND i.sql IS NOT NULL
       AND NOT (SELECT count(*) = 1 AND coalesce(max(@field_index(i.name, c.name)), 0)
                  FROM pragma_index_info(i.name) AS c)
)
SELECT statement FROM (
    SELECT 1 AS step, printf('DROP INDEX "%w"', name) AS statement FROM added
    UNION ALL SELECT 2, 'PRAGMA legacy_alter_table = ON'
    UNION ALL SELECT 3, printf('ALTER TABLE "%w" RENAME TO "%w"', ?1, ?3)
    UNION ALL SELECT 4, printf('ALTER TABLE "%w" RENAME TO "%w"', ?2, ?1)
    UNION ALL SELECT 5, 'PRAGMA legacy_alter_table = OFF'
    UNION ALL SELECT 6, sql FROM added
    UNION ALL SELECT 7, printf('SELECT * FROM "%w" LIMIT 0', name) FROM sqlite_schema
               WHERE type = 'view')
 ORDER BY step
