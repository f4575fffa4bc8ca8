-- Statements that prepare a set of tables to replace the live ones. They can be repeated.
-- ?1 live suffix, which is empty  ?2 incoming suffix
-- They copy each index that an incoming table lacks, if it has the index's columns.
SELECT printf('CREATE %sINDEX IF NOT EXISTS "%w" ON "%w" %s',
              CASE WHEN i.sql LIKE 'CREATE UNIQUE%' THEN 'UNIQUE ' END,
              i.name || ?2, t.name, substr(i.sql, instr(i.sql, '(')))
  FROM @set_of(?2) AS t
  JOIN sqlite_schema AS i ON i.type = 'index' AND lower(i.tbl_name) = lower(t.stem || ?1)
 WHERE i.sql IS NOT NULL
   AND NOT EXISTS (SELECT 1 FROM pragma_index_info(i.name) AS c
                    WHERE lower(c.name) NOT IN (SELECT lower(name) FROM pragma_table_xinfo(t.name)))
