-- The latest jobs of each unique text, as concatenated ids, each followed by tags
-- for its listener's names. An emit locks the row.
CREATE TABLE IF NOT EXISTS ${job_uniques_table} (
    unique_text TEXT NOT NULL PRIMARY KEY,
    used_at     TEXT,
    job_ids     TEXT
) STRICT;
