-- One row per column of each unique key that covers all rows: table, key and
-- column, ordered by the first two. An expression has the column '?'. A relation
-- whose keys cannot be seen, such as a view or a sequence, has one row with NULL.
SELECT c.relname::text, x.indexrelid::text, coalesce(a.attname::text, '?')
  FROM pg_catalog.pg_class AS c
  JOIN pg_catalog.pg_index AS x
    ON x.indrelid = c.oid AND x.indisunique AND x.indisvalid AND x.indpred IS NULL
 CROSS JOIN LATERAL generate_series(0, x.indnkeyatts - 1) AS k (place)
  LEFT JOIN pg_catalog.pg_attribute AS a
    ON a.attrelid = c.oid AND a.attnum = x.indkey[k.place]
 WHERE c.relnamespace = quote_ident(current_schema())::regnamespace
UNION ALL
SELECT c.relname::text, '', NULL
  FROM pg_catalog.pg_class AS c
 WHERE c.relnamespace = quote_ident(current_schema())::regnamespace
   AND c.relkind IN ('v', 'f', 'S')
 ORDER BY 1, 2
