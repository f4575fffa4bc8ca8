-- One row per column of each unique key that covers all rows: table, key and
-- column, ordered by the first two. An expression has the column '?'. A relation
-- whose keys cannot be seen, such as a view or a sequence, has one row with NULL.
SELECT @as_text(table_name), @as_text(index_name),
       coalesce(@as_text(column_name), '?')
  FROM information_schema.statistics
 WHERE table_schema = DATABASE() AND non_unique = 0
UNION ALL
SELECT @as_text(table_name), '', NULL
  FROM information_schema.views
 WHERE table_schema = DATABASE()
 ORDER BY 1, 2
