-- The routine consists of a wrapper and a body, which has the version.
SELECT MAX(CASE WHEN routine_comment LIKE 'moontide routine version %'
                THEN CAST(SUBSTRING_INDEX(routine_comment, ' ', -1) AS SIGNED)
                ELSE 0 END) >= 6
  FROM information_schema.routines,
       (SELECT IF('${event_store_table}' = 'EVENT_STORE', 'moontide_append',
                  'append_${event_store_table}') AS name) AS wrapper
 WHERE routine_schema = DATABASE() AND routine_type = 'PROCEDURE'
   AND @as_text(routine_name) IN (wrapper.name, CONCAT(wrapper.name, '_body'))
HAVING COUNT(*) = 2
