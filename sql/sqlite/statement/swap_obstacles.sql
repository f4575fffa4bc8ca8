-- Objects that prevent replacing a query table, one description per row.
-- ?1 live table  ?2 incoming table
SELECT 'trigger ' || name FROM sqlite_schema
 WHERE type = 'trigger' AND lower(tbl_name) IN (lower(?1), lower(?2))
UNION
SELECT 'a foreign key of table ' || t.name
  FROM sqlite_schema AS t, pragma_foreign_key_list(t.name) AS f
 WHERE t.type = 'table' AND lower(?1) IN (lower(f."table"), lower(t.name))
UNION
SELECT 'index ' || i.name || ' on the removed column ' || c.name
  FROM pragma_index_list(?1) AS i, pragma_index_info(i.name) AS c
 WHERE lower(c.name) NOT IN (SELECT lower(name) FROM pragma_table_xinfo(?2))
   AND NOT @field_index(i.name, c.name)
