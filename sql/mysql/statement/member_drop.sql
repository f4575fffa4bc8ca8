-- Deletes an instance's memberships, except in these consumers.
-- ?1 instance  ?2 consumers' types  ?3 their names
DELETE FROM ${partition_members_table}
 WHERE instance_id = ?1
   AND NOT EXISTS (
      SELECT 1
          FROM @numbered(?2, word, word) AS t
          JOIN @numbered(?3, word, text) AS c
            ON c.place = t.place
         WHERE t.word = consumer_type AND c.word = consumer_name)
