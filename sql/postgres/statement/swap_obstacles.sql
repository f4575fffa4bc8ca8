-- Objects that prevent replacing a query table, one description per row.
-- ?1 live table  ?2 incoming table
SELECT pg_describe_object(d.classid, d.objid, 0)
  FROM pg_depend AS d JOIN pg_class AS t
    ON (d.refclassid, d.refobjid) IN (('pg_class'::regclass, t.oid), ('pg_type'::regclass, t.reltype))
 WHERE t.oid = @table_oid(?1) AND d.deptype <> 'i'
   AND NOT (d.classid = 'pg_statistic_ext'::regclass AND d.objid IN (SELECT oid FROM @owed_indexes AS m))
   AND NOT (d.classid = 'pg_class'::regclass AND d.objid IN (SELECT indexrelid FROM pg_index))
   AND NOT (d.classid = 'pg_constraint'::regclass AND d.objid IN (
            SELECT oid FROM pg_constraint WHERE conrelid = t.oid AND (contype IN ('p', 'n')
                OR contype = 'x' AND conindid IN (
                   SELECT indexrelid FROM @indexes_of(?1) AS i WHERE field IS NOT NULL))))
   AND NOT (d.classid = 'pg_rewrite'::regclass AND d.objid IN (
            SELECT r.oid FROM pg_rewrite AS r JOIN pg_class AS v ON v.oid = r.ev_class
             WHERE v.relkind = 'v' AND r.rulename = '_RETURN'))
UNION
SELECT 'row-level security' FROM pg_class
 WHERE oid IN (@table_oid(?1), @table_oid(?2)) AND (relrowsecurity OR relforcerowsecurity)
