-- Copies the row of a projection for its new name.
-- ?1 its id  ?2 new id  ?3 new name
INSERT INTO ${consumers_table}
       (id, consumer_type, consumer_name, state, halt_reason, epoch,
        state_since, sources_digest, key_digest, shape_digest, code_digest, old_digests,
        former_sources_digest, former_key_digest, former_shape_digest, former_code_digest,
        other_code_at)
SELECT ?2::text::uuid, consumer_type, ?3::text, state, halt_reason, epoch,
       state_since, sources_digest, key_digest, shape_digest, code_digest, old_digests,
       former_sources_digest, former_key_digest, former_shape_digest, former_code_digest,
       other_code_at
  FROM ${consumers_table}
 WHERE id = ?1::text::uuid
