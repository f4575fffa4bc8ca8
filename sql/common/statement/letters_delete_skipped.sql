-- Deletes the undelivered rows in a range for which the consumer has a skip.
-- ?1 consumer id  ?2 source  ?3 first position  ?4 last position
DELETE FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND message_position >= ?3::bigint AND message_position <= ?4::bigint
   AND EXISTS (
        SELECT 1 FROM ${consumer_skipped_messages_table} AS s
         WHERE s.consumer_id = ?1::text::uuid AND s.source_name = ?2::text
           AND s.message_position = ${consumer_undelivered_messages_table}.message_position
           AND (s.every_key OR s.resolved_key = ${consumer_undelivered_messages_table}.resolved_key))
