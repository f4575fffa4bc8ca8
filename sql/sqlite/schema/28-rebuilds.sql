-- Side-by-side rebuilds, from their start until the previous table is dropped.
CREATE TABLE IF NOT EXISTS ${rebuilds_table} (
    projection     TEXT NOT NULL PRIMARY KEY,
    phase          TEXT NOT NULL,
    live_table     TEXT NOT NULL,
    shadow_table   TEXT NOT NULL,
    incoming_table TEXT,
    is_rollback    INTEGER NOT NULL,
    keep_us        INTEGER NOT NULL,
    phase_since    TEXT NOT NULL,
    synced_through TEXT,
    last_error     TEXT,
    old_snapshots  TEXT
) STRICT, WITHOUT ROWID;
