-- The ids of received messages, kept for inbox.keep. id is the UUIDv5 of inbox,
-- source and message id. resend is the highest resend counter received.
CREATE TABLE IF NOT EXISTS ${inbox_table} (
    id             UUID NOT NULL PRIMARY KEY,
    inbox_name     VARCHAR(255) COLLATE "C" NOT NULL,
    message_source TEXT,
    message_id     TEXT NOT NULL,
    resend         BIGINT NOT NULL,
    received_at    TIMESTAMPTZ NOT NULL
);

CREATE INDEX IF NOT EXISTS idx_${inbox_table}_age
    ON ${inbox_table} (received_at);

-- The counters and the current error of each inbox.
CREATE TABLE IF NOT EXISTS ${inbox_state_table} (
    inbox_name      VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
    received_at     TIMESTAMPTZ,
    last_error      TEXT,
    stored_count    BIGINT NOT NULL DEFAULT 0,
    duplicate_count BIGINT NOT NULL DEFAULT 0,
    expired_count   BIGINT NOT NULL DEFAULT 0,
    ignored_count   BIGINT NOT NULL DEFAULT 0,
    refused_count   BIGINT NOT NULL DEFAULT 0
);

-- Refused messages. id is a digest of the message, and arrival is a UUIDv7.
CREATE TABLE IF NOT EXISTS ${inbox_letters_table} (
    id          UUID NOT NULL PRIMARY KEY,
    arrival     UUID NOT NULL,
    inbox_name  VARCHAR(255) COLLATE "C" NOT NULL,
    reason      TEXT NOT NULL,
    body_size   BIGINT NOT NULL,
    received_at TIMESTAMPTZ NOT NULL,
    stack_trace TEXT
);

CREATE INDEX IF NOT EXISTS idx_${inbox_letters_table}_age
    ON ${inbox_letters_table} (arrival);

-- The bytes of refused messages. kind is position, key, header or body. A large
-- body has several rows.
CREATE TABLE IF NOT EXISTS ${inbox_parts_table} (
    letter_id UUID NOT NULL,
    part_no   BIGINT NOT NULL,
    kind      VARCHAR(255) COLLATE "C" NOT NULL,
    name      BYTEA NOT NULL,
    content   BYTEA NOT NULL,
    PRIMARY KEY (letter_id, part_no)
);
