-- Records that a host with other scripts is waiting for a consumer's owner.
-- ?1 consumer id  ?2 the reason, or NULL
UPDATE ${script_versions_table}
   SET seen_at = @now, error = ?2::text
 WHERE id = ?1::text::uuid
