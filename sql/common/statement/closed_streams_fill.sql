-- Lists the streams of a type that already end with the closing event.
-- ?1 aggregate type
INSERT INTO ${closed_streams_table}
       (global_position, aggregate_type, aggregate_id, closed_at)
SELECT e.global_position, e.aggregate_type, e.aggregate_id, e.occurred_at
  FROM ${event_store_table} AS e
 WHERE e.aggregate_type = ?1::text AND e.event_type = 'stream.Closed'
   AND NOT EXISTS (SELECT 1 FROM ${event_store_table} AS later
                    WHERE later.aggregate_type = e.aggregate_type
                      AND later.aggregate_id = e.aggregate_id
                      AND later.sequence_no > e.sequence_no)
   AND NOT EXISTS (SELECT 1 FROM ${closed_streams_table} AS c
                    WHERE c.global_position = e.global_position)
