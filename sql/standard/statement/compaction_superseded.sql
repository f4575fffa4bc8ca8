SELECT n.topic_position, @previous(n), n.occurred_at
  FROM ${read_model_capture_records_table} AS n
 WHERE n.topic = ?1 AND n.topic_position > ?2 AND n.topic_position <= ?3
 ORDER BY n.topic, n.topic_position LIMIT ?4
