-- One row per subject of `moontide forget`. state: pending, partial (copies
-- remain) or done. `copies` has one line per row that still holds an erased
-- value, with a short digest by which the next run recognizes the value there.
CREATE TABLE IF NOT EXISTS ${erasures_table} (
    id            CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    subject_tag   VARCHAR(255) NOT NULL,
    subject_value VARCHAR(255) NOT NULL,
    state         VARCHAR(16) NOT NULL,
    requested_at  DATETIME(6) NOT NULL,
    erased_at     DATETIME(6),
    copies        LONGTEXT
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The events that a request covers. Importing one of them again is a repeat,
-- although its content differs from the stored event.
CREATE TABLE IF NOT EXISTS ${erased_events_table} (
    event_id   CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    erasure_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
