-- The tables with the columns of a Moontide event table, in the schema of a
-- source: the name, and the quoted name as source_columns.sql gives it.
-- ?1 schema, or NULL  ?2 one table of the source
SELECT @name(c.table_name),
       concat('"', @name(c.table_schema), '"."', @name(c.table_name), '"')
  FROM information_schema.columns AS c
 WHERE c.table_schema = coalesce(?1, DATABASE()) AND ?2 IS NOT NULL
   AND lower(c.column_name) IN ('global_position', 'aggregate_id', 'sequence_no',
                                'event_revision', 'payload')
 GROUP BY c.table_schema, c.table_name
HAVING count(*) = 5
 ORDER BY 1
