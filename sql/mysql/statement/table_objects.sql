-- The users' objects that DROP TABLE would remove from a query table, or that prevent it.
-- ?1 table
-- Gives: a description and NULL. A further row names a column if replacing it would
-- damage the object without an error.
-- Views and grants refer to the table by name, so they remain.
WITH uses AS (
    SELECT CONCAT('a foreign key of table ', @name(table_name)) AS object,
           IF(table_name = ?1, @name(column_name), @name(referenced_column_name)) AS used
      FROM information_schema.key_column_usage
     WHERE table_schema = DATABASE() AND table_name = ?1 AND referenced_table_name IS NOT NULL
        OR referenced_table_schema = DATABASE() AND referenced_table_name = ?1
    UNION
    SELECT CONCAT('constraint ', @name(t.constraint_name)), @name(c.column_name)
      FROM information_schema.table_constraints AS t
      JOIN information_schema.check_constraints AS k
        ON k.constraint_schema = DATABASE() AND @name(k.constraint_name) = @name(t.constraint_name)
      LEFT JOIN information_schema.columns AS c
        ON c.table_schema = DATABASE() AND c.table_name = ?1
       AND LOCATE(@quoted(c.column_name), REPLACE(@name(k.check_clause), '"', '`')) > 0
     WHERE t.table_schema = DATABASE() AND t.table_name = ?1 AND t.constraint_type = 'CHECK'
)
SELECT object, used FROM uses
UNION
SELECT object, NULL FROM uses
UNION
SELECT CONCAT('trigger ', @name(trigger_name)), NULL FROM information_schema.triggers
 WHERE event_object_schema = DATABASE() AND event_object_table = ?1
UNION
SELECT CONCAT('index ', @name(index_name)), NULL FROM information_schema.statistics AS s
 WHERE table_schema = DATABASE() AND table_name = ?1 AND index_name <> 'PRIMARY'
   AND NOT @field_index(s)
