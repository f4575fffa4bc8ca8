-- The newest message of the capture topic that exceeds the row limit, if any.
-- It scans one index entry per kept message.
-- ?1 topic start  ?2 mark  ?3 how many are kept
SELECT global_position
  FROM ${event_capture_records_table}
 WHERE global_position > ?1::bigint
   AND global_position <= ?2::bigint
 ORDER BY global_position DESC
 LIMIT 1 OFFSET ?3::bigint
