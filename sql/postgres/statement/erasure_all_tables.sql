SELECT c.relname::text FROM pg_catalog.pg_class AS c
 WHERE c.relnamespace = quote_ident(current_schema())::regnamespace
   AND c.relkind IN ('r', 'p', 'm', 'f') AND NOT c.relispartition
 ORDER BY 1
