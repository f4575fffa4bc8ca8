-- ?1 version  ?2 now
INSERT INTO ${schema_version_table} (id, version, installed_at, oldest_program)
VALUES (1, ?1, ?2, ?1)
    ON DUPLICATE KEY UPDATE
       version = VALUES(version), upgraded_at = VALUES(installed_at),
       oldest_program = VALUES(oldest_program)
