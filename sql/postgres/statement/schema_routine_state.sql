-- Whether the append routine of an event table is current (1), outdated (0), or
-- outdated but aware of closed streams (2). No row: the routine is missing.
-- not for: sqlite
SELECT CASE WHEN @lost_schema(p)
                 OR to_regprocedure('moontide_time(text)') IS NULL THEN 0
            WHEN version::bigint >= 8 THEN 1
            WHEN version::bigint = 7 THEN 2
            ELSE 0 END::bigint
  FROM pg_catalog.pg_proc AS p,
       substring(p.prosrc FROM 'moontide routine version ([0-9]+)') AS version
 WHERE p.oid = to_regprocedure(
           'moontide_append(${event_store_table}, text, text, text, text[], '
           || 'json[], json[], uuid[], integer[], timestamptz[])')
