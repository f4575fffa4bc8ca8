-- The commands of undeclared steps that sagas have stopped awaiting without
-- having seen a success. Only the last round of each command counts.
-- ?1 saga type  ?2 declared steps
-- Gives: saga id, step, command id, state, time of sending.
SELECT s.saga_id, s.step_name, s.command_id, s.state, s.sent_at
  FROM ${saga_steps_table} AS s
 WHERE s.saga_type = ?1::text AND NOT (@in_list(s.step_name, ?2, text))
   AND s.state NOT IN ('SENT', 'OVERDUE')
   AND (s.answered_at IS NULL OR s.state = 'FAILED')
   AND NOT EXISTS (SELECT 1 FROM ${saga_steps_table} AS later
                    WHERE later.instance_id = s.instance_id
                      AND later.step_name = s.step_name
                      AND later.command_id = s.command_id
                      AND later.round > s.round)
 ORDER BY s.saga_id, s.round DESC
