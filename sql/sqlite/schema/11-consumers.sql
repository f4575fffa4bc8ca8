-- Consumers and what each of them has done. The other three tables reference
-- a consumer by its id, so its rows go in the order skipped, undelivered,
-- checkpoints, consumer.
--
-- The digests identify a projection's declaration, and the former digests the
-- one from before its last rebuild. old_digests: an earlier release may have
-- computed them. other_code_at: the sum of the checkpoints when other code was
-- deployed. saga_table: the table of a saga's instances, unless it is shared.
-- delivery_name: the name in its delivery ids, which a rename keeps.
CREATE TABLE IF NOT EXISTS ${consumers_table} (
    id                      TEXT NOT NULL PRIMARY KEY,
    consumer_type           TEXT NOT NULL CHECK (length(consumer_type) <= 32),
    consumer_name           TEXT NOT NULL CHECK (length(consumer_name) <= 255),
    state                   TEXT CHECK (length(state) <= 16),
    halt_reason             TEXT CHECK (length(halt_reason) <= 32),
    epoch                   INTEGER,
    state_since             TEXT NOT NULL,
    sources_digest          TEXT CHECK (length(sources_digest) <= 31),
    key_digest              TEXT CHECK (length(key_digest) <= 31),
    shape_digest            TEXT CHECK (length(shape_digest) <= 31),
    code_digest             TEXT CHECK (length(code_digest) <= 31),
    old_digests             INTEGER NOT NULL DEFAULT 0 CHECK (old_digests IN (0, 1)),
    former_sources_digest   TEXT CHECK (length(former_sources_digest) <= 31),
    former_key_digest       TEXT CHECK (length(former_key_digest) <= 31),
    former_shape_digest     TEXT CHECK (length(former_shape_digest) <= 31),
    former_code_digest      TEXT CHECK (length(former_code_digest) <= 31),
    other_code_at           INTEGER,
    saga_table              TEXT CHECK (length(saga_table) <= 63),
    delivery_name           TEXT CHECK (length(delivery_name) <= 255),
    CONSTRAINT uq_${consumers_table} UNIQUE (consumer_type, consumer_name)
) STRICT;

-- Every position up to `position` is done in this partition. NULL: the
-- consumer has read nothing yet, which holds the whole topic.
CREATE TABLE IF NOT EXISTS ${consumer_checkpoints_table} (
    consumer_id        TEXT    NOT NULL,
    source_name        TEXT    NOT NULL CHECK (length(source_name) <= 255),
    partition_no       INTEGER NOT NULL,
    position           INTEGER,
    incomplete_through INTEGER,
    replay_through     INTEGER,
    epoch              INTEGER,
    PRIMARY KEY (consumer_id, source_name, partition_no),
    CONSTRAINT fk_${consumer_checkpoints_table}_consumer
        FOREIGN KEY (consumer_id) REFERENCES ${consumers_table} (id)
) STRICT, WITHOUT ROWID;

-- Messages that could not be applied yet, one row per message and key, each
-- with a copy of its message. key_hash stands for resolved_key in the unique
-- constraint only.
CREATE TABLE IF NOT EXISTS ${consumer_undelivered_messages_table} (
    id               TEXT    NOT NULL PRIMARY KEY,
    consumer_id      TEXT    NOT NULL,
    source_name      TEXT    NOT NULL CHECK (length(source_name) <= 255),
    resolved_key     TEXT    NOT NULL CHECK (length(resolved_key) <= 255),
    key_hash         INTEGER NOT NULL,
    message_position INTEGER NOT NULL,
    partition_no     INTEGER NOT NULL,
    status           TEXT    NOT NULL CHECK (length(status) <= 16),
    failure_count    INTEGER NOT NULL,
    next_retry_at    TEXT,
    failure_reason   TEXT    CHECK (length(failure_reason) <= 1000),
    recorded_at      TEXT    NOT NULL,
    unresolved       INTEGER NOT NULL CHECK (unresolved IN (0, 1)),
    message_copy     TEXT,
    failure_class    TEXT    CHECK (length(failure_class) <= 32),
    stack_trace      TEXT,
    CONSTRAINT uq_${consumer_undelivered_messages_table} UNIQUE
        (consumer_id, source_name, message_position, partition_no, key_hash),
    CONSTRAINT fk_${consumer_undelivered_messages_table}_consumer
        FOREIGN KEY (consumer_id) REFERENCES ${consumers_table} (id)
) STRICT;

-- Those that failed themselves: they hold their keys, and are few among those
-- that wait behind them.
CREATE INDEX IF NOT EXISTS idx_${consumer_undelivered_messages_table}_failed
    ON ${consumer_undelivered_messages_table} (consumer_id, source_name)
 WHERE failure_reason IS NOT NULL;

-- Messages that every instance passes over. The id is derived from consumer,
-- topic, partition, position and key, so that a repeated skip is one row.
CREATE TABLE IF NOT EXISTS ${consumer_skipped_messages_table} (
    id               TEXT    NOT NULL PRIMARY KEY,
    consumer_id      TEXT    NOT NULL,
    source_name      TEXT    NOT NULL CHECK (length(source_name) <= 255),
    partition_no     INTEGER NOT NULL,
    message_position INTEGER NOT NULL,
    resolved_key     TEXT    NOT NULL CHECK (length(resolved_key) <= 255),
    every_key        INTEGER NOT NULL CHECK (every_key IN (0, 1)),
    CONSTRAINT fk_${consumer_skipped_messages_table}_consumer
        FOREIGN KEY (consumer_id) REFERENCES ${consumers_table} (id)
) STRICT;

CREATE INDEX IF NOT EXISTS idx_${consumer_skipped_messages_table}_position
    ON ${consumer_skipped_messages_table}
       (consumer_id, source_name, message_position);
