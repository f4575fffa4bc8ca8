-- What hosts have seen of each source. A lowest position above first_position
-- reveals deleted history. The anchor has digests of the last rows, which
-- reveal a restore.
CREATE TABLE IF NOT EXISTS ${sources_table} (
    source_name     TEXT NOT NULL PRIMARY KEY,
    high_water_mark INTEGER NOT NULL,
    topic_start     INTEGER NOT NULL,
    first_position  INTEGER NOT NULL,
    anchor_position INTEGER NOT NULL,
    anchor_rows     TEXT NOT NULL,
    anchor_columns  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- The gaps that a consumer has passed in a source with `settle`. Character N of
-- partition_set is 1 if partition N has passed the gap. partition_no is the
-- lowest of these partitions.
CREATE TABLE IF NOT EXISTS ${source_gaps_table} (
    consumer_id    TEXT NOT NULL,
    source_name    TEXT NOT NULL,
    first_position INTEGER NOT NULL,
    partition_no   INTEGER NOT NULL,
    last_position  INTEGER NOT NULL,
    partition_set  TEXT NOT NULL,
    passed_at      TEXT NOT NULL,
    PRIMARY KEY (consumer_id, source_name, first_position, partition_no)
) STRICT, WITHOUT ROWID;
