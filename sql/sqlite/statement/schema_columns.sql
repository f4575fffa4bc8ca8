-- One row per column of every table: table, column, the collation if it treats
-- different texts as equal, and the type or NULL. A sequence that gives
-- positions appears with the columns of a counter table.
-- The type is the affinity, which decides how SQLite stores a value.
-- Each call of a pragma prepares a statement, so the indexes are read only once.
WITH merging AS MATERIALIZED (
    SELECT t.name AS table_name, x.name, x.coll
      FROM sqlite_master AS t
      JOIN pragma_index_list(t.name) AS i
      JOIN pragma_index_xinfo(i.name) AS x
     WHERE t.type = 'table' AND x.coll <> 'BINARY')
SELECT t.name, c.name,
       (SELECT m.coll FROM merging AS m WHERE m.table_name = t.name AND m.name = c.name LIMIT 1),
       CASE WHEN c.type LIKE '%INT%' THEN 'BIGINT'
            WHEN c.type LIKE '%CHAR%' OR c.type LIKE '%CLOB%' OR c.type LIKE '%TEXT%' THEN 'TEXT'
            WHEN c.type LIKE '%BLOB%' OR upper(c.type) IN ('', 'ANY') THEN NULL
            WHEN c.type LIKE '%REAL%' OR c.type LIKE '%FLOA%' OR c.type LIKE '%DOUB%' THEN 'REAL'
            ELSE 'numeric affinity (' || c.type || ')' END
  FROM sqlite_master AS t
  JOIN pragma_table_info(t.name) AS c
 WHERE t.type = 'table'
