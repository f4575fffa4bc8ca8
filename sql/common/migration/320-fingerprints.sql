-- Split the fingerprints of projections into columns.
-- key: uuid
-- statement: page
SELECT id, consumer_type, declaration_fingerprint FROM ${consumers_table}
 WHERE id > ?1::uuid AND declaration_fingerprint IS NOT NULL
 ORDER BY id LIMIT ?2::bigint
-- statement: projection
UPDATE ${consumers_table}
   SET sources_digest = ?2::text,
       key_digest = ?3::text,
       shape_digest = ?4::text,
       code_digest = ?5::text,
       former_sources_digest = ?6::text,
       former_key_digest = ?7::text,
       former_shape_digest = ?8::text,
       former_code_digest = ?9::text,
       other_code_at = ?10::bigint,
       old_digests = TRUE
 WHERE id = ?1::uuid
-- statement: saga
UPDATE ${consumers_table} SET saga_table = ?2::text WHERE id = ?1::uuid
