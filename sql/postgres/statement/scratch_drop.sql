-- The scripts that drop a scratch schema. Placeholders go in portions, because
-- a transaction has few locks. A session that outlives them must end first: its
-- search path would reach the application's tables.
-- ?1 its name, or '' for those of this role's runs that have ended
-- not for: sqlite h2 hsqldb
WITH doomed AS MATERIALIZED (
    SELECT n.oid, n.nspname, run, n.nspname ~ '0{8}$' AS hides
      FROM pg_catalog.pg_namespace AS n, left(n.nspname, -8) AS run
     WHERE CASE WHEN ?1::text <> '' THEN n.nspname = ?1::text ELSE
           n.nspname ~ '^moontide_scratch_0{8}[0-9a-f]{32}$'
           AND pg_get_userbyid(n.nspowner) = current_user
           AND NOT EXISTS (SELECT FROM pg_catalog.pg_locks
                            WHERE locktype = 'advisory' AND classid = 1836019566
                              AND objid = (hashtext(run) & 2147483647)::oid)
           AND NOT EXISTS (SELECT FROM pg_catalog.pg_stat_activity
                            WHERE application_name = run) END)
SELECT script FROM (
    SELECT 1, format('SELECT pg_terminate_backend(pid) FROM pg_catalog.pg_stat_activity'
                     ' WHERE application_name = %L AND usename = session_user', run)
      FROM doomed WHERE hides
    UNION ALL
    SELECT 2, 'DROP TYPE IF EXISTS ' || string_agg(name, ', ') || ' CASCADE'
      FROM (SELECT format('%I.%I', nspname, relname) AS name, row_number() OVER () AS n
              FROM doomed JOIN pg_catalog.pg_class ON relnamespace = doomed.oid
             WHERE hides AND relkind = 'c') AS placeholders
     GROUP BY n / 250
    UNION ALL
    SELECT 3, format('SET LOCAL synchronous_commit = off; DROP SCHEMA IF EXISTS %I CASCADE', nspname)
      FROM doomed
) AS s (step, script) ORDER BY step
