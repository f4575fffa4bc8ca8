-- Lock out the hosts of earlier releases.
-- They check the version only when they connect. A worker that was frozen loses
-- its leases here, and cannot register again, because the runner adds a column
-- that it does not fill.

-- statement: instances
DELETE FROM ${partition_instances_table}

-- statement: leases
UPDATE ${partition_ownership_table} SET instance_id = NULL, generation = generation + 1

-- statement: members
DELETE FROM ${partition_members_table}
