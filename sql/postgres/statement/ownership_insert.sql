-- Creates the missing leases of partitions 0 to ?3 - 1, without an owner.
-- Existing rows are left out, because a conflict would wait for their locks.
-- ?1 consumers' types  ?2 their names  ?3 number of partitions
INSERT INTO ${partition_ownership_table} (consumer_type, consumer_name, partition_no)
SELECT c.type, c.name, n
  FROM unnest(?1::text[], ?2::text[]) AS c (type, name)
 CROSS JOIN generate_series(0, ?3::bigint - 1) AS n
 WHERE NOT EXISTS (SELECT 1 FROM ${partition_ownership_table} AS o
                    WHERE o.consumer_type = c.type AND o.consumer_name = c.name
                      AND o.partition_no = n)
 ORDER BY c.type, c.name, n
    ON CONFLICT DO NOTHING
