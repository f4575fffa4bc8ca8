-- statement: convert
UPDATE ${state_table}
   SET value = CONCAT('{"version":', REPLACE(value, ' ', ',"position":'), '}')
 WHERE kind = 'tag-trigger'
