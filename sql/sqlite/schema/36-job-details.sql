-- Optional facts about a job. gave_up is the final error while the job waits for
-- on_failed, and hook_tries counts the starts of that function. errors has one
-- JSON object per line.
CREATE TABLE IF NOT EXISTS ${job_details_table} (
    job_id      TEXT NOT NULL PRIMARY KEY,
    priority    INTEGER,
    unique_text TEXT,
    gave_up     TEXT,
    hook_tries  INTEGER,
    errors      TEXT
) STRICT;

-- The latest jobs of each unique text, as concatenated ids, each followed by tags
-- for its listener's names. An emit locks the row.
CREATE TABLE IF NOT EXISTS ${job_uniques_table} (
    unique_text TEXT NOT NULL PRIMARY KEY,
    used_at     TEXT,
    job_ids     TEXT
) STRICT;
