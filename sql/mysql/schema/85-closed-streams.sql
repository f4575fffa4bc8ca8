-- One row per closed stream, with the position and time of its closing event.
-- archive_id is set while the stream is archived.
CREATE TABLE IF NOT EXISTS ${closed_streams_table} (
    global_position BIGINT NOT NULL PRIMARY KEY,
    aggregate_type  VARCHAR(255) NOT NULL,
    aggregate_id    VARCHAR(255) NOT NULL,
    closed_at       DATETIME(6) NOT NULL,
    archive_id      CHAR(36) CHARACTER SET ascii COLLATE ascii_bin,
    CONSTRAINT uq_${closed_streams_table}_id UNIQUE (aggregate_type, aggregate_id),
    INDEX idx_${closed_streams_table}_archive (archive_id, aggregate_type)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
