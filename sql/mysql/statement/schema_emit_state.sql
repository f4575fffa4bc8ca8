-- Whether the emit routine is current (1) or outdated (0). No row: the routine
-- is missing, or the user has no privilege on it.
-- not for: sqlite
SELECT MAX(CASE WHEN routine_comment LIKE 'moontide routine version %'
                THEN CAST(SUBSTRING_INDEX(routine_comment, ' ', -1) AS SIGNED)
                ELSE 0 END) >= 2
  FROM information_schema.routines,
       (SELECT CASE WHEN '${event_capture_records_table}' = 'EVENT_CAPTURE_RECORDS'
                THEN 'moontide_emit' ELSE 'emit_${event_capture_records_table}' END AS name) AS wrapper
 WHERE routine_schema = DATABASE() AND routine_type = 'PROCEDURE'
   AND @as_text(routine_name)
       IN (wrapper.name, CONCAT(wrapper.name, '_quiet'), CONCAT(wrapper.name, '_body'))
HAVING COUNT(*) = 3
