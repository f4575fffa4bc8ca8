-- Turn the routes of jobs into subscriptions.
-- key: text, text
-- statement: page
SELECT name, state_key, value
  FROM ${state_table}
 WHERE kind = 'job-route' AND (name > ?1::text OR (name = ?1::text AND state_key > ?2::text))
 ORDER BY name, state_key
 LIMIT ?3::bigint
-- statement: store
UPDATE ${state_table} SET kind = 'job-subscription', value = ?3::text
 WHERE kind = 'job-route' AND name = ?1::text AND state_key = ?2::text
