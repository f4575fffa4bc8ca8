-- The stack traces of undelivered messages. The key is the unique key of the
-- undelivered row. A trace applies only while the row's reason has this hash.
CREATE TABLE IF NOT EXISTS ${failure_traces_table} (
    message_position BIGINT NOT NULL,
    consumer_id      UUID NOT NULL,
    source_name      VARCHAR(255) COLLATE "C" NOT NULL,
    partition_no     INTEGER NOT NULL,
    key_hash         BIGINT NOT NULL,
    reason_hash      BIGINT NOT NULL,
    stack_trace      TEXT NOT NULL,
    PRIMARY KEY (message_position, consumer_id, source_name, partition_no, key_hash)
);
