-- Whether an inbox is paused, and how many messages waited in its broker.
CREATE TABLE IF NOT EXISTS ${inbox_sources_table} (
    inbox_name  TEXT NOT NULL PRIMARY KEY,
    paused_at   TEXT,
    lag_count   INTEGER,
    measured_at TEXT
) STRICT, WITHOUT ROWID;

-- How far an inbox has read each partition of its source. The row reveals
-- deleted messages and a recreated topic or stream, which raises the epoch.
CREATE TABLE IF NOT EXISTS ${inbox_marks_table} (
    inbox_name   TEXT NOT NULL,
    partition_no INTEGER NOT NULL,
    address      TEXT NOT NULL,
    epoch        INTEGER NOT NULL,
    next_offset  INTEGER NOT NULL,
    proof        INTEGER NOT NULL,
    entry_id     TEXT NOT NULL,
    PRIMARY KEY (inbox_name, partition_no)
) STRICT, WITHOUT ROWID;
