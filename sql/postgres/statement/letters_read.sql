-- Undelivered messages of one or all consumers, in position order. The rows of
-- a message with unknown keys are adjacent.
-- ?1 consumer id, or NULL  ?2 status, or NULL
-- ?3 message copy: 0 none, 1 the part before the payload, 2 all, with the
--    class and stack trace
-- ?4 position, or NULL  ?5 whether to include messages that only wait
-- ?6 to ?9 the name, type, source and position before which rows may be left out
-- ?10 limit
SELECT u.id::text, u.consumer_id::text, c.consumer_type, c.consumer_name, u.source_name,
       u.message_position, u.partition_no, u.resolved_key, u.status,
       u.failure_count, u.next_retry_at, u.failure_reason, u.recorded_at,
       u.unresolved, CASE ?3::bigint
           WHEN 1 THEN
               CASE WHEN position(',"payload' IN left(u.message_copy, 4096)) > 0
                    THEN left(u.message_copy, 4096)
                    ELSE u.message_copy END
           WHEN 2 THEN u.message_copy END,
       CASE ?3::bigint WHEN 2 THEN u.failure_class END,
       CASE ?3::bigint WHEN 2 THEN u.stack_trace END
  FROM ${consumer_undelivered_messages_table} AS u
  JOIN ${consumers_table} AS c ON c.id = u.consumer_id
 WHERE (?1::text IS NULL OR u.consumer_id = ?1::text::uuid)
   AND (?2::text IS NULL OR u.status = ?2::text)
   AND (?4::bigint IS NULL OR u.message_position = ?4::bigint)
   AND (?5::boolean OR u.failure_reason IS NOT NULL
        OR u.status NOT IN ('WAITING', 'DEAD_LETTER_KEY'))
   AND NOT (c.consumer_name = ?6::text AND c.consumer_type = ?7::text
            AND u.source_name = ?8::text AND u.message_position < ?9::bigint)
 ORDER BY c.consumer_name, c.consumer_type, u.consumer_id, u.source_name,
          u.message_position, u.unresolved, u.resolved_key, u.partition_no
 LIMIT ?10::bigint
