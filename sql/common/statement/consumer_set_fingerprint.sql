-- Replaces the fingerprint by compare-and-set.
-- ?1 id  ?2 fingerprint  ?3 the old fingerprint
UPDATE ${consumers_table}
   SET declaration_fingerprint = ?2::text
 WHERE id = ?1::text::uuid AND declaration_fingerprint @not_distinct ?3::text
