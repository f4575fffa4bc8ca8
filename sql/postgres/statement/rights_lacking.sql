-- The privileges that a user lacks: the privilege, its object and the user as
-- GRANT names them, and the table if rights_delete must still test it.
-- For a sequence, writing means USAGE. Whoever creates a table owns it.
-- OFFSET keeps the index lookup; a join would compare all pairs of names.
-- ?1 required privileges, a list of objects {name, verb, absent, who}; `absent`
--    marks a table that does not exist yet, and a NULL `who` is the current user
-- not for: sqlite
SELECT CASE WHEN c.relkind = 'S' AND want.verb <> 'SELECT' THEN 'USAGE' ELSE want.verb END,
       CASE WHEN want.verb IN ('USAGE', 'CREATE') THEN 'SCHEMA ' || quote_ident(current_schema())
            ELSE CASE c.relkind WHEN 'S' THEN 'SEQUENCE ' ELSE '' END || quote_ident(current_schema())
                 || '.' || quote_ident(coalesce(c.relname::text, lower(want.name))) END,
       quote_ident(who.name), NULL::text
  FROM ROWS FROM (json_to_recordset(?1::json) AS (name text, verb text, absent int, who text))
       WITH ORDINALITY AS want (name, verb, absent, who, place)
 CROSS JOIN LATERAL (SELECT coalesce(want.who, current_user::text) AS name) AS who
  LEFT JOIN LATERAL (SELECT oid, relname, relkind FROM pg_catalog.pg_class
                      WHERE relname IN (want.name::name, lower(want.name)::name)
                        AND relnamespace = quote_ident(current_schema())::regnamespace
                     OFFSET 0) AS c ON true
 WHERE NOT CASE
           WHEN want.verb IN ('USAGE', 'CREATE')
               THEN has_schema_privilege(who.name, current_schema(), want.verb)
           WHEN c.oid IS NULL THEN want.absent = 0
           WHEN c.relkind = 'S' THEN has_sequence_privilege(
               who.name, c.oid, CASE want.verb WHEN 'SELECT' THEN 'SELECT' ELSE 'USAGE' END)
           WHEN want.verb = 'DELETE' THEN has_table_privilege(who.name, c.oid, want.verb)
           ELSE has_any_column_privilege(who.name, c.oid, want.verb)
           END
 ORDER BY want.place
