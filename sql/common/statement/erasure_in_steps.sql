-- The saga steps that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids  ?3 saga ids
SELECT @as_text(s.id), s.saga_type, CASE WHEN s.message_json IS NULL THEN 1 ELSE 0 END,
       s.saga_id, s.message_json, s.failure_reason
  FROM ${saga_steps_table} AS s
 WHERE @in_list(s.id, ?2, uuid)
    OR @holds(s.message_json, ?1)
    OR @holds(s.failure_reason, ?1)
    OR @in_list(s.saga_id, ?3, text)
