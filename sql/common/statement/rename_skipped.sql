-- ?1 former consumer id  ?2 new id
UPDATE ${consumer_skipped_messages_table} SET consumer_id = ?2::text::uuid
 WHERE consumer_id = ?1::text::uuid
