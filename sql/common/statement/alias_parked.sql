-- The parked messages of all aliases, without their copies.
-- ?1 consumer id  ?2 prefix of aliases
SELECT id::text, source_name, resolved_key, message_position
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND substr(resolved_key, 1, length(?2::text)) = ?2::text
   AND status <> 'HALTED'
 ORDER BY source_name, message_position
