-- Whether the append routine of an event table is current (1) or outdated (0).
-- No row: the routine is missing, or the user has no privilege on it.
-- not for: sqlite
SELECT routine_comment LIKE 'moontide routine version %'
       AND CAST(SUBSTRING_INDEX(routine_comment, ' ', -1) AS SIGNED) >= 6
  FROM information_schema.routines
 WHERE routine_schema = DATABASE() AND routine_type = 'PROCEDURE'
   AND routine_name = CASE WHEN '${event_store_table}' = 'EVENT_STORE'
                           THEN 'moontide_append'
                           ELSE 'append_${event_store_table}' END
