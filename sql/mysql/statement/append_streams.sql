-- The last sequence number of each given stream of one aggregate type.
-- It reads one index entry per stream; max() would read them all.
-- ?1 aggregate type  ?2 aggregate ids
-- Gives: index of the id in the array (from 0), sequence number, and the type
-- of that event; both are NULL for a stream without events.
SELECT ids.place - 1, last.sequence_no, last.event_type
  FROM (SELECT given.place,
               (SELECT e.global_position
                  FROM ${event_store_table} AS e
                 WHERE e.aggregate_type = ?1
                   AND e.aggregate_id = given.id
                 ORDER BY e.sequence_no DESC
                 LIMIT 1) AS global_position
          FROM JSON_TABLE(?2, '$[*]' COLUMNS (
                   place FOR ORDINALITY,
                   id @text_column PATH '$')) AS given
         LIMIT 4294967295) AS ids
  LEFT JOIN ${event_store_table} AS last
    ON last.global_position = ids.global_position
