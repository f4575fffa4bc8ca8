-- Statements that rename a query table and the indexes of its fields.
-- ?1 table  ?2 new name
SELECT printf('ALTER TABLE "%w" RENAME TO "%w"', ?1, ?2)
UNION ALL
SELECT printf('DROP INDEX "%w"; CREATE %sINDEX "idx_%w_%w" ON "%w" ("%w")', name,
              iif("unique", 'UNIQUE ', ''), ?2, field, ?2, stored)
  FROM (SELECT i.name, i."unique", c.name AS stored, substr(i.name, length('idx__' || ?1) + 1) AS field
          FROM pragma_index_list(?1) AS i, pragma_index_info(i.name) AS c)
 WHERE lower(name) = lower('idx_' || ?1 || '_' || field)
   AND lower(stored) IN (lower(field), lower(field || '__units'))
   AND lower('idx_' || ?2 || '_' || field) NOT IN (SELECT lower(name) FROM sqlite_schema)
