-- The failure details of undelivered rows.
-- ?1 ids
SELECT u.message_position, u.resolved_key, u.status, u.failure_count,
       u.failure_reason, u.recorded_at, u.consumer_id
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           id @uuid_column PATH '$')) AS these
  STRAIGHT_JOIN ${consumer_undelivered_messages_table} AS u FORCE INDEX (PRIMARY)
    ON u.id = these.id
