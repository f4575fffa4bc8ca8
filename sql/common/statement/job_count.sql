-- ?1 listener  ?2 status
SELECT count(*) FROM ${jobs_table} WHERE listener = ?1::text AND status = ?2::text
