-- Statements that prepare a table to replace a query table. They can be repeated.
-- ?1 live table  ?2 incoming table
-- They copy the users' indexes. Views and grants refer to the table by name.
SELECT CONCAT('ALTER TABLE ', @quoted(?2), ' ADD ',
              CASE WHEN max(index_type = 'FULLTEXT') THEN 'FULLTEXT '
                   WHEN max(non_unique) = 0 THEN 'UNIQUE ' ELSE '' END,
              'INDEX ', min(@quoted(index_name)), ' (',
              GROUP_CONCAT(@quoted(column_name), coalesce(CONCAT('(', sub_part, ')'), ''),
                           CASE WHEN s.collation = 'D' THEN ' DESC' ELSE '' END
                           ORDER BY seq_in_index), ')')
  FROM information_schema.statistics AS s
 WHERE table_schema = DATABASE() AND table_name = ?1
   AND @name(index_name) NOT IN (
       SELECT @name(index_name) FROM information_schema.statistics
        WHERE table_schema = DATABASE() AND table_name = ?2)
 GROUP BY index_name
HAVING count(*) > 1 OR NOT max(@field_index(s))
