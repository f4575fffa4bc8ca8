-- Texts, in any order, of which one changes with any DDL or grant in the current
-- schema. DDL writes a new version of a catalog row. A trigger or a foreign key
-- does so in pg_class even if it is dropped again, so there the values count.
-- not for: sqlite h2 hsqldb
WITH n AS (SELECT oid, xmin AS made FROM pg_catalog.pg_namespace WHERE nspname = current_schema()),
     c AS MATERIALIZED (SELECT oid, relkind, hashtext(concat_ws(' ', oid, relname, relowner, relacl,
              relpersistence, reloptions, relrowsecurity, relforcerowsecurity, relreplident)) AS made
              FROM pg_catalog.pg_class WHERE oid >= 16384 AND relnamespace = (SELECT oid FROM n)),
     t AS (SELECT array_agg(oid) AS ids FROM c WHERE relkind <> 'i')
SELECT concat_ws(' ', count(*), sum(made::bigint), (SELECT sum(made) FROM c)) FROM (
    SELECT made::text FROM n
    UNION ALL SELECT xmin::text FROM pg_catalog.pg_proc WHERE oid >= 16384 AND pronamespace = (SELECT oid FROM n)
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_constraint WHERE conrelid = ANY (ids)
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_attribute WHERE attrelid = ANY (ids) AND attnum > 0
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_attrdef WHERE adrelid = ANY (ids)
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_trigger WHERE tgrelid = ANY (ids)
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_rewrite WHERE ev_class = ANY (ids)
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_policy WHERE polrelid = ANY (ids)
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_inherits WHERE inhrelid = ANY (ids) OR inhparent = ANY (ids)
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_publication_rel WHERE prrelid = ANY (ids)
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_description WHERE objoid = ANY (ids)
    UNION ALL SELECT xmin::text FROM t, pg_catalog.pg_sequence WHERE seqrelid = ANY (ids)) AS versions
