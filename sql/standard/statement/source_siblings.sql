SELECT c.table_name, '"' || c.table_schema || '"."' || c.table_name || '"'
  FROM information_schema.columns AS c
 WHERE c.table_schema = @source_schema AND ?2 IS NOT NULL
   AND LOWER(c.column_name) IN ('global_position', 'aggregate_id', 'sequence_no', 'event_revision', 'payload')
   AND c.table_name NOT IN (SELECT table_name FROM information_schema.views
                             WHERE table_schema = @source_schema)
 GROUP BY c.table_schema, c.table_name HAVING count(*) = 5
 ORDER BY 1
