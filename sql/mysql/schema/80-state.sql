-- Small state of the host. kind names the feature that owns a row, and defines
-- the meaning of the other columns.
CREATE TABLE IF NOT EXISTS ${state_table} (
    kind      VARCHAR(40) NOT NULL,
    name      VARCHAR(255) NOT NULL,
    state_key VARCHAR(255) NOT NULL,
    value     LONGTEXT NOT NULL,
    PRIMARY KEY (kind, name, state_key)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
