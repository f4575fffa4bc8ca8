-- Stores the version of the declaration that owns a consumer.
-- ?1 consumer id  ?2 version  ?3 whether it replaces a stored one
INSERT INTO ${script_versions_table}
       (id, host_id, host_name, version, outcome, loaded_at, changes)
VALUES (?1, ?1, '', ?2, 'OWNER', @now, '')
    ON DUPLICATE KEY UPDATE
       version = IF(?3, ?2, version), loaded_at = IF(?3, @now, loaded_at)
