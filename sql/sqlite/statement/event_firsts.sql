-- The first events of several streams, in any order.
-- ?1 aggregate type  ?2 aggregate ids
SELECT e.aggregate_id, e.event_type, e.event_revision, e.payload, e.id
  FROM json_each(?2) AS ids
 CROSS JOIN ${event_store_table} AS e
 WHERE e.aggregate_type = ?1 AND e.aggregate_id = ids.value
   AND e.sequence_no = 0
