-- The open problems of removed steps whose success the saga has taken after all.
-- Gives: message id.
SELECT r.message_id
  FROM ${saga_rounds_table} AS r
 WHERE r.problem IS NOT NULL AND r.resolved_at IS NULL AND r.problem = 'late_removed'
   AND (SELECT count(*) FROM ${saga_steps_table} AS s
         WHERE s.instance_id = r.instance_id AND s.command_id = r.message_id
           AND s.answered_at IS NOT NULL AND s.state <> 'FAILED') > 0
