-- One row if the table, or the sequence in its place, exists.
-- ?1 table
SELECT 1 FROM pg_catalog.pg_class
 WHERE relname = lower(?1::text)::name AND relkind IN ('r', 'p', 'v', 'f', 'S')
   AND relnamespace = quote_ident(current_schema())::regnamespace
