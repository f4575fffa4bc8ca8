-- The first row aborts the commands that hold erasure_gate_pass. The counter
-- conflicts with those that are already committing.
UPDATE ${partition_metadata_table} AS m, ${event_store_global_position_table} AS c
   SET m.partitions = m.partitions + 1, c.val = c.val + 1;
UPDATE ${partition_metadata_table} AS m, ${event_store_global_position_table} AS c
   SET m.partitions = m.partitions - 1, c.val = c.val - 1;
