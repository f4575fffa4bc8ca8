UPDATE ${partition_ownership_table} SET instance_id = NULL
 WHERE instance_id = ?1 AND (consumer_type, consumer_name, partition_no) IN (
       SELECT * FROM UNNEST(?2, ?3, ?4) AS p (kind, name, part))
