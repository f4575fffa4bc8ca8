-- The decimal columns with places that hold their units under the field's name.
-- not for: postgres mysql h2 hsqldb
-- Gives: the statements that convert one, and its name.
-- RENAME COLUMN also edits the indexes, triggers and views, so they keep their meaning.
WITH checked AS (
    SELECT t.name AS owner, c.name,
           substr(t.sql, 1, instr(t.sql, ' CHECK (abs("' || c.name || '") <') - 1) AS head
      FROM sqlite_schema AS t, pragma_table_info(t.name) AS c
     WHERE t.type = 'table' AND instr(t.sql, ' CONSTRAINT is_decimal_') > 0
       AND NOT EXISTS (SELECT 1 FROM pragma_table_xinfo(t.name) AS g
                        WHERE g.hidden > 1 AND lower(g.name || '__units') = lower(c.name))
), decimals AS (
    SELECT owner, name, substr(head, length(rtrim(head, '0123456789')) + 1) AS scale FROM checked
     WHERE rtrim(head, '0123456789_') GLOB '* CONSTRAINT is_decimal'
)
SELECT printf('ALTER TABLE "%w" RENAME COLUMN "%w" TO "%w__units"; ', owner, name, name)
       || printf('ALTER TABLE "%w" ADD COLUMN "%w" REAL AS ("%w__units" / 1e%s);', owner, name, name, scale),
       owner || '.' || name
  FROM decimals WHERE scale <> '0' ORDER BY 2
