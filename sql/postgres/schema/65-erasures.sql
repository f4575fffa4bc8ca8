-- One row per subject of `moontide forget`. state: pending, partial (copies
-- remain) or done. `copies` has one line per row that still holds an erased
-- value, with a short digest by which the next run recognizes the value there.
CREATE TABLE IF NOT EXISTS ${erasures_table} (
    id            UUID NOT NULL PRIMARY KEY,
    subject_tag   VARCHAR(255) COLLATE "C" NOT NULL,
    subject_value VARCHAR(255) COLLATE "C" NOT NULL,
    state         VARCHAR(16) COLLATE "C" NOT NULL,
    requested_at  TIMESTAMPTZ NOT NULL,
    erased_at     TIMESTAMPTZ,
    copies        TEXT
);

-- The events that a request covers. Importing one of them again is a repeat,
-- although its content differs from the stored event.
CREATE TABLE IF NOT EXISTS ${erased_events_table} (
    event_id   UUID NOT NULL PRIMARY KEY,
    erasure_id UUID NOT NULL
);
