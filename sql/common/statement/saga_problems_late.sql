-- The commands whose late success was recorded after their step was removed.
-- ?1 command ids
-- Gives: command id, resolved_at.
SELECT r.message_id, r.resolved_at
  FROM ${saga_rounds_table} AS r
 WHERE r.problem = 'late_removed' AND @in_list(r.message_id, ?1, uuid)
