-- A trigger goes first, because it may disappear with its table.
SELECT CONCAT('DROP TRIGGER ', @quoted(trigger_name)), @name(trigger_name)
  FROM information_schema.triggers WHERE event_object_schema = DATABASE()
UNION ALL
SELECT CONCAT('SET foreign_key_checks = 0; DROP ', IF(table_type = 'VIEW', 'VIEW ', 'TABLE '),
              @quoted(table_name), '; SET foreign_key_checks = 1'), @name(table_name)
  FROM information_schema.tables WHERE table_schema = DATABASE()
UNION ALL
SELECT CONCAT('DROP ', @name(routine_type), ' ', @quoted(routine_name)), @name(routine_name)
  FROM information_schema.routines WHERE routine_schema = DATABASE()
UNION ALL
SELECT CONCAT('DROP EVENT ', @quoted(event_name)), @name(event_name)
  FROM information_schema.events WHERE event_schema = DATABASE()
