-- Resets the attempts of the messages that halted a consumer and makes them
-- due.
-- ?1 consumer id
UPDATE ${consumer_undelivered_messages_table}
   SET status = 'FAILED', failure_count = 0, next_retry_at = NULL
 WHERE consumer_id = ?1::text::uuid AND status = 'HALTED'
