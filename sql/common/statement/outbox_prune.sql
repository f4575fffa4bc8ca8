-- Deletes expired rows. It examines only the oldest, so its cost is bounded.
-- ?1 route  ?2 older than  ?3 limit
DELETE FROM ${outbox_table}
 WHERE id IN (
       SELECT id
         FROM (SELECT id, coalesce(published_at, created_at) AS done_at
                 FROM ${outbox_table}
                WHERE outbox_route = ?1::text AND status = 'published'
                ORDER BY hlc, created_at, id
                LIMIT ?3::bigint) AS published
        WHERE done_at < ?2::timestamptz
        UNION ALL
       SELECT id
         FROM (SELECT id, coalesce(published_at, created_at) AS done_at
                 FROM ${outbox_table}
                WHERE outbox_route = ?1::text AND status = 'cancelled'
                ORDER BY hlc, created_at, id
                LIMIT ?3::bigint) AS cancelled
        WHERE done_at < ?2::timestamptz)
