-- The staged messages that hold a value or have an id; see erasure/erasure_copies.c.
-- ?1 values  ?2 ids  ?3 ids of causes
SELECT @as_text(o.id), o.outbox_route, CASE WHEN o.status = 'published' THEN 1 ELSE 0 END,
       o.ordering_key, @as_text(o.event_id), @as_text(o.causation_id),
       o.payload, o.metadata, o.last_error, o.ordering_key
  FROM ${outbox_table} AS o
 WHERE @in_list(o.id, ?2, uuid)
    OR @holds(o.payload, ?1)
    OR @holds(o.metadata, ?1)
    OR @holds(o.last_error, ?1)
    OR @holds(o.ordering_key, ?1)
    OR @in_list(o.causation_id, ?3, uuid)
    OR @in_list(o.event_id, ?3, uuid)
