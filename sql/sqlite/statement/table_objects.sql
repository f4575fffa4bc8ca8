-- The users' objects that DROP TABLE would remove from a query table, or that prevent it.
-- ?1 table
-- Gives: a description and NULL. A further row names a column if replacing it would
-- damage the object without an error.
WITH keys AS (
    SELECT 'a foreign key of table ' || t.name AS object,
           CASE WHEN lower(t.name) = lower(?1) THEN f."from" ELSE f."to" END AS used
      FROM sqlite_schema AS t, pragma_foreign_key_list(t.name) AS f
     WHERE t.type = 'table' AND lower(?1) IN (lower(f."table"), lower(t.name))
)
SELECT object, NULL FROM keys
UNION
SELECT object, used FROM keys
UNION
SELECT 'trigger ' || name, NULL FROM sqlite_schema
 WHERE type = 'trigger' AND lower(tbl_name) = lower(?1)
UNION
SELECT 'index ' || i.name, NULL FROM pragma_index_list(?1) AS i, pragma_index_info(i.name) AS c
 WHERE i.origin <> 'pk' AND NOT coalesce(@field_index(i.name, c.name), 0)
