-- A skip for every key stays, because the other keys still lack its message.
-- ?1 projection  ?2 key
DELETE FROM ${replay_skips_table}
 WHERE projection = ?1::text AND resolved_key = ?2::text AND NOT every_key
