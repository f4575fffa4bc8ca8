-- All events of several streams, in any order.
-- ?1 aggregate type  ?2 aggregate ids
SELECT global_position, id, aggregate_type, aggregate_id, sequence_no,
       event_type, event_revision, payload, metadata, occurred_at,
       partition_key
  FROM ${event_store_table}
 WHERE aggregate_type = ?1::text AND @in_list(aggregate_id, ?2, text)
