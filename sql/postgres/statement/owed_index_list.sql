-- The tables that owe indexes, with the members of struct owed_table.
-- not for: sqlite mysql
SELECT t.relname::text, string_agg(m.attname, ', ' ORDER BY m.attnum), max(m.through),
       pg_has_role(t.relowner, 'USAGE'),
       EXISTS (SELECT FROM pg_stat_progress_create_index
                WHERE datname = current_database() AND relid = t.oid)
  FROM @owed_indexes AS m JOIN pg_class AS t ON t.oid = m.attrelid
 WHERE pg_table_is_visible(t.oid)
 GROUP BY t.oid, t.relname, t.relowner
 ORDER BY t.relname
