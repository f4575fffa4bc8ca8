-- ?1 digest of the name  ?2 name  ?3 successor
INSERT INTO ${former_names_table} (name_digest, name, successor)
VALUES (?1::text, ?2::text, ?3::text)
