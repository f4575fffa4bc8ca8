-- Advances a topic's compaction by compare-and-set, so that only one of two
-- hosts continues.
-- ?1 topic, with the prefix read-model:  ?2 old position  ?3 new position
UPDATE ${topic_compaction_table}
   SET compacted_through = ?3::bigint
 WHERE topic_name = ?1::text
   AND compacted_through = ?2::bigint
