-- The latest jobs of each unique text, as concatenated ids, each followed by tags
-- for its listener's names. An emit locks the row.
CREATE TABLE IF NOT EXISTS ${job_uniques_table} (
    unique_text VARCHAR(255) NOT NULL PRIMARY KEY,
    used_at     DATETIME(6),
    job_ids     LONGTEXT
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
