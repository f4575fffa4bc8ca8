-- Records a topic's first compaction progress.
-- ?1 topic, with the prefix read-model:  ?2 compacted position
INSERT INTO ${topic_compaction_table} (topic_name, compacted_through)
VALUES (?1::text, ?2::bigint)
