-- A row if the consumer has an undelivered event that it missed without a handler.
-- ?1 consumer id
SELECT 1 FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND failure_class = 'rollback'
 LIMIT 1
