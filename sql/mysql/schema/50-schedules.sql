-- One row per schedule. Only hosts whose declaration has the digest `definition`
-- fire it, and they keep seen_at recent. `former` lists earlier digests. `wanted`
-- is the digest of a host that asks to take over. `attempts` counts the emits that
-- have begun and not ended. See docs/schedules.md.
CREATE TABLE IF NOT EXISTS ${schedules_table} (
    schedule_name VARCHAR(255) NOT NULL PRIMARY KEY,
    definition    VARCHAR(255) NOT NULL,
    former        VARCHAR(1000) NOT NULL,
    wanted        VARCHAR(255),
    timing        VARCHAR(1000) NOT NULL,
    event_type    VARCHAR(255) NOT NULL,
    next_at       DATETIME(6) NOT NULL,
    last_at       DATETIME(6),
    seen_at       DATETIME(6) NOT NULL,
    paused_at     DATETIME(6),
    former_name   VARCHAR(255),
    attempts      INT NOT NULL DEFAULT 0,
    last_error    VARCHAR(1000)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
