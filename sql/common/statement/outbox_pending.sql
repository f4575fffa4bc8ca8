-- The unsent messages of each publisher.
SELECT outbox_route, count(CASE status WHEN 'pending' THEN 1 END),
       count(CASE status WHEN 'processing' THEN 1 END),
       count(CASE status WHEN 'parked' THEN 1 END), min(created_at)
  FROM ${outbox_table}
 WHERE status IN ('pending', 'processing', 'parked')
 GROUP BY outbox_route
 ORDER BY outbox_route
