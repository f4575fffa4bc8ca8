-- Resets the attempts of undelivered messages and makes them due now.
-- ?1 ids
UPDATE ${consumer_undelivered_messages_table} u
  JOIN JSON_TABLE(?1, '$[*]' COLUMNS (
           id @uuid_column PATH '$')) AS these
    ON u.id = these.id
   SET u.status = 'FAILED', u.failure_count = 0, u.next_retry_at = NULL
