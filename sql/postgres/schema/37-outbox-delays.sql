-- Messages that are not due yet. A host moves each one to the outbox at due_at.
CREATE TABLE IF NOT EXISTS ${outbox_delays_table} (
    id             UUID NOT NULL PRIMARY KEY,
    outbox_route   VARCHAR(255) COLLATE "C" NOT NULL,
    event_id       UUID NOT NULL,
    event_type     VARCHAR(255) COLLATE "C" NOT NULL,
    tenant_id      UUID,
    execution_id   UUID,
    correlation_id UUID,
    causation_id   UUID,
    occurred_at    TIMESTAMPTZ NOT NULL,
    payload        TEXT NOT NULL,
    created_at     TIMESTAMPTZ NOT NULL,
    due_at         TIMESTAMPTZ NOT NULL,
    ordering_key   VARCHAR(255) COLLATE "C",
    traceparent    VARCHAR(255) COLLATE "C",
    metadata       TEXT,
    CONSTRAINT uq_${outbox_delays_table} UNIQUE (event_id, outbox_route)
);

CREATE INDEX IF NOT EXISTS idx_${outbox_delays_table}_due
    ON ${outbox_delays_table} (due_at, id);

CREATE INDEX IF NOT EXISTS idx_${outbox_delays_table}_route
    ON ${outbox_delays_table} (outbox_route);
