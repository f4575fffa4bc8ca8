-- The columns that give each job's delivery id.
-- ?1 after this id  ?2 limit
SELECT id, event_id FROM ${jobs_table} WHERE id > ?1::uuid ORDER BY id LIMIT ?2::bigint
