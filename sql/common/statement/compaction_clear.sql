-- ?1 and ?2 names
DELETE FROM ${topic_compaction_table} WHERE topic_name IN (?1::text, ?2::text)
