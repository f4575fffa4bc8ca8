-- The digests of the arguments of COMMAND_RESULTS, under `strict`. A digest
-- belongs to the result with the same id and time.
CREATE TABLE IF NOT EXISTS ${command_digests_table} (
    id         CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    digest     VARCHAR(64) NOT NULL,
    created_at DATETIME(6) NOT NULL,
    INDEX idx_${command_digests_table}_at (created_at)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
