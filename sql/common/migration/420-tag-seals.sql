-- Store the seals of tag triggers as JSON.
-- statement: convert
-- A seal was "VERSION POSITION".
UPDATE ${state_table}
   SET value = '{"version":' || replace(value, ' ', ',"position":') || '}'
 WHERE kind = 'tag-trigger'
