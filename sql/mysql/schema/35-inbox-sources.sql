-- Whether an inbox is paused, and how many messages waited in its broker.
CREATE TABLE IF NOT EXISTS ${inbox_sources_table} (
    inbox_name  VARCHAR(255) NOT NULL PRIMARY KEY,
    paused_at   DATETIME(6),
    lag_count   BIGINT,
    measured_at DATETIME(6)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- How far an inbox has read each partition of its source. The row reveals
-- deleted messages and a recreated topic or stream, which raises the epoch.
CREATE TABLE IF NOT EXISTS ${inbox_marks_table} (
    inbox_name   VARCHAR(255) NOT NULL,
    partition_no BIGINT NOT NULL,
    address      TEXT NOT NULL,
    epoch        BIGINT NOT NULL,
    next_offset  BIGINT NOT NULL,
    proof        BIGINT NOT NULL,
    entry_id     VARCHAR(1000) NOT NULL,
    PRIMARY KEY (inbox_name, partition_no)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
