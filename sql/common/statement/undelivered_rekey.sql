-- Gives a row the key that a new key function has computed.
-- ?1 its id  ?2 new id  ?3 key  ?4 hash of the key  ?5 partition
UPDATE ${consumer_undelivered_messages_table}
   SET id = ?2::text::uuid, resolved_key = ?3::text, key_hash = ?4::bigint,
       partition_no = ?5::int, unresolved = FALSE
 WHERE id = ?1::text::uuid
