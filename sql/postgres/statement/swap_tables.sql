-- Statements that replace a query table atomically.
-- ?1 live table  ?2 incoming table  ?3 new name of the live table
-- Readers queue behind a waiting rename, so the wait is short. Views are replaced
-- twice: first to lock them before the table, as readers do, then to bind them again.
WITH views AS (
    SELECT DISTINCT format('CREATE OR REPLACE VIEW %s %s AS %s', v.oid::regclass,
                           'WITH (' || array_to_string(v.reloptions, ', ') || ')',
                           pg_get_viewdef(v.oid)) AS statement
      FROM pg_depend AS d
      JOIN pg_rewrite AS r ON d.classid = 'pg_rewrite'::regclass AND r.oid = d.objid
      JOIN pg_class AS v ON v.oid = r.ev_class
     WHERE d.refclassid = 'pg_class'::regclass AND d.refobjid = @table_oid(?1)
), live AS @indexes_of(?1), incoming AS (
    SELECT name, CASE WHEN indisprimary THEN (SELECT name FROM live WHERE indisprimary)
                      ELSE lower('idx_' || ?1::text || '_' || field) END AS wanted
      FROM @indexes_of(?2) AS i WHERE indisprimary OR field IS NOT NULL
)
SELECT statement FROM (
    SELECT 0, 'SET LOCAL lock_timeout = 250'
    UNION ALL SELECT 1, statement FROM views
    UNION ALL SELECT 2, format('ALTER TABLE %I RENAME TO %I', lower(?1::text), lower(?3::text))
    UNION ALL SELECT 3, format('ALTER TABLE %I RENAME TO %I', lower(?2::text), lower(?1::text))
    UNION ALL
    SELECT 4, CASE WHEN field IS NULL AND NOT indisprimary THEN format('DROP INDEX %I', name)
                   ELSE format('ALTER INDEX %I RENAME TO %I', name, 'idx_' || md5(?3::text || name))
              END FROM live
    UNION ALL
    SELECT 5, format('ALTER INDEX %I RENAME TO %I',
                     'moontide_' || md5(lower(?2::text) || indexrelid), name)
      FROM live WHERE field IS NULL AND NOT indisprimary
    UNION ALL
    SELECT 6, format('ALTER INDEX %I RENAME TO %I', name, wanted) FROM incoming
     WHERE to_regclass(quote_ident(wanted)) IS NULL
        OR wanted IN (SELECT name FROM live WHERE indisprimary OR field IS NOT NULL)
    UNION ALL SELECT 7, statement FROM views
) AS s (step, statement)
 ORDER BY step
