-- The skips in a range. A topic has one position space, so a skip applies in
-- every partition.
-- ?1 consumer id  ?2 source  ?3 after  ?4 up to
SELECT message_position, resolved_key, every_key
  FROM ${consumer_skipped_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND message_position > ?3::bigint AND message_position <= ?4::bigint
