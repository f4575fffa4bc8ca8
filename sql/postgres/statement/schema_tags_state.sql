-- Whether the routines of the tag index are current (1) or outdated (0). Missing
-- routines count as current, because they are installed with their tables.
-- not for: sqlite mysql
SELECT (NOT EXISTS (SELECT 1 FROM pg_catalog.pg_proc AS p
                     WHERE p.oid = to_regprocedure('${event_tags_table}_guard()')
                       AND @lost_schema(p))
        AND NOT EXISTS (
            SELECT 1 FROM pg_catalog.pg_proc AS p
             WHERE p.oid = to_regprocedure(
                       '${event_tags_table}_add(text[], bigint[], json[], bigint[])')
               AND coalesce(substring(p.prosrc FROM 'moontide routine version ([0-9]+)'),
                            '1')::bigint < 2))::int::bigint
