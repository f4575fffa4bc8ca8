-- The names of renamed consumers and unsubscribed projections. A row is found by
-- the digest of its name. The name is NULL if an earlier release recorded only
-- that. The successor is the new name, or the same name after an unsubscribe.
CREATE TABLE IF NOT EXISTS ${former_names_table} (
    name_digest TEXT NOT NULL PRIMARY KEY CHECK (length(name_digest) <= 24),
    name        TEXT,
    successor   TEXT NOT NULL CHECK (length(successor) <= 255)
) STRICT;
