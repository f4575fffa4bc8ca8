-- The time, with the subscriptions that the emitter's release has not written.
-- There is one row of NULLs if there are none. See model/typed/job_subscription.h.
-- ?1 a pattern that matches the values of that release
SELECT @now, s.name, s.state_key, s.value
  FROM (SELECT 1 AS one) AS o
  LEFT JOIN ${state_table} AS s ON s.kind = 'job-subscription' AND s.value NOT LIKE ?1::text
 ORDER BY s.name, s.state_key
