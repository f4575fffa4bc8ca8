-- The digests of the arguments of COMMAND_RESULTS, under `strict`. A digest
-- belongs to the result with the same id and time.
CREATE TABLE IF NOT EXISTS ${command_digests_table} (
    id         TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL,
    created_at TEXT NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX IF NOT EXISTS idx_${command_digests_table}_at
    ON ${command_digests_table} (created_at);
