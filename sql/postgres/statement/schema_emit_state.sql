-- Whether the emit routine is current (1) or outdated (0). No row: the routine
-- is missing, or the user has no privilege on it.
-- not for: sqlite
SELECT (coalesce(substring(p.prosrc FROM 'moontide routine version ([0-9]+)'),
                 '0')::bigint >= 3 AND NOT @lost_schema(p))::int::bigint
  FROM pg_catalog.pg_proc AS p
 WHERE p.oid = to_regprocedure(
           CASE WHEN '${event_capture_records_table}' = 'EVENT_CAPTURE_RECORDS'
                THEN 'moontide_emit' ELSE 'emit_${event_capture_records_table}' END
           || '(text, json, text, json, uuid, integer, timestamptz)')
