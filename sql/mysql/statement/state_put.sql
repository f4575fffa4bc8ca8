-- ?1 kind  ?2 name  ?3 key  ?4 value
INSERT INTO ${state_table} (kind, name, state_key, value) VALUES (?1, ?2, ?3, ?4)
    ON DUPLICATE KEY UPDATE value = ?4
