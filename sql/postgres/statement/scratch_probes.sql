-- For each table and sequence of the current schema, a query that gives the
-- statement that resets it, if it was used. A referenced table comes last.
-- DELETE is faster than TRUNCATE, until its dead rows slow every scan.
-- not for: sqlite h2 hsqldb
SELECT CASE c.relkind
       WHEN 'r' THEN format('SELECT CASE WHEN pg_relation_size(%L) > 131072 THEN %L ELSE %L END'
                            ' WHERE EXISTS (SELECT FROM %s)',
                            name, 'TRUNCATE ' || name || ' CASCADE', 'DELETE FROM ' || name, name)
       ELSE format('SELECT %L FROM %s WHERE is_called OR last_value <> %s',
                   format('SELECT setval(%L, %s, false)', name, s.seqstart), name, s.seqstart) END
  FROM pg_catalog.pg_class AS c
  LEFT JOIN pg_catalog.pg_sequence AS s ON s.seqrelid = c.oid,
       format('%I.%I', current_schema(), c.relname) AS name
 WHERE c.relnamespace = quote_ident(current_schema())::regnamespace AND c.relkind IN ('r', 'S')
 ORDER BY EXISTS (SELECT FROM pg_catalog.pg_constraint WHERE confrelid = c.oid)
