-- ?1 topic
SELECT compacted_through FROM ${topic_compaction_table}
 WHERE topic_name = ?1::text
