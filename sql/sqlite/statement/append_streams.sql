-- The last sequence number of each given stream of one aggregate type, or NULL.
-- ?1 aggregate type  ?2 aggregate ids
-- Gives: index of the id in the array (from 0), sequence number.
SELECT ids.key,
       (SELECT max(e.sequence_no)
          FROM ${event_store_table} AS e
         WHERE e.aggregate_type = ?1
           AND e.aggregate_id = ids.value)
  FROM json_each(?2) AS ids
