-- Typed events that applications have requested in SQL. A host deletes the row
-- in the transaction that emits the event. status: pending, blocked (the type is
-- not declared) or failed. `options` is a JSON object, such as {"after": "5m"}.
-- `attempts` counts the emits that have begun and not ended. `retried` says that
-- an operator has retried the request.
CREATE TABLE IF NOT EXISTS ${job_requests_table} (
    arrival      BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    id           CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    event_type   VARCHAR(255) NOT NULL,
    payload      LONGTEXT NOT NULL,
    options      LONGTEXT,
    requested_at DATETIME(6) NOT NULL,
    status       VARCHAR(16) NOT NULL DEFAULT 'pending',
    attempts     INT NOT NULL DEFAULT 0,
    claimed_at   DATETIME(6),
    last_error   VARCHAR(1000),
    retried      BOOLEAN NOT NULL DEFAULT FALSE,
    INDEX idx_${job_requests_table}_next (status, arrival),
    INDEX idx_${job_requests_table}_type (status, event_type, arrival)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
