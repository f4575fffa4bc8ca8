-- The events of one table at these positions, in any order.
-- ?1 distinct positions
SELECT global_position, id, aggregate_type, aggregate_id, sequence_no,
       event_type, event_revision, payload, metadata, occurred_at,
       partition_key
  FROM @numbered(?1, wanted_position, bigint) AS wanted
       STRAIGHT_JOIN ${event_store_table} AS e
       ON e.global_position = wanted.wanted_position
