-- ?1 application  ?2 number  ?3 id
SELECT 1 FROM ${releases_table}
 WHERE application = ?1::text AND deployment_no = ?2::bigint
   AND id = ?3::text::uuid AND state = 'DEPLOYED'
