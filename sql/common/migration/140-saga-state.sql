-- Store the counts and positions of sagas as JSON.
-- statement: convert
UPDATE ${state_table}
   SET value = CASE WHEN kind = 'ignored-starts'
       THEN replace(replace('{"count":#}', '#', value), ' ', ',"position":')
       ELSE replace(replace('{"position":#}', '#', value), ' ', ',"raises_after":') END
 WHERE kind IN ('ignored-starts', 'late-success')
