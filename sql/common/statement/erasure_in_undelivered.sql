-- The undelivered messages that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids
SELECT @as_text(u.id), c.consumer_name, 1,
       u.resolved_key, u.failure_reason, u.message_copy, u.resolved_key
  FROM ${consumer_undelivered_messages_table} AS u
  JOIN ${consumers_table} AS c ON c.id = u.consumer_id
 WHERE @in_list(u.id, ?2, uuid)
    OR @holds(u.failure_reason, ?1)
    OR @holds(u.message_copy, ?1)
    OR @holds(u.resolved_key, ?1)
