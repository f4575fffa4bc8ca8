-- Gives locked leases to an instance. Their generations rise, which fences
-- the previous holders.
-- ?1 instance  ?2 consumers' types  ?3 their names  ?4 partitions
UPDATE @numbered(?2, word, word) AS t
  STRAIGHT_JOIN @numbered(?3, word, text) AS c
    ON c.place = t.place
  STRAIGHT_JOIN @numbered(?4, number, int) AS p
    ON p.place = t.place
  STRAIGHT_JOIN ${partition_ownership_table} AS o
    ON o.consumer_type = t.word AND o.consumer_name = c.word
   AND o.partition_no = p.number
   SET o.instance_id = ?1, o.generation = o.generation + 1
