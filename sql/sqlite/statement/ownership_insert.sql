-- Creates the missing leases of partitions 0 to ?3 - 1, without an owner.
-- ?1 consumers' types  ?2 their names  ?3 number of partitions
WITH RECURSIVE numbers (n) AS (
    SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ?3
)
INSERT INTO ${partition_ownership_table} (consumer_type, consumer_name, partition_no)
SELECT c.a, c.b, numbers.n
  FROM @pairs(?1, ?2) AS c
 CROSS JOIN numbers
 WHERE true
    ON CONFLICT DO NOTHING
