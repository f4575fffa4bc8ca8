-- Of the consumers that hold back a topic's compaction, the one that has applied
-- all messages up to the lowest position. See topic/compaction_hold.h.
-- ?1 topic, with the prefix read-model:
SELECT consumer_type, consumer_name,
       CASE WHEN undelivered <= reached THEN undelivered - 1 ELSE reached END
  FROM (SELECT c.consumer_type, c.consumer_name,
               (SELECT min(coalesce(k.position, 0))
                  FROM ${consumer_checkpoints_table} AS k
                 WHERE k.consumer_id = c.id
                   AND k.source_name = ?1::text) AS reached,
               (SELECT min(u.message_position)
                  FROM ${consumer_undelivered_messages_table} AS u
                 WHERE u.consumer_id = c.id
                   AND u.source_name = ?1::text) AS undelivered
          FROM ${topic_compaction_table} AS h
          JOIN ${consumers_table} AS c
            ON @as_text(c.id) = substr(h.topic_name, 8)
         WHERE substr(h.topic_name, 1, 7) = 'reader:') AS readers
 WHERE reached IS NOT NULL
 ORDER BY 3, 1, 2
 LIMIT 1
