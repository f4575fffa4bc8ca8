-- ?1 kind  ?2 name  ?3 key  ?4 value
INSERT INTO ${state_table} (kind, name, state_key, value)
VALUES (?1::text, ?2::text, ?3::text, ?4::text)
    ON CONFLICT (kind, name, state_key) DO UPDATE SET value = excluded.value
