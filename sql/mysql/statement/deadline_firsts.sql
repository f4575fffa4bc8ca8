-- The earliest due time of each listed saga type, in any partition. It reads
-- one index entry per type.
-- ?1 saga types
-- Gives: index of the type in the array (from 0), due time or NULL.
SELECT types.place - 1,
       (SELECT d.next_retry_at
          FROM ${saga_deadlines_table} AS d
               FORCE INDEX (idx_${saga_deadlines_table}_next)
         WHERE d.saga_type = types.name AND d.next_retry_at IS NOT NULL
         ORDER BY d.next_retry_at, d.id
         LIMIT 1)
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           place FOR ORDINALITY,
           name @text_column
               PATH '$')) AS types
