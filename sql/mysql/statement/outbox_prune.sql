-- Deletes expired rows. It examines only the oldest, so its cost is bounded.
-- ?1 route  ?2 older than  ?3 limit
DELETE o FROM (
       SELECT id
         FROM (SELECT id, coalesce(published_at, created_at) AS done_at
                 FROM ${outbox_table}
                WHERE outbox_route = ?1 AND status = 'published'
                ORDER BY hlc, created_at, id
                LIMIT ?3) AS published
        WHERE done_at < ?2
        UNION ALL
       SELECT id
         FROM (SELECT id, coalesce(published_at, created_at) AS done_at
                 FROM ${outbox_table}
                WHERE outbox_route = ?1 AND status = 'cancelled'
                ORDER BY hlc, created_at, id
                LIMIT ?3) AS cancelled
        WHERE done_at < ?2) AS expired
       STRAIGHT_JOIN ${outbox_table} AS o ON o.id = expired.id
 WHERE o.status IN ('published', 'cancelled')
