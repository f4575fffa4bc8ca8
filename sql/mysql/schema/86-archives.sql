-- One row per archive file. state: writing (its streams are not archived yet),
-- deleting, archived, restoring or restored. progress counts the file's
-- events that the deletion or the restore has passed.
CREATE TABLE IF NOT EXISTS ${archives_table} (
    id              CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    file            LONGTEXT NOT NULL,
    state           VARCHAR(64) NOT NULL,
    digest          VARCHAR(64) NOT NULL,
    created_at      DATETIME(6) NOT NULL,
    events          BIGINT NOT NULL,
    progress        BIGINT NOT NULL,
    first_position  BIGINT NOT NULL,
    last_position   BIGINT NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The events of a file by type. tag_rules is a digest of the rules under which
-- they were indexed.
CREATE TABLE IF NOT EXISTS ${archived_types_table} (
    archive_id     CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    aggregate_type VARCHAR(255) NOT NULL,
    event_type     VARCHAR(255) NOT NULL,
    events         BIGINT NOT NULL,
    deleted        BIGINT NOT NULL,
    tag_rules      VARCHAR(64) NOT NULL,
    PRIMARY KEY (archive_id, aggregate_type, event_type)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The deleted events, so that appending one again is still a repeat. digest has
-- the first 16 hexadecimal digits of four SHA-256 hashes: of the aggregate type,
-- aggregate id, type and revision, joined by newlines, of the payload, of the
-- metadata, and of the metadata without its traceparent.
CREATE TABLE IF NOT EXISTS ${archived_events_table} (
    event_id        CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    global_position BIGINT NOT NULL,
    sequence_no     BIGINT NOT NULL,
    occurred_at     DATETIME(6) NOT NULL,
    digest          VARCHAR(64) NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
