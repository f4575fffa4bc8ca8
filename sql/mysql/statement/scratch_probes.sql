-- The host's table names need no escapes.
-- The second column marks a probe that is no sign of a write, because MySQL resets every counter.
SELECT probe, IF(step = 2, 'counter', '') FROM (
    SELECT @name(table_name) IN (SELECT @name(referenced_table_name)
               FROM information_schema.referential_constraints WHERE constraint_schema = DATABASE()) AS step,
           CONCAT('SELECT ''DELETE FROM ', @quoted(table_name), ''' FROM DUAL WHERE EXISTS (SELECT 1 FROM ',
                  @quoted(table_name), ')') AS probe
      FROM information_schema.tables WHERE table_schema = DATABASE()
    UNION ALL
    SELECT 2, CONCAT('SELECT ''ALTER TABLE ', @quoted(table_name), ' AUTO_INCREMENT = 1''',
                     ' FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = ''',
                     @name(table_name), ''' AND ', @counted)
      FROM information_schema.columns WHERE table_schema = DATABASE() AND extra LIKE '%auto_increment%'
) AS p ORDER BY step
