-- Deletes an instance's memberships, except in these consumers.
-- ?1 instance  ?2 consumers' types  ?3 their names
DELETE FROM ${partition_members_table}
 WHERE instance_id = ?1
   AND (consumer_type, consumer_name) NOT IN (SELECT a, b FROM @pairs(?2, ?3))
