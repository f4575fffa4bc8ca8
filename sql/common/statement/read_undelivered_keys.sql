-- Returns 1 if a projection has an undelivered message that may concern one of the keys.
-- ?1 projection  ?2 keys
SELECT 1 FROM ${consumer_undelivered_messages_table} u
  JOIN ${consumers_table} c ON c.id = u.consumer_id
 WHERE c.consumer_type = 'projection' AND c.consumer_name = ?1::text
   AND (u.unresolved OR @in_list(u.resolved_key, ?2, text))
 LIMIT 1
