-- Deletes the skips that no page or retry can reach any more. The skip of a subject's newest
-- subject.Forgotten stays, because it keeps the erasure partial.
-- ?1 consumer id  ?2 source  ?3 position that all partitions have passed
DELETE FROM ${consumer_skipped_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND message_position <= ?3::bigint
   AND message_position NOT IN (
        SELECT u.message_position
          FROM ${consumer_undelivered_messages_table} AS u
         WHERE u.consumer_id = ?1::text::uuid AND u.source_name = ?2::text)
   AND NOT EXISTS (
        SELECT 1 FROM ${event_store_table} AS e
         WHERE ?2::text = 'event-store' AND e.global_position = message_position
           AND e.event_type = 'subject.Forgotten'
           AND NOT EXISTS (SELECT 1 FROM ${event_store_table} AS n
                            WHERE n.aggregate_type = e.aggregate_type AND n.aggregate_id = e.aggregate_id
                              AND n.sequence_no > e.sequence_no))
   AND NOT EXISTS (
        SELECT 1 FROM ${event_capture_records_table} AS e
         WHERE ?2::text = 'event-capture' AND e.global_position = message_position
           AND e.event_type = 'subject.Forgotten'
           AND NOT EXISTS (SELECT 1 FROM ${event_capture_records_table} AS n
                            WHERE n.message_key = e.message_key AND n.event_type = e.event_type
                              AND n.global_position > e.global_position))
