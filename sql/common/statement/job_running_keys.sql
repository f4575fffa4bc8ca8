-- ?1 listener
SELECT ordering_key FROM ${jobs_table} WHERE listener = ?1::text AND status = 'running'
