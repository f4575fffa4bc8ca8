-- Releases an instance's leases, except those of these consumers.
-- ?1 instance  ?2 consumers' types  ?3 their names
UPDATE ${partition_ownership_table}
   SET instance_id = NULL
 WHERE instance_id = ?1
   AND (consumer_type, consumer_name) NOT IN (SELECT a, b FROM @pairs(?2, ?3))
