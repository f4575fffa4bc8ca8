-- The jobs of a subject; see erasure_copies.c.
-- ?1 a part of its id  ?2 its keys  ?3 ids of its events
SELECT @as_text(j.id), j.listener, CASE WHEN j.status = 'done' THEN 1 ELSE 0 END,
       j.ordering_key, @as_text(j.event_id), j.last_error, j.ordering_key,
       j.gave_up, j.errors, j.unique_text, j.stack_trace
  FROM ${jobs_table} AS j
 WHERE @holds(j.last_error, ?1)
    OR @holds(j.gave_up, ?1)
    OR @in_list(j.ordering_key, ?2, text)
    OR @in_list(j.event_id, ?3, uuid)
