-- The unsent messages of each publisher. It looks up each publisher and status in
-- the index, because a filter on the status alone would read all sent messages.
WITH RECURSIVE routes (name) AS (
    SELECT min(outbox_route) FROM ${outbox_table}
     UNION ALL
    SELECT (SELECT min(outbox_route) FROM ${outbox_table} WHERE outbox_route > name)
      FROM routes WHERE name IS NOT NULL
)
SELECT r.name, count(CASE o.status WHEN 'pending' THEN 1 END),
       count(CASE o.status WHEN 'processing' THEN 1 END),
       count(CASE o.status WHEN 'parked' THEN 1 END), min(o.created_at)
  FROM routes AS r,
       LATERAL (SELECT status, created_at FROM ${outbox_table}
                 WHERE outbox_route = r.name
                   AND status IN ('pending', 'processing', 'parked') OFFSET 0) AS o
 GROUP BY r.name
 ORDER BY r.name
