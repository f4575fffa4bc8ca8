-- ?1 application  ?2 number  ?3 id  ?4 state  ?5 expiry or NULL
UPDATE ${releases_table}
   SET state = ?4::text, deployed_at = @now, expires_at = ?5::timestamptz
 WHERE application = ?1::text AND deployment_no = ?2::bigint
   AND id = ?3::text::uuid AND state <> 'DEPLOYED'
   AND (state = 'OFFERED' OR ?4::text <> 'OFFERED')
