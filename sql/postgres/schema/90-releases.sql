-- One row per deployment. The DEPLOYED row with the highest number is the current
-- release of its application. A later row is an offer, which lapses at expires_at.
-- Only the latest row of a digest has the bundle, which holds the source text.
CREATE TABLE IF NOT EXISTS ${releases_table} (
    application   VARCHAR(255) COLLATE "C" NOT NULL,
    deployment_no BIGINT NOT NULL,
    id            UUID NOT NULL,
    state         VARCHAR(16) COLLATE "C" NOT NULL,
    digest        VARCHAR(32) COLLATE "C" NOT NULL,
    origin        VARCHAR(16) COLLATE "C" NOT NULL,
    accepts       VARCHAR(16) COLLATE "C" NOT NULL,
    host_name     VARCHAR(255) COLLATE "C" NOT NULL,
    deployed_at   TIMESTAMPTZ NOT NULL,
    expires_at    TIMESTAMPTZ,
    changes       TEXT NOT NULL,
    signature     VARCHAR(128) COLLATE "C",
    bundle        BYTEA,
    PRIMARY KEY (application, deployment_no)
);

-- The files and the release of each worker. A row counts while its instance is
-- alive, and also until counts_until, which covers a start and a replacement.
CREATE TABLE IF NOT EXISTS ${workers_table} (
    instance_id   VARCHAR(255) COLLATE "C" NOT NULL,
    application   VARCHAR(255) COLLATE "C" NOT NULL,
    host_id       VARCHAR(255) COLLATE "C" NOT NULL,
    host_name     VARCHAR(255) COLLATE "C" NOT NULL,
    started_at    TIMESTAMPTZ NOT NULL,
    counts_until  TIMESTAMPTZ NOT NULL,
    files         VARCHAR(32) COLLATE "C",
    edited        BOOLEAN NOT NULL,
    refusal       TEXT,
    deployment_no BIGINT NOT NULL,
    standby       TEXT,
    offer_id      VARCHAR(36) COLLATE "C",
    answer        VARCHAR(16) COLLATE "C",
    objection     TEXT,
    PRIMARY KEY (instance_id)
);
