-- How many changes and how many deletes lie in a stretch of one topic of read
-- models, and where the first of them is; looks at ?3 messages at most.
-- ?1 after position  ?2 up to position  ?3 limit  ?4 topic
SELECT CASE WHEN deleted THEN 'read-model.Deleted'
            ELSE 'read-model.Changed' END,
       NULL::text, COUNT(*), MIN(topic_position)
  FROM (SELECT deleted, topic_position
          FROM ${read_model_capture_records_table}
         WHERE topic = ?4::text
           AND topic_position > ?1::bigint
           AND topic_position <= ?2::bigint
         ORDER BY topic_position
         LIMIT ?3::bigint) AS ahead
 GROUP BY deleted
