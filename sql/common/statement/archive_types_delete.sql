-- ?1 archive id
DELETE FROM ${archived_types_table} WHERE archive_id = ?1::uuid
