-- The ids of received messages, kept for inbox.keep. id is the UUIDv5 of inbox,
-- source and message id. resend is the highest resend counter received.
CREATE TABLE IF NOT EXISTS ${inbox_table} (
    id             TEXT NOT NULL PRIMARY KEY,
    inbox_name     TEXT NOT NULL,
    message_source TEXT,
    message_id     TEXT NOT NULL,
    resend         INTEGER NOT NULL,
    received_at    TEXT NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX IF NOT EXISTS idx_${inbox_table}_age
    ON ${inbox_table} (received_at);

-- The counters and the current error of each inbox.
CREATE TABLE IF NOT EXISTS ${inbox_state_table} (
    inbox_name      TEXT NOT NULL PRIMARY KEY,
    received_at     TEXT,
    last_error      TEXT,
    stored_count    INTEGER NOT NULL DEFAULT 0,
    duplicate_count INTEGER NOT NULL DEFAULT 0,
    expired_count   INTEGER NOT NULL DEFAULT 0,
    ignored_count   INTEGER NOT NULL DEFAULT 0,
    refused_count   INTEGER NOT NULL DEFAULT 0
) STRICT, WITHOUT ROWID;

-- Refused messages. id is a digest of the message, and arrival is a UUIDv7.
CREATE TABLE IF NOT EXISTS ${inbox_letters_table} (
    id          TEXT NOT NULL PRIMARY KEY,
    arrival     TEXT NOT NULL,
    inbox_name  TEXT NOT NULL,
    reason      TEXT NOT NULL,
    body_size   INTEGER NOT NULL,
    received_at TEXT NOT NULL,
    stack_trace TEXT
) STRICT, WITHOUT ROWID;

CREATE INDEX IF NOT EXISTS idx_${inbox_letters_table}_age
    ON ${inbox_letters_table} (arrival);

-- The bytes of refused messages. kind is position, key, header or body. A large
-- body has several rows.
CREATE TABLE IF NOT EXISTS ${inbox_parts_table} (
    letter_id TEXT NOT NULL,
    part_no   INTEGER NOT NULL,
    kind      TEXT NOT NULL,
    name      BLOB NOT NULL,
    content   BLOB NOT NULL,
    PRIMARY KEY (letter_id, part_no)
) STRICT;
