-- Statements that replace a set of tables atomically.
-- ?1 live suffix  ?2 incoming suffix  ?3 new suffix of the live tables
-- Readers queue behind a waiting rename, so the wait is short. Views are replaced
-- twice: first to lock them before the tables, as readers do, then to bind them again.
-- Indexes, constraints and sequences exchange their names as the tables do.
WITH tables AS (
    SELECT live AS oid, true AS is_live FROM @set_of(?2) AS t WHERE live IS NOT NULL
    UNION ALL SELECT oid, false FROM @set_of(?2) AS t
), views AS (
    SELECT DISTINCT format('CREATE OR REPLACE VIEW %s %s AS %s', v.oid::regclass,
                           'WITH (' || array_to_string(v.reloptions, ', ') || ')',
                           pg_get_viewdef(v.oid)) AS statement
      FROM pg_depend AS d
      JOIN pg_rewrite AS r ON d.classid = 'pg_rewrite'::regclass AND r.oid = d.objid
      JOIN pg_class AS v ON v.oid = r.ev_class
     WHERE d.refclassid = 'pg_class'::regclass
       AND d.refobjid IN (SELECT oid FROM tables WHERE is_live)
), relations AS (
    SELECT oid, is_live FROM tables
    UNION SELECT i.indexrelid, t.is_live FROM tables AS t JOIN pg_index AS i ON i.indrelid = t.oid
    UNION
    SELECT d.objid, t.is_live
      FROM tables AS t JOIN pg_depend AS d ON d.classid = 'pg_class'::regclass AND d.refobjid = t.oid
      JOIN pg_class AS s ON s.oid = d.objid AND s.relkind = 'S'
), renames AS (
    SELECT r.is_live, c.relkind, c.relname::text AS name,
           CASE WHEN r.is_live THEN left(c.relname::text, 63 - length(?3::text)) || ?3::text
                ELSE replace(c.relname::text, ?2::text, ?1::text) END AS target
      FROM relations AS r JOIN pg_class AS c ON c.oid = r.oid
)
SELECT statement FROM (
    SELECT 0, 'SET LOCAL lock_timeout = 250'
    UNION ALL SELECT 1, statement FROM views
    UNION ALL
    SELECT 2, format('ALTER TABLE %s RENAME CONSTRAINT %I TO %I', t.oid::regclass, k.conname,
                     replace(k.conname::text, ?2::text, ''))
      FROM tables AS t JOIN pg_constraint AS k ON k.conrelid = t.oid AND k.contype IN ('c', 'f')
     WHERE strpos(k.conname::text, ?2::text) > 0
    UNION ALL
    SELECT CASE WHEN NOT is_live THEN 5 WHEN relkind = 'r' THEN 3 ELSE 4 END,
           format('ALTER TABLE %I RENAME TO %I', name, target)
      FROM renames WHERE name <> target
    UNION ALL SELECT 6, statement FROM views
) AS s (step, statement)
 ORDER BY step
