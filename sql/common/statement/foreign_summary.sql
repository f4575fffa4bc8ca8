-- As outbox_pending.sql; outbox/foreign_table.c replaces the table.
-- ?1 outbox  ?2 route, or NULL
SELECT count(CASE state WHEN 0 THEN 1 END), count(CASE state WHEN 1 THEN 1 END),
       count(CASE state WHEN 2 THEN 1 END), min(occurred_at)
  FROM (
       SELECT CASE WHEN c.status = 'processing' THEN 1
                   WHEN c.status = 'parked' AND c.due_at IS NULL THEN 2
                   WHEN coalesce(c.status, @as_text(f.status)) = 'parked'
                    AND coalesce(@as_text(f.status), c.status) = 'parked' THEN 2
                   ELSE 0 END AS state, f.occurred_at
         FROM ${outbox_table} AS f
         LEFT JOIN ${outbox_claims_table} AS c
           ON c.outbox_name = ?1::text AND c.row_id = @as_text(f.id)
        WHERE (c.status IS NULL OR c.status NOT IN ('published', 'cancelled'))
          AND (?2::text IS NULL OR @as_text(f.outbox_route) = ?2::text)
       ) AS unsent
