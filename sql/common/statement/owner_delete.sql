-- Deletes the owner of a deleted consumer.
-- ?1 consumer id
DELETE FROM ${script_versions_table}
 WHERE id = ?1::text::uuid
