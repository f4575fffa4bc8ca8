-- Store the failure classes of undelivered messages.
-- key: uuid
-- statement: page
SELECT id, failure_reason FROM ${consumer_undelivered_messages_table}
 WHERE id > ?1::uuid AND failure_reason IS NOT NULL
 ORDER BY id LIMIT ?2::bigint
-- statement: class
UPDATE ${consumer_undelivered_messages_table} SET failure_class = ?2::text WHERE id = ?1::uuid
