-- Returns a row if a consumer still runs with this epoch and topic setting. The
-- caller holds some of its checkpoints, and any change of those values must
-- lock them too.
-- not for: sqlite mysql
-- ?1 consumer id  ?2 epoch  ?3 whether its topic is on
SELECT 1
  FROM ${consumers_table}
 WHERE id = @opaque(?1, text::uuid) AND state IS NULL
   AND coalesce(epoch, 0) = ?2::bigint
   AND EXISTS (SELECT 1 FROM ${read_model_topics_table} AS t
                WHERE t.topic = consumer_name
                  AND consumer_type = 'projection'
                  AND t.switched_off_at IS NULL) = ?3::boolean
