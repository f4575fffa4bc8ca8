-- One row per column of every table: table, column, and the collation if it
-- treats different bytes as equal. A position sequence is listed as if it were
-- the counter table.
SELECT table_name, column_name,
       CASE WHEN collation_name NOT LIKE @key_collation_pattern ESCAPE '!'
             AND NOT (column_type = 'char(36)' AND collation_name = 'ascii_bin')
            THEN collation_name END
  FROM information_schema.columns
 WHERE table_schema = DATABASE()
