-- Gives locked leases to an instance. Their generations rise, which fences
-- the previous holders.
-- ?1 instance  ?2 consumers' types  ?3 their names  ?4 partitions
UPDATE ${partition_ownership_table} AS o
   SET instance_id = ?1, generation = o.generation + 1
  FROM @quadruples(?2, ?3, ?4, NULL) AS t
 WHERE o.consumer_type = t.a
   AND o.consumer_name = t.b
   AND o.partition_no = t.c
