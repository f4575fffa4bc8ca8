-- Add the types that acting owners await to their manifests.
-- key: text, text
-- statement: page
SELECT s.name, s.state_key, c.consumer_name
  FROM ${state_table} AS s
  JOIN ${consumers_table} AS c ON @as_text(c.id) = @as_text(s.name)
 WHERE s.kind = 'awaited-type' AND (s.name > ?1::text OR (s.name = ?1::text AND s.state_key > ?2::text))
 ORDER BY s.name, s.state_key
 LIMIT ?3::bigint
-- statement: append
-- A deployment without such a type then records its events as missed.
UPDATE ${state_table} SET value = replace(value, '"]', ?2::text)
 WHERE kind = 'manifest' AND name = ?1::text AND state_key = 'facts'
