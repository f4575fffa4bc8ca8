-- The columns of a table: quoted table, name, kind (see foreign_columns.c), an
-- expression that reads text or bytes, maximum length, and 1 if nullable.
-- ?1 schema, or NULL  ?2 table
SELECT a.attrelid::regclass::text, a.attname::text,
       CASE y.typcategory WHEN 'B' THEN 'boolean' WHEN 'N' THEN 'number'
                          WHEN 'D' THEN 'time' ELSE 'other' END,
       't.' || quote_ident(a.attname) ||
       CASE WHEN 'bytea'::regtype IN (y.oid, y.typbasetype) THEN ''
            ELSE '::text' END,
       CASE y.typcategory WHEN 'S' THEN greatest(a.atttypmod, y.typtypmod, 4) - 4
                          ELSE 0 END,
       CASE WHEN a.attnotnull THEN 0 ELSE 1 END
  FROM pg_catalog.pg_attribute AS a
  JOIN pg_catalog.pg_type AS y ON y.oid = a.atttypid,
       concat_ws('.', quote_ident(?1::text), quote_ident(?2::text)) AS wanted
 WHERE a.attrelid = coalesce(to_regclass(wanted), to_regclass(lower(wanted)))
   AND a.attnum > 0 AND NOT a.attisdropped
