-- Releases some leases, except those that the instance has already lost.
-- ?1 instance  ?2 consumers' types  ?3 their names  ?4 partitions
-- The lists are matched by array index, because a join on their unindexed keys
-- would scan them repeatedly.
UPDATE ${partition_ownership_table} AS o
   SET instance_id = NULL
  FROM json_each(?2) AS t
 WHERE o.consumer_type = t.value
   AND o.consumer_name = json_extract(?3, '$[' || t.key || ']')
   AND o.partition_no = json_extract(?4, '$[' || t.key || ']') AND o.instance_id = ?1
