-- The columns of a table: quoted table, name, kind (see foreign_columns.c), an
-- expression that reads text or bytes, maximum length, and 1 if nullable.
-- ?1 schema, or NULL  ?2 table
SELECT '"' || ?2 || '"', name,
       CASE WHEN type LIKE 'bool%' THEN 'boolean'
            WHEN type LIKE '%int%' THEN 'number' ELSE 'other' END,
       'CAST(t."' || name || '" AS TEXT)', 0, 1 - "notnull"
  FROM pragma_table_xinfo(?2)
 WHERE lower(coalesce(?1, 'main')) = 'main'
   -- Reading the schema table detects changes by other connections.
   AND EXISTS (SELECT 1 FROM sqlite_master)
