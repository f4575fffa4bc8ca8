-- The ids of the messages that sagas have sent.
-- ?1 saga type  ?2 saga ids
-- Gives: saga id, command id, compensation id.
SELECT s.saga_id, @as_text(s.command_id), @as_text(s.compensation_id)
  FROM ${saga_steps_table} AS s
 WHERE s.saga_type = ?1::text AND @in_list(s.saga_id, ?2, text)
