-- ?1 instance
DELETE FROM ${workers_table} WHERE instance_id = ?1::text
