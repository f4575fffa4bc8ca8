-- Releases some leases, except those that the instance has already lost.
-- ?1 instance  ?2 consumers' types  ?3 their names  ?4 partitions
UPDATE ${partition_ownership_table} AS o
   SET instance_id = NULL
  FROM @quadruples(?2, ?3, ?4, NULL) AS t
 WHERE o.consumer_type = t.a
   AND o.consumer_name = t.b
   AND o.partition_no = t.c AND o.instance_id = ?1
