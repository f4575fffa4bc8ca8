-- One row per column of every table: table, column, the collation if it treats
-- different texts as equal, and the type or NULL. A sequence that gives
-- positions appears with the columns of a counter table.
SELECT table_name, column_name,
       CASE WHEN collation_name NOT LIKE @key_collation_pattern ESCAPE '!'
             AND NOT (column_type = 'char(36)' AND collation_name = 'ascii_bin')
            THEN collation_name END,
       CAST(column_type AS CHAR)
  FROM information_schema.columns
 WHERE table_schema = DATABASE()
