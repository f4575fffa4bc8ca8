-- The schemas of the search path that hold an extension, as search_path names them.
-- not for: sqlite mysql h2 hsqldb
SELECT quote_ident(name)
  FROM unnest(current_schemas(false)) WITH ORDINALITY AS path (name, place)
  JOIN pg_catalog.pg_namespace AS n ON n.nspname = name
 WHERE name <> 'pg_catalog'
   AND EXISTS (SELECT FROM pg_catalog.pg_extension WHERE extnamespace = n.oid)
 ORDER BY place
