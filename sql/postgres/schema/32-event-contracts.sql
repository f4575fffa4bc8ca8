-- The fields of the newest revision of each event type, as JSON.
CREATE TABLE IF NOT EXISTS ${event_contracts_table} (
    event_type VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
    revision   BIGINT NOT NULL,
    fields     TEXT NOT NULL
);
