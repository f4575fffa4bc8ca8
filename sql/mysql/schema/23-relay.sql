-- Pauses and outages of publishers. A publisher without a row is running.
CREATE TABLE IF NOT EXISTS ${outbox_publishers_table} (
    publisher_name VARCHAR(255) NOT NULL PRIMARY KEY,
    paused         BOOLEAN NOT NULL DEFAULT FALSE,
    pause_reason   VARCHAR(1000),
    outage         VARCHAR(1000),
    retry_at       DATETIME(6)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The high-water mark of the outbox's hybrid logical clock is the maximum of
-- these rows. There are several so that writers seldom wait for each other.
CREATE TABLE IF NOT EXISTS ${hlc_checkpoint_table} (
    node_key VARCHAR(255) NOT NULL PRIMARY KEY,
    hlc      BIGINT NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
