-- Moves the mark by compare-and-set and takes its lease. It changes no row if
-- another host has moved the mark or holds the lease. A lease that ends in more
-- than a minute is ignored, because the clock must have gone back.
-- ?1 topic  ?2 the mark that was read  ?3 the new mark
-- ?4 lease owner, or NULL  ?5 lease duration in microseconds
UPDATE ${high_water_mark_store_table}
   SET high_water_mark = ?3::bigint, pending_end = NULL, pending_horizon = NULL,
       lease_owner = ?4::text,
       lease_expires_at =
           CASE WHEN ?4::text IS NOT NULL THEN clock_timestamp() + ?5::bigint * interval '1 microsecond' END
 WHERE topic_name = ?1::text
   AND high_water_mark = ?2::bigint
   AND (lease_owner IS NULL OR lease_expires_at IS NULL
        OR lease_owner = ?4::text
        OR lease_expires_at <= clock_timestamp()
        OR lease_expires_at > clock_timestamp() + interval '60 seconds')
