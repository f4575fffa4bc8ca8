-- The latest message of each key, unless it is a tombstone.
-- ?1 topic  ?2 keys
SELECT r.read_model_key, r.payload
  FROM (SELECT max(topic_position) AS latest
          FROM ${read_model_capture_records_table}
         WHERE topic = ?1::text AND @in_list(read_model_key, ?2, text)
         GROUP BY read_model_key) AS k
 CROSS JOIN ${read_model_capture_records_table} AS r
 WHERE r.topic = ?1::text AND r.topic_position = k.latest AND NOT r.deleted
 ORDER BY r.read_model_key
