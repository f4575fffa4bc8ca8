-- ?1 former topic  ?2 new topic
UPDATE ${consumer_undelivered_messages_table} SET source_name = ?2::text
 WHERE source_name = ?1::text
