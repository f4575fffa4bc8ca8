-- ?1 archive id
SELECT COUNT(*) FROM ${closed_streams_table} WHERE archive_id = ?1::uuid
