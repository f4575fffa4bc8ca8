-- Counts the changes and deletes in a range of one read model topic, with the
-- first position of each. It examines at most ?3 messages.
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
