-- How many events of one table match, at most ?3 of them.
-- ?1 after position  ?2 up to position  ?3 limit
-- ?4 event types or NULL  ?5 aggregate types or NULL  ?6 partitions or NULL
-- ?7 aggregate id or NULL
SELECT count(*)
  FROM (SELECT 1
          FROM ${event_store_table}
         WHERE global_position > ?1::bigint
           AND global_position <= ?2::bigint
           AND (?4::text[] IS NULL OR @in_list(event_type, ?4, text))
           AND (?5::text[] IS NULL OR @in_list(aggregate_type, ?5, text))
           AND (?6::bigint[] IS NULL OR @in_list(partition_key, ?6, int))
           AND (?7::text IS NULL OR aggregate_id = ?7::text)
         ORDER BY global_position
         LIMIT ?3::bigint) AS matching
