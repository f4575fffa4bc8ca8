-- The columns of a table: name, type, size, scale, NOT NULL, part of the primary key.
-- ?1 table
-- not for: sqlite postgres mysql
SELECT LOWER(c.column_name),
       CASE WHEN c.collation_name LIKE '%UCC%' THEN 'VARCHAR_IGNORECASE' ELSE @type(c) END,
       coalesce(c.character_maximum_length, c.numeric_precision, 0),
       coalesce(c.numeric_scale, c.datetime_precision, 0), c.is_nullable = 'NO',
       i.column_name IS NOT NULL
  FROM information_schema.columns AS c
  LEFT JOIN @indexes(CURRENT_SCHEMA) AS i
    ON i.table_name = UPPER(?1) AND i.is_primary AND i.column_name = c.column_name
 WHERE c.table_schema = CURRENT_SCHEMA AND c.table_name = UPPER(?1)
 ORDER BY c.ordinal_position
