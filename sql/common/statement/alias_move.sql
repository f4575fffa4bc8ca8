-- Gives the parked messages of an alias to the key that has claimed it.
-- ?1 consumer id  ?2 alias  ?3 key  ?4 hash of the key  ?5 partition of the key
-- ?6 source of the claim  ?7 first position of that source to move
UPDATE ${consumer_undelivered_messages_table}
   SET resolved_key = ?3::text, key_hash = ?4::bigint, partition_no = ?5::bigint,
       status = 'WAITING', failure_count = 0, failure_reason = NULL, next_retry_at = NULL
 WHERE consumer_id = ?1::text::uuid AND resolved_key = ?2::text AND status <> 'HALTED'
   AND (source_name <> ?6::text OR message_position >= ?7::bigint)
