-- MySQL sorts all rows of a correlated subquery unless its ORDER BY starts with
-- the leading columns of the index.
SELECT ids.place - 1, last.sequence_no, last.event_type
  FROM (SELECT given.place,
               (SELECT e.global_position
                  FROM ${event_store_table} AS e
                 WHERE e.aggregate_type = ?1
                   AND e.aggregate_id = given.id
                 ORDER BY e.aggregate_type DESC, e.aggregate_id DESC,
                          e.sequence_no DESC
                 LIMIT 1) AS global_position
          FROM JSON_TABLE(?2, '$[*]' COLUMNS (
                   place FOR ORDINALITY,
                   id @text_column PATH '$')) AS given
         LIMIT 4294967295) AS ids
  LEFT JOIN ${event_store_table} AS last
    ON last.global_position = ids.global_position
