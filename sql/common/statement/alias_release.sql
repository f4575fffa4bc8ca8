-- Makes the messages due that were parked only because of earlier undelivered messages.
-- ?1 consumer id  ?2 source  ?3 failure class  ?4 last position
UPDATE ${consumer_undelivered_messages_table}
   SET status = 'WAITING', failure_count = 0, failure_reason = NULL,
       failure_class = NULL, stack_trace = NULL
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
   AND status = 'DEAD_LETTER_KEY' AND failure_reason IS NOT NULL
   AND failure_class = ?3::text AND message_position <= ?4::bigint
