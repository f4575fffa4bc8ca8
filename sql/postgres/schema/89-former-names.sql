-- The names of renamed consumers and unsubscribed projections. A row is found by
-- the digest of its name. The name is NULL if an earlier release recorded only
-- that. The successor is the new name, or the same name after an unsubscribe.
CREATE TABLE IF NOT EXISTS ${former_names_table} (
    name_digest VARCHAR(24)  COLLATE "C" NOT NULL PRIMARY KEY,
    name        TEXT,
    successor   VARCHAR(255) COLLATE "C" NOT NULL
);
