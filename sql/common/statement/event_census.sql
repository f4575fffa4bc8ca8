-- Counts the events of each type and partition in a range of one table, with
-- the first position of each. It examines at most ?3 events.
-- ?1 after position  ?2 up to position  ?3 limit
SELECT event_type, aggregate_type, partition_key, COUNT(*), MIN(global_position)
  FROM (SELECT event_type, aggregate_type, partition_key, global_position
          FROM ${event_store_table}
         WHERE global_position > ?1::bigint
           AND global_position <= ?2::bigint
         ORDER BY global_position
         LIMIT ?3::bigint) AS ahead
 GROUP BY event_type, aggregate_type, partition_key
