-- Objects that prevent replacing a set of tables, one description per row.
-- ?1 live suffix, which is empty  ?2 incoming suffix
-- DDL cannot be tried and rolled back, so this also finds views on removed columns.
WITH members AS (
    SELECT CONCAT(stem, @name(?1)) AS name, 1 AS side FROM @set_of(?2) AS t
    UNION ALL SELECT name, 2 FROM @set_of(?2) AS t
), fields AS (
    SELECT DISTINCT @name(table_name) AS owner, @name(column_name) AS name
      FROM information_schema.columns
     WHERE table_schema = DATABASE() AND extra NOT LIKE '%INVISIBLE%'
), removed AS (
    SELECT t.stem AS owner, f.name FROM @set_of(?2) AS t JOIN fields AS f ON f.owner IN (t.stem, t.name)
     GROUP BY t.stem, f.name HAVING max(f.owner = t.name) = 0
), parts AS (
    SELECT DISTINCT @name(table_name) AS owner, @name(index_name) AS name
      FROM information_schema.statistics WHERE table_schema = DATABASE() AND column_name IS NULL
)
SELECT CONCAT('trigger ', @name(trigger_name)) FROM information_schema.triggers
 WHERE event_object_schema = DATABASE() AND @name(event_object_table) IN (SELECT name FROM members)
UNION
SELECT CONCAT('the foreign key from ', @name(k.table_name), ' to ', @name(k.referenced_table_name))
  FROM information_schema.referential_constraints AS k
  LEFT JOIN members AS a ON k.constraint_schema = DATABASE() AND a.name = @name(k.table_name)
  LEFT JOIN members AS b
    ON k.unique_constraint_schema = DATABASE() AND b.name = @name(k.referenced_table_name)
 WHERE NOT (a.side <=> b.side)
UNION
SELECT CONCAT('index ', min(p.name), ' on an expression, or add it to the tables file')
  FROM @set_of(?2) AS t JOIN parts AS p ON p.owner IN (t.stem, t.name)
 GROUP BY t.stem, REPLACE(p.name, @name(?2), '') HAVING max(p.owner = t.name) = 0
UNION
SELECT CONCAT('view ', @name(v.table_name), ', which may use the removed column ', r.name)
  FROM information_schema.views AS v, removed AS r
 WHERE v.table_schema = DATABASE() AND v.view_definition = ''
    OR LOCATE(CONCAT('`', CONVERT(DATABASE() USING utf8mb4), '`.', @quoted(r.owner)),
              REPLACE(@name(v.view_definition), '"', '`')) > 0
   AND LOCATE(CONCAT('.', @quoted(r.name)), REPLACE(@name(v.view_definition), '"', '`')) > 0
