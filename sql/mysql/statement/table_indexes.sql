-- The indexes of a query table that cover one column, except the primary key.
-- ?1 table
-- Gives: name, column, whether it is unique, whether the host created it.
-- The host's unique index on a hash has the column only in its name.
SELECT @name(s.index_name), min(@name(c.column_name)), max(s.non_unique) = 0,
       max(@field_index(s.index_name, c.column_name))
  FROM information_schema.statistics AS s
  JOIN information_schema.columns AS c
    ON @name(c.column_name) = @name(s.column_name)
    OR s.column_name IS NULL AND @field_index(s.index_name, c.column_name)
       AND RIGHT(@name(s.index_name), CHAR_LENGTH(c.column_name)) = @name(c.column_name)
 WHERE s.table_schema = DATABASE() AND s.table_name = ?1 AND s.index_name <> 'PRIMARY'
   AND c.table_schema = DATABASE() AND c.table_name = ?1
 GROUP BY s.index_name
HAVING count(*) = 1
