-- One row per deployment. The DEPLOYED row with the highest number is the current
-- release of its application. A later row is an offer, which lapses at expires_at.
-- Only the latest row of a digest has the bundle, which holds the source text.
CREATE TABLE IF NOT EXISTS ${releases_table} (
    application   VARCHAR(255) NOT NULL,
    deployment_no BIGINT NOT NULL,
    id            CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    state         VARCHAR(16) NOT NULL,
    digest        VARCHAR(32) NOT NULL,
    origin        VARCHAR(16) NOT NULL,
    accepts       VARCHAR(16) NOT NULL,
    host_name     VARCHAR(255) NOT NULL,
    deployed_at   DATETIME(6) NOT NULL,
    expires_at    DATETIME(6),
    changes       LONGTEXT NOT NULL,
    signature     VARCHAR(128),
    bundle        LONGBLOB,
    PRIMARY KEY (application, deployment_no)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The files and the release of each worker. A row counts while its instance is
-- alive, and also until counts_until, which covers a start and a replacement.
CREATE TABLE IF NOT EXISTS ${workers_table} (
    instance_id   VARCHAR(255) NOT NULL,
    application   VARCHAR(255) NOT NULL,
    host_id       VARCHAR(255) NOT NULL,
    host_name     VARCHAR(255) NOT NULL,
    started_at    DATETIME(6) NOT NULL,
    counts_until  DATETIME(6) NOT NULL,
    files         VARCHAR(32),
    edited        BOOLEAN NOT NULL,
    refusal       LONGTEXT,
    deployment_no BIGINT NOT NULL,
    standby       LONGTEXT,
    offer_id      VARCHAR(36),
    answer        VARCHAR(16),
    objection     LONGTEXT,
    PRIMARY KEY (instance_id)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
