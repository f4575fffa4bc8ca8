-- The same as event_page for a list of positions.
-- ?1 positions  ?2 aggregate id or NULL  ?3 limit
-- ?4 event types or NULL  ?5 aggregate types or NULL  ?6 partitions or NULL
SELECT global_position, id, aggregate_type, aggregate_id, sequence_no,
       event_type, event_revision, payload, metadata, occurred_at,
       partition_key
  FROM ${event_store_table}
 WHERE @in_list(global_position, ?1, bigint)
   AND (?2::text IS NULL OR aggregate_id = ?2::text)
   AND (?4::text[] IS NULL OR @in_list(event_type, ?4, text))
   AND (?5::text[] IS NULL OR @in_list(aggregate_type, ?5, text))
   AND (?6::bigint[] IS NULL OR @in_list(partition_key, ?6, int))
