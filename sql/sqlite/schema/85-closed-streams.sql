-- One row per closed stream, with the position and time of its closing event.
-- archive_id is set while the stream is archived.
CREATE TABLE IF NOT EXISTS ${closed_streams_table} (
    global_position INTEGER NOT NULL PRIMARY KEY,
    aggregate_type  TEXT NOT NULL,
    aggregate_id    TEXT NOT NULL,
    closed_at       TEXT NOT NULL,
    archive_id      TEXT,
    CONSTRAINT uq_${closed_streams_table}_id UNIQUE (aggregate_type, aggregate_id)
) STRICT;

CREATE INDEX IF NOT EXISTS idx_${closed_streams_table}_archive
    ON ${closed_streams_table} (archive_id, aggregate_type);
