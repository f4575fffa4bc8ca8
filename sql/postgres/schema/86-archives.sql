-- One row per archive file. state: writing (its streams are not archived yet),
-- deleting, archived, restoring or restored. progress counts the file's
-- events that the deletion or the restore has passed.
CREATE TABLE IF NOT EXISTS ${archives_table} (
    id              UUID NOT NULL PRIMARY KEY,
    file            TEXT NOT NULL,
    state           VARCHAR(64) COLLATE "C" NOT NULL,
    digest          VARCHAR(64) COLLATE "C" NOT NULL,
    created_at      TIMESTAMPTZ NOT NULL,
    events          BIGINT NOT NULL,
    progress        BIGINT NOT NULL,
    first_position  BIGINT NOT NULL,
    last_position   BIGINT NOT NULL
);

-- The events of a file by type. tag_rules is a digest of the rules under which
-- they were indexed.
CREATE TABLE IF NOT EXISTS ${archived_types_table} (
    archive_id     UUID NOT NULL,
    aggregate_type VARCHAR(255) COLLATE "C" NOT NULL,
    event_type     VARCHAR(255) COLLATE "C" NOT NULL,
    events         BIGINT NOT NULL,
    deleted        BIGINT NOT NULL,
    tag_rules      VARCHAR(64) COLLATE "C" NOT NULL,
    PRIMARY KEY (archive_id, aggregate_type, event_type)
);

-- The deleted events, so that appending one again is still a repeat. digest has
-- the first 16 hexadecimal digits of four SHA-256 hashes: of the aggregate type,
-- aggregate id, type and revision, joined by newlines, of the payload, of the
-- metadata, and of the metadata without its traceparent.
CREATE TABLE IF NOT EXISTS ${archived_events_table} (
    event_id        UUID NOT NULL PRIMARY KEY,
    global_position BIGINT NOT NULL,
    sequence_no     BIGINT NOT NULL,
    occurred_at     TIMESTAMPTZ NOT NULL,
    digest          VARCHAR(64) COLLATE "C" NOT NULL
);
