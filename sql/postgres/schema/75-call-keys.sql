-- The HTTP calls of an unfinished job or message. calls has one line per call: the
-- number in its idempotency key, and digests of its request, endpoint and script lines.
CREATE TABLE IF NOT EXISTS ${call_keys_table} (
    delivery_id UUID NOT NULL PRIMARY KEY,
    calls       TEXT NOT NULL,
    saved_at    TIMESTAMPTZ NOT NULL
);
