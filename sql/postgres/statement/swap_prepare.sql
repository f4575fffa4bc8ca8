-- Statements that prepare a table to replace a query table. They can be repeated.
-- ?1 live table  ?2 incoming table
-- They copy the owner, grants and replica identity, and the users' indexes under temporary names.
WITH added AS (
    SELECT indisunique, substring(pg_get_indexdef(indexrelid) FROM ' USING [^ ]+ [(].*') AS body,
           'moontide_' || md5(lower(?2::text) || indexrelid) AS copy
      FROM @indexes_of(?1) AS i WHERE field IS NULL AND NOT indisprimary
), grants AS (
    SELECT o.relation, o.columns, g.privilege_type, g.is_grantable,
           CASE g.grantee WHEN 0 THEN 'PUBLIC' ELSE g.grantee::regrole::text END AS grantee
      FROM (SELECT oid, '', coalesce(relacl, acldefault('r', relowner)) FROM pg_class
            UNION ALL
            SELECT attrelid, format('(%I)', attname), attacl FROM pg_attribute
             WHERE attname IN (SELECT attname FROM pg_attribute
                                WHERE attrelid = @table_oid(?2) AND NOT attisdropped)
           ) AS o (relation, columns, acl), aclexplode(o.acl) AS g
     WHERE o.relation IN (@table_oid(?1), @table_oid(?2))
)
SELECT statement FROM (
    SELECT 0, format('LOCK TABLE %I', lower(?2::text))
    UNION
    SELECT 1, format('DROP INDEX %s', indexrelid::regclass) FROM @indexes_of(?2) AS i
     WHERE name ~ '^moontide_[0-9a-f]{32}$' AND name NOT IN (SELECT copy FROM added)
    UNION
    SELECT 2, format('CREATE %sINDEX %I ON %I%s', CASE WHEN indisunique THEN 'UNIQUE ' END,
                     copy, lower(?2::text), body)
      FROM added WHERE to_regclass(copy) IS NULL
    UNION
    SELECT 3, format('ALTER TABLE %I OWNER TO %s', lower(?2::text), relowner::regrole)
      FROM pg_class WHERE oid = @table_oid(?1)
    UNION
    SELECT 4, format('REVOKE ALL ON %I FROM %s CASCADE', lower(?2::text), grantee)
      FROM grants WHERE relation = @table_oid(?2)
       AND grantee NOT IN (SELECT relowner::regrole::text FROM pg_class WHERE oid = @table_oid(?1))
    UNION
    SELECT 5, format('GRANT %s %s ON %I TO %s%s', privilege_type, columns, lower(?2::text),
                     grantee, CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
      FROM grants WHERE relation = @table_oid(?1)
    UNION
    SELECT 6, format('ALTER TABLE %I REPLICA IDENTITY %s', lower(?2::text),
                     CASE WHEN t.relreplident = 'f' THEN 'FULL'
                          WHEN t.relreplident = 'd' OR i.indisprimary THEN 'DEFAULT'
                          WHEN i.indexrelid IS NULL THEN 'NOTHING'
                          ELSE 'USING INDEX moontide_' || md5(lower(?2::text) || i.indexrelid) END)
      FROM pg_class AS t LEFT JOIN pg_index AS i ON i.indrelid = t.oid AND i.indisreplident
     WHERE t.oid = @table_oid(?1)
) AS s (step, statement)
 ORDER BY step
