-- MySQL sorts all rows of a correlated subquery unless its ORDER BY starts with
-- the leading columns of the index.
SELECT n.topic_position,
       coalesce(
           lag(n.topic_position) OVER (
               PARTITION BY n.read_model_key ORDER BY n.topic_position),
           nullif(
               (SELECT o.topic_position
                  FROM ${read_model_capture_records_table} AS o
                       FORCE INDEX (idx_${read_model_capture_records_table}_key)
                 WHERE o.topic = ?1
                   AND o.read_model_key = n.read_model_key
                 ORDER BY o.topic, o.read_model_key, o.topic_position
                 LIMIT 1),
               n.topic_position)),
       n.occurred_at
  FROM (SELECT read_model_key, topic_position, occurred_at
          FROM ${read_model_capture_records_table}
               FORCE INDEX (uq_${read_model_capture_records_table}_position)
         WHERE topic = ?1
           AND topic_position > ?2
           AND topic_position <= ?3
         ORDER BY topic_position
         LIMIT ?4) AS n
 ORDER BY n.topic_position
