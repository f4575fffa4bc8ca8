-- The time, with the deferred listeners that other scripts have deployed.
-- There is one row of NULLs if there are none. See model/typed/job_routes.h.
-- ?1 a pattern that matches the values of these scripts
SELECT @now, s.name, s.state_key, s.value
  FROM (SELECT 1 AS one) AS o
  LEFT JOIN ${state_table} AS s ON s.kind = 'job-route' AND s.value NOT LIKE ?1::text
 ORDER BY s.name, s.state_key
