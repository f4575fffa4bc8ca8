-- How many instances hold leases of a consumer. Free leases count as one more.
-- ?1 consumer type  ?2 its name
SELECT COUNT(DISTINCT COALESCE(instance_id, ''))
  FROM ${partition_ownership_table}
 WHERE consumer_type = ?1::text AND consumer_name = ?2::text
