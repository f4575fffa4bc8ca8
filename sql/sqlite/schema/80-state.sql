-- Small state of the host. kind names the feature that owns a row, and defines
-- the meaning of the other columns.
CREATE TABLE IF NOT EXISTS ${state_table} (
    kind      TEXT NOT NULL CHECK (length(kind) <= 40),
    name      TEXT NOT NULL CHECK (length(name) <= 255),
    state_key TEXT NOT NULL CHECK (length(state_key) <= 255),
    value     TEXT NOT NULL,
    PRIMARY KEY (kind, name, state_key)
) STRICT;
