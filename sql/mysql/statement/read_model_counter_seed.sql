-- Creates a projection's topic counter, or moves it past the stored positions
-- if it is below them.
-- not for: postgres
-- ?1 topic
INSERT INTO ${read_model_capture_positions_table} (topic, val)
SELECT * FROM (
    SELECT ?1 AS topic, coalesce(max(topic_position), 0) AS val
      FROM ${read_model_capture_records_table}
     WHERE topic = ?1) AS highest
    ON DUPLICATE KEY UPDATE
       val = greatest(${read_model_capture_positions_table}.val, VALUES(val))
