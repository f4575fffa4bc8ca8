-- One row per schedule. A worker fires it only if its declaration has the digest
-- `definition`. `attempts` counts the emits that have begun and not ended, and
-- seen_at is the time of the last one.
CREATE TABLE IF NOT EXISTS ${schedules_table} (
    schedule_name TEXT NOT NULL PRIMARY KEY,
    definition    TEXT NOT NULL,
    timing        TEXT NOT NULL,
    event_type    TEXT NOT NULL,
    next_at       TEXT NOT NULL,
    last_at       TEXT,
    seen_at       TEXT NOT NULL,
    paused_at     TEXT,
    former_name   TEXT,
    attempts      INTEGER NOT NULL DEFAULT 0,
    last_error    TEXT,
    application   TEXT
) STRICT;
