-- Releases an owner's leases on all marks.
-- ?1 owner
UPDATE ${high_water_mark_store_table}
   SET lease_owner = NULL, lease_expires_at = NULL
 WHERE lease_owner = ?1::text
