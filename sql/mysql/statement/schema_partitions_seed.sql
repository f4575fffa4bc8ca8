-- ?1 partition count. An existing count is kept.
INSERT INTO ${partition_metadata_table} (id, partitions) VALUES (1, ?1)
    ON DUPLICATE KEY UPDATE id = id
