-- Move the delivery names of consumers into their rows.
-- statement: convert
UPDATE ${consumers_table}
   SET delivery_name = (SELECT nullif(v.changes, '') FROM ${script_versions_table} AS v
                         WHERE v.id = ${consumers_table}.id AND v.outcome = 'OWNER')
 WHERE delivery_name IS NULL
