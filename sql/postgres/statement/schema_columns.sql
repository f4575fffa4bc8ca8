-- One row per column of every table: table, column, the collation if it treats
-- different texts as equal, and the type or NULL. A sequence that gives
-- positions appears with the columns of a counter table.
SELECT c.relname::text, a.attname::text,
       CASE WHEN NOT o.collisdeterministic THEN o.collname::text END,
       CASE WHEN t.typtype = 'd' THEN format_type(t.typbasetype, t.typtypmod)
            ELSE format_type(a.atttypid, a.atttypmod) END
  FROM pg_catalog.pg_class AS c
  JOIN pg_catalog.pg_attribute AS a
    ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
  JOIN pg_catalog.pg_type AS t ON t.oid = a.atttypid
  LEFT JOIN pg_catalog.pg_collation AS o ON o.oid = a.attcollation
 WHERE c.relnamespace = quote_ident(current_schema())::regnamespace
   AND c.relkind IN ('r', 'p', 'v', 'f')
UNION ALL
SELECT c.relname::text, counter.name, NULL, NULL
  FROM pg_catalog.pg_class AS c,
       (VALUES ('id'), ('val'), ('topic')) AS counter (name)
 WHERE c.relnamespace = quote_ident(current_schema())::regnamespace
   AND c.relkind = 'S'
