-- The given leases that still have the expected generation and are free or held
-- by an expired instance. The transaction already holds the write lock.
-- ?1 instance  ?2 consumers' types  ?3 their names  ?4 partitions
-- ?5 generations
-- Gives: index of the lease in the arrays (from 0).
-- The lists are matched by array index, because a join on their unindexed keys
-- would scan them repeatedly.
SELECT t.key
  FROM json_each(?2) AS t
 CROSS JOIN ${partition_ownership_table} AS o
 WHERE o.consumer_type = t.value
   AND o.consumer_name = json_extract(?3, '$[' || t.key || ']')
   AND o.partition_no = json_extract(?4, '$[' || t.key || ']')
   AND o.generation = json_extract(?5, '$[' || t.key || ']')
   AND o.instance_id IS NOT ?1
   AND NOT EXISTS (SELECT 1 FROM ${partition_instances_table} AS i
                    WHERE i.instance_id = o.instance_id
                      AND i.expires_at > @now)
