-- ?1 ids
DELETE u
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           id @uuid_column PATH '$')) AS settled
  JOIN ${consumer_undelivered_messages_table} AS u ON u.id = settled.id
