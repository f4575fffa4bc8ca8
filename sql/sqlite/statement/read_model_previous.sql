-- The states that messages of a read model topic supersede: the columns of
-- event_page, then the position of the superseding message.
-- ?1 topic  ?2 positions
SELECT p.topic_position, p.id, NULL, p.read_model_key, NULL,
       'read-model.Changed', p.read_model_revision, p.payload, p.metadata,
       p.occurred_at, p.partition_key, n.topic_position
  FROM json_each(?2) AS wanted
 CROSS JOIN ${read_model_capture_records_table} AS n
 CROSS JOIN ${read_model_capture_records_table} AS p
 WHERE n.topic = ?1 AND n.topic_position = wanted.value
   AND p.topic = ?1 AND NOT p.deleted
   AND p.topic_position = (
        SELECT o.topic_position
          FROM ${read_model_capture_records_table} AS o
         WHERE o.topic = ?1
           AND o.read_model_key = n.read_model_key
           AND o.topic_position < n.topic_position
         ORDER BY o.topic_position DESC
         LIMIT 1)
