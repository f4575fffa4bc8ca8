-- A row if the planner's statistics hold values of a table: the statement that
-- replaces them, whether this user may run it, and whether the last analysis
-- found no rows. Such an analysis keeps the earlier values.
-- not for: sqlite mysql
-- ?1 table  ?2 whether only payloads and metadata count
SELECT 'ANALYZE ' || c.oid::regclass::text,
       pg_has_role(c.relowner, 'USAGE') OR pg_has_role(d.datdba, 'USAGE')
       OR CASE WHEN current_setting('server_version_num')::integer >= 170000
               THEN has_table_privilege(c.oid, 'MAINTAIN') ELSE false END,
       c.reltuples = 0
  FROM pg_class AS c
  JOIN pg_namespace AS n ON n.oid = c.relnamespace
  JOIN pg_database AS d ON d.datname = current_database()
 WHERE c.oid = @table_oid(?1)
   AND EXISTS (SELECT 1 FROM pg_stats AS s
                WHERE s.schemaname = n.nspname AND s.tablename = c.relname
                  AND (NOT ?2::boolean OR s.attname IN ('payload', 'metadata'))
                  AND (s.most_common_vals IS NOT NULL
                       OR s.histogram_bounds IS NOT NULL))
