-- The same columns as in the other dialects, but with one result row per
-- undelivered row. A GROUP BY would sort them all, and the caller adds them up
-- anyway.
-- ?1 consumer id, or NULL: of all
SELECT consumer_id, status,
       CASE WHEN unresolved THEN message_position ELSE 0 END,
       1, failure_reason IS NOT NULL, recorded_at,
       next_retry_at, next_retry_at IS NOT NULL,
       CASE WHEN failure_reason IS NOT NULL THEN id END
  FROM ${consumer_undelivered_messages_table}
 WHERE ?1 IS NULL OR consumer_id = ?1
