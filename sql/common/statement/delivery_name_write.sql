-- Stores the name in a consumer's delivery ids, unless one is stored.
-- ?1 consumer id  ?2 the name
UPDATE ${consumers_table}
   SET delivery_name = ?2::text
 WHERE id = ?1::text::uuid AND delivery_name IS NULL
