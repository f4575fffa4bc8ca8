-- The rows of struct traits_source (db/traits.h).
-- ?1 table
-- not for: sqlite postgres mysql
SELECT LOWER(c.column_name),
       CASE WHEN c.data_type IN ('TINYINT', 'SMALLINT', 'INTEGER', 'BIGINT') THEN 'integer'
            WHEN c.data_type IN ('DECIMAL', 'NUMERIC') THEN 'decimal'
            WHEN c.data_type = 'DOUBLE PRECISION' THEN 'double'
            WHEN c.data_type = 'CHARACTER VARYING' THEN 'text'
            WHEN c.data_type LIKE 'TIMESTAMP%' THEN 'timestamp'
            WHEN c.data_type IN ('BOOLEAN', 'DATE', 'UUID') THEN LOWER(c.data_type)
            ELSE 'other' END,
       CASE c.data_type WHEN 'TINYINT' THEN 8 WHEN 'SMALLINT' THEN 16 WHEN 'INTEGER' THEN 32
            WHEN 'BIGINT' THEN 64
            ELSE coalesce(c.character_maximum_length, c.numeric_precision - c.numeric_scale, 0) END,
       coalesce(c.numeric_scale, c.datetime_precision, 0), c.is_nullable = 'NO',
       c.is_nullable = 'NO' AND c.column_default IS NULL AND c.is_identity = 'NO',
       coalesce(c.collation_name, 'OFF') IN ('OFF', 'SQL_TEXT') AND c.column_name IN (
           SELECT column_name FROM @indexes(CURRENT_SCHEMA) AS i
            WHERE table_name = UPPER(?1) AND is_unique),
       t.checks > 0 OR c.is_generated <> 'NEVER' OR c.domain_name IS NOT NULL,
       CASE WHEN t.uniques = 0 OR t.triggers > 0 THEN 3 WHEN t.links > 0 THEN 2
            WHEN t.uniques > 1 THEN 1 ELSE 0 END
  FROM (SELECT (SELECT count(*) FROM information_schema.table_constraints AS k
                  JOIN information_schema.check_constraints AS d
                    ON d.constraint_schema = CURRENT_SCHEMA AND d.constraint_name = k.constraint_name
                 WHERE k.table_schema = CURRENT_SCHEMA AND k.table_name = UPPER(?1)
                   AND NOT @matches(d.check_clause, '[A-Z0-9_."]+ IS NOT NULL')) AS checks,
               (SELECT count(*) FROM information_schema.table_constraints
                 WHERE table_schema = CURRENT_SCHEMA AND table_name = UPPER(?1)
                   AND constraint_type = 'FOREIGN KEY') AS links,
               (SELECT count(DISTINCT index_name) FROM @indexes(CURRENT_SCHEMA) AS i
                 WHERE table_name = UPPER(?1) AND is_unique) AS uniques,
               (SELECT count(*) FROM information_schema.triggers
                 WHERE event_object_schema = CURRENT_SCHEMA
                   AND event_object_table = UPPER(?1)) AS triggers) AS t
 CROSS JOIN information_schema.columns AS c
 WHERE c.table_schema = CURRENT_SCHEMA AND c.table_name = UPPER(?1)
