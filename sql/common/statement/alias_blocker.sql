-- The first position of an undelivered message that may still acquire an alias,
-- and the first and last position of a message that waits for such messages.
-- A message of another source counts as position 0, because sources have no order.
-- ?1 consumer id  ?2 source  ?3 prefix of aliases  ?4 failure class
SELECT MIN(CASE WHEN substr(resolved_key, 1, length(?3::text)) = ?3::text THEN NULL
                WHEN source_name = ?2::text THEN message_position ELSE 0 END),
       MIN(CASE WHEN source_name = ?2::text AND failure_class = ?4::text
                THEN message_position END),
       MAX(CASE WHEN source_name = ?2::text AND failure_class = ?4::text
                THEN message_position END)
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid
