-- Typed events that applications have requested in SQL. A host deletes the row
-- in the transaction that emits the event. status: pending, blocked (the type is
-- not declared) or failed. `options` is a JSON object, such as {"after": "5m"}.
-- `attempts` counts the emits that have begun and not ended. `retried` says that
-- an operator has retried the request.
CREATE TABLE IF NOT EXISTS ${job_requests_table} (
    arrival      BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    id           UUID NOT NULL DEFAULT gen_random_uuid(),
    event_type   VARCHAR(255) COLLATE "C" NOT NULL,
    payload      JSON NOT NULL,
    options      JSON,
    requested_at TIMESTAMPTZ NOT NULL DEFAULT clock_timestamp(),
    status       VARCHAR(16) COLLATE "C" NOT NULL DEFAULT 'pending',
    attempts     INTEGER NOT NULL DEFAULT 0,
    claimed_at   TIMESTAMPTZ,
    last_error   VARCHAR(1000),
    retried      BOOLEAN NOT NULL DEFAULT FALSE
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000);

CREATE INDEX IF NOT EXISTS idx_${job_requests_table}_next
    ON ${job_requests_table} (status, arrival);

CREATE INDEX IF NOT EXISTS idx_${job_requests_table}_type
    ON ${job_requests_table} (status, event_type, arrival);
