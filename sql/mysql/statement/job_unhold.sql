-- Makes the first held job of a key pending.
-- ?1 listener  ?2 key
UPDATE (SELECT id FROM ${jobs_table} FORCE INDEX (idx_${jobs_table}_key)
         WHERE ordering_key = ?2 AND listener = ?1 AND status = 'held'
         ORDER BY created_at, id LIMIT 1) AS head
       STRAIGHT_JOIN ${jobs_table} AS j ON j.id = head.id
   SET status = 'pending'
 WHERE status = 'held'
