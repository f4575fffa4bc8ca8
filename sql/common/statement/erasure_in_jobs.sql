-- The jobs that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids  ?3 ids of events
SELECT @as_text(j.id), j.listener, CASE WHEN j.status = 'done' THEN 1 ELSE 0 END,
       @as_text(j.event_id), j.last_error, j.ordering_key
  FROM ${jobs_table} AS j
 WHERE @in_list(j.id, ?2, uuid)
    OR @holds(j.last_error, ?1)
    OR @holds(j.ordering_key, ?1)
    OR @in_list(j.event_id, ?3, uuid)
