-- ?1 application  ?2 the digest that is being deployed  ?3 how many others keep their text
SELECT deployment_no FROM ${releases_table}
 WHERE application = ?1::text AND digest <> ?2::text AND bundle IS NOT NULL
 ORDER BY deployment_no DESC LIMIT 1 OFFSET ?3::bigint
