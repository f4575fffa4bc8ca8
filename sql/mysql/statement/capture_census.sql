-- Counts the messages of each type in a range of the capture topic, with the
-- first position of each. It examines at most ?3 messages.
-- ?1 after position  ?2 up to position  ?3 limit
SELECT event_type, CAST(NULL AS CHAR), COUNT(*), MIN(global_position)
  FROM (SELECT event_type, global_position
          FROM ${event_capture_records_table}
         WHERE global_position > ?1
           AND global_position <= ?2
         ORDER BY global_position
         LIMIT ?3) AS ahead
 GROUP BY event_type
