-- The scripts that create the missing placeholders: one for each relation, type
-- and routine that shares a schema with an extension and is no part of one. A
-- name stops at its placeholder, which is earlier in the search path. An empty
-- composite type hides both a relation and a type. No placeholder depends on an
-- object of the application, which could then not be dropped. Their schema is
-- missing at first, and if another run has dropped it after a server restart.
-- ?1 the schema of the placeholders  ?2 the schemas of scratch_path, with commas
-- not for: sqlite mysql h2 hsqldb
WITH shown AS MATERIALIZED (
    SELECT oid FROM pg_catalog.pg_namespace
     WHERE strpos(?2::text || ',', ',' || quote_ident(nspname) || ',') > 0),
member AS MATERIALIZED (
    SELECT objid AS oid, classid FROM pg_catalog.pg_depend
     WHERE refclassid = 'pg_extension'::regclass AND deptype = 'e'),
type AS MATERIALIZED (
    SELECT oid, typarray, typname, typrelid FROM pg_catalog.pg_type AS t
     WHERE oid >= 16384 AND oid NOT IN (SELECT oid FROM member WHERE classid = 'pg_type'::regclass)
       AND typnamespace IN (TABLE shown) AND typarray <> 0),
name AS (
    SELECT relname FROM pg_catalog.pg_class
     WHERE oid >= 16384 AND relnamespace IN (TABLE shown) AND relkind <> 'c'
       AND oid NOT IN (SELECT oid FROM member WHERE classid = 'pg_class'::regclass)
    UNION SELECT typname FROM type WHERE typrelid NOT IN (SELECT oid FROM member WHERE classid = 'pg_class'::regclass)
    EXCEPT SELECT relname FROM pg_catalog.pg_class
     WHERE oid >= 16384 AND relnamespace = to_regnamespace(?1::text)),
routine AS (
    SELECT DISTINCT ON (proname, types) proname, prorettype, types, parameters
      FROM pg_catalog.pg_proc AS p, LATERAL (
           SELECT coalesce(string_agg(type, ', ' ORDER BY place), '') AS types,
                  string_agg(concat_ws(' ', CASE mode WHEN 'v' THEN 'VARIADIC' END,
                      quote_ident(nullif(name, '')), type,
                      CASE WHEN pronargdefaults > 0 AND place > pronargs - pronargdefaults
                           THEN 'DEFAULT NULL' END), ', ' ORDER BY place) AS parameters,
                  bool_or(hidden) AS hidden
             FROM (SELECT a.mode, a.name, row_number() OVER (ORDER BY a.n) AS place,
                          t.typtype = 'p' AND t.typname !~ '^(any.+|record)$' AS hidden,
                          CASE WHEN t.oid < 16384 OR t.oid IN (SELECT oid FROM member)
                                    OR t.typelem IN (SELECT oid FROM member)
                               THEN format('%s.%I', t.typnamespace::regnamespace, t.typname)
                               WHEN t.typcategory = 'A' THEN 'text[]' ELSE 'text' END AS type
                     FROM unnest(coalesce(proallargtypes, proargtypes::oid[]), proargmodes, proargnames)
                          WITH ORDINALITY AS a (type, mode, name, n)
                     JOIN pg_catalog.pg_type AS t ON t.oid = a.type
                    WHERE prokind = 'p' OR coalesce(a.mode, 'i') IN ('i', 'b', 'v')) AS a) AS s
     WHERE p.oid >= 16384 AND pronamespace IN (TABLE shown) AND hidden IS NOT TRUE
       AND p.oid NOT IN (SELECT oid FROM member WHERE classid = 'pg_proc'::regclass))
SELECT string_agg(statement, ';' ORDER BY n) FROM (
    SELECT format('CREATE SCHEMA %I', ?1::text) AS statement, 0 AS n WHERE to_regnamespace(?1::text) IS NULL
    UNION ALL
    SELECT statement, row_number() OVER () FROM (
        SELECT format('CREATE TYPE %I.%I AS ()', ?1::text, relname) FROM name
        UNION ALL
        SELECT format('CREATE FUNCTION %I.%I(%s) RETURNS %s LANGUAGE plpgsql AS %L',
                      ?1::text, proname, parameters,
                      CASE prorettype WHEN 'trigger'::regtype THEN 'trigger' ELSE 'void' END,
                      format('BEGIN RAISE undefined_function USING MESSAGE = %L; END',
                             format('function %I does not exist', proname)))
          FROM routine
         WHERE to_regprocedure(format('%I.%I(%s)', ?1::text, proname, types)) IS NULL
    ) AS missing (statement)) AS numbered
 GROUP BY n / 250 ORDER BY n / 250
