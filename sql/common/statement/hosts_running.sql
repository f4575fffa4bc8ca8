-- Has a row while a worker runs, starts or is being replaced.
SELECT 1 FROM ${partition_instances_table} WHERE expires_at > @now
 UNION
SELECT 1 FROM ${workers_table} WHERE counts_until > @now
