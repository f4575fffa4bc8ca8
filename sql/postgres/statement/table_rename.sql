-- Statements that rename a query table and the indexes of its fields.
-- ?1 table  ?2 new name
SELECT format('ALTER TABLE %I RENAME TO %I', lower(?1::text), lower(?2::text))
UNION ALL
SELECT format('ALTER INDEX %I RENAME TO %I', name, lower('idx_' || ?2::text || '_' || field))
  FROM @indexes_of(?1) AS i
 WHERE name = lower('idx_' || ?1::text || '_' || field)
   AND to_regclass(quote_ident(lower('idx_' || ?2::text || '_' || field))) IS NULL
