-- The messages that operators have skipped for a projection, which replays leave
-- out. Both versions of a side-by-side rebuild share the rows. key_hash stands
-- for resolved_key in the primary key only. correction: the digest of the
-- correction that the message had when it was skipped, or 0.
CREATE TABLE IF NOT EXISTS ${replay_skips_table} (
    projection       VARCHAR(255) NOT NULL,
    source_name      VARCHAR(255) NOT NULL,
    message_position BIGINT NOT NULL,
    key_hash         BIGINT NOT NULL,
    resolved_key     VARCHAR(255) NOT NULL,
    every_key        TINYINT(1) NOT NULL CHECK (every_key IN (0, 1)),
    message_id       CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    message_type     VARCHAR(255) NOT NULL,
    correction       BIGINT NOT NULL,
    PRIMARY KEY (projection, source_name, message_position, key_hash)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
