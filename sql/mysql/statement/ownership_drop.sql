-- Releases an instance's leases, except those of these consumers.
-- ?1 instance  ?2 consumers' types  ?3 their names
UPDATE ${partition_ownership_table}
   SET instance_id = NULL
 WHERE instance_id = ?1
   AND NOT EXISTS (
      SELECT 1
          FROM @numbered(?2, word, word) AS t
          JOIN @numbered(?3, word, text) AS c
            ON c.place = t.place
         WHERE t.word = consumer_type AND c.word = consumer_name)
