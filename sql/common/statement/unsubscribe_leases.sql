-- Deletes the leases of a deleted consumer. A host that runs it again recreates
-- them.
-- ?1 consumer type  ?2 consumer name
DELETE FROM ${partition_ownership_table}
 WHERE consumer_type = ?1::text AND consumer_name = ?2::text
