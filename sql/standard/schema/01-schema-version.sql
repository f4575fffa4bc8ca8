-- Each write transaction first updates this table's one row, so there is one
-- writer at a time. `holder` and `expires_at` are the lease of a schema change.
CREATE TABLE IF NOT EXISTS MOONTIDE_WRITE_LOCK (
    id         INTEGER NOT NULL PRIMARY KEY,
    holder     VARCHAR(36),
    expires_at TIMESTAMP(6)
);

CREATE TABLE IF NOT EXISTS ${schema_version_table} (
    id             SMALLINT NOT NULL PRIMARY KEY CHECK (id = 1),
    version        INTEGER NOT NULL,
    installed_at   TIMESTAMP(6) NOT NULL,
    upgraded_at    TIMESTAMP(6),
    oldest_program INTEGER,
    migration_step INTEGER,
    migration_key  VARCHAR(16000)
);
