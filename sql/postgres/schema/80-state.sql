-- Small state of the host. kind names the feature that owns a row, and defines
-- the meaning of the other columns.
CREATE TABLE IF NOT EXISTS ${state_table} (
    kind      VARCHAR(40)  COLLATE "C" NOT NULL,
    name      VARCHAR(255) COLLATE "C" NOT NULL,
    state_key VARCHAR(255) COLLATE "C" NOT NULL,
    value     TEXT         NOT NULL,
    PRIMARY KEY (kind, name, state_key)
);
