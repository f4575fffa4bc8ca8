-- The next non-empty read model topic by name, with its compacted position
-- (NULL if never compacted) and the position up to which it is readable.
-- ?1 the topic before it
SELECT t.topic, c.compacted_through, m.high_water_mark
  FROM (SELECT min(topic) AS topic
          FROM ${read_model_capture_records_table}
         WHERE topic > ?1::text) AS t
  LEFT JOIN ${topic_compaction_table} AS c
    ON c.topic_name = 'read-model:' || t.topic
  LEFT JOIN ${high_water_mark_store_table} AS m ON m.topic_name = 'read-model-topics'
 WHERE t.topic IS NOT NULL
