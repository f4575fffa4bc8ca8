-- The steps of one saga, ordered by step and round.
-- ?1 saga type  ?2 saga id
-- Gives: 0 and the row, as saga_steps_load, and the instance id.
SELECT 0, s.id, s.step_name, s.round, s.state, s.command_id,
       s.compensation_id, s.sends, s.compensation_sends, s.message_json,
       s.failure_reason, s.deadline_at, s.sent_at, s.answered_at,
       s.compensation_sent_at, s.compensated_at,
       s.declined_late, s.cancel_requested, s.replaced_by, s.operator_json, i.id
  FROM ${saga_instances_table} AS i
  JOIN ${saga_steps_table} AS s ON s.instance_id = i.id
 WHERE i.saga_type = ?1::text AND i.saga_id = ?2::text
 ORDER BY s.step_no, s.round
