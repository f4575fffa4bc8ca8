-- One row per schedule. Only hosts whose declaration has the digest `definition`
-- fire it, and they keep seen_at recent. `former` lists earlier digests. `wanted`
-- is the digest of a host that asks to take over. `attempts` counts the emits that
-- have begun and not ended. See docs/schedules.md.
CREATE TABLE IF NOT EXISTS ${schedules_table} (
    schedule_name VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
    definition    VARCHAR(255) COLLATE "C" NOT NULL,
    former        VARCHAR(1000) NOT NULL,
    wanted        VARCHAR(255) COLLATE "C",
    timing        VARCHAR(1000) NOT NULL,
    event_type    VARCHAR(255) COLLATE "C" NOT NULL,
    next_at       TIMESTAMPTZ NOT NULL,
    last_at       TIMESTAMPTZ,
    seen_at       TIMESTAMPTZ NOT NULL,
    paused_at     TIMESTAMPTZ,
    former_name   VARCHAR(255) COLLATE "C",
    attempts      INTEGER NOT NULL DEFAULT 0,
    last_error    VARCHAR(1000)
);
