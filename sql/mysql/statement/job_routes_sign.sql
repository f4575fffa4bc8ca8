UPDATE ${state_table} SET value = CONCAT(value, '+')
 WHERE kind = 'manifest' AND name = ?1 AND state_key = 'release' AND value NOT LIKE '%+'
