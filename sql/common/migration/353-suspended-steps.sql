-- Treat the steps that a rollback has suspended like other removed steps.
-- statement: convert
UPDATE ${state_table} SET value = replace(value, 'suspended step[', 'removable step[')
 WHERE kind = 'manifest' AND value LIKE 'suspended step[%'
