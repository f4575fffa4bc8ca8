-- The tables with the columns of a Moontide event table, in the schema of a
-- source: the name, and the quoted name as source_columns.sql gives it.
-- ?1 schema, or NULL  ?2 one table of the source
SELECT c.relname::text, c.oid::regclass::text
  FROM concat_ws('.', quote_ident(?1::text), quote_ident(?2::text)) AS wanted
  JOIN pg_catalog.pg_class AS own
    ON own.oid = coalesce(to_regclass(wanted), to_regclass(lower(wanted)))
  JOIN pg_catalog.pg_class AS c ON c.relnamespace = own.relnamespace
 WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition
   AND (SELECT count(*) FROM pg_catalog.pg_attribute AS a
         WHERE a.attrelid = c.oid
           AND a.attname IN ('global_position', 'aggregate_id', 'sequence_no',
                             'event_revision', 'payload')) = 5
 ORDER BY 1
