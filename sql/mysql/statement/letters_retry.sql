-- Resets the attempts of undelivered messages and makes them due now.
-- ?1 ids
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (id @uuid_column PATH '$')) AS these
  STRAIGHT_JOIN ${consumer_undelivered_messages_table} AS u FORCE INDEX (PRIMARY)
    ON u.id = these.id
   SET u.status = 'FAILED', u.failure_count = 0, u.next_retry_at = NULL
