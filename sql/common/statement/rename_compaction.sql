-- ?1 former name  ?2 new name
UPDATE ${topic_compaction_table} SET topic_name = ?2::text WHERE topic_name = ?1::text
