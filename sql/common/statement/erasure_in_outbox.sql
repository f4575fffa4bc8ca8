-- The staged messages of a subject; see erasure_copies.c.
-- ?1 a part of its id  ?2 its keys  ?3 ids of its events
SELECT @as_text(o.id), o.outbox_route, CASE WHEN o.status IN ('published', 'cancelled') THEN 1 ELSE 0 END,
       o.ordering_key, @as_text(o.event_id), @as_text(o.causation_id),
       o.payload, o.metadata, o.last_error, o.ordering_key
  FROM ${outbox_table} AS o
 WHERE @holds(o.payload, ?1)
    OR @in_list(o.ordering_key, ?2, text)
    OR @in_list(o.causation_id, ?3, uuid)
    OR @in_list(o.event_id, ?3, uuid)
