-- The server may have closed the idle session that held the lock, so a run is
-- also live while a session uses one of its databases.
SELECT CONCAT('DROP DATABASE IF EXISTS ', @quoted(name))
  FROM (SELECT @name(schema_name) AS name, LEFT(@name(schema_name), 49) AS run
          FROM information_schema.schemata LIMIT 4294967295) AS s
 WHERE CASE WHEN @name(?1) <> '' THEN name = @name(?1)
            WHEN name REGEXP CONCAT('(?-i)^', @scratch_node, '[0-9a-f]{32}$')
            THEN IS_FREE_LOCK(run) = 1 AND NOT EXISTS (
                 SELECT 1 FROM information_schema.processlist WHERE LEFT(@name(db), 49) = run)
            END
