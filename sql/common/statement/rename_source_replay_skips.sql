-- ?1 former topic  ?2 new topic
UPDATE ${replay_skips_table} SET source_name = ?2::text WHERE source_name = ?1::text
