-- ?1 version
UPDATE ${schema_version_table} SET version = ?1::bigint WHERE version < ?1::bigint
