-- Flags a consumer as incomplete without moving its checkpoints.
-- ?1 consumer id  ?2 position, or NULL to remove the flag  ?3 source
UPDATE ${consumer_checkpoints_table}
   SET incomplete_through = ?2::bigint
 WHERE consumer_id = ?1::text::uuid AND source_name = ?3::text
