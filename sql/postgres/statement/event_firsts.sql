-- The first events of several streams, in any order. The lateral subquery uses
-- the stream index even if the plan was cached while the table was empty.
-- ?1 aggregate type  ?2 aggregate ids
SELECT e.*
  FROM unnest(?2::text[]) AS ids (stream),
       LATERAL (SELECT aggregate_id, event_type, event_revision, payload, id
                  FROM ${event_store_table}
                 WHERE aggregate_type = ?1::text AND aggregate_id = ids.stream
                   AND sequence_no = 0
                 LIMIT 1) AS e
