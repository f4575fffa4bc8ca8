-- ?1 listener  ?2 event type
UPDATE ${jobs_table} SET status = 'pending'
 WHERE listener = ?1::text AND status = 'blocked' AND event_type = ?2::text
