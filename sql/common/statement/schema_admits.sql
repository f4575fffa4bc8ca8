-- Has one row if programs of this schema version may continue.
-- ?1 version
-- not for: sqlite mysql
SELECT 1 WHERE NOT EXISTS (
    SELECT 1 FROM ${schema_version_table} WHERE coalesce(oldest_program, version) > ?1::bigint)
