-- Adds an instance's memberships in these consumers.
-- ?1 instance  ?2 consumers' types  ?3 their names
INSERT INTO ${partition_members_table} (consumer_type, consumer_name, instance_id)
SELECT t.word, n.word, ?1
  FROM @numbered(?2, word, word) AS t
  JOIN @numbered(?3, word, text) AS n
    ON n.place = t.place
    ON DUPLICATE KEY UPDATE
       instance_id = ${partition_members_table}.instance_id
