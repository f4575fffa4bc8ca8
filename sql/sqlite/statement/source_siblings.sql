-- The tables with the columns of a Moontide event table, in the schema of a
-- source: the name, and the quoted name as source_columns.sql gives it.
-- ?1 schema, or NULL  ?2 one table of the source
SELECT m.name, '"' || m.name || '"'
  FROM sqlite_master AS m
 WHERE m.type = 'table' AND m.sql NOT LIKE 'CREATE VIRTUAL%'
   AND lower(coalesce(?1, 'main')) = 'main' AND ?2 IS NOT NULL
   AND (SELECT count(*) FROM pragma_table_info(m.name) AS c
         WHERE lower(c.name) IN ('global_position', 'aggregate_id', 'sequence_no',
                                 'event_revision', 'payload')) = 5
 ORDER BY 1
