-- Deletes the undelivered messages after a position. With ?4 = 1, it also
-- deletes the earlier ones, except dead letters that failed themselves.
-- ?1 consumer id  ?2 source  ?3 position  ?4 1 or 0
DELETE FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND (message_position > ?3::bigint
        OR (?4::bigint = 1
            AND (failure_reason IS NULL
                 OR status NOT IN ('DEAD_LETTER', 'DEAD_LETTER_KEY'))))
