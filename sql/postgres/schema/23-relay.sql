-- Pauses and outages of publishers. A publisher without a row is running.
-- retry_asked says that retry_at comes from the destination's Retry-After.
CREATE TABLE IF NOT EXISTS ${outbox_publishers_table} (
    publisher_name VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
    paused         BOOLEAN NOT NULL DEFAULT FALSE,
    pause_reason   VARCHAR(1000),
    outage         VARCHAR(1000),
    retry_at       TIMESTAMPTZ,
    retry_asked    BOOLEAN NOT NULL DEFAULT FALSE
);

-- The high-water mark of the outbox's hybrid logical clock is the maximum of
-- these rows. There are several so that writers seldom wait for each other.
CREATE TABLE IF NOT EXISTS ${hlc_checkpoint_table} (
    node_key VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
    hlc      BIGINT NOT NULL
);

-- The relay's state for rows of other programs' outbox tables. status: pending,
-- processing, parked, published or cancelled. due_at is the time of the next
-- attempt, or the expiry of the claim.
CREATE TABLE IF NOT EXISTS ${outbox_claims_table} (
    outbox_name    VARCHAR(255) COLLATE "C" NOT NULL,
    row_id         VARCHAR(255) COLLATE "C" NOT NULL,
    publisher_name VARCHAR(255) COLLATE "C" NOT NULL,
    status         VARCHAR(16) COLLATE "C" NOT NULL DEFAULT 'pending',
    attempts       INTEGER NOT NULL DEFAULT 0,
    due_at         TIMESTAMPTZ,
    claim_token    UUID,
    last_error     VARCHAR(1000),
    PRIMARY KEY (outbox_name, row_id)
);
