-- The events of each tag. A tag is stored as a keyed digest of its name and
-- value. One that starts with ? lists the events that a rule must still index.
CREATE TABLE IF NOT EXISTS ${event_tags_table} (
    tag             VARCHAR(255) NOT NULL,
    global_position BIGINT NOT NULL,
    PRIMARY KEY (tag, global_position),
    INDEX idx_${event_tags_table}_pos (global_position)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- One rule per event type and tag name. paths is a JSON object with the tagged
-- members of each revision. The events up to indexed_to are indexed, and those
-- up to backfill_to are older than the rule. The row with an empty event type
-- has the key of the digests in paths.
CREATE TABLE IF NOT EXISTS ${tag_rules_table} (
    event_type  VARCHAR(255) NOT NULL,
    tag_name    VARCHAR(255) NOT NULL,
    revision    BIGINT NOT NULL,
    paths       LONGTEXT NOT NULL,
    pending_tag VARCHAR(255) NOT NULL,
    indexed_to  BIGINT NOT NULL,
    backfill_to BIGINT NOT NULL,
    PRIMARY KEY (event_type, tag_name)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- Only PostgreSQL uses this table. Here, all appends share one lock.
CREATE TABLE IF NOT EXISTS ${tag_heads_table} (
    tag     VARCHAR(255) NOT NULL PRIMARY KEY,
    decided BIGINT NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
