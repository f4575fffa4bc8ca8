-- ?1 node key  ?2 stamp
INSERT INTO ${hlc_checkpoint_table} AS mark (node_key, hlc)
VALUES (?1::text, ?2::bigint)
    ON CONFLICT (node_key) DO UPDATE SET hlc = excluded.hlc
 WHERE mark.hlc < excluded.hlc
