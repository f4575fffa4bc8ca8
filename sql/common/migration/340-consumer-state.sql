-- Store the generations and renewed ids of consumers as JSON.
-- statement: convert
-- The values were "GENERATION CONSUMER_ID" and "POSITION...".
UPDATE ${state_table}
   SET value = CASE WHEN kind = 'renewed-ids'
       THEN replace(replace('[#]', '#', value), ' ', ',')
       ELSE replace(replace('{"generation":#"}', '#', value), ' ', ',"consumer":"') END
 WHERE kind IN ('delivery-generation', 'renewed-ids')
