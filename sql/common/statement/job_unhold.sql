-- Makes the first held job of a key pending.
-- ?1 listener  ?2 key
UPDATE ${jobs_table} SET status = 'pending'
 WHERE status = 'held' AND id = (SELECT id FROM (
       SELECT id FROM ${jobs_table}
        WHERE ordering_key = ?2::text AND listener = ?1::text
          AND status <> 'done' AND status = 'held'
        ORDER BY created_at, id LIMIT 1) AS head)
