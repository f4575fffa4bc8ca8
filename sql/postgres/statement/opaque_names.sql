-- The views, sequences and routines that a shadow cannot redirect.
-- Gives: the name, and 1 for a routine.
-- Immutable functions, and stable ones of extensions, use no table of a projection.
SELECT relname::text, 0 FROM pg_class
 WHERE relkind IN ('v', 'm', 'S')
   AND relnamespace NOT IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace)
   AND relname NOT IN (SELECT relname FROM pg_class
                        WHERE relkind IN ('r', 'p') AND pg_table_is_visible(oid))
UNION
SELECT p.proname::text, 1 FROM pg_proc AS p
 WHERE p.pronamespace NOT IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace)
   AND p.provolatile <> 'i'
   AND NOT (EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = p.oid AND deptype = 'e')
            AND (p.provolatile = 's' OR p.proname ~ '^(gen_random_|uuid_generate_)'))
UNION
SELECT unnest(ARRAY['nextval', 'setval', 'currval', 'pg_notify', 'query_to_xml', 'table_to_xml']), 1
