-- Conflicts with every other claim of the listener.
UPDATE ${job_listeners_table}
   SET paused_at = coalesce(paused_at + INTERVAL 1000000 DAY, '1000-01-01')
 WHERE listener = ?1;
UPDATE ${job_listeners_table}
   SET paused_at = CASE WHEN paused_at > '4000-01-01' THEN paused_at - INTERVAL 1000000 DAY
                        WHEN paused_at > '1000-01-01' THEN paused_at END
 WHERE listener = ?1;
