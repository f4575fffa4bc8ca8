-- The views and routines whose SQL a shadow cannot redirect.
-- Gives: the name, and 1 for a routine.
SELECT @name(table_name), 0 FROM information_schema.views
 WHERE table_schema NOT IN ('sys', 'mysql')
   AND @name(table_name) NOT IN (SELECT @name(table_name) FROM information_schema.tables
                                  WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE')
UNION
SELECT @name(routine_name), 1 FROM information_schema.routines
 WHERE routine_type = 'FUNCTION' AND routine_schema <> 'sys'
UNION SELECT 'nextval', 1
UNION SELECT 'setval', 1
