-- Creates the missing leases of partitions 0 to ?3 - 1, without an owner.
-- Existing rows are left out, because a conflict would wait for their locks.
-- ?1 consumers' types  ?2 their names  ?3 number of partitions
INSERT INTO ${partition_ownership_table} (consumer_type, consumer_name, partition_no)
WITH RECURSIVE numbers (n) AS (
    SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ?3
)
SELECT t.word, c.word, numbers.n
  FROM @numbered(?1, word, word) AS t
  JOIN @numbered(?2, word, text) AS c
    ON c.place = t.place
 CROSS JOIN numbers
  LEFT JOIN ${partition_ownership_table} AS o
    ON o.consumer_type = t.word AND o.consumer_name = c.word
   AND o.partition_no = numbers.n
 WHERE o.partition_no IS NULL
 ORDER BY t.word, c.word, numbers.n
    ON DUPLICATE KEY UPDATE
       generation = ${partition_ownership_table}.generation
