-- What hosts have seen of each source. A lowest position above first_position
-- reveals deleted history. The anchor has digests of the last rows, which
-- reveal a restore.
CREATE TABLE IF NOT EXISTS ${sources_table} (
    source_name     VARCHAR(255) NOT NULL PRIMARY KEY,
    high_water_mark BIGINT NOT NULL,
    topic_start     BIGINT NOT NULL,
    first_position  BIGINT NOT NULL,
    anchor_position BIGINT NOT NULL,
    anchor_rows     TEXT NOT NULL,
    anchor_columns  BIGINT NOT NULL
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;

-- The gaps that a consumer has passed in a source with `settle`. Character N of
-- partition_set is 1 if partition N has passed the gap. partition_no is the
-- lowest of these partitions.
CREATE TABLE IF NOT EXISTS ${source_gaps_table} (
    consumer_id    CHAR(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    source_name    VARCHAR(255) NOT NULL,
    first_position BIGINT NOT NULL,
    partition_no   BIGINT NOT NULL,
    last_position  BIGINT NOT NULL,
    partition_set  TEXT NOT NULL,
    passed_at      DATETIME(6) NOT NULL,
    PRIMARY KEY (consumer_id, source_name, first_position, partition_no)
) ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4
  COLLATE utf8mb4_nopad_bin;
