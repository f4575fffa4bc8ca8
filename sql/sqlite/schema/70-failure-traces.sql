-- Stack traces. For an undelivered message, the key is the unique key of its row.
-- A job has the position -1, a deadline -2 and an inbox letter -3, with the id of
-- the row as consumer_id. reason_hash covers the reason's class and location.
CREATE TABLE IF NOT EXISTS ${failure_traces_table} (
    message_position INTEGER NOT NULL,
    consumer_id      TEXT NOT NULL,
    source_name      TEXT NOT NULL,
    partition_no     INTEGER NOT NULL,
    key_hash         INTEGER NOT NULL,
    reason_hash      INTEGER NOT NULL,
    stack_trace      TEXT NOT NULL,
    PRIMARY KEY (message_position, consumer_id, source_name, partition_no, key_hash)
) STRICT, WITHOUT ROWID;
