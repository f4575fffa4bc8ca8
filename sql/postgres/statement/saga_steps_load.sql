-- The steps of some instances. Each id is looked up separately, whatever the
-- statistics say.
-- ?1 instance ids
-- Gives: index of the id in the array (from 0) and the row, ordered by step and
-- round. The awaited row also has the metadata of its deadline.
SELECT wanted.n - 1, s.id, s.step_name, s.round, s.state, s.command_id,
       s.compensation_id, s.sends, s.compensation_sends, s.message_json,
       s.failure_reason, s.deadline_at, s.sent_at, s.answered_at,
       s.compensation_sent_at, s.compensated_at,
       s.declined_late, s.cancel_requested, s.replaced_by, s.operator_json,
       CASE WHEN s.deadline_at IS NOT NULL THEN
         (SELECT d.metadata_json FROM ${saga_deadlines_table} AS d
           WHERE d.saga_type = s.saga_type AND d.saga_id = s.saga_id
             AND d.name = 'moontide:step') END
  FROM unnest(?1::text[]) WITH ORDINALITY AS wanted (id, n)
 CROSS JOIN LATERAL (
       SELECT i.*
         FROM ${saga_steps_table} AS i
        WHERE i.instance_id = wanted.id::uuid
       OFFSET 0) AS s
 ORDER BY wanted.n, s.step_no, s.round
