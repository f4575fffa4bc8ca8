-- The undelivered messages of one source, for engine/core/alias_index.h.
-- ?1 consumer id  ?2 source  ?3 first position
SELECT id::text, resolved_key, message_position
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND message_position >= ?3::bigint
 ORDER BY message_position
