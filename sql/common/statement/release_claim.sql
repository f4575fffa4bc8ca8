-- ?1 application  ?2 number  ?3 id  ?4 expiry
UPDATE ${releases_table} SET expires_at = ?4::timestamptz
 WHERE application = ?1::text AND deployment_no = ?2::bigint
   AND id = ?3::text::uuid AND state = 'BEGUN' AND expires_at < @now
