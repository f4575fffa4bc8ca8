-- The states that messages of a read model topic supersede: the columns of
-- event_page, then the position of the superseding message.
-- ?1 topic  ?2 positions
SELECT p.topic_position, p.id, CAST(NULL AS CHAR), p.read_model_key,
       CAST(NULL AS SIGNED), 'read-model.Changed', p.read_model_revision,
       p.payload, p.metadata, p.occurred_at, p.partition_key, pair.superseding
  FROM (SELECT n.topic_position AS superseding,
               (SELECT max(o.topic_position)
                  FROM ${read_model_capture_records_table} AS o
                       FORCE INDEX (idx_${read_model_capture_records_table}_key)
                 WHERE o.topic = ?1
                   AND o.read_model_key = n.read_model_key
                   AND o.topic_position < n.topic_position) AS superseded
          FROM @numbered(?2, v, bigint) AS wanted
          STRAIGHT_JOIN ${read_model_capture_records_table} AS n
               FORCE INDEX (uq_${read_model_capture_records_table}_position)
            ON n.topic = ?1 AND n.topic_position = wanted.v
         LIMIT 4294967295) AS pair
  STRAIGHT_JOIN ${read_model_capture_records_table} AS p
       FORCE INDEX (uq_${read_model_capture_records_table}_position)
    ON p.topic = ?1 AND p.topic_position = pair.superseded
 WHERE NOT p.deleted
