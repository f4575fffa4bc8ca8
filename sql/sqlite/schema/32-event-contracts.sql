-- The fields of the newest revision of each event type, as JSON.
CREATE TABLE IF NOT EXISTS ${event_contracts_table} (
    event_type TEXT    NOT NULL PRIMARY KEY,
    revision   INTEGER NOT NULL,
    fields     TEXT    NOT NULL
) STRICT;
