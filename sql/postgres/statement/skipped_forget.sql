-- Deletes the skips that no page or retry can reach any more.
-- ?1 consumer id  ?2 source  ?3 position that all partitions have passed
DELETE FROM ${consumer_skipped_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND message_position <= ?3::bigint
   AND message_position NOT IN (
        SELECT u.message_position
          FROM ${consumer_undelivered_messages_table} AS u
         WHERE u.consumer_id = ?1::text::uuid AND u.source_name = ?2::text)
