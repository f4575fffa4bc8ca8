-- The fields of the newest revision of each event type, as JSON.
CREATE TABLE IF NOT EXISTS ${event_contracts_table} (
    event_type VARCHAR(255) NOT NULL PRIMARY KEY,
    revision   BIGINT NOT NULL,
    fields     LONGTEXT NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
