-- Messages that are not due yet. A host moves each one to the outbox at due_at.
CREATE TABLE IF NOT EXISTS ${outbox_delays_table} (
    id             TEXT NOT NULL PRIMARY KEY,
    outbox_route   TEXT NOT NULL,
    event_id       TEXT NOT NULL,
    event_type     TEXT NOT NULL,
    tenant_id      TEXT,
    execution_id   TEXT,
    correlation_id TEXT,
    causation_id   TEXT,
    occurred_at    TEXT NOT NULL,
    payload        TEXT NOT NULL,
    created_at     TEXT NOT NULL,
    due_at         TEXT NOT NULL,
    ordering_key   TEXT,
    traceparent    TEXT,
    metadata       TEXT,
    CONSTRAINT uq_${outbox_delays_table} UNIQUE (event_id, outbox_route)
) STRICT;

CREATE INDEX IF NOT EXISTS idx_${outbox_delays_table}_due
    ON ${outbox_delays_table} (due_at, id);

CREATE INDEX IF NOT EXISTS idx_${outbox_delays_table}_route
    ON ${outbox_delays_table} (outbox_route);
