-- Deletes the stack traces whose messages are no longer undelivered.
-- ?1 after position  ?2 up to position
DELETE FROM ${failure_traces_table}
 WHERE message_position > ?1::bigint AND message_position <= ?2::bigint
   AND NOT EXISTS (
       SELECT 1
         FROM ${consumer_undelivered_messages_table} AS u
        WHERE u.consumer_id = ${failure_traces_table}.consumer_id
          AND u.source_name = ${failure_traces_table}.source_name
          AND u.message_position = ${failure_traces_table}.message_position
          AND u.partition_no = ${failure_traces_table}.partition_no
          AND u.key_hash = ${failure_traces_table}.key_hash)
