-- Statements that drop a set of tables.
-- ?1 suffix
SELECT statement FROM (
    SELECT 1 AS step, CONCAT('ALTER TABLE ', @quoted(k.table_name), ' DROP FOREIGN KEY ',
                             @quoted(k.constraint_name)) AS statement
      FROM information_schema.referential_constraints AS k
      JOIN @set_of(?1) AS t ON t.name = @name(k.table_name)
     WHERE k.constraint_schema = DATABASE()
    UNION ALL
    SELECT 2, CONCAT('DROP TABLE ', @quoted(name)) FROM @set_of(?1) AS t) AS s
 ORDER BY step
