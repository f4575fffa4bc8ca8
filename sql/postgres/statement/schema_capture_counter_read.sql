-- The last position drawn in the capture topic, read as in mark_read.sql.
SELECT coalesce(
           pg_sequence_last_value('${event_capture_global_position_table}'),
           (SELECT s.last_value - 1
              FROM ${event_capture_global_position_table} AS s
             WHERE NOT s.is_called
               AND pg_sequence_last_value(
                       '${event_capture_global_position_table}') IS NULL),
           pg_sequence_last_value('${event_capture_global_position_table}'))
