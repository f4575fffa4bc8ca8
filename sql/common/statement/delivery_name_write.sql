-- Stores the name in a consumer's delivery ids, unless one is stored.
-- ?1 consumer id  ?2 the name
UPDATE ${script_versions_table}
   SET changes = ?2::text
 WHERE id = ?1::text::uuid AND changes = ''
