-- Pauses and outages of publishers. A publisher without a row is running.
-- retry_asked says that retry_at comes from the destination's Retry-After.
CREATE TABLE IF NOT EXISTS ${outbox_publishers_table} (
    publisher_name TEXT NOT NULL PRIMARY KEY,
    paused         INTEGER NOT NULL DEFAULT 0,
    pause_reason   TEXT,
    outage         TEXT,
    retry_at       TEXT,
    retry_asked    INTEGER NOT NULL DEFAULT 0
) STRICT, WITHOUT ROWID;

-- The high-water mark of the outbox's hybrid logical clock is the maximum of
-- these rows. There are several so that writers seldom wait for each other.
CREATE TABLE IF NOT EXISTS ${hlc_checkpoint_table} (
    node_key TEXT NOT NULL PRIMARY KEY,
    hlc      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- The relay's state for rows of other programs' outbox tables. status: pending,
-- processing, parked, published or cancelled. due_at is the time of the next
-- attempt, or the expiry of the claim.
CREATE TABLE IF NOT EXISTS ${outbox_claims_table} (
    outbox_name    TEXT NOT NULL,
    row_id         TEXT NOT NULL,
    publisher_name TEXT NOT NULL,
    status         TEXT NOT NULL DEFAULT 'pending',
    attempts       INTEGER NOT NULL DEFAULT 0,
    due_at         TEXT,
    claim_token    TEXT,
    last_error     TEXT,
    PRIMARY KEY (outbox_name, row_id)
) STRICT, WITHOUT ROWID;
