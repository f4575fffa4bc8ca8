-- The columns of a source table: quoted table, name, an expression on the alias
-- t that reads an integer, text or bytes, the kind (json, text, object or
-- other), and 1 if an index starts with the column. The indexes of a view are
-- unknown, so its columns count as indexed. Text is a type that can be compared
-- with any text.
-- ?1 schema, or NULL  ?2 table
SELECT a.attrelid::regclass::text, a.attname::text,
       CASE WHEN a.atttypid = 'oid'::regtype
            THEN 'lo_get(t.' || quote_ident(a.attname) || ')'
            WHEN a.atttypid = 'numeric'::regtype
              OR coalesce(nullif(y.typbasetype, 0), y.oid) = ANY (
                     '{int2,int4,int8,bytea,text,varchar}'::regtype[])
            THEN 't.' || quote_ident(a.attname)
            ELSE 't.' || quote_ident(a.attname) || '::text' END,
       CASE WHEN a.atttypid = ANY ('{json,jsonb}'::regtype[]) THEN 'json'
            WHEN a.atttypid = 'oid'::regtype THEN 'object'
            WHEN y.typcategory IN ('S', 'E') OR a.atttypid = 'uuid'::regtype
            THEN 'text' ELSE 'other' END,
       CASE WHEN c.relkind IN ('v', 'f')
              OR EXISTS (SELECT FROM pg_catalog.pg_index AS i
                          WHERE i.indrelid = c.oid AND i.indkey[0] = a.attnum)
            THEN 1 ELSE 0 END
  FROM pg_catalog.pg_attribute AS a
  JOIN pg_catalog.pg_class AS c ON c.oid = a.attrelid
  JOIN pg_catalog.pg_type AS y ON y.oid = a.atttypid,
       concat_ws('.', quote_ident(?1::text), quote_ident(?2::text)) AS wanted
 WHERE a.attrelid = coalesce(to_regclass(wanted), to_regclass(lower(wanted)))
   AND a.attnum > 0 AND NOT a.attisdropped
 ORDER BY a.attnum
