-- Statements that replace a set of tables atomically.
-- ?1 live suffix  ?2 incoming suffix  ?3 new suffix of the live tables
-- A legacy rename leaves views unchanged, so they read the incoming tables. Foreign keys
-- follow their tables. SQLite cannot rename an index, so each one is created again.
WITH renames AS (
    SELECT 3 AS step, l.name, l.name || ?3 AS target
      FROM @set_of(?2) AS t
      JOIN sqlite_schema AS l ON l.type = 'table' AND lower(l.name) = lower(t.stem || ?1)
    UNION ALL SELECT 4, name, stem || ?1 FROM @set_of(?2)
), indexes AS (
    SELECT i.name, i.sql, r.target,
           CASE r.step WHEN 3 THEN i.name || ?3 ELSE replace(i.name, ?2, '') END AS renamed
      FROM renames AS r JOIN sqlite_schema AS i ON i.type = 'index' AND i.tbl_name = r.name
     WHERE i.sql IS NOT NULL
)
SELECT statement FROM (
    SELECT 1 AS step, printf('DROP INDEX "%w"', name) AS statement FROM indexes
    UNION ALL SELECT 2, 'PRAGMA legacy_alter_table = ON'
    UNION ALL SELECT step, printf('ALTER TABLE "%w" RENAME TO "%w"', name, target) FROM renames
    UNION ALL SELECT 5, 'PRAGMA legacy_alter_table = OFF'
    UNION ALL
    SELECT 6, printf('CREATE %sINDEX "%w" ON "%w" %s',
                     CASE WHEN sql LIKE 'CREATE UNIQUE%' THEN 'UNIQUE ' END,
                     renamed, target, substr(sql, instr(sql, '('))) FROM indexes
    UNION ALL SELECT 7, printf('SELECT * FROM "%w" LIMIT 0', name) FROM sqlite_schema
               WHERE type = 'view')
 ORDER BY step
