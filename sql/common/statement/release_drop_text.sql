-- ?1 application  ?2 the current number  ?3 its digest  ?4 the last number that is too old
UPDATE ${releases_table} SET bundle = NULL, signature = NULL
 WHERE application = ?1::text AND deployment_no < ?2::bigint AND bundle IS NOT NULL
   AND (digest = ?3::text OR deployment_no <= ?4::bigint)
