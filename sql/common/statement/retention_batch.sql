-- The position to which the topic's start may move. It stops before the first
-- message that is within the age and row limits, and after at most ?3 messages.
-- It returns the current start if nothing may be deleted.
-- ?1 topic start  ?2 mark  ?3 messages
-- ?4 oldest time to keep, or NULL  ?5 last position over the row limit
SELECT coalesce(max(m.global_position), ?1::bigint)
  FROM (SELECT b.global_position,
               max(CASE WHEN b.global_position <= ?5::bigint THEN 0
                        WHEN b.occurred_at < ?4::timestamptz THEN 0
                        ELSE 1 END) OVER (ORDER BY b.global_position) AS kept
          FROM (SELECT global_position, occurred_at
                  FROM ${event_capture_records_table}
                 WHERE global_position > ?1::bigint
                   AND global_position <= ?2::bigint
                 ORDER BY global_position
                 LIMIT ?3::bigint) AS b) AS m
 WHERE m.kept = 0
