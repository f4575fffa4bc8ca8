-- ?1 instance  ?2 counts until
UPDATE ${workers_table} SET counts_until = ?2::timestamptz WHERE instance_id = ?1::text
