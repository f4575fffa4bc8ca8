SELECT outbox_route, count(*) FROM ${outbox_delays_table}
 GROUP BY outbox_route
 ORDER BY outbox_route
