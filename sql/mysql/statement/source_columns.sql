-- The columns of a source table: quoted table, name, an expression on the alias
-- t that reads an integer, text or bytes, the kind (json, text or other), and 1
-- if an index starts with the column. The indexes of a view are unknown, so its
-- columns count as indexed. Text is a type that can be compared with any text.
-- The subqueries name the schema, or MariaDB would open every database.
-- ?1 schema, or NULL  ?2 table
SELECT concat('"', @name(c.table_schema), '"."', @name(c.table_name), '"'),
       @name(c.column_name),
       replace(
           CASE WHEN c.column_type = 'binary(16)'
                THEN 'lower(insert(insert(insert(insert(hex(#), 21, 0, ''-''), 17, 0, ''-''), 13, 0, ''-''), 9, 0, ''-''))'
                WHEN c.data_type = 'bit' THEN 'CAST(# AS SIGNED)'
                WHEN c.data_type LIKE '%int' OR c.data_type = 'decimal'
                  OR c.character_maximum_length IS NOT NULL THEN '#'
                ELSE 'CAST(# AS CHAR)' END COLLATE utf8mb4_general_ci,
           '#', concat('t."', @name(c.column_name), '"')),
       CASE WHEN c.data_type = 'json' THEN 'json'
            WHEN c.character_set_name = 'utf8mb4' THEN 'text' ELSE 'other' END,
       CASE WHEN EXISTS (SELECT 1 FROM information_schema.statistics AS s
                          WHERE s.table_schema = coalesce(?1, DATABASE())
                            AND s.table_name = c.table_name
                            AND s.column_name = c.column_name
                            AND s.seq_in_index = 1)
              OR EXISTS (SELECT 1 FROM information_schema.tables AS v
                          WHERE v.table_schema = coalesce(?1, DATABASE())
                            AND v.table_name = c.table_name
                            AND v.table_type = 'VIEW')
            THEN 1 ELSE 0 END
  FROM information_schema.columns AS c
 WHERE c.table_schema = coalesce(?1, DATABASE())
   AND @name(c.table_name) = @name(?2)
 ORDER BY CAST(c.table_name AS BINARY) = CAST(?2 AS BINARY) DESC,
          c.ordinal_position
