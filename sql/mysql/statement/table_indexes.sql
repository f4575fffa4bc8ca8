-- The indexes of a query table that cover one column, except the primary key.
-- ?1 table
-- Gives: name, column, whether it is unique, whether the host created it.
SELECT @name(index_name), min(@indexed_column(s)), max(non_unique) = 0, max(@field_index(s))
  FROM information_schema.statistics AS s
 WHERE table_schema = DATABASE() AND table_name = ?1 AND index_name <> 'PRIMARY'
 GROUP BY index_name
HAVING count(*) = 1 AND count(@indexed_column(s)) = 1
