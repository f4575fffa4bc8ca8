-- Optional facts about a job. gave_up is the final error while the job waits for
-- on_failed, and hook_tries counts the starts of that function. errors has one
-- JSON object per line.
CREATE TABLE IF NOT EXISTS ${job_details_table} (
    job_id      CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL PRIMARY KEY,
    priority    INTEGER,
    unique_text VARCHAR(255),
    gave_up     VARCHAR(1000),
    hook_tries  INTEGER,
    errors      LONGTEXT
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The latest jobs of each unique text, as concatenated ids, each followed by tags
-- for its listener's names. An emit locks the row.
CREATE TABLE IF NOT EXISTS ${job_uniques_table} (
    unique_text VARCHAR(255) NOT NULL PRIMARY KEY,
    used_at     DATETIME(6),
    job_ids     LONGTEXT
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
