-- The bridge refuses a database whose collation treats different texts as equal.
SELECT c.table_name, c.column_name,
       CASE WHEN c.data_type = 'VARCHAR_IGNORECASE' OR c.collation_name LIKE '%UCC%'
            THEN 'IGNORECASE' END,
       CASE WHEN c.data_type = 'UUID' THEN 'VARCHAR(36)'
            WHEN c.data_type LIKE '% LARGE OBJECT' OR c.character_maximum_length >= 16777216
            THEN REPLACE(REPLACE(@type(c), 'CLOB', 'VARCHAR'), 'BLOB', 'VARBINARY') || '(1000000000)'
            WHEN c.character_maximum_length IS NOT NULL
            THEN @type(c) || '(' || c.character_maximum_length || ')'
            WHEN c.data_type LIKE 'TIMESTAMP%' THEN 'TIMESTAMP(' || c.datetime_precision || ')'
            ELSE c.data_type END
  FROM information_schema.columns AS c WHERE c.table_schema = CURRENT_SCHEMA
