-- Every consumer that has a row.
SELECT id::text, consumer_type, consumer_name, state, halt_reason, epoch,
       state_since,
       sources_digest, key_digest, shape_digest, code_digest, old_digests,
       former_sources_digest, former_key_digest, former_shape_digest, former_code_digest,
       other_code_at
  FROM ${consumers_table}
 ORDER BY consumer_name, consumer_type
