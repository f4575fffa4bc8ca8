-- Statements that prepare a set of tables to replace the live ones. They can be repeated.
-- ?1 live suffix, which is empty  ?2 incoming suffix
-- They copy the owner, grants and replica identity. They also copy each index that an
-- incoming table lacks, if it has the index's columns. The suffix moves to the end of each
-- generated constraint name, where the rewritten ON CONFLICT ON CONSTRAINT expects it.
WITH tables AS (
    SELECT * FROM @set_of(?2) AS t WHERE live IS NOT NULL AND ?1::text = ''
), sequences AS (
    SELECT d.refobjid AS owner, a.attname, s.oid
      FROM pg_depend AS d JOIN pg_class AS s ON s.oid = d.objid AND s.relkind = 'S'
      JOIN pg_attribute AS a ON a.attrelid = d.refobjid AND a.attnum = d.refobjsubid
     WHERE d.classid = 'pg_class'::regclass AND d.refclassid = 'pg_class'::regclass
), relations AS (
    SELECT live, oid FROM tables
    UNION ALL
    SELECT l.oid, n.oid
      FROM tables AS t JOIN sequences AS l ON l.owner = t.live
      JOIN sequences AS n ON n.owner = t.oid AND n.attname = l.attname
), grants AS (
    SELECT r.oid, o.relation = r.live AS is_live, o.columns, g.privilege_type, g.is_grantable,
           g.grantee = (SELECT relowner FROM pg_class WHERE oid = r.live) AS is_owner,
           CASE g.grantee WHEN 0 THEN 'PUBLIC' ELSE g.grantee::regrole::text END AS grantee
      FROM relations AS r, LATERAL (
           SELECT oid, '', relacl FROM pg_class WHERE oid IN (r.live, r.oid)
           UNION ALL
           SELECT attrelid, format('(%I)', attname), attacl FROM pg_attribute
            WHERE attrelid IN (r.live, r.oid) AND attname IN (
                  SELECT attname FROM pg_attribute WHERE attrelid = r.oid AND NOT attisdropped)
           ) AS o (relation, columns, acl), aclexplode(o.acl) AS g
), indexes AS (
    SELECT t.oid, t.live, i.indexrelid, i.indisunique, i.indisprimary, i.indisreplident,
           c.relname::text AS name, left(c.relname::text, 63 - length(?2::text)) || ?2::text AS copy
      FROM tables AS t JOIN pg_index AS i ON i.indrelid = t.live AND i.indisvalid
      JOIN pg_class AS c ON c.oid = i.indexrelid
), twins AS (
    SELECT i.indexrelid, c.relname::text AS name
      FROM indexes AS i JOIN pg_index AS x ON x.indrelid = i.oid
      JOIN pg_class AS c ON c.oid = x.indexrelid
     WHERE c.relname = i.copy OR replace(c.relname::text, ?2::text, '') = i.name
)
SELECT statement FROM (
    SELECT 0, format('LOCK TABLE %s', oid::regclass) FROM tables
    UNION
    SELECT 1, format('CREATE %sINDEX %I ON %s%s', CASE WHEN indisunique THEN 'UNIQUE ' END, copy,
                     oid::regclass, substring(pg_get_indexdef(indexrelid) FROM ' USING [^ ]+ [(].*'))
      FROM indexes AS i
     WHERE indexrelid NOT IN (SELECT indexrelid FROM twins)
       AND NOT EXISTS (SELECT FROM pg_constraint
                        WHERE conindid = i.indexrelid AND contype IN ('p', 'u', 'x'))
       AND NOT EXISTS (
           SELECT FROM pg_depend AS d
             JOIN pg_attribute AS a ON a.attrelid = d.refobjid AND a.attnum = d.refobjsubid
            WHERE d.classid = 'pg_class'::regclass AND d.objid = i.indexrelid
              AND a.attname NOT IN (SELECT attname FROM pg_attribute WHERE attrelid = i.oid))
    UNION
    SELECT 2, format('ALTER TABLE %s OWNER TO %s', t.oid::regclass, c.relowner::regrole)
      FROM tables AS t JOIN pg_class AS c ON c.oid = t.live
    UNION
    SELECT 3, format('REVOKE ALL ON %s FROM %s CASCADE', oid::regclass, grantee)
      FROM grants WHERE NOT is_live AND NOT is_owner
    UNION
    SELECT 4, format('GRANT %s %s ON %s TO %s%s', privilege_type, columns, oid::regclass, grantee,
                     CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
      FROM grants WHERE is_live
    UNION
    SELECT 5, format('ALTER TABLE %s REPLICA IDENTITY %s', t.oid::regclass,
                     CASE WHEN c.relreplident = 'f' THEN 'FULL'
                          WHEN c.relreplident = 'd' OR i.indisprimary THEN 'DEFAULT'
                          WHEN i.name IS NULL THEN 'NOTHING'
                          ELSE format('USING INDEX %I', coalesce(w.name, i.copy)) END)
      FROM tables AS t JOIN pg_class AS c ON c.oid = t.live
      LEFT JOIN indexes AS i ON i.live = t.live AND i.indisreplident
      LEFT JOIN twins AS w ON w.indexrelid = i.indexrelid
    UNION
    SELECT 6, format('ALTER TABLE %s RENAME CONSTRAINT %I TO %I', t.oid::regclass, k.conname,
                     replace(k.conname::text, ?2::text, '') || ?2::text)
      FROM @set_of(?2) AS t JOIN pg_constraint AS k ON k.conrelid = t.oid AND k.contype IN ('p', 'u', 'x')
     WHERE strpos(k.conname::text, ?2::text || '_') > 0
) AS s (step, statement)
 ORDER BY step
