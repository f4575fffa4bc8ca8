-- Second ids by which events find their sagas. The row of a released value stays
-- until its saga is deleted, so that late events are recognized. Events before
-- since_position in since_source belong to an earlier use of the value.
CREATE TABLE IF NOT EXISTS ${saga_associations_table} (
    saga_type      VARCHAR(255) NOT NULL,
    name           VARCHAR(40) NOT NULL,
    value          VARCHAR(200) NOT NULL,
    saga_id        VARCHAR(255) NOT NULL,
    instance_id    CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    released       INT NOT NULL DEFAULT 0,
    since_source   VARCHAR(255),
    since_position BIGINT NOT NULL DEFAULT 0,
    PRIMARY KEY (saga_type, name, value),
    INDEX idx_${saga_associations_table}_instance (instance_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
