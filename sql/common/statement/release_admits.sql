-- As schema_admits, and the release must be the current one.
-- ?1 application  ?2 digest  ?3 schema version
-- not for: sqlite mysql
SELECT 1
 WHERE NOT EXISTS (SELECT 1 FROM ${schema_version_table}
                    WHERE coalesce(oldest_program, version) > ?3::bigint)
   AND ?2::text = (SELECT digest FROM ${releases_table}
                    WHERE application = ?1::text AND state = 'DEPLOYED'
                    ORDER BY deployment_no DESC LIMIT 1)
