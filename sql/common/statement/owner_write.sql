-- Stores the version of the declaration that owns a consumer.
-- ?1 consumer id  ?2 version  ?3 whether it replaces a stored one
INSERT INTO ${script_versions_table}
       (id, host_id, host_name, version, outcome, loaded_at, changes)
VALUES (?1::text::uuid, ?1::text::uuid, '', ?2::text, 'OWNER', @now, '')
    ON CONFLICT (id) DO UPDATE
   SET version = excluded.version, loaded_at = excluded.loaded_at
 WHERE ?3::boolean
