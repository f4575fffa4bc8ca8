-- The messages that operators have skipped for a projection, which replays leave
-- out. Both versions of a side-by-side rebuild share the rows. key_hash stands
-- for resolved_key in the primary key only. correction: the digest of the
-- correction that the message had when it was skipped, or 0.
CREATE TABLE IF NOT EXISTS ${replay_skips_table} (
    projection       TEXT    NOT NULL CHECK (length(projection) <= 255),
    source_name      TEXT    NOT NULL CHECK (length(source_name) <= 255),
    message_position INTEGER NOT NULL,
    key_hash         INTEGER NOT NULL,
    resolved_key     TEXT    NOT NULL CHECK (length(resolved_key) <= 255),
    every_key        INTEGER NOT NULL CHECK (every_key IN (0, 1)),
    message_id       TEXT    NOT NULL,
    message_type     TEXT    NOT NULL CHECK (length(message_type) <= 255),
    correction       INTEGER NOT NULL,
    PRIMARY KEY (projection, source_name, message_position, key_hash)
) STRICT, WITHOUT ROWID;
