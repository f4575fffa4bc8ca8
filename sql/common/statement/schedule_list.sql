-- All schedules.
SELECT schedule_name, definition, application, timing, event_type, next_at,
       last_at, seen_at, paused_at, last_error, former_name, attempts
  FROM ${schedules_table}
 ORDER BY schedule_name
