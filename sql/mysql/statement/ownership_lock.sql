-- Locks the given leases that still have the expected generation and are free
-- or held by an expired instance. Locked rows are left for the next poll.
-- ?1 instance  ?2 consumers' types  ?3 their names  ?4 partitions
-- ?5 generations
-- Gives: index of the lease in the arrays (from 0).
SELECT STRAIGHT_JOIN t.place - 1
  FROM @numbered(?2, word, word) AS t
  JOIN @numbered(?3, word, text) AS c
    ON c.place = t.place
  JOIN @numbered(?4, number, int) AS p
    ON p.place = t.place
  JOIN @numbered(?5, number, bigint) AS g
    ON g.place = t.place
  JOIN ${partition_ownership_table} AS o
    ON o.consumer_type = t.word AND o.consumer_name = c.word
   AND o.partition_no = p.number
 WHERE o.generation = g.number
   AND NOT (o.instance_id <=> ?1)
   AND NOT EXISTS (SELECT 1 FROM ${partition_instances_table} AS i
                    WHERE i.instance_id = o.instance_id
                      AND i.expires_at > UTC_TIMESTAMP(6))
   @skip_locked_of(o)
