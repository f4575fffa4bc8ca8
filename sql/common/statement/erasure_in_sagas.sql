-- The sagas that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids  ?3 saga ids
SELECT @as_text(s.id), s.saga_type, CASE WHEN s.completed_at IS NOT NULL THEN 1 ELSE 0 END,
       s.saga_id, s.state_json, s.saga_id
  FROM ${saga_instances_table} AS s
 WHERE @in_list(s.id, ?2, uuid)
    OR @holds(s.state_json, ?1)
    OR @holds(s.saga_id, ?1)
    OR @in_list(s.saga_id, ?3, text)
