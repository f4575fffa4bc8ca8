-- The digests of the arguments of COMMAND_RESULTS, under `strict`. A digest
-- belongs to the result with the same id and time.
CREATE TABLE IF NOT EXISTS ${command_digests_table} (
    id         UUID NOT NULL PRIMARY KEY,
    digest     VARCHAR(64) COLLATE "C" NOT NULL,
    created_at TIMESTAMPTZ NOT NULL
);

CREATE INDEX IF NOT EXISTS idx_${command_digests_table}_at
    ON ${command_digests_table} (created_at);
