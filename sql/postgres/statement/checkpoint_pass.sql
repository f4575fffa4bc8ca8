-- Moves some checkpoints from one position to another, if nothing else has
-- changed. All must be at the old position, the leases must have these
-- generations, and the consumer must run in this epoch. The presence of
-- undelivered messages must match the caller's view, none may be in the range,
-- and nothing may be skipped. Otherwise no row moves, and the caller reads the
-- checkpoints again. checkpoint_take has locked the rows.
-- not for: sqlite mysql
-- ?1 consumer id  ?2 source  ?3 partitions  ?4 generations  ?5 instance
-- ?6 from position  ?7 to position  ?8 epoch
-- ?9 whether messages are undelivered  ?10 whether its topic is on
UPDATE ${consumer_checkpoints_table} AS k
   SET position = ?7::bigint
 WHERE k.consumer_id = ?1::text::uuid AND k.source_name = ?2::text
   AND k.partition_no = ANY (?3::bigint[])
   AND coalesce(k.position, 0) = ?6::bigint
   AND (SELECT c.state IS NULL
               AND coalesce(c.epoch, 0) = ?8::bigint
               AND cardinality(?3::bigint[]) = (
                   SELECT count(*) FROM ${partition_ownership_table} AS o
                    WHERE o.consumer_type = c.consumer_type
                      AND o.consumer_name = c.consumer_name
                      AND o.instance_id = ?5::text
                      AND o.generation = (?4::bigint[])[
                          array_position(?3::bigint[], o.partition_no::bigint)])
               AND EXISTS (SELECT 1 FROM ${read_model_topics_table} AS t
                            WHERE t.topic = c.consumer_name
                              AND c.consumer_type = 'projection'
                              AND t.switched_off_at IS NULL) = ?10::boolean
          FROM ${consumers_table} AS c
         WHERE c.id = @opaque(?1, text::uuid))
   AND EXISTS (SELECT 1 FROM ${consumer_undelivered_messages_table}
                WHERE consumer_id = ?1::text::uuid
                  AND source_name = ?2::text
                  AND message_position >
                      CASE WHEN ?9::boolean THEN -1 ELSE ?6::bigint END
                  AND partition_no = ANY (?3::bigint[])) = ?9::boolean
   AND NOT EXISTS (SELECT 1 FROM ${consumer_undelivered_messages_table}
                    WHERE consumer_id = ?1::text::uuid
                      AND source_name = ?2::text
                      AND partition_no = ANY (?3::bigint[])
                      AND message_position > ?6::bigint
                      AND message_position <= ?7::bigint)
   AND NOT EXISTS (SELECT 1 FROM ${consumer_skipped_messages_table}
                    WHERE consumer_id = ?1::text::uuid
                      AND source_name = ?2::text)
