-- ?1 kind  ?2 name
DELETE FROM ${state_table} WHERE kind = ?1::text AND name = ?2::text
