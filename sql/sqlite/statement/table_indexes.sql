-- The indexes of a query table that cover one column, except the primary key.
-- ?1 table
-- Gives: name, column, whether it is unique, whether the host created it.
SELECT i.name, min(c.name), i."unique", min(@field_index(i.name, c.name))
  FROM pragma_index_list(?1) AS i, pragma_index_info(i.name) AS c
 WHERE i.partial = 0 AND i.origin <> 'pk'
 GROUP BY i.name
HAVING count(*) = 1 AND min(c.name) IS NOT NULL
