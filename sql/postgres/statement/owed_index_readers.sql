-- The names through which a statement may read a table: its own, and those of
-- the views, routines, and tables with triggers or policies that lead to it.
-- A routine with dynamic SQL may read anything. Lower oids are the server's.
-- not for: sqlite mysql
-- ?1 table
WITH RECURSIVE objects (name, body) AS MATERIALIZED (
    SELECT relname::text, pg_get_viewdef(oid) FROM pg_catalog.pg_class
     WHERE relkind = 'v' AND oid >= 16384
    UNION ALL
    SELECT proname::text, CASE prosrc WHEN '' THEN pg_get_functiondef(oid) ELSE prosrc END
      FROM pg_catalog.pg_proc WHERE oid >= 16384
    UNION ALL
    SELECT c.relname::text, t.tgfoid::regproc::text
      FROM pg_catalog.pg_trigger AS t JOIN pg_catalog.pg_class AS c ON c.oid = t.tgrelid
     WHERE NOT t.tgisinternal
    UNION ALL
    SELECT tablename::text, concat(qual, ' ', with_check) FROM pg_catalog.pg_policies
), readers (name) AS (
    SELECT lower(?1::text) COLLATE "C"
    UNION
    SELECT lower(o.name) COLLATE "C" FROM readers AS r JOIN objects AS o
        ON strpos(lower(o.body), r.name) > 0 OR o.body ~* '\mexecute\M'
)
SELECT name FROM readers
