-- Locks those of some leases that stand as they were seen, and that the
-- instance may take: they are free, or whoever held them does not live. One
-- that somebody else has locked is left for the next time.
-- ?1 instance  ?2 consumers' types  ?3 their names  ?4 partitions
-- ?5 generations
-- Gives: place of the lease in the arrays (from 0).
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
