-- Records that a host with other scripts is waiting for a consumer's owner.
-- ?1 consumer id
UPDATE ${script_versions_table}
   SET seen_at = @now
 WHERE id = ?1::text::uuid
