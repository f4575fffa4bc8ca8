-- The list positions of the tables that have grown a lot since they were last
-- analyzed, or are large and were never analyzed.
-- pg_relation_size waits for a locked table; the CASE keeps it off other tables.
-- not for: sqlite mysql
-- ?1 tables
SELECT want.place
  FROM unnest(?1::text[]) WITH ORDINALITY AS want (name, place)
  JOIN pg_catalog.pg_class AS c
    ON c.relname = lower(want.name)
   AND c.relnamespace = quote_ident(current_schema())::regnamespace
   AND c.relkind = 'r'
 WHERE pg_relation_size(CASE WHEN c.relname = lower(want.name) THEN c.oid END)
       / current_setting('block_size')::bigint
       > greatest(64, 4 * c.relpages::bigint)
 ORDER BY want.place
