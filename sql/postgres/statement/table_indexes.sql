-- The indexes of a query table that cover one column, except the primary key.
-- ?1 table
-- Gives: name, column, whether it is unique, whether the host created it.
SELECT i.name, a.attname::text, i.indisunique OR x.indisexclusion AND i.field IS NOT NULL,
       i.field IS NOT NULL
  FROM @indexes_of(?1) AS i
  JOIN pg_index AS x ON x.indexrelid = i.indexrelid
  JOIN pg_attribute AS a ON a.attrelid = x.indrelid AND a.attnum = x.indkey[0]
 WHERE x.indnatts = 1 AND x.indpred IS NULL AND NOT x.indisprimary
