-- The last sequence number of each given stream of one aggregate type, or NULL.
-- It reads one index entry per stream; max() would read them all.
-- ?1 aggregate type  ?2 aggregate ids
-- Gives: index of the id in the array (from 0), sequence number.
SELECT ids.place - 1,
       (SELECT e.sequence_no
          FROM ${event_store_table} AS e
         WHERE e.aggregate_type = ?1
           AND e.aggregate_id = ids.id
         ORDER BY e.sequence_no DESC
         LIMIT 1)
  FROM JSON_TABLE(?2, '$[*]' COLUMNS (
           place FOR ORDINALITY,
           id @text_column
               PATH '$')) AS ids
