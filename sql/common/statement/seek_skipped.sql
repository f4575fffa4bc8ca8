-- Deletes the skips of the messages that a consumer will read again.
-- ?1 consumer id  ?2 source  ?3 position
DELETE FROM ${consumer_skipped_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND message_position > ?3::bigint
