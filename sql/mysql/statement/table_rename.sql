-- Statements that rename a query table and the indexes of its fields.
-- ?1 table  ?2 new name
-- The table comes last, so they can be repeated after a crash.
SELECT statement FROM (
    SELECT 1 AS step, CONCAT('ALTER TABLE ', @quoted(?1), ' RENAME INDEX ', @quoted(index_name),
                             ' TO `idx_', @name(?2), '_', @name(column_name), '`') AS statement
      FROM information_schema.statistics
     WHERE table_schema = DATABASE() AND table_name = ?1
       AND @name(index_name) = CONCAT('idx_', @name(?1), '_', @name(column_name))
    UNION ALL
    SELECT 2, CONCAT('RENAME TABLE ', @quoted(?1), ' TO ', @quoted(?2))
) AS s
 ORDER BY step
