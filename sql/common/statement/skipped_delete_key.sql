-- Deletes the skip of a message for one key.
-- ?1 consumer id  ?2 source  ?3 position  ?4 key
DELETE FROM ${consumer_skipped_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND message_position = ?3::bigint AND resolved_key = ?4::text AND NOT every_key
