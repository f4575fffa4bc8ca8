-- Deletes the rows of workers that were killed.
-- ?1 a time before the last write of each worker that may be starting
DELETE FROM ${workers_table}
 WHERE counts_until < ?1::timestamptz
   AND instance_id NOT IN (SELECT instance_id FROM ${partition_instances_table})
