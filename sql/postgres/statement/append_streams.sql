-- The last sequence number of each given stream of one aggregate type.
-- ?1 aggregate type  ?2 aggregate ids
-- Gives: index of the id in the array (from 0), sequence number, and the type
-- of that event; both are NULL for a stream without events.
SELECT ids.n - 1, last.sequence_no, last.event_type
  FROM unnest(@opaque(?2, text[])) WITH ORDINALITY AS ids (id, n)
  LEFT JOIN
       LATERAL (SELECT e.sequence_no, e.event_type
                  FROM ${event_store_table} AS e
                 WHERE e.aggregate_type = ?1::text
                   AND e.aggregate_id = ids.id
                 ORDER BY e.sequence_no DESC
                 LIMIT 1) AS last ON TRUE
