-- ?1 kind  ?2 name  ?3 key
DELETE FROM ${state_table} WHERE kind = ?1::text AND name = ?2::text AND state_key = ?3::text
