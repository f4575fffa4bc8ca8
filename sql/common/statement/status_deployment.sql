-- ?1 application  ?2 number
SELECT digest, deployed_at FROM ${releases_table}
 WHERE application = ?1::text AND deployment_no = ?2::bigint
