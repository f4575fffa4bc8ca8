-- The deadlines that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids  ?3 saga ids
SELECT @as_text(d.id), d.saga_type, 0,
       d.saga_id, d.payload_json, d.metadata_json, d.failure_reason
  FROM ${saga_deadlines_table} AS d
 WHERE @in_list(d.id, ?2, uuid)
    OR @holds(d.payload_json, ?1)
    OR @holds(d.metadata_json, ?1)
    OR @holds(d.failure_reason, ?1)
    OR @in_list(d.saga_id, ?3, text)
