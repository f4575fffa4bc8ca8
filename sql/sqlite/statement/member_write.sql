-- Adds an instance's memberships in these consumers.
-- ?1 instance  ?2 consumers' types  ?3 their names
INSERT INTO ${partition_members_table} (consumer_type, consumer_name, instance_id)
SELECT a, b, ?1
  FROM @pairs(?2, ?3)
 WHERE true
    ON CONFLICT DO NOTHING
