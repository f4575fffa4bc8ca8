-- One row per closed stream, with the position and time of its closing event.
-- archive_id is set while the stream is archived.
CREATE TABLE IF NOT EXISTS ${closed_streams_table} (
    global_position BIGINT NOT NULL PRIMARY KEY,
    aggregate_type  VARCHAR(255) COLLATE "C" NOT NULL,
    aggregate_id    VARCHAR(255) COLLATE "C" NOT NULL,
    closed_at       TIMESTAMPTZ NOT NULL,
    archive_id      UUID,
    CONSTRAINT uq_${closed_streams_table}_id UNIQUE (aggregate_type, aggregate_id)
);

CREATE INDEX IF NOT EXISTS idx_${closed_streams_table}_archive
    ON ${closed_streams_table} (archive_id, aggregate_type);
