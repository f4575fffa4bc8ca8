SELECT '"' || c.table_schema || '"."' || c.table_name || '"', c.column_name,
       CASE WHEN c.data_type IN ('BOOLEAN', 'REAL', 'DOUBLE PRECISION')
            THEN 'CAST(t."' || c.column_name || '" AS VARCHAR(64))'
            ELSE 't."' || c.column_name || '"' END,
       CASE c.data_type WHEN 'CHARACTER VARYING' THEN 'text' ELSE 'other' END,
       CASE WHEN EXISTS (SELECT 1 FROM information_schema.views AS v
                          WHERE v.table_schema = c.table_schema AND v.table_name = c.table_name)
              OR c.column_name IN (SELECT column_name FROM @indexes(c.table_schema) AS i
                                    WHERE UPPER(table_name) = UPPER(?2) AND place = 1)
            THEN 1 ELSE 0 END
  FROM information_schema.columns AS c
 WHERE c.table_schema = @source_schema AND UPPER(c.table_name) = UPPER(?2)
 ORDER BY c.table_name, c.ordinal_position
