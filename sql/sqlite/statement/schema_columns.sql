-- One row per column of every table: table, column, and the collation if it
-- treats different bytes as equal. A position sequence is listed as if it were
-- the counter table.
SELECT t.name, c.name,
       (SELECT x.coll
          FROM pragma_index_list(t.name) AS i
          JOIN pragma_index_xinfo(i.name) AS x
         WHERE x.name = c.name AND x.coll <> 'BINARY'
         LIMIT 1)
  FROM sqlite_master AS t
  JOIN pragma_table_info(t.name) AS c
 WHERE t.type = 'table'
