-- Copies the row of a projection for its new name.
-- ?1 its id  ?2 new id  ?3 new name
INSERT INTO ${consumers_table}
       (id, consumer_type, consumer_name, state, halt_reason, epoch,
        declaration_fingerprint, state_since)
SELECT ?2::text::uuid, consumer_type, ?3::text, state, halt_reason, epoch,
       declaration_fingerprint, state_since
  FROM ${consumers_table}
 WHERE id = ?1::text::uuid
