-- ?1 projection  ?2 error
UPDATE ${rebuilds_table} SET last_error = ?2::text WHERE projection = ?1::text
