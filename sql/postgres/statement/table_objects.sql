-- The users' objects that DROP TABLE would remove from a query table, or that prevent it.
-- ?1 table
-- Gives: a description and NULL. A further row names a column if replacing it would
-- damage the object without an error.
SELECT object, NULL::text FROM (
    SELECT pg_describe_object(d.classid, d.objid, 0)
      FROM pg_depend AS d JOIN pg_class AS t
        ON (d.refclassid, d.refobjid) IN (('pg_class'::regclass, t.oid), ('pg_type'::regclass, t.reltype))
     WHERE t.oid = @table_oid(?1) AND d.deptype <> 'i'
       AND NOT (d.classid = 'pg_statistic_ext'::regclass AND d.objid IN (SELECT oid FROM @owed_indexes AS m))
       AND NOT (d.classid = 'pg_class'::regclass AND d.objid IN (
                SELECT indexrelid FROM @indexes_of(?1) AS i WHERE field IS NOT NULL))
       AND NOT (d.classid = 'pg_constraint'::regclass AND d.objid IN (
                SELECT oid FROM pg_constraint WHERE conrelid = t.oid AND (contype IN ('p', 'n')
                    OR contype = 'x' AND conindid IN (
                       SELECT indexrelid FROM @indexes_of(?1) AS i WHERE field IS NOT NULL))))
    UNION
    SELECT 'row-level security' FROM pg_class
     WHERE oid = @table_oid(?1) AND (relrowsecurity OR relforcerowsecurity)
    UNION
    SELECT 'the replica identity' FROM pg_class WHERE oid = @table_oid(?1) AND relreplident <> 'd'
    UNION
    SELECT 'the ownership of ' || relowner::regrole FROM pg_class
     WHERE oid = @table_oid(?1) AND pg_get_userbyid(relowner) <> current_user
    UNION
    SELECT 'its rows in publication ' || pubname FROM pg_publication_tables
     WHERE schemaname = current_schema() AND tablename = lower(?1::text)
    UNION
    SELECT 'the grants to ' || CASE g.grantee WHEN 0 THEN 'PUBLIC' ELSE g.grantee::regrole::text END
      FROM pg_class AS t JOIN pg_attribute AS a ON a.attrelid = t.oid,
           aclexplode(t.relacl || a.attacl) AS g
     WHERE t.oid = @table_oid(?1) AND g.grantee <> t.relowner
) AS o (object)
 ORDER BY 1
