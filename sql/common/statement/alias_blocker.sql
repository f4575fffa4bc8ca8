-- The first position of an undelivered message that may still claim an alias.
-- A message of another source counts as position 0, because sources have no order.
-- ?1 consumer id  ?2 source  ?3 prefix of aliases
SELECT MIN(CASE WHEN source_name = ?2::text THEN message_position ELSE 0 END)
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND substr(resolved_key, 1, length(?3::text)) <> ?3::text
