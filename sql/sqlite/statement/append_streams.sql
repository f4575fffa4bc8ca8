-- The last sequence number of each given stream of one aggregate type.
-- ?1 aggregate type  ?2 aggregate ids
-- Gives: index of the id in the array (from 0), sequence number, and the type
-- of that event; both are NULL for a stream without events.
SELECT ids.key, last.sequence_no, last.event_type
  FROM json_each(?2) AS ids
  LEFT JOIN ${event_store_table} AS last
    ON last.global_position = (SELECT e.global_position
                                 FROM ${event_store_table} AS e
                                WHERE e.aggregate_type = ?1
                                  AND e.aggregate_id = ids.value
                                ORDER BY e.sequence_no DESC
                                LIMIT 1)
