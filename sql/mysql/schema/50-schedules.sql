-- One row per schedule. A worker fires it only if its declaration has the digest
-- `definition`. `attempts` counts the emits that have begun and not ended, and
-- seen_at is the time of the last one.
CREATE TABLE IF NOT EXISTS ${schedules_table} (
    schedule_name VARCHAR(255) NOT NULL PRIMARY KEY,
    definition    VARCHAR(255) NOT NULL,
    timing        VARCHAR(1000) NOT NULL,
    event_type    VARCHAR(255) NOT NULL,
    next_at       DATETIME(6) NOT NULL,
    last_at       DATETIME(6),
    seen_at       DATETIME(6) NOT NULL,
    paused_at     DATETIME(6),
    former_name   VARCHAR(255),
    attempts      INT NOT NULL DEFAULT 0,
    last_error    VARCHAR(1000),
    application   VARCHAR(255)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
