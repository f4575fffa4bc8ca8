-- The undelivered messages of a topic that are at these positions or hold a text.
-- ?1 source  ?2 positions  ?3 texts
SELECT u.id, c.consumer_name, u.message_copy, u.failure_class
  FROM ${consumer_undelivered_messages_table} AS u
  JOIN ${consumers_table} AS c ON c.id = u.consumer_id
 WHERE u.source_name = ?1::text AND u.message_copy IS NOT NULL
   AND (@in_list(u.message_position, ?2, bigint) OR @holds(u.message_copy, ?3))
