-- The first events of several streams, in any order.
-- ?1 aggregate type  ?2 aggregate ids
SELECT e.aggregate_id, e.event_type, e.event_revision, e.payload, e.id
  FROM @numbered(?2, id, text) AS ids
  STRAIGHT_JOIN ${event_store_table} AS e
    ON e.aggregate_type = ?1 AND e.aggregate_id = ids.id AND e.sequence_no = 0
