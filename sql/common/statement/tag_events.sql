-- The events of one table at these positions, in any order.
-- ?1 positions
SELECT global_position, id, aggregate_type, aggregate_id, sequence_no,
       event_type, event_revision, payload, metadata, occurred_at,
       partition_key
  FROM ${event_store_table}
 WHERE @in_list(global_position, ?1, bigint)
