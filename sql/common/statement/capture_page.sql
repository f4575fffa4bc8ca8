-- Messages of the capture topic: the columns of event_page, then the topic's
-- start from the same snapshot. topic/event_page.c appends the order by
-- position and the limit.
-- ?1 after position  ?2 up to position  ?3 limit
-- ?4 event types or NULL  ?5 NULL: there are no aggregates here
-- ?6 partitions or NULL
SELECT global_position, id, NULL::text, message_key, NULL::bigint,
       event_type, event_revision, payload, metadata, occurred_at,
       partition_key,
       (SELECT topic_start FROM ${high_water_mark_store_table}
         WHERE topic_name = 'event-capture')
  FROM ${event_capture_records_table}
 WHERE global_position > ?1::bigint
   AND global_position <= ?2::bigint
   AND (?4::text[] IS NULL OR @in_list(event_type, ?4, text))
   AND ?5::text[] IS NULL
   AND (?6::bigint[] IS NULL OR @in_list(partition_key, ?6, int))
