-- A row if a message was under a claim or was sent after the time. It examines
-- only the newest sent messages, because published_at has no index.
-- ?1 route  ?2 time
SELECT 1
  FROM (SELECT claim_expires_at AS active_at
          FROM ${outbox_table}
         WHERE outbox_route = ?1::text AND status = 'processing'
        UNION ALL
        SELECT published_at
          FROM (SELECT published_at
                  FROM ${outbox_table}
                 WHERE outbox_route = ?1::text AND status = 'published'
                 ORDER BY hlc DESC, created_at DESC, id DESC
                 LIMIT 1000) AS newest
       ) AS attempts
 WHERE active_at > ?2::timestamptz
 LIMIT 1
