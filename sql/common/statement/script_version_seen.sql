-- Records that a host still runs its version or, with NULL, that it has
-- stopped.
-- ?1 host  ?2 now or NULL
UPDATE ${script_versions_table}
   SET seen_at = ?2::timestamptz
 WHERE host_id = ?1::uuid AND seen_at IS NOT NULL
