-- Objects that prevent replacing a set of tables, one description per row.
-- ?1 live suffix, which is empty  ?2 incoming suffix
WITH members AS (
    SELECT lower(stem || ?1) AS name, 'live' AS side FROM @set_of(?2)
    UNION ALL SELECT lower(name), 'incoming' FROM @set_of(?2)
)
SELECT 'trigger ' || name FROM sqlite_schema
 WHERE type = 'trigger' AND lower(tbl_name) IN (SELECT name FROM members)
UNION
SELECT 'the foreign key from ' || t.name || ' to ' || f."table"
  FROM sqlite_schema AS t, pragma_foreign_key_list(t.name) AS f
 WHERE t.type = 'table'
   AND (SELECT side FROM members WHERE name = lower(t.name))
       IS NOT (SELECT side FROM members WHERE name = lower(f."table"))
