-- Second ids by which events find their sagas. The row of a released value stays
-- until its saga is deleted, so that late events are recognized. Events before
-- since_position in since_source belong to an earlier use of the value.
CREATE TABLE IF NOT EXISTS ${saga_associations_table} (
    saga_type      TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    name           TEXT    NOT NULL CHECK (length(name) <= 40),
    value          TEXT    NOT NULL CHECK (length(value) <= 200),
    saga_id        TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    instance_id    TEXT    NOT NULL,
    released       INTEGER NOT NULL DEFAULT 0,
    since_source   TEXT    CHECK (length(since_source) <= 255),
    since_position INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (saga_type, name, value)
) STRICT, WITHOUT ROWID;

CREATE INDEX IF NOT EXISTS idx_${saga_associations_table}_instance
    ON ${saga_associations_table} (instance_id);
