-- ?1 topic
DELETE FROM ${read_model_topics_table} WHERE topic = ?1::text
