-- Which version the host's tables have. One row, written by the host. A running
-- program may continue if its own schema version is at least oldest_program.
-- During a migration, migration_step is the last completed step, and
-- migration_key is a JSON list: the table and the last key of the next step.
CREATE TABLE IF NOT EXISTS ${schema_version_table} (
    id             TINYINT NOT NULL PRIMARY KEY CHECK (id = 1),
    version        INT NOT NULL,
    installed_at   DATETIME(6) NOT NULL,
    upgraded_at    DATETIME(6),
    oldest_program INT,
    migration_step INT,
    migration_key  TEXT
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
