-- Read models that the rebuild has not recreated because their messages are
-- undelivered, in key order.
-- ?1 projection  ?2 epoch of the rebuild  ?3 after this key  ?4 limit
-- ?5 consumer id  ?6 source, or NULL: any
SELECT DISTINCT u.resolved_key
  FROM ${consumer_undelivered_messages_table} AS u
  JOIN ${read_model_epochs_table} AS e
    ON e.projection = ?1::text AND e.read_model_key = u.resolved_key
 WHERE u.consumer_id = ?5::text::uuid AND NOT u.unresolved
   AND (?6::text IS NULL OR u.source_name = ?6::text)
   AND e.epoch < ?2::bigint AND u.resolved_key > ?3::text
 ORDER BY u.resolved_key
 LIMIT ?4::bigint
