-- One row per archive file. state: writing (its streams are not archived yet),
-- deleting, archived, restoring or restored. progress counts the file's
-- events that the deletion or the restore has passed.
CREATE TABLE IF NOT EXISTS ${archives_table} (
    id              TEXT NOT NULL PRIMARY KEY,
    file            TEXT NOT NULL,
    state           TEXT NOT NULL,
    digest          TEXT NOT NULL,
    created_at      TEXT NOT NULL,
    events          INTEGER NOT NULL,
    progress        INTEGER NOT NULL,
    first_position  INTEGER NOT NULL,
    last_position   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- The events of a file by type. tag_rules is a digest of the rules under which
-- they were indexed.
CREATE TABLE IF NOT EXISTS ${archived_types_table} (
    archive_id     TEXT NOT NULL,
    aggregate_type TEXT NOT NULL,
    event_type     TEXT NOT NULL,
    events         INTEGER NOT NULL,
    deleted        INTEGER NOT NULL,
    tag_rules      TEXT NOT NULL,
    PRIMARY KEY (archive_id, aggregate_type, event_type)
) STRICT, WITHOUT ROWID;

-- The deleted events, so that appending one again is still a repeat. digest has
-- the first 16 hexadecimal digits of four SHA-256 hashes: of the aggregate type,
-- aggregate id, type and revision, joined by newlines, of the payload, of the
-- metadata, and of the metadata without its traceparent.
CREATE TABLE IF NOT EXISTS ${archived_events_table} (
    event_id        TEXT NOT NULL PRIMARY KEY,
    global_position INTEGER NOT NULL,
    sequence_no     INTEGER NOT NULL,
    occurred_at     TEXT NOT NULL,
    digest          TEXT NOT NULL
) STRICT, WITHOUT ROWID;
