-- One row per typed event and deferred listener. status: pending, delayed (waits
-- for a retry), held (waits for its key), running, done, failed or blocked.
-- due_at orders each status: it is the time of the retry if delayed, the expiry of
-- the lease if running, the end if done or failed, and otherwise created_at.
--
-- gave_up is the final error while the job waits for on_failed, and hook_tries
-- counts the starts of that function. errors has one JSON object per line.
-- lock_waits counts the consecutive waits for a lock, and confirmed_calls the
-- HTTP requests that have succeeded in a failed attempt. lease_expired says that
-- the last attempt ended with its lease.
CREATE TABLE IF NOT EXISTS ${jobs_table} (
    id              CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    listener        VARCHAR(255) NOT NULL,
    event_type      VARCHAR(255) NOT NULL,
    event_id        CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    event_size      BIGINT NOT NULL,
    ordering_key    VARCHAR(255),
    created_at      DATETIME(6) NOT NULL,
    status          VARCHAR(16) NOT NULL,
    due_at          DATETIME(6) NOT NULL,
    attempts        INTEGER NOT NULL DEFAULT 0,
    claim_token     CHAR(36) CHARACTER SET ascii COLLATE ascii_bin,
    last_error      VARCHAR(1000),
    last_attempt_at DATETIME(6),
    retried_at      DATETIME(6),
    priority        INTEGER NOT NULL DEFAULT 0,
    unique_text     VARCHAR(255),
    gave_up         VARCHAR(1000),
    hook_tries      INTEGER NOT NULL DEFAULT 0,
    errors          LONGTEXT,
    stack_trace     TEXT,
    lock_waits      INTEGER NOT NULL DEFAULT 0,
    confirmed_calls INTEGER NOT NULL DEFAULT 0,
    lease_expired   BOOLEAN NOT NULL DEFAULT FALSE,
    INDEX idx_${jobs_table}_due (listener, status, due_at, id),
    INDEX idx_${jobs_table}_event (event_id),
    INDEX idx_${jobs_table}_key (ordering_key, listener, status, created_at, id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- Every deferred listener that was ever declared. Claims that obey an order, a
-- concurrency or a rate lock its row. rate_at is the earliest next start.
CREATE TABLE IF NOT EXISTS ${job_listeners_table} (
    listener  VARCHAR(255) NOT NULL PRIMARY KEY,
    rate_at   DATETIME(6),
    paused_at DATETIME(6)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The digest of the fields that each typed event type was last accepted with.
CREATE TABLE IF NOT EXISTS ${typed_types_table} (
    event_type VARCHAR(255) NOT NULL PRIMARY KEY,
    digest     VARCHAR(255) NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
