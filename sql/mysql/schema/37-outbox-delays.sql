-- Messages that are not due yet. A host moves each one to the outbox at due_at.
CREATE TABLE IF NOT EXISTS ${outbox_delays_table} (
    id             CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    outbox_route   VARCHAR(255) NOT NULL,
    event_id       CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    event_type     VARCHAR(255) NOT NULL,
    tenant_id      CHAR(36) CHARACTER SET ascii COLLATE ascii_bin,
    execution_id   CHAR(36) CHARACTER SET ascii COLLATE ascii_bin,
    correlation_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin,
    causation_id   CHAR(36) CHARACTER SET ascii COLLATE ascii_bin,
    occurred_at    DATETIME(6) NOT NULL,
    payload        LONGTEXT NOT NULL,
    created_at     DATETIME(6) NOT NULL,
    due_at         DATETIME(6) NOT NULL,
    ordering_key   VARCHAR(255),
    traceparent    VARCHAR(255),
    metadata       LONGTEXT,
    CONSTRAINT uq_${outbox_delays_table} UNIQUE (event_id, outbox_route),
    INDEX idx_${outbox_delays_table}_due (due_at, id),
    INDEX idx_${outbox_delays_table}_route (outbox_route)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
