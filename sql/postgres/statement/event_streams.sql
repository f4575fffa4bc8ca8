-- All events of several streams, in any order. The lateral subquery uses the
-- stream index even if the plan was cached while the table was empty.
-- ?1 aggregate type  ?2 aggregate ids
SELECT e.*
  FROM unnest(@opaque(?2, text[])) AS ids (stream),
       LATERAL (SELECT global_position, id, aggregate_type, aggregate_id,
                       sequence_no, event_type, event_revision, payload,
                       metadata, occurred_at, partition_key
                  FROM ${event_store_table}
                 WHERE aggregate_type = ?1::text AND aggregate_id = ids.stream
                 ORDER BY sequence_no) AS e
