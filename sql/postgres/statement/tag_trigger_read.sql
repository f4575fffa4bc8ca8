-- The version of the trigger that indexes the tags of an event table: 0 if it
-- is or was disabled (see 60-tags.sql), and no row if it is missing. Every ALTER
-- of it changes xmin.
-- ?1 table
-- not for: sqlite mysql
SELECT CASE WHEN tgenabled = 'A' OR tgenabled = 'O'
                 AND obj_description(oid, 'pg_trigger') IS DISTINCT FROM 'always enabled'
            THEN oid::bigint + xmin::text::bigint ELSE 0 END
  FROM pg_catalog.pg_trigger
 WHERE tgrelid = @table_oid(?1) AND tgname = 'moontide_tags'
