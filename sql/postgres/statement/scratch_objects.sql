-- The objects of the current schema: the statement that drops one, and its name.
-- A part of another, such as the sequence of an identity, goes with its owner.
-- not for: sqlite h2 hsqldb
SELECT format('DROP %s IF EXISTS %s CASCADE', replace(replace(o.type, 'composite ', ''), ' object', ''), o.identity),
       coalesce(o.name, '')
  FROM (SELECT classid, objid FROM pg_catalog.pg_depend AS d
         WHERE refclassid = 'pg_namespace'::regclass
           AND refobjid = quote_ident(current_schema())::regnamespace
           AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend AS part
                            WHERE part.classid = d.classid AND part.objid = d.objid AND part.objsubid = 0
                              AND part.deptype IN ('i', 'e') AND part.refobjid <> d.objid OFFSET 0)
        UNION ALL
        SELECT t.tableoid, t.oid FROM pg_catalog.pg_trigger AS t
          JOIN pg_catalog.pg_class AS c ON c.oid = t.tgrelid
         WHERE NOT t.tgisinternal AND c.relnamespace = quote_ident(current_schema())::regnamespace
       ) AS d, pg_identify_object(classid, objid, 0) AS o
