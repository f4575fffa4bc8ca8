-- ?1 digest of the name
DELETE FROM ${former_names_table} WHERE name_digest = ?1::text
