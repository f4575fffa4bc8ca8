-- Statements that create an index.
-- ?1 index  ?2 table  ?3 column, all quoted  ?4 whether the column is text
-- ?5 whether writers must be able to continue
SELECT 'CREATE INDEX IF NOT EXISTS ' || ?1 || ' ON ' || ?2 || ' (' || ?3 || ')'
 WHERE ?4 IS NOT NULL AND ?5 IS NOT NULL
