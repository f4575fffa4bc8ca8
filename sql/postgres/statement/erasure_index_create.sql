-- Statements that create an index. An interrupted attempt leaves an invalid
-- index, which is dropped first.
-- ?1 index  ?2 table  ?3 column, all quoted  ?4 whether the column is text
-- ?5 whether writers must be able to continue
SELECT format(statement, CASE WHEN ?5::boolean THEN ' CONCURRENTLY' END,
              ?1::text, ?2::text, ?3::text)
  FROM (SELECT 1, 'DROP INDEX%s IF EXISTS %s' FROM pg_index
         WHERE indexrelid = to_regclass(?1::text) AND NOT indisvalid
           AND indrelid = to_regclass(?2::text)
        UNION ALL
        SELECT 2, 'CREATE INDEX%s IF NOT EXISTS %s ON %s (%s)')
       AS steps (step, statement)
 WHERE ?4::boolean IS NOT NULL
 ORDER BY step
