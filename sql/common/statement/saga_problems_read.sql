-- The open and resolved problems of sagas.
-- ?1 instance ids
-- Gives: instance id, message id, step, problem, raised_at, resolved_at, note.
SELECT r.instance_id, r.message_id, r.step_name, r.problem, r.raised_at,
       r.resolved_at, r.note
  FROM ${saga_rounds_table} AS r
 WHERE @in_list(r.instance_id, ?1, uuid) AND r.problem IS NOT NULL
 ORDER BY r.raised_at, r.step_name, r.message_id
