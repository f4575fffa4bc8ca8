-- Typed events that applications have requested in SQL. A host deletes the row
-- in the transaction that emits the event. status: pending, blocked (the type is
-- not declared) or failed. `options` is a JSON object, such as {"after": "5m"}.
-- `attempts` counts the emits that have begun and not ended. `retried` says that
-- an operator has retried the request.
CREATE TABLE IF NOT EXISTS ${job_requests_table} (
    arrival      INTEGER NOT NULL PRIMARY KEY,
    id           TEXT NOT NULL DEFAULT (lower(
        hex(randomblob(4)) || '-' || hex(randomblob(2)) || '-4' ||
        substr(hex(randomblob(2)), 2) || '-a' || substr(hex(randomblob(2)), 2) ||
        '-' || hex(randomblob(6)))),
    event_type   TEXT NOT NULL CHECK (length(event_type) <= 255),
    payload      TEXT NOT NULL,
    options      TEXT,
    requested_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%f000Z', 'now')),
    status       TEXT NOT NULL DEFAULT 'pending',
    attempts     INTEGER NOT NULL DEFAULT 0,
    claimed_at   TEXT,
    last_error   TEXT,
    retried      INTEGER NOT NULL DEFAULT 0,
    -- Applications insert directly, and a host could not read other forms.
    CHECK (id GLOB replace('xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx', 'x', '[0-9a-f]')),
    CHECK (requested_at GLOB replace('xxxx-xx-xxTxx:xx:xx.xxxxxxZ', 'x', '[0-9]'))
) STRICT;

CREATE INDEX IF NOT EXISTS idx_${job_requests_table}_next
    ON ${job_requests_table} (status, arrival);

CREATE INDEX IF NOT EXISTS idx_${job_requests_table}_type
    ON ${job_requests_table} (status, event_type, arrival);
