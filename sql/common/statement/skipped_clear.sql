-- Deletes a consumer's rows for all topics, because those of a topic that it no
-- longer reads would never be removed.
-- ?1 consumer id
DELETE FROM ${consumer_skipped_messages_table}
 WHERE consumer_id = ?1::text::uuid
