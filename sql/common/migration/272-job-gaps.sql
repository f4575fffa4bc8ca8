-- Subscribe the removed job handlers, and keep the periods in which they got no jobs.
-- key: text, text
-- statement: page
SELECT name, state_key, value, @now
  FROM ${state_table}
 WHERE kind = 'job-gap' AND (name > ?1::text OR (name = ?1::text AND state_key > ?2::text))
 ORDER BY name, state_key
 LIMIT ?3::bigint
-- statement: subscribe
INSERT INTO ${state_table} (kind, name, state_key, value)
SELECT 'job-subscription', ?1::text, ?2::text, '{"release":null,"missed":[]}'
  FROM (SELECT 1 AS one) AS o
 WHERE NOT EXISTS (SELECT 1 FROM ${state_table}
                    WHERE kind = 'job-subscription' AND name = ?1::text AND state_key = ?2::text)
-- statement: store
UPDATE ${state_table} SET value = replace(replace(value, '"missed":[', ?3::text), ',]}', ']}')
 WHERE kind = 'job-subscription' AND name = ?1::text AND state_key = ?2::text
-- statement: forget
DELETE FROM ${state_table} WHERE kind = 'job-gap' AND name = ?1::text AND state_key = ?2::text
