-- One row per deployment. The DEPLOYED row with the highest number is the current
-- release of its application. A later row is an offer, which lapses at expires_at.
-- Only the latest row of a digest has the bundle, which holds the source text.
CREATE TABLE IF NOT EXISTS ${releases_table} (
    application   TEXT NOT NULL CHECK (length(application) <= 255),
    deployment_no INTEGER NOT NULL,
    id            TEXT NOT NULL,
    state         TEXT NOT NULL CHECK (length(state) <= 16),
    digest        TEXT NOT NULL CHECK (length(digest) <= 32),
    origin        TEXT NOT NULL CHECK (length(origin) <= 16),
    accepts       TEXT NOT NULL CHECK (length(accepts) <= 16),
    host_name     TEXT NOT NULL CHECK (length(host_name) <= 255),
    deployed_at   TEXT NOT NULL,
    expires_at    TEXT,
    changes       TEXT NOT NULL,
    signature     TEXT CHECK (length(signature) <= 128),
    bundle        BLOB,
    PRIMARY KEY (application, deployment_no)
) STRICT;

-- The files and the release of each worker. A row counts while its instance is
-- alive, and also until counts_until, which covers a start and a replacement.
CREATE TABLE IF NOT EXISTS ${workers_table} (
    instance_id   TEXT NOT NULL CHECK (length(instance_id) <= 255),
    application   TEXT NOT NULL CHECK (length(application) <= 255),
    host_id       TEXT NOT NULL CHECK (length(host_id) <= 255),
    host_name     TEXT NOT NULL CHECK (length(host_name) <= 255),
    started_at    TEXT NOT NULL,
    counts_until  TEXT NOT NULL,
    files         TEXT CHECK (length(files) <= 32),
    edited        INTEGER NOT NULL,
    refusal       TEXT,
    deployment_no INTEGER NOT NULL,
    standby       TEXT,
    offer_id      TEXT CHECK (length(offer_id) <= 36),
    answer        TEXT CHECK (length(answer) <= 16),
    objection     TEXT,
    PRIMARY KEY (instance_id)
) STRICT;
