-- Deletes the skips of the messages that a topic no longer has.
-- ?1 topic  ?2 its start
DELETE FROM ${replay_skips_table}
 WHERE source_name = ?1::text AND message_position <= ?2::bigint
