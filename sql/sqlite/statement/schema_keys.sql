-- One row per column of each unique key that covers all rows: table, key and
-- column, ordered by the first two. An expression has the column '?'. A relation
-- whose keys cannot be seen, such as a view or a sequence, has one row with NULL.
SELECT t.name, i.name, coalesce(x.name, '?')
  FROM sqlite_master AS t
  JOIN pragma_index_list(t.name) AS i
  JOIN pragma_index_info(i.name) AS x
 WHERE t.type = 'table' AND i."unique" AND NOT i.partial AND i.origin <> 'pk'
UNION ALL
SELECT t.name, '', c.name
  FROM sqlite_master AS t
  JOIN pragma_table_info(t.name) AS c
 WHERE t.type = 'table' AND c.pk > 0
 ORDER BY 1, 2
