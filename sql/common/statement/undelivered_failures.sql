-- How many messages of a consumer have failed, and how many of them are dead letters.
-- ?1 consumer id
SELECT count(DISTINCT message_position),
       count(DISTINCT CASE WHEN status LIKE 'DEAD%' THEN message_position END)
  FROM ${consumer_undelivered_messages_table}
 WHERE consumer_id = ?1::text::uuid AND failure_reason IS NOT NULL
