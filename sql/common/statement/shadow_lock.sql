-- ?1 projection
SELECT 1 FROM ${rebuilds_table} WHERE projection = ?1::text @for_update
