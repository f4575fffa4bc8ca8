-- As outbox_scan.sql, with a second due time; outbox/foreign_table.c replaces
-- the table and adds order and limit. Either status can release a parked row,
-- unless the table could not be updated; that claim has no due time.
-- ?1 outbox  ?2 route, or NULL
SELECT @as_text(f.id), @as_text(f.ordering_key),
       CASE WHEN c.status = 'processing' THEN 1
            WHEN c.status = 'parked' AND c.due_at IS NULL THEN 2
            WHEN coalesce(c.status, @as_text(f.status)) = 'parked'
             AND coalesce(@as_text(f.status), c.status) = 'parked' THEN 2
            ELSE 0 END,
       c.due_at, f.available_at
  FROM ${outbox_table} AS f
  LEFT JOIN ${outbox_claims_table} AS c
    ON c.outbox_name = ?1::text AND c.row_id = @as_text(f.id)
 WHERE (c.status IS NULL OR c.status NOT IN ('published', 'cancelled'))
   AND (?2::text IS NULL OR @as_text(f.outbox_route) = ?2::text)
