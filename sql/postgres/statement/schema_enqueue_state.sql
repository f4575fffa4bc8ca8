-- Whether the enqueue routine is current (1) or outdated (0). No row: the routine
-- is missing, or the user has no privilege on it.
-- not for: sqlite
SELECT (coalesce(substring(p.prosrc FROM 'moontide routine version ([0-9]+)'),
                 '0')::bigint >= 1 AND NOT @lost_schema(p))::int::bigint
  FROM pg_catalog.pg_proc AS p
 WHERE p.oid = to_regprocedure(
           CASE WHEN '${job_requests_table}' = 'MOONTIDE_JOB_REQUESTS'
                THEN 'moontide_enqueue' ELSE 'enqueue_${job_requests_table}' END
           || '(text, json, json)')
