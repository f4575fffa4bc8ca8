-- The undelivered messages of one source that have a key, without their copies.
-- ?1 consumer id  ?2 source  ?3 prefix of aliases
SELECT resolved_key, message_position, status, id::text
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND substr(resolved_key, 1, length(?3::text)) <> ?3::text
