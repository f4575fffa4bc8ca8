-- ?1 application  ?2 digest
SELECT bundle, signature FROM ${releases_table}
 WHERE application = ?1::text AND digest = ?2::text AND bundle IS NOT NULL
 ORDER BY deployment_no DESC LIMIT 1
