-- The successor of a renamed consumer or an unsubscribed projection.
-- ?1 digest of the name
SELECT successor FROM ${former_names_table} WHERE name_digest = ?1::text
