-- ?1 consumer id  ?2 name
UPDATE ${consumers_table} SET consumer_name = ?2::text WHERE id = ?1::text::uuid
