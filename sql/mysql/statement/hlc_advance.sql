-- ?1 node key  ?2 stamp
INSERT INTO ${hlc_checkpoint_table} (node_key, hlc)
VALUES (?1, ?2)
    ON DUPLICATE KEY UPDATE hlc = GREATEST(hlc, ?2)
