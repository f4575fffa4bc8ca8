-- Deployments, newest first, and whether the text of each one's release is kept.
-- ?1 application
SELECT deployment_no, digest, origin, deployed_at, host_name, changes,
       CASE WHEN digest IN (SELECT digest FROM ${releases_table}
                             WHERE application = ?1::text AND bundle IS NOT NULL)
            THEN 1 ELSE 0 END
  FROM ${releases_table}
 WHERE application = ?1::text AND state = 'DEPLOYED'
 ORDER BY deployment_no DESC
