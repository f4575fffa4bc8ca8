-- The events of each tag. A tag is stored as a keyed digest of its name and
-- value. One that starts with ? lists the events that a rule must still index.
CREATE TABLE IF NOT EXISTS ${event_tags_table} (
    tag             TEXT NOT NULL,
    global_position INTEGER NOT NULL,
    PRIMARY KEY (tag, global_position)
) STRICT, WITHOUT ROWID;

CREATE INDEX IF NOT EXISTS idx_${event_tags_table}_pos
    ON ${event_tags_table} (global_position);

-- One rule per event type and tag name. paths is a JSON object with the tagged
-- members of each revision. The events up to indexed_to are indexed, and those
-- up to backfill_to are older than the rule. The row with an empty event type
-- has the key of the digests in paths.
CREATE TABLE IF NOT EXISTS ${tag_rules_table} (
    event_type  TEXT NOT NULL,
    tag_name    TEXT NOT NULL,
    revision    INTEGER NOT NULL,
    paths       TEXT NOT NULL,
    pending_tag TEXT NOT NULL,
    indexed_to  INTEGER NOT NULL,
    backfill_to INTEGER NOT NULL,
    PRIMARY KEY (event_type, tag_name)
) STRICT, WITHOUT ROWID;

-- Only PostgreSQL uses this table. Here, all appends share one lock.
CREATE TABLE IF NOT EXISTS ${tag_heads_table} (
    tag     TEXT NOT NULL PRIMARY KEY,
    decided INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
