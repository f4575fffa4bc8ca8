-- The given leases that still have the expected generation and are free or held
-- by an expired instance. The transaction already holds the write lock.
-- ?1 instance  ?2 consumers' types  ?3 their names  ?4 partitions
-- ?5 generations
-- Gives: index of the lease in the arrays (from 0).
SELECT t.place - 1
  FROM UNNEST(?2, ?3, ?4, ?5) WITH ORDINALITY AS t (a, b, c, d, place)
 CROSS JOIN ${partition_ownership_table} AS o
 WHERE o.consumer_type = t.a
   AND o.consumer_name = t.b
   AND o.partition_no = t.c
   AND o.generation = t.d
   AND o.instance_id IS DISTINCT FROM ?1
   AND NOT EXISTS (SELECT 1 FROM ${partition_instances_table} AS i
                    WHERE i.instance_id = o.instance_id
                      AND i.expires_at > @now)
