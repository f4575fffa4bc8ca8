-- Undelivered messages by consumer and status: the count, how many failed
-- themselves, the oldest recording time, the next retry time, how many have a
-- retry time, and the id of the latest failure (ids increase with time).
-- Messages with unknown keys are also grouped by position, so that their rows
-- in several partitions count once.
-- ?1 consumer id, or NULL: of all
SELECT consumer_id, status,
       CASE WHEN unresolved THEN message_position ELSE 0 END AS lone,
       COUNT(*), COUNT(failure_reason), MIN(recorded_at),
       MIN(next_retry_at), COUNT(next_retry_at),
       MAX(CASE WHEN failure_reason IS NOT NULL THEN id END)
  FROM ${consumer_undelivered_messages_table}
 WHERE ?1 IS NULL OR consumer_id = ?1
 GROUP BY consumer_id, status,
       CASE WHEN unresolved THEN message_position ELSE 0 END
