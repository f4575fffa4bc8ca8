-- ?1 kind
SELECT name, state_key, value FROM ${state_table} WHERE kind = ?1::text ORDER BY name, state_key
