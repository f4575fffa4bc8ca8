-- ?1 ids
DELETE u
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           id @uuid_column PATH '$')) AS settled
  STRAIGHT_JOIN ${consumer_undelivered_messages_table} AS u FORCE INDEX (PRIMARY)
    ON u.id = settled.id
