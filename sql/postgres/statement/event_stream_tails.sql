-- The events of several streams, each from its own sequence number. A union of
-- event_stream.sql takes longer to plan than to run.
-- ?1 aggregate type  ?2 aggregate ids  ?3 first sequence numbers  ?4 limit per stream
-- not for: sqlite mysql
SELECT e.*
  FROM unnest(@opaque(?2, text[]), @opaque(?3, bigint[])) AS tails (stream, first_no),
       LATERAL (SELECT global_position, id, aggregate_type, aggregate_id,
                       sequence_no, event_type, event_revision, payload,
                       metadata, occurred_at, partition_key
                  FROM ${event_store_table}
                 WHERE aggregate_type = ?1::text AND aggregate_id = tails.stream
                   AND sequence_no >= tails.first_no
                 ORDER BY sequence_no
                 LIMIT ?4::bigint) AS e
