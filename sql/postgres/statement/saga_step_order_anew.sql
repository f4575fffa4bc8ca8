-- The same as saga_step_order for a saga whose deadline row was deleted.
-- ?1 saga type  ?2 saga id  ?3 name  ?4 id  ?5 order  ?6 now
-- ?7 hash of the saga id  ?8 metadata
INSERT INTO ${saga_deadlines_table}
       (id, saga_type, saga_id, name, instance_id, due_at, next_retry_at,
        payload_json, metadata_json, partition_no)
SELECT ?4::text::uuid, i.saga_type, i.saga_id, ?3::text, i.id, ?6::timestamptz, ?6::timestamptz,
       ?5::text, ?8::text, ?7::bigint % m.partitions
  FROM ${saga_instances_table} AS i, ${partition_metadata_table} AS m
 WHERE i.saga_type = ?1::text AND i.saga_id = ?2::text AND m.id = 1
