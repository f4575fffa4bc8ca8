-- The deadlines of a subject; see erasure_copies.c.
-- ?1 a part of its id  ?2 its keys  ?3 saga ids
SELECT @as_text(d.id), d.saga_type, 0,
       d.saga_id, d.payload_json, d.metadata_json, d.failure_reason, d.stack_trace
  FROM ${saga_deadlines_table} AS d
 WHERE @holds(d.payload_json, ?1)
    OR @in_list(d.saga_id, ?2, text)
    OR @in_list(d.saga_id, ?3, text)
