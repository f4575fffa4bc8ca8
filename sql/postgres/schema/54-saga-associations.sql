-- Second ids by which events find their sagas. The row of a released value stays
-- until its saga is deleted, so that late events are recognized. Events before
-- since_position in since_source belong to an earlier use of the value.
CREATE TABLE IF NOT EXISTS ${saga_associations_table} (
    saga_type      VARCHAR(255) COLLATE "C" NOT NULL,
    name           VARCHAR(40)  COLLATE "C" NOT NULL,
    value          VARCHAR(200) COLLATE "C" NOT NULL,
    saga_id        VARCHAR(255) COLLATE "C" NOT NULL,
    instance_id    UUID         NOT NULL,
    released       INTEGER      NOT NULL DEFAULT 0,
    since_source   VARCHAR(255) COLLATE "C",
    since_position BIGINT       NOT NULL DEFAULT 0,
    PRIMARY KEY (saga_type, name, value)
);

CREATE INDEX IF NOT EXISTS idx_${saga_associations_table}_instance
    ON ${saga_associations_table} (instance_id);
