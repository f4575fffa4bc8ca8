-- What would make a reader skip rows of a source's table.
-- not for: sqlite mysql
-- ?1 quoted table  ?2 the name of its sequence, or NULL
-- Gives: 1 if row security can hide rows from this user, and a sequence of a
-- partitioned table that is named as Marten names those of tenants.
WITH policies AS (
    SELECT p.polpermissive AS permits,
           pg_get_expr(p.polqual, p.polrelid) = 'true' AS shows_all
      FROM pg_catalog.pg_policy AS p
     WHERE p.polrelid = to_regclass(?1::text) AND p.polcmd IN ('r', '*')
       AND EXISTS (SELECT FROM unnest(p.polroles) AS r
                    WHERE CASE WHEN r = 0 THEN true
                               ELSE pg_has_role(r, 'USAGE') END)
)
SELECT (row_security_active(c.oid)
        AND (NOT EXISTS (SELECT FROM policies WHERE permits AND shows_all)
             OR EXISTS (SELECT FROM policies
                         WHERE NOT permits AND NOT shows_all)))::int,
       (SELECT min(s.relname::text)
          FROM pg_catalog.pg_class AS s
         WHERE c.relkind = 'p' AND s.relkind = 'S'
           AND s.relnamespace = c.relnamespace
           AND starts_with(s.relname::text,
                           regexp_replace(?2::text, '^.*[.]', '') || '_'))
  FROM pg_catalog.pg_class AS c
 WHERE c.oid = to_regclass(?1::text)
