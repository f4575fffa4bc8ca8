-- MySQL sorts all rows of a correlated subquery unless its ORDER BY starts with
-- the leading columns of the index.
SELECT types.place - 1,
       (SELECT d.next_retry_at
          FROM ${saga_deadlines_table} AS d
               FORCE INDEX (idx_${saga_deadlines_table}_next)
         WHERE d.saga_type = types.name AND d.next_retry_at IS NOT NULL
         ORDER BY d.saga_type, d.next_retry_at, d.id
         LIMIT 1)
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           place FOR ORDINALITY,
           name @text_column
               PATH '$')) AS types
