-- The steps of some instances.
-- ?1 instance ids
-- Gives: index of the id in the array (from 0) and the row, ordered by step and
-- round. The awaited row also has the metadata of its deadline.
SELECT wanted.place - 1, s.id, s.step_name, s.round, s.state, s.command_id,
       s.compensation_id, s.sends, s.compensation_sends, s.message_json,
       s.failure_reason, s.deadline_at, s.sent_at, s.answered_at,
       s.compensation_sent_at, s.compensated_at,
       s.declined_late, s.cancel_requested, s.replaced_by, s.operator_json,
       CASE WHEN s.deadline_at IS NOT NULL THEN
         (SELECT d.metadata_json FROM ${saga_deadlines_table} AS d FORCE INDEX (uq_${saga_deadlines_table})
           WHERE d.saga_type = s.saga_type AND d.saga_id = s.saga_id
             AND d.name = 'moontide:step') END
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           place FOR ORDINALITY,
           id @uuid_column PATH '$')) AS wanted
  STRAIGHT_JOIN ${saga_steps_table} AS s ON s.instance_id = wanted.id
 ORDER BY wanted.place, s.step_no, s.round
