-- The sequence of a source's position column: the named one, the one that the
-- column owns, or the one in its default.
-- not for: sqlite mysql
-- ?1 quoted table  ?2 column  ?3 the sequence's name, or NULL
-- Gives: 1 if replication writes the table, and the sequence's id, name,
-- increment, cache and 1 if it cycles. These are NULL if there is no sequence.
-- The last column is 1 if the sequence is only a guess, by Hibernate's naming.
SELECT (pg_is_in_recovery()
        OR EXISTS (SELECT FROM pg_catalog.pg_subscription_rel AS r
                    WHERE r.srrelid = c.oid))::int,
       s.seqrelid::bigint, s.seqrelid::regclass::text, s.seqincrement,
       s.seqcache, s.seqcycle::int, (own.id IS NULL)::int
  FROM pg_catalog.pg_class AS c
 CROSS JOIN LATERAL (SELECT CASE
       WHEN ?3::text LIKE '%.%' THEN to_regclass(?3::text)::oid
       WHEN ?3::text IS NOT NULL THEN coalesce(
           to_regclass(c.relnamespace::regnamespace::text || '.' || ?3::text),
           to_regclass(?3::text))::oid
       ELSE coalesce(
           (SELECT min(p.refobjid::bigint)::oid
              FROM pg_catalog.pg_attrdef AS d
              JOIN pg_catalog.pg_attribute AS a
                ON a.attrelid = d.adrelid AND a.attnum = d.adnum
              JOIN pg_catalog.pg_depend AS p
                ON p.classid = 'pg_catalog.pg_attrdef'::regclass
               AND p.objid = d.oid
              JOIN pg_catalog.pg_sequence AS q ON q.seqrelid = p.refobjid
             WHERE d.adrelid = c.oid AND a.attname = ?2::text),
           to_regclass(pg_get_serial_sequence(?1::text, ?2::text))::oid)
       END AS id) AS own
  LEFT JOIN pg_catalog.pg_sequence AS s ON s.seqrelid = coalesce(
       own.id,
       (SELECT g.oid FROM pg_catalog.pg_class AS g
         WHERE g.relnamespace = c.relnamespace AND ?3::text IS NULL
           AND g.relname = (c.relname || '_seq')::name))
 WHERE c.oid = to_regclass(?1::text)
