-- The last deployment that no start has made, if it follows those of a digest.
-- ?1 application  ?2 digest
SELECT digest, origin FROM ${releases_table}
 WHERE application = ?1::text AND state = 'DEPLOYED' AND origin <> 'start'
   AND deployment_no > (SELECT coalesce(max(deployment_no), 0) FROM ${releases_table}
                         WHERE application = ?1::text AND digest = ?2::text
                           AND state = 'DEPLOYED')
 ORDER BY deployment_no DESC LIMIT 1
