-- MySQL sorts all rows of a correlated subquery unless its ORDER BY starts with
-- the leading columns of the index.
SELECT ids.place - 1,
       (SELECT e.sequence_no
          FROM ${event_store_table} AS e
         WHERE e.aggregate_type = ?1
           AND e.aggregate_id = ids.id
         ORDER BY e.aggregate_type DESC, e.aggregate_id DESC, e.sequence_no DESC
         LIMIT 1)
  FROM JSON_TABLE(?2, '$[*]' COLUMNS (
           place FOR ORDINALITY,
           id @text_column
               PATH '$')) AS ids
