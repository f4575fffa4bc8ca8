-- ?1 projection
DELETE FROM ${rebuilds_table} WHERE projection = ?1::text
