-- Objects that prevent replacing a set of tables, one description per row.
-- ?1 live suffix, which is empty  ?2 incoming suffix
-- Constraints, defaults and sequences are no obstacles, because the tables file defines them.
WITH members AS (
    SELECT live AS oid, ?1::text AS side FROM @set_of(?2) AS t WHERE live IS NOT NULL
    UNION ALL SELECT oid, ?2::text FROM @set_of(?2) AS t
), owned AS (
    SELECT objid AS oid FROM pg_depend JOIN pg_class AS s ON s.oid = objid AND s.relkind = 'S'
     WHERE classid = 'pg_class'::regclass AND refobjid IN (SELECT oid FROM members)
)
SELECT pg_describe_object(d.classid, d.objid, 0)
  FROM pg_depend AS d JOIN pg_class AS t
    ON (d.refclassid, d.refobjid) IN (('pg_class'::regclass, t.oid), ('pg_type'::regclass, t.reltype))
 WHERE t.oid IN (SELECT oid FROM members UNION ALL SELECT oid FROM owned) AND d.deptype <> 'i'
   AND d.classid <> 'pg_constraint'::regclass
   AND NOT (d.classid = 'pg_attrdef'::regclass AND d.objid IN (
            SELECT oid FROM pg_attrdef WHERE adrelid IN (SELECT oid FROM members)))
   AND NOT (d.classid = 'pg_class'::regclass AND d.objid IN (
            SELECT indexrelid FROM pg_index UNION ALL SELECT oid FROM owned))
   AND NOT (d.classid = 'pg_rewrite'::regclass AND d.objid IN (
            SELECT r.oid FROM pg_rewrite AS r JOIN pg_class AS v ON v.oid = r.ev_class
             WHERE v.relkind = 'v' AND r.rulename = '_RETURN'))
UNION
SELECT format('the foreign key from %s to %s', conrelid::regclass, confrelid::regclass)
  FROM pg_constraint
 WHERE contype = 'f' AND (SELECT side FROM members WHERE oid = conrelid)
                         IS DISTINCT FROM (SELECT side FROM members WHERE oid = confrelid)
UNION
SELECT 'the row-level security of ' || relname FROM pg_class
 WHERE oid IN (SELECT oid FROM members) AND (relrowsecurity OR relforcerowsecurity)
