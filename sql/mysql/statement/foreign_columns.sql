-- The columns of a table: quoted table, name, kind (see foreign_columns.c), an
-- expression that reads text or bytes, maximum length, and 1 if nullable.
-- ?1 schema, or NULL  ?2 table
SELECT concat('"', table_schema, '"."', table_name, '"'), column_name,
       CASE WHEN data_type IN ('tinyint', 'bit') THEN 'boolean'
            WHEN column_type = 'binary(16)' THEN 'packed uuid'
            WHEN numeric_precision IS NOT NULL THEN 'number'
            WHEN datetime_precision IS NOT NULL THEN 'time' ELSE 'other' END,
       CASE WHEN column_type = 'binary(16)'
            THEN concat('lower(insert(insert(insert(insert(hex(t."', column_name,
                        '"), 21, 0, ''-''), 17, 0, ''-''), 13, 0, ''-''), 9, 0, ''-''))')
            ELSE concat('t."', column_name, '"') END,
       CAST(coalesce(character_maximum_length, 0) AS SIGNED),
       CASE is_nullable WHEN 'YES' THEN 1 ELSE 0 END
  FROM information_schema.columns
 WHERE table_schema = coalesce(?1, DATABASE()) AND table_name = ?2
