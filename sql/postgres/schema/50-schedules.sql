-- One row per schedule. A worker fires it only if its declaration has the digest
-- `definition`. `attempts` counts the emits that have begun and not ended, and
-- seen_at is the time of the last one.
CREATE TABLE IF NOT EXISTS ${schedules_table} (
    schedule_name VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
    definition    VARCHAR(255) COLLATE "C" NOT NULL,
    timing        VARCHAR(1000) NOT NULL,
    event_type    VARCHAR(255) COLLATE "C" NOT NULL,
    next_at       TIMESTAMPTZ NOT NULL,
    last_at       TIMESTAMPTZ,
    seen_at       TIMESTAMPTZ NOT NULL,
    paused_at     TIMESTAMPTZ,
    former_name   VARCHAR(255) COLLATE "C",
    attempts      INTEGER NOT NULL DEFAULT 0,
    last_error    VARCHAR(1000),
    application   VARCHAR(255) COLLATE "C"
);
