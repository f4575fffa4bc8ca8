-- Moves the mark by compare-and-set and takes its lease. It changes no row if
-- another host has moved the mark or holds the lease. A lease that ends in more
-- than a minute is ignored, because the clock must have gone back.
-- It checks the counter again, because a failover may have lowered it.
-- ?1 topic  ?2 the mark that was read  ?3 the new mark
-- ?4 lease owner, or NULL  ?5 lease duration in microseconds
UPDATE ${high_water_mark_store_table}
   SET high_water_mark = ?3,
       lease_owner = ?4,
       lease_expires_at =
           CASE WHEN ?4 IS NOT NULL THEN UTC_TIMESTAMP(6) + INTERVAL ?5 MICROSECOND END
 WHERE topic_name = ?1
   AND high_water_mark = ?2
   AND ?3 <= CASE topic_name
             WHEN 'event-store' THEN
                 (SELECT val FROM ${event_store_global_position_table} WHERE id = 1)
             WHEN 'event-capture' THEN
                 (SELECT val FROM ${event_capture_global_position_table} WHERE id = 1)
             END
   AND (lease_owner IS NULL OR lease_expires_at IS NULL
        OR lease_owner = ?4
        OR lease_expires_at <= UTC_TIMESTAMP(6)
        OR lease_expires_at > UTC_TIMESTAMP(6) + INTERVAL 60 SECOND)
