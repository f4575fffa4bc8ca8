-- One row per subject of `moontide forget`. state: pending, partial (copies
-- remain) or done. `copies` has one line per row that still holds an erased
-- value, with a short digest by which the next run recognizes the value there.
CREATE TABLE IF NOT EXISTS ${erasures_table} (
    id            TEXT NOT NULL PRIMARY KEY,
    subject_tag   TEXT NOT NULL,
    subject_value TEXT NOT NULL,
    state         TEXT NOT NULL,
    requested_at  TEXT NOT NULL,
    erased_at     TEXT,
    copies        TEXT
) STRICT;

-- The events that a request covers. Importing one of them again is a repeat,
-- although its content differs from the stored event.
CREATE TABLE IF NOT EXISTS ${erased_events_table} (
    event_id   TEXT NOT NULL PRIMARY KEY,
    erasure_id TEXT NOT NULL
) STRICT;
