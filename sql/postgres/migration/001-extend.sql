-- statement: indexes
-- The name of every index.
SELECT relname::text FROM pg_catalog.pg_class
 WHERE relnamespace = quote_ident(current_schema())::regnamespace AND relkind IN ('i', 'I')
