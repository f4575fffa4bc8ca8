-- The undelivered messages of a subject; see erasure_copies.c.
-- ?1 a part of its id  ?2 its keys
SELECT @as_text(u.id), c.consumer_name, 1,
       u.resolved_key, u.failure_reason, u.message_copy, u.resolved_key, u.stack_trace
  FROM ${consumer_undelivered_messages_table} AS u
  JOIN ${consumers_table} AS c ON c.id = u.consumer_id
 WHERE @holds(u.message_copy, ?1)
    OR @holds(u.message_copy, ?2)
    OR @in_list(u.resolved_key, ?2, text)
