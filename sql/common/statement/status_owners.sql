-- The owner of each consumer's partitions, and whether that instance is live.
SELECT o.consumer_type, o.consumer_name, o.partition_no, o.instance_id,
       i.host_name, coalesce(i.expires_at > @now, 0), i.last_heartbeat
  FROM ${partition_ownership_table} AS o
  LEFT JOIN ${partition_instances_table} AS i
    ON i.instance_id = o.instance_id
 WHERE o.instance_id IS NOT NULL
 ORDER BY o.consumer_type, o.consumer_name, o.instance_id, o.partition_no
