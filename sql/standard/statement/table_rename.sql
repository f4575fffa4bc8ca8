SELECT line FROM (
    SELECT 1 AS step, 'ALTER INDEX ' || @quoted(index_name) || ' RENAME TO "IDX_' || UPPER(?2)
                      || '_' || column_name || '"' AS line
      FROM @indexes(CURRENT_SCHEMA) AS i
     WHERE table_name = UPPER(?1) AND index_name = UPPER('idx_' || ?1 || '_' || column_name)
     UNION ALL
    SELECT 2, 'ALTER TABLE ' || @quoted(?1) || ' RENAME TO ' || @quoted(?2)) AS s
 ORDER BY step
