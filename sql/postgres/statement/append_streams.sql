-- The last sequence number of each given stream of one aggregate type, or NULL.
-- ?1 aggregate type  ?2 aggregate ids
-- Gives: index of the id in the array (from 0), sequence number.
SELECT ids.n - 1,
       (SELECT max(e.sequence_no)
          FROM ${event_store_table} AS e
         WHERE e.aggregate_type = ?1::text
           AND e.aggregate_id = ids.id)
  FROM unnest(?2::text[]) WITH ORDINALITY AS ids (id, n)
