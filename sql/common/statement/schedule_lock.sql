-- Locks a schedule, and waits for another host that has locked it.
-- ?1 name
SELECT schedule_name, definition, application, timing, event_type, next_at,
       last_at, seen_at, paused_at, last_error, former_name, attempts
  FROM ${schedules_table}
 WHERE schedule_name = ?1
   @for_update
