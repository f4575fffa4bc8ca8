-- The position of a topic's last message, or NULL.
-- ?1 topic
SELECT max(topic_position) FROM ${read_model_capture_records_table} WHERE topic = ?1::text
