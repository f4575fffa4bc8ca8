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
    SELECT f.owner, f.name FROM fields AS f JOIN @set_of(?2) AS t ON t.stem = f.owner
     WHERE NOT EXISTS (SELECT 1 FROM fields AS n WHERE n.owner = t.name AND n.name = f.name)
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
SELECT CONCAT('index ', @name(index_name), ' on an expression, or add it to the tables file')
  FROM information_schema.statistics AS s JOIN @set_of(?2) AS t ON t.stem = @name(s.table_name)
 WHERE s.table_schema = DATABASE() AND s.column_name IS NULL
   AND @name(s.index_name) NOT IN (
       SELECT REPLACE(@name(index_name), @name(?2), '') FROM information_schema.statistics
        WHERE table_schema = DATABASE() AND @name(table_name) = t.name)
UNION
SELECT CONCAT('view ', @name(v.table_name), ', which may use the removed column ', r.name)
  FROM information_schema.views AS v, removed AS r
 WHERE v.table_schema = DATABASE() AND v.view_definition = ''
    OR LOCATE(CONCAT('`', CONVERT(DATABASE() USING utf8mb4), '`.', @quoted(r.owner)),
              REPLACE(@name(v.view_definition), '"', '`')) > 0
   AND LOCATE(CONCAT('.', @quoted(r.name)), REPLACE(@name(v.view_definition), '"', '`')) > 0
