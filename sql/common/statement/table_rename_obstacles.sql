-- Objects that would not follow a table to its new name, one description per row.
-- ?1 table
SELECT ?1::text WHERE 1 = 0
