-- The sagas that such events belong to, by their id or by an association. An
-- event without a key may belong to any saga.
-- ?1 consumer id  ?2 saga type  ?3 saga ids
SELECT u.resolved_key, u.unresolved FROM ${consumer_undelivered_messages_table} AS u
 WHERE u.consumer_id = ?1::text::uuid AND u.failure_class = 'rollback'
   AND (u.unresolved OR @in_list(u.resolved_key, ?3, text))
UNION
SELECT a.saga_id, u.unresolved FROM ${saga_associations_table} AS a
  JOIN ${consumer_undelivered_messages_table} AS u
    ON u.resolved_key = replace(replace('association:#=*', '#', a.name), '*', a.value)
 WHERE u.consumer_id = ?1::text::uuid AND u.failure_class = 'rollback'
   AND a.saga_type = ?2::text AND @in_list(a.saga_id, ?3, text)
