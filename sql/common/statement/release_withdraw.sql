-- ?1 application  ?2 number  ?3 id  ?4 the state that it must have
DELETE FROM ${releases_table}
 WHERE application = ?1::text AND deployment_no = ?2::bigint
   AND id = ?3::text::uuid AND state = ?4::text
