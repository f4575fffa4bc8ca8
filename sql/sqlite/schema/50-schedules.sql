-- One row per schedule. Only hosts whose declaration has the digest `definition`
-- fire it, and they keep seen_at recent. `former` lists earlier digests. `wanted`
-- is the digest of a host that asks to take over. `attempts` counts the emits that
-- have begun and not ended. See docs/schedules.md.
CREATE TABLE IF NOT EXISTS ${schedules_table} (
    schedule_name TEXT NOT NULL PRIMARY KEY,
    definition    TEXT NOT NULL,
    former        TEXT NOT NULL,
    wanted        TEXT,
    timing        TEXT NOT NULL,
    event_type    TEXT NOT NULL,
    next_at       TEXT NOT NULL,
    last_at       TEXT,
    seen_at       TEXT NOT NULL,
    paused_at     TEXT,
    former_name   TEXT,
    attempts      INTEGER NOT NULL DEFAULT 0,
    last_error    TEXT
) STRICT;
