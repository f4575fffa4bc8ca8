-- ?1 type  ?2 name
SELECT id::text, state, halt_reason, epoch, state_since, saga_table,
       sources_digest, key_digest, shape_digest, code_digest, old_digests,
       former_sources_digest, former_key_digest, former_shape_digest, former_code_digest,
       other_code_at
  FROM ${consumers_table}
 WHERE consumer_type = ?1::text AND consumer_name = ?2::text
