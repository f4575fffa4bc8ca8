-- The tables that have a column, without views.
-- ?1 column
SELECT c.relname::text
  FROM pg_catalog.pg_class AS c JOIN pg_catalog.pg_attribute AS a ON a.attrelid = c.oid
 WHERE c.relnamespace = quote_ident(current_schema())::regnamespace
   AND c.relkind IN ('r', 'p') AND NOT c.relispartition AND a.attname = ?1::text::name
 ORDER BY 1
