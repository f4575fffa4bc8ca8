-- The latest jobs of each unique text, as concatenated ids, each followed by tags
-- for its listener's names. An emit locks the row.
CREATE TABLE IF NOT EXISTS ${job_uniques_table} (
    unique_text VARCHAR(255) COLLATE "C" NOT NULL PRIMARY KEY,
    used_at     TIMESTAMPTZ,
    job_ids     TEXT
);
