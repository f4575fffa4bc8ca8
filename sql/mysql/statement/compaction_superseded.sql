-- A topic's next messages, each with the position of the earlier message of its
-- key that it supersedes, or NULL. Before the range, each key has at most one
-- message, so the query looks up the key's first one. That is immediate,
-- whereas a search for the last one below a position would scan from the key's
-- end.
-- ?1 topic  ?2 after position  ?3 up to position  ?4 messages at most
SELECT n.topic_position,
       coalesce(
           lag(n.topic_position) OVER (
               PARTITION BY n.read_model_key ORDER BY n.topic_position),
           nullif(
               (SELECT o.topic_position
                  FROM ${read_model_capture_records_table} AS o
                 WHERE o.topic = ?1
                   AND o.read_model_key = n.read_model_key
                 ORDER BY o.topic_position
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
