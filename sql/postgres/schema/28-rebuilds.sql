-- Side-by-side rebuilds, from their start until the previous table is dropped.
CREATE TABLE IF NOT EXISTS ${rebuilds_table} (
    projection     VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
    phase          VARCHAR(63) NOT NULL,
    live_table     VARCHAR(63) NOT NULL,
    shadow_table   VARCHAR(63) NOT NULL,
    incoming_table VARCHAR(63),
    is_rollback    BOOLEAN NOT NULL,
    keep_us        BIGINT NOT NULL,
    phase_since    TIMESTAMPTZ NOT NULL,
    synced_through VARCHAR(255) COLLATE "C",
    last_error     TEXT,
    old_snapshots  TEXT
);
