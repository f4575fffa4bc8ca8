-- The latest message of each key in a range, unless it is a tombstone.
-- ?1 topic  ?2 after this key  ?3 up to this key
SELECT r.read_model_key, r.payload
  FROM (SELECT max(topic_position) AS latest
          FROM ${read_model_capture_records_table}
         WHERE topic = ?1::text
           AND read_model_key > ?2::text AND read_model_key <= ?3::text
         GROUP BY read_model_key) AS k
 CROSS JOIN ${read_model_capture_records_table} AS r
 WHERE r.topic = ?1::text AND r.topic_position = k.latest AND NOT r.deleted
 ORDER BY r.read_model_key
