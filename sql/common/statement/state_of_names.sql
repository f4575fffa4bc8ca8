-- ?1 kind  ?2 names
SELECT name, state_key FROM ${state_table}
 WHERE kind = ?1::text AND @in_list(name, ?2, text)
