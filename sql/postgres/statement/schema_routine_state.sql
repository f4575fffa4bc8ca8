-- Whether the append routine of an event table is current (1) or outdated (0).
-- No row: the routine is missing.
-- not for: sqlite
SELECT (coalesce(substring(p.prosrc FROM 'moontide routine version ([0-9]+)'),
                 '0')::bigint >= 9 AND NOT @lost_schema(p)
        AND to_regprocedure('moontide_time(text)') IS NOT NULL)::int::bigint
  FROM pg_catalog.pg_proc AS p
 WHERE p.oid = to_regprocedure(
           'moontide_append(${event_store_table}, text, text, text, text[], '
           || 'json[], json[], uuid[], integer[], timestamptz[])')
