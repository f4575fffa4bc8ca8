-- ?1 archive id
UPDATE ${closed_streams_table} SET archive_id = NULL WHERE archive_id = ?1::uuid
