-- Creates or drops the trigger of an event table.
-- ?1 table  ?2 whether it is wanted
-- not for: sqlite mysql
SELECT 1::bigint
  FROM ${event_tags_table}_watch(@table_oid(?1)::regclass, ?2::boolean)
