-- Move the flags and operator actions of saga steps into columns.
-- key: uuid
-- statement: page
SELECT id, state, sends + compensation_sends, failure_reason
  FROM ${saga_steps_table}
 WHERE id > ?1::uuid
   AND (state = 'SKIPPED' AND sends + compensation_sends > 0
        OR failure_reason = 'cancellation requested'
        OR failure_reason LIKE '%operator: %' OR failure_reason LIKE '% declined later%')
 ORDER BY id
 LIMIT ?2::bigint
-- statement: write
UPDATE ${saga_steps_table}
   SET state = ?2::text, failure_reason = ?3::text, declined_late = ?4::integer,
       cancel_requested = ?5::integer, replaced_by = ?6::integer, operator_json = ?7::text
 WHERE id = ?1::uuid
