-- Delete the rounds of sagas that no longer exist.
-- key: uuid
-- statement: page
SELECT r.message_id FROM ${saga_rounds_table} AS r
 WHERE r.message_id > ?1::uuid
   AND (SELECT count(*) FROM ${saga_steps_table} AS s WHERE s.instance_id = r.instance_id) = 0
 ORDER BY r.message_id
 LIMIT ?2::bigint
-- statement: convert
DELETE FROM ${saga_rounds_table}
 WHERE message_id > ?1::uuid AND message_id <= ?2::uuid
   AND (SELECT count(*) FROM ${saga_steps_table} AS s
         WHERE s.instance_id = ${saga_rounds_table}.instance_id) = 0
