-- Creates a projection's topic counter, or moves it past the stored positions
-- if it is below them.
-- not for: postgres
-- ?1 topic
INSERT INTO ${read_model_capture_positions_table} (topic, val)
SELECT ?1, coalesce(max(topic_position), 0)
  FROM ${read_model_capture_records_table}
 WHERE topic = ?1
    ON CONFLICT (topic) DO UPDATE SET val = max(val, excluded.val)
