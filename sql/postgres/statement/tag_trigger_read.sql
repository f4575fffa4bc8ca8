-- Whether an event table has the trigger that indexes tags.
-- ?1 table
-- not for: sqlite mysql
SELECT count(*) FROM pg_catalog.pg_trigger
 WHERE tgrelid = @table_oid(?1) AND tgname = 'moontide_tags'
