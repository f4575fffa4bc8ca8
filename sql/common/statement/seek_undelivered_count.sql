-- Counts the messages of which seek_undelivered deletes rows.
-- ?1 consumer id  ?2 source  ?3 position  ?4 1 or 0
SELECT count(DISTINCT message_position)
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND (message_position > ?3::bigint
        OR (?4::bigint = 1
            AND (failure_reason IS NULL
                 OR status NOT IN ('DEAD_LETTER', 'DEAD_LETTER_KEY'))))
