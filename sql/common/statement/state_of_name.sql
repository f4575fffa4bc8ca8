-- ?1 kind  ?2 name
SELECT name, state_key, value FROM ${state_table}
 WHERE kind = ?1::text AND name = ?2::text ORDER BY state_key
