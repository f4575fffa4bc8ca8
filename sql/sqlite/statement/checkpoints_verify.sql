-- Returns one row for each move that was valid; checkpoints_move has locked the
-- checkpoints. A move is valid under these conditions: the consumer runs
-- in this epoch with this topic setting, the lease has this generation, the
-- presence of undelivered messages in the instance's partitions is as expected,
-- none lies in the range, and nothing is skipped.
-- Only the holder of a lease adds rows at or below its checkpoint, so their
-- absence needs no check, which would read the rows of other instances.
-- CROSS JOIN fixes the order. Otherwise, each move would search the undelivered
-- messages once per lease.
-- ?1 the moves as JSON (engine/rows/checkpoint_moves.h)  ?2 source
-- ?3 new position  ?4 instance
SELECT 1
  FROM @moves(?1) AS m
 CROSS JOIN ${consumers_table} AS c ON c.id = m.id
 CROSS JOIN ${partition_ownership_table} AS o
    ON o.consumer_type = c.consumer_type AND o.consumer_name = c.consumer_name
   AND o.partition_no = m.part
 WHERE c.state IS NULL AND coalesce(c.epoch, 0) = m.epoch
   AND o.instance_id = ?4 AND o.generation = m.generation
   AND EXISTS (SELECT 1 FROM ${read_model_topics_table} AS t
                WHERE t.topic = c.consumer_name
                  AND c.consumer_type = 'projection'
                  AND t.switched_off_at IS NULL) = (m.topic = 1)
   AND EXISTS (SELECT 1
                 FROM ${consumer_undelivered_messages_table} AS u
                CROSS JOIN ${partition_ownership_table} AS own
                   ON own.partition_no = u.partition_no
                WHERE u.consumer_id = c.id AND u.source_name = ?2
                  AND u.message_position >
                      CASE m.undelivered WHEN 1 THEN -1 ELSE m.former END
                  AND own.consumer_type = c.consumer_type
                  AND own.consumer_name = c.consumer_name
                  AND own.instance_id = ?4) = (m.undelivered = 1)
   AND (m.undelivered = 0 OR NOT EXISTS (
           SELECT 1 FROM ${consumer_undelivered_messages_table} AS u
            WHERE u.consumer_id = c.id AND u.source_name = ?2
              AND u.partition_no = m.part
              AND u.message_position > m.former
              AND u.message_position <= ?3))
   AND NOT EXISTS (SELECT 1 FROM ${consumer_skipped_messages_table} AS s
                    WHERE s.consumer_id = c.id AND s.source_name = ?2)
