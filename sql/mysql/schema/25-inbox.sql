-- The ids of received messages, kept for inbox.keep. id is the UUIDv5 of inbox,
-- source and message id. resend is the highest resend counter received.
CREATE TABLE IF NOT EXISTS ${inbox_table} (
    id             CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    inbox_name     VARCHAR(255) NOT NULL,
    message_source VARCHAR(1000),
    message_id     VARCHAR(1000) NOT NULL,
    resend         BIGINT NOT NULL,
    received_at    DATETIME(6) NOT NULL,
    INDEX idx_${inbox_table}_age (received_at)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The counters and the current error of each inbox.
CREATE TABLE IF NOT EXISTS ${inbox_state_table} (
    inbox_name      VARCHAR(255) NOT NULL PRIMARY KEY,
    received_at     DATETIME(6),
    last_error      VARCHAR(1000),
    stored_count    BIGINT NOT NULL DEFAULT 0,
    duplicate_count BIGINT NOT NULL DEFAULT 0,
    expired_count   BIGINT NOT NULL DEFAULT 0,
    ignored_count   BIGINT NOT NULL DEFAULT 0,
    refused_count   BIGINT NOT NULL DEFAULT 0
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- Refused messages. id is a digest of the message, and arrival is a UUIDv7.
CREATE TABLE IF NOT EXISTS ${inbox_letters_table} (
    id          CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    arrival     CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    inbox_name  VARCHAR(255) NOT NULL,
    reason      VARCHAR(1000) NOT NULL,
    body_size   BIGINT NOT NULL,
    received_at DATETIME(6) NOT NULL,
    stack_trace TEXT,
    INDEX idx_${inbox_letters_table}_age (arrival)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The bytes of refused messages. kind is position, key, header or body. A large
-- body has several rows.
CREATE TABLE IF NOT EXISTS ${inbox_parts_table} (
    letter_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    part_no   BIGINT NOT NULL,
    kind      VARCHAR(255) NOT NULL,
    name      LONGBLOB NOT NULL,
    content   LONGBLOB NOT NULL,
    PRIMARY KEY (letter_id, part_no)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
