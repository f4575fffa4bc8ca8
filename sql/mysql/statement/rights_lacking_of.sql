-- Like rights_lacking, for the direct grants of the account in `who`.
-- ?1 required privileges, a list of objects {name, verb, who}
-- not for: postgres sqlite
SELECT want.verb, CONCAT(@quoted(here.db), '.', @quoted(want.name)), want.who, NULL
  FROM @wanted_rights(?1) AS want JOIN (SELECT DATABASE() AS db) AS here
 WHERE want.verb <> 'USAGE' AND NOT EXISTS (
       SELECT 1 FROM (
           SELECT @name(grantee) AS who, @name(privilege_type) AS verb, @name('') AS name
             FROM information_schema.user_privileges
           UNION ALL
           SELECT @name(grantee), @name(privilege_type), @name('')
             FROM information_schema.schema_privileges
            WHERE CONVERT(DATABASE() USING utf8mb4) COLLATE utf8mb4_general_ci LIKE @name(table_schema)
           UNION ALL
           SELECT @name(grantee), @name(privilege_type), @name(table_name)
             FROM information_schema.table_privileges
            WHERE @name(table_schema) = CONVERT(DATABASE() USING utf8mb4) COLLATE utf8mb4_general_ci) AS held
        WHERE held.who = want.who AND held.verb = want.verb AND held.name IN ('', want.name))
 ORDER BY want.place
