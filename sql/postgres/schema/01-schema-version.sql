-- Which version the host's tables have. One row, written by the host. A running
-- program may continue if its own schema version is at least oldest_program.
-- During a migration, migration_step is the last completed step, and
-- migration_key is a JSON list: the table and the last key of the next step.
CREATE TABLE IF NOT EXISTS ${schema_version_table} (
    id             SMALLINT    NOT NULL PRIMARY KEY CHECK (id = 1),
    version        INTEGER     NOT NULL,
    installed_at   TIMESTAMPTZ NOT NULL,
    upgraded_at    TIMESTAMPTZ,
    oldest_program INTEGER,
    migration_step INTEGER,
    migration_key  TEXT
);
