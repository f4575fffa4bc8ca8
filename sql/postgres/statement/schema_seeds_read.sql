-- Counts the six seed rows: version, partition count, two counters (sequences
-- here), and the marks of the two built-in topics. It subtracts one if the read
-- model mark, which only this dialect has, is missing.
SELECT (SELECT count(*) FROM ${schema_version_table} WHERE id = 1)
     + (SELECT count(*) FROM ${partition_metadata_table} WHERE id = 1)
     + (SELECT count(*) FROM ${event_store_global_position_table})
     + (SELECT count(*) FROM ${event_capture_global_position_table})
     + (SELECT count(*) FROM ${high_water_mark_store_table}
         WHERE topic_name IN ('event-store', 'event-capture'))
     - (SELECT 1 - count(*) FROM ${high_water_mark_store_table}
         WHERE topic_name = 'read-model-topics')
