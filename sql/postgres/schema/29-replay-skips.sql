-- The messages that operators have skipped for a projection, which replays leave
-- out. Both versions of a side-by-side rebuild share the rows. key_hash stands
-- for resolved_key in the primary key only. correction: the digest of the
-- correction that the message had when it was skipped, or 0.
CREATE TABLE IF NOT EXISTS ${replay_skips_table} (
    projection       VARCHAR(255) COLLATE "C" NOT NULL,
    source_name      VARCHAR(255) COLLATE "C" NOT NULL,
    message_position BIGINT       NOT NULL,
    key_hash         BIGINT       NOT NULL,
    resolved_key     VARCHAR(255) COLLATE "C" NOT NULL,
    every_key        BOOLEAN      NOT NULL,
    message_id       UUID         NOT NULL,
    message_type     VARCHAR(255) COLLATE "C" NOT NULL,
    correction       BIGINT       NOT NULL,
    PRIMARY KEY (projection, source_name, message_position, key_hash)
);
