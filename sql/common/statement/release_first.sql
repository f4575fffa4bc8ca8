-- ?1 application  ?2 digest
SELECT deployment_no FROM ${releases_table}
 WHERE application = ?1::text AND digest = ?2::text AND state = 'DEPLOYED'
 ORDER BY deployment_no LIMIT 1
