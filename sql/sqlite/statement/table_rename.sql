-- Statements that rename a query table and the indexes of its fields.
-- ?1 table  ?2 new name
SELECT printf('ALTER TABLE "%w" RENAME TO "%w"', ?1, ?2)
UNION ALL
SELECT printf('DROP INDEX "%w"; CREATE %sINDEX "idx_%w_%w" ON "%w" ("%w")', i.name,
              iif(i."unique", 'UNIQUE ', ''), ?2, c.name, ?2, c.name)
  FROM pragma_index_list(?1) AS i, pragma_index_info(i.name) AS c
 WHERE lower(i.name) = lower('idx_' || ?1 || '_' || c.name)
   AND lower('idx_' || ?2 || '_' || c.name) NOT IN (SELECT lower(name) FROM sqlite_schema)
