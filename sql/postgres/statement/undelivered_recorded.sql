-- The rows of the messages in a range, which a page may read again.
-- ?1 consumer id  ?2 source  ?3 after  ?4 up to
SELECT u.id::text, u.message_position, u.partition_no, u.resolved_key, u.status,
       u.failure_count, u.unresolved, u.failure_reason, u.next_retry_at,
       u.failure_class, u.stack_trace
  FROM ${consumer_undelivered_messages_table} AS u
 WHERE u.consumer_id = ?1::text::uuid AND u.source_name = ?2::text
   AND u.message_position > ?3::bigint AND u.message_position <= ?4::bigint
 ORDER BY u.message_position, u.partition_no, u.key_hash
