-- The unsent messages of each publisher. It joins the index to its publishers,
-- because a filter on the status alone would read all sent messages.
SELECT STRAIGHT_JOIN r.outbox_route, count(CASE o.status WHEN 'pending' THEN 1 END),
       count(CASE o.status WHEN 'processing' THEN 1 END),
       count(CASE o.status WHEN 'parked' THEN 1 END), min(o.created_at)
  FROM (SELECT outbox_route, status FROM ${outbox_table}
         GROUP BY outbox_route, status
        HAVING CONCAT(status) IN ('pending', 'processing', 'parked')
         LIMIT 4294967295) AS r
  JOIN ${outbox_table} AS o ON o.outbox_route = r.outbox_route AND o.status = r.status
 GROUP BY r.outbox_route
 ORDER BY r.outbox_route
