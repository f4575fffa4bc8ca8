-- Objects that prevent replacing a query table, one description per row.
-- ?1 live table  ?2 incoming table
-- DDL cannot be tried and rolled back, so this also finds uses of removed columns.
WITH removed AS (
    SELECT @name(column_name) AS name FROM information_schema.columns
     WHERE table_schema = DATABASE() AND table_name = ?1 AND extra NOT LIKE '%INVISIBLE%'
       AND @name(column_name) NOT IN (
           SELECT @name(column_name) FROM information_schema.columns
            WHERE table_schema = DATABASE() AND table_name = ?2)
)
SELECT CONCAT('trigger ', @name(trigger_name)) FROM information_schema.triggers
 WHERE event_object_schema = DATABASE() AND event_object_table = ?1
UNION
SELECT CONCAT('a foreign key of table ', @name(table_name))
  FROM information_schema.referential_constraints
 WHERE constraint_schema = DATABASE() AND table_name = ?1
    OR unique_constraint_schema = DATABASE() AND referenced_table_name = ?1
UNION
SELECT CONCAT('constraint ', @name(constraint_name)) FROM information_schema.table_constraints
 WHERE table_schema = DATABASE() AND table_name = ?1 AND constraint_type = 'CHECK'
UNION
SELECT CONCAT('index ', @name(index_name), ' on ',
              coalesce(CONCAT('the removed column ', @name(column_name)), 'an expression'))
  FROM information_schema.statistics AS s
 WHERE table_schema = DATABASE() AND table_name = ?1
   AND (column_name IS NULL OR @name(column_name) IN (SELECT name FROM removed))
   AND NOT @field_index(s)
UNION
SELECT CONCAT('view ', @name(v.table_name), ', which may use the removed column ', r.name)
  FROM information_schema.views AS v, removed AS r
 WHERE v.table_schema = DATABASE() AND v.view_definition = ''
    OR LOCATE(CONCAT('`', CONVERT(DATABASE() USING utf8mb4), '`.', @quoted(?1)),
              REPLACE(@name(v.view_definition), '"', '`')) > 0
   AND LOCATE(CONCAT('.', @quoted(r.name)), REPLACE(@name(v.view_definition), '"', '`')) > 0
