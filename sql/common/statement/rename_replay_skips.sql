-- ?1 former name  ?2 new name
UPDATE ${replay_skips_table} SET projection = ?2::text WHERE projection = ?1::text
