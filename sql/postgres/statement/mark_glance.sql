-- Each topic's mark and the last position drawn, as cheaply as possible. Where
-- they differ, the caller runs mark_watch.
-- not for: sqlite mysql
SELECT topic_name, high_water_mark,
       coalesce(pg_sequence_last_value(
           CASE topic_name
           WHEN 'event-store' THEN
               '${event_store_global_position_table}'::regclass
           WHEN 'event-capture' THEN
               '${event_capture_global_position_table}'::regclass
           WHEN 'read-model-topics' THEN
               '${read_model_capture_positions_table}'::regclass
           END), 0)
  FROM ${high_water_mark_store_table}
 WHERE topic_name IN ('event-store', 'event-capture', 'read-model-topics')
