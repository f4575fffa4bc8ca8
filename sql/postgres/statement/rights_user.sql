-- The role with this name, and 0 because rights_lacking follows its memberships.
-- ?1 name
-- not for: sqlite
SELECT rolname::text, 0::bigint FROM pg_catalog.pg_roles WHERE rolname = ?1::text
