PRAGMA journal_mode = WAL;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE MOONTIDE_SCHEMA (
    id           INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    version      INTEGER NOT NULL,
    installed_at TEXT    NOT NULL,
    upgraded_at  TEXT
) STRICT;
INSERT INTO MOONTIDE_SCHEMA VALUES(1,2,'2026-12-30T13:44:36.532602Z',NULL);
CREATE TABLE PARTITION_METADATA (
    id         INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    partitions INTEGER NOT NULL CHECK (partitions > 0)
) STRICT;
INSERT INTO PARTITION_METADATA VALUES(1,2);
CREATE TABLE EVENT_STORE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_STORE_GLOBAL_POSITION VALUES(1,12);
CREATE TABLE EVENT_STORE (
    id              TEXT    NOT NULL,
    aggregate_id    TEXT    NOT NULL CHECK (length(aggregate_id) <= 255),
    aggregate_type  TEXT    NOT NULL CHECK (length(aggregate_type) <= 255),
    sequence_no     INTEGER NOT NULL,
    event_type      TEXT    NOT NULL CHECK (length(event_type) <= 255),
    event_revision  INTEGER NOT NULL DEFAULT 0,
    payload         TEXT    NOT NULL,
    metadata        TEXT,
    occurred_at     TEXT    NOT NULL
        DEFAULT (strftime('%Y-%m-%dT%H:%M:%f000Z', 'now')),
    partition_key   INTEGER NOT NULL,
    global_position INTEGER NOT NULL PRIMARY KEY,
    CONSTRAINT uq_EVENT_STORE_id UNIQUE (id),
    CONSTRAINT uq_EVENT_STORE_sequence
        UNIQUE (aggregate_type, aggregate_id, sequence_no)
) STRICT;
INSERT INTO EVENT_STORE VALUES('016d917d-c0c5-7488-9f32-699f1d0f8b08','T-1','till',0,'till.Sold',0,'{"at":"2020-01-01T13:00:00+01:00","cents":1}','{"causation_id":"016d917d-c0c5-7488-9ea4-5caa628ffd9f","correlation_id":"016d917d-c0c5-7488-9ea4-5caa628ffd9f"}','2019-10-03T12:00:00.709416Z',1,1);
INSERT INTO EVENT_STORE VALUES('016d917d-c1bc-7006-a0f6-6212a5c5fadc','T-1','till',3,'stream.Closed',0,'{"cents":6}','{"causation_id":"016d917d-c1bc-7006-9faf-3870dfc66f33","correlation_id":"016d917d-c1bc-7006-9faf-3870dfc66f33"}','2019-10-03T12:00:00.956832Z',1,4);
INSERT INTO EVENT_STORE VALUES('016d917d-c233-7249-8dbc-0e8484dd2278','T-2','till',0,'till.Sold',0,'{"at":"2020-01-01T13:00:00+01:00","cents":10}','{"causation_id":"016d917d-c233-7249-8c74-1be197a52fb1","correlation_id":"016d917d-c233-7249-8c74-1be197a52fb1"}','2019-10-03T12:00:01.075473Z',0,5);
INSERT INTO EVENT_STORE VALUES('016d917d-c28a-76bb-95c5-a4ec6ddb7db0','T-2','till',1,'till.Sold',0,'{"at":"2020-01-01T13:00:00+01:00","cents":20}','{"causation_id":"016d917d-c28a-76bb-94a0-44486408f0ea","correlation_id":"016d917d-c28a-76bb-94a0-44486408f0ea"}','2019-10-03T12:00:01.162693Z',0,6);
INSERT INTO EVENT_STORE VALUES('016f60fa-16ed-71a0-8c31-fef038ec113f','T-2','till',2,'stream.Closed',0,'{}',NULL,'2020-01-01T12:00:00.237429Z',0,7);
INSERT INTO EVENT_STORE VALUES('016f60fa-1741-7267-b60c-539e35a1ee54','T-3','till',0,'till.Sold',0,'{"at":"2020-01-01T13:00:00+01:00","cents":100}','{"causation_id":"00000000-0000-4000-8000-0000000000c1","correlation_id":"00000000-0000-4000-8000-0000000000c1"}','2020-01-01T12:00:00.321284Z',1,8);
INSERT INTO EVENT_STORE VALUES('016f60fa-17aa-746f-b6f8-fad825935255','T-3','till',1,'till.Sold',0,'{"at":"2020-01-01T13:00:00+01:00","cents":200}','{"causation_id":"016f60fa-17aa-746f-b5df-47b0d8286d9f","correlation_id":"016f60fa-17aa-746f-b5df-47b0d8286d9f"}','2020-01-01T12:00:00.426118Z',1,9);
INSERT INTO EVENT_STORE VALUES('016f60fa-1812-7542-a8aa-428e5ba230e0','016f60fa-1812-7542-a771-89e03725344c','book',0,'slot.Booked',0,'{"at":"2020-02-01T09:00:00.000000Z","guest":"Ada"}','{"causation_id":"016f60fa-1812-7542-a771-89e03725344c","correlation_id":"016f60fa-1812-7542-a771-89e03725344c"}','2020-01-01T12:00:00.530411Z',0,10);
INSERT INTO EVENT_STORE VALUES('016f60fa-1883-778b-8d6d-17968f699483','016f60fa-1883-778b-8c37-c1aaf5c90dd5','issue',0,'invoice.Issued',0,'{"number":70}','{"causation_id":"016f60fa-1883-778b-8c37-c1aaf5c90dd5","correlation_id":"016f60fa-1883-778b-8c37-c1aaf5c90dd5"}','2020-01-01T12:00:00.643741Z',0,11);
INSERT INTO EVENT_STORE VALUES('016f60fa-19ee-7379-8954-dcf73f8e2bf2','T-3','till',2,'till.Sold',0,'{"at":"2020-01-01T13:00:00+01:00","cents":300}','{"causation_id":"016f60fa-19ee-7379-88ad-8a98d6c3ef4e","correlation_id":"016f60fa-19ee-7379-88ad-8a98d6c3ef4e"}','2020-01-01T12:00:01.006950Z',1,12);
CREATE TABLE AGGREGATE_SNAPSHOTS (
    id               TEXT    NOT NULL PRIMARY KEY,
    aggregate_id     TEXT    NOT NULL CHECK (length(aggregate_id) <= 255),
    aggregate_type   TEXT    NOT NULL CHECK (length(aggregate_type) <= 255),
    sequence_no      INTEGER NOT NULL,
    snapshot_version INTEGER NOT NULL DEFAULT 1,
    payload          TEXT    NOT NULL,
    created_at       TEXT    NOT NULL
        DEFAULT (strftime('%Y-%m-%dT%H:%M:%f000Z', 'now')),
    CONSTRAINT uq_AGGREGATE_SNAPSHOTS_sequence UNIQUE
        (aggregate_type, aggregate_id, snapshot_version, sequence_no)
) STRICT;
INSERT INTO AGGREGATE_SNAPSHOTS VALUES('016f60fa-19ee-8379-aa1e-97a125794a34','T-3','till',1,-1,'{"cents":300}','2020-01-01T12:00:01.006950Z');
CREATE TABLE EVENT_CAPTURE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_CAPTURE_GLOBAL_POSITION VALUES(1,0);
CREATE TABLE EVENT_CAPTURE_RECORDS (
    id              TEXT    NOT NULL,
    global_position INTEGER NOT NULL PRIMARY KEY,
    partition_key   INTEGER NOT NULL,
    event_type      TEXT    NOT NULL CHECK (length(event_type) <= 255),
    event_revision  INTEGER NOT NULL DEFAULT 0,
    payload         TEXT    NOT NULL,
    metadata        TEXT,
    occurred_at     TEXT    NOT NULL,
    message_key     TEXT    CHECK (length(message_key) <= 255),
    CONSTRAINT uq_EVENT_CAPTURE_RECORDS_id UNIQUE (id)
) STRICT;
CREATE TABLE HIGH_WATER_MARK_STORE (
    topic_name       TEXT    NOT NULL PRIMARY KEY
        CHECK (length(topic_name) <= 255),
    high_water_mark  INTEGER NOT NULL,
    pending_end      INTEGER,
    pending_horizon  INTEGER,
    topic_start      INTEGER NOT NULL DEFAULT 0,
    lease_owner      TEXT    CHECK (length(lease_owner) <= 255),
    lease_expires_at TEXT
) STRICT, WITHOUT ROWID;
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-capture',0,NULL,NULL,0,NULL,NULL);
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-store',11,NULL,NULL,0,NULL,NULL);
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-store:archive',1,NULL,NULL,4,NULL,NULL);
CREATE TABLE READ_MODEL_CAPTURE_POSITIONS (
    topic TEXT    NOT NULL PRIMARY KEY CHECK (length(topic) <= 255),
    val   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE READ_MODEL_CAPTURE_RECORDS (
    id                  TEXT    NOT NULL PRIMARY KEY,
    topic               TEXT    NOT NULL CHECK (length(topic) <= 255),
    topic_position      INTEGER NOT NULL,
    partition_key       INTEGER NOT NULL,
    read_model_key      TEXT    NOT NULL CHECK (length(read_model_key) <= 255),
    read_model_type     TEXT    NOT NULL CHECK (length(read_model_type) <= 255),
    read_model_revision INTEGER NOT NULL DEFAULT 0,
    payload             TEXT    NOT NULL,
    metadata            TEXT,
    cascade_depth       INTEGER NOT NULL,
    deleted             INTEGER NOT NULL CHECK (deleted IN (0, 1)),
    occurred_at         TEXT    NOT NULL,
    CONSTRAINT uq_READ_MODEL_CAPTURE_RECORDS_position
        UNIQUE (topic, topic_position)
) STRICT;
CREATE TABLE TOPIC_COMPACTION (
    topic_name        TEXT    NOT NULL PRIMARY KEY
        CHECK (length(topic_name) <= 255),
    compacted_through INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE CONSUMERS (
    id                      TEXT NOT NULL PRIMARY KEY,
    consumer_type           TEXT NOT NULL CHECK (length(consumer_type) <= 32),
    consumer_name           TEXT NOT NULL CHECK (length(consumer_name) <= 255),
    state                   TEXT CHECK (length(state) <= 16),
    halt_reason             TEXT CHECK (length(halt_reason) <= 32),
    epoch                   INTEGER,
    declaration_fingerprint TEXT
        CHECK (length(declaration_fingerprint) <= 255),
    state_since             TEXT NOT NULL,
    CONSTRAINT uq_CONSUMERS UNIQUE (consumer_type, consumer_name)
) STRICT;
INSERT INTO CONSUMERS VALUES('01a2c732-1003-7013-b84a-e1f10ef32fc4','projection','tills',NULL,NULL,NULL,'_HerdzgkYNJZa6OHDHRzeZwJ,RkZ_hHpburSH3H2JsAQfv1G9,QZckTtXbtFrOy926k7xv1k_K,1.ZdpSgiT-XET9MnYT1Vfbcs8S','2019-10-03T12:00:00.611578Z');
INSERT INTO CONSUMERS VALUES('01a2c732-1003-7013-b925-615cf5de5ed6','projection','moments',NULL,NULL,NULL,'z6_j9-hdkJVwJkY2kBIBqF_t,iWV4O0oToywxsQY8EOZKqkec,tmfNaYCZkdwC-TrR6cn_8-vc,1.ZdpSgiT-XET9MnYT1Vfbcs8S','2019-10-03T12:00:00.615433Z');
CREATE TABLE CONSUMER_CHECKPOINTS (
    consumer_id        TEXT    NOT NULL,
    source_name        TEXT    NOT NULL CHECK (length(source_name) <= 255),
    partition_no       INTEGER NOT NULL,
    position           INTEGER,
    incomplete_through INTEGER,
    replay_through     INTEGER,
    epoch              INTEGER,
    PRIMARY KEY (consumer_id, source_name, partition_no),
    CONSTRAINT fk_CONSUMER_CHECKPOINTS_consumer
        FOREIGN KEY (consumer_id) REFERENCES CONSUMERS (id)
) STRICT, WITHOUT ROWID;
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2c732-1003-7013-b84a-e1f10ef32fc4','event-store',0,11,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2c732-1003-7013-b84a-e1f10ef32fc4','event-store',1,11,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2c732-1003-7013-b925-615cf5de5ed6','event-store',0,11,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2c732-1003-7013-b925-615cf5de5ed6','event-store',1,11,NULL,NULL,NULL);
CREATE TABLE CONSUMER_UNDELIVERED_MESSAGES (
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
    CONSTRAINT uq_CONSUMER_UNDELIVERED_MESSAGES UNIQUE
        (consumer_id, source_name, message_position, partition_no, key_hash),
    CONSTRAINT fk_CONSUMER_UNDELIVERED_MESSAGES_consumer
        FOREIGN KEY (consumer_id) REFERENCES CONSUMERS (id)
) STRICT;
CREATE TABLE CONSUMER_SKIPPED_MESSAGES (
    id               TEXT    NOT NULL PRIMARY KEY,
    consumer_id      TEXT    NOT NULL,
    source_name      TEXT    NOT NULL CHECK (length(source_name) <= 255),
    partition_no     INTEGER NOT NULL,
    message_position INTEGER NOT NULL,
    resolved_key     TEXT    NOT NULL CHECK (length(resolved_key) <= 255),
    every_key        INTEGER NOT NULL CHECK (every_key IN (0, 1)),
    CONSTRAINT fk_CONSUMER_SKIPPED_MESSAGES_consumer
        FOREIGN KEY (consumer_id) REFERENCES CONSUMERS (id)
) STRICT;
CREATE TABLE PARTITION_INSTANCES (
    instance_id    TEXT NOT NULL PRIMARY KEY
        CHECK (length(instance_id) <= 255),
    host_name      TEXT CHECK (length(host_name) <= 255),
    started_at     TEXT NOT NULL,
    last_heartbeat TEXT NOT NULL,
    expires_at     TEXT NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE PARTITION_OWNERSHIP (
    consumer_type TEXT    NOT NULL CHECK (length(consumer_type) <= 32),
    consumer_name TEXT    NOT NULL CHECK (length(consumer_name) <= 255),
    partition_no  INTEGER NOT NULL,
    instance_id   TEXT    CHECK (length(instance_id) <= 255),
    generation    INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (consumer_type, consumer_name, partition_no)
) STRICT, WITHOUT ROWID;
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','moments',0,NULL,2);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','moments',1,NULL,2);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','tills',0,NULL,2);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','tills',1,NULL,2);
CREATE TABLE PARTITION_MEMBERS (
    consumer_type TEXT NOT NULL CHECK (length(consumer_type) <= 32),
    consumer_name TEXT NOT NULL CHECK (length(consumer_name) <= 255),
    instance_id   TEXT NOT NULL CHECK (length(instance_id) <= 255),
    PRIMARY KEY (consumer_type, consumer_name, instance_id)
) STRICT, WITHOUT ROWID;
CREATE TABLE READ_MODEL_EPOCHS (
    projection     TEXT    NOT NULL CHECK (length(projection) <= 255),
    read_model_key TEXT    NOT NULL CHECK (length(read_model_key) <= 255),
    epoch          INTEGER NOT NULL,
    PRIMARY KEY (projection, read_model_key)
) STRICT, WITHOUT ROWID;
INSERT INTO READ_MODEL_EPOCHS VALUES('moments','2020-01-01T12:00:00.000000Z',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('tills','T-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('tills','T-2',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('tills','T-3',0);
CREATE TABLE SAGA_INSTANCES (
    id           TEXT    NOT NULL PRIMARY KEY,
    saga_type    TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id      TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    state_json   TEXT    NOT NULL,
    version      INTEGER NOT NULL,
    completed_at TEXT,
    CONSTRAINT uq_SAGA_INSTANCES UNIQUE (saga_type, saga_id)
) STRICT;
CREATE TABLE SAGA_DEADLINES (
    id             TEXT    NOT NULL PRIMARY KEY,
    saga_type      TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id        TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    name           TEXT    NOT NULL CHECK (length(name) <= 255),
    instance_id    TEXT    NOT NULL,
    due_at         TEXT    NOT NULL,
    payload_json   TEXT,
    metadata_json  TEXT,
    partition_no   INTEGER NOT NULL,
    status         TEXT    NOT NULL DEFAULT 'PENDING'
        CHECK (length(status) <= 16),
    attempts       INTEGER NOT NULL DEFAULT 0,
    next_retry_at  TEXT,
    failure_reason TEXT    CHECK (length(failure_reason) <= 1000),
    CONSTRAINT uq_SAGA_DEADLINES UNIQUE (saga_type, saga_id, name)
) STRICT;
CREATE TABLE SAGA_STEPS (
    id                   TEXT    NOT NULL PRIMARY KEY,
    instance_id          TEXT    NOT NULL,
    saga_type            TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id              TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    step_no              INTEGER NOT NULL,
    step_name            TEXT    NOT NULL CHECK (length(step_name) <= 255),
    round                INTEGER NOT NULL DEFAULT 1,
    state                TEXT    NOT NULL CHECK (length(state) <= 32),
    command_id           TEXT    NOT NULL,
    compensation_id      TEXT,
    sends                INTEGER NOT NULL DEFAULT 1,
    compensation_sends   INTEGER NOT NULL DEFAULT 0,
    message_json         TEXT,
    deadline_at          TEXT,
    failure_reason       TEXT    CHECK (length(failure_reason) <= 1000),
    sent_at              TEXT    NOT NULL,
    answered_at          TEXT,
    compensation_sent_at TEXT,
    compensated_at       TEXT,
    updated_at           TEXT    NOT NULL,
    CONSTRAINT uq_SAGA_STEPS UNIQUE (instance_id, step_name, round)
) STRICT;
CREATE TABLE COMMAND_RESULTS (
    id             TEXT NOT NULL PRIMARY KEY,
    aggregate_type TEXT NOT NULL CHECK (length(aggregate_type) <= 255),
    aggregate_id   TEXT NOT NULL CHECK (length(aggregate_id) <= 255),
    name           TEXT NOT NULL CHECK (length(name) <= 255),
    outcome        TEXT NOT NULL,
    created_at     TEXT NOT NULL
) STRICT;
INSERT INTO COMMAND_RESULTS VALUES('00000000-0000-4000-8000-0000000000c1','till','T-3','sell','{"version":0,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-3","sequence":0}}}','2020-01-01T12:00:00.322962Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-17aa-746f-b5df-47b0d8286d9f','till','T-3','sell','{"version":1,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-3","sequence":1}}}','2020-01-01T12:00:00.429056Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1812-7542-a771-89e03725344c','book','-','decide','{"version":-1,"events":{"0":{"aggregate_type":"book","aggregate_id":"016f60fa-1812-7542-a771-89e03725344c","sequence":0}}}','2020-01-01T12:00:00.533429Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1883-778b-8c37-c1aaf5c90dd5','issue','-','decide','{"version":-1,"events":{"0":{"aggregate_type":"issue","aggregate_id":"016f60fa-1883-778b-8c37-c1aaf5c90dd5","sequence":0}}}','2020-01-01T12:00:00.646194Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-19ee-7379-88ad-8a98d6c3ef4e','till','T-3','sell','{"version":2,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-3","sequence":2}}}','2020-01-01T12:00:01.008971Z');
CREATE TABLE OUTBOX (
    id               TEXT    NOT NULL PRIMARY KEY,
    outbox_route     TEXT    NOT NULL CHECK (length(outbox_route) <= 255),
    event_id         TEXT    NOT NULL,
    event_type       TEXT    NOT NULL CHECK (length(event_type) <= 255),
    tenant_id        TEXT,
    execution_id     TEXT,
    correlation_id   TEXT,
    causation_id     TEXT,
    occurred_at      TEXT    NOT NULL,
    payload          TEXT    NOT NULL,
    status           TEXT    NOT NULL DEFAULT 'pending',
    created_at       TEXT    NOT NULL,
    published_at     TEXT,
    processing_at    TEXT,
    last_error       TEXT    CHECK (length(last_error) <= 1000),
    attempts         INTEGER NOT NULL DEFAULT 0,
    available_at     TEXT    NOT NULL,
    ordering_key     TEXT    CHECK (length(ordering_key) <= 255),
    claim_token      TEXT,
    claim_expires_at TEXT,
    hlc              INTEGER,
    traceparent      TEXT    CHECK (length(traceparent) <= 255),
    metadata         TEXT,
    CONSTRAINT uq_OUTBOX UNIQUE (event_id, outbox_route)
) STRICT;
CREATE TABLE SCRIPT_VERSIONS (
    id        TEXT NOT NULL PRIMARY KEY,
    host_id   TEXT NOT NULL,
    host_name TEXT NOT NULL CHECK (length(host_name) <= 255),
    version   TEXT NOT NULL CHECK (length(version) <= 32),
    outcome   TEXT NOT NULL CHECK (length(outcome) <= 16),
    loaded_at TEXT NOT NULL,
    seen_at   TEXT,
    changes   TEXT NOT NULL CHECK (length(changes) <= 4000),
    error     TEXT CHECK (length(error) <= 4000)
) STRICT, WITHOUT ROWID;
INSERT INTO SCRIPT_VERSIONS VALUES('01a2c732-1003-7013-b84a-e1f10ef32fc4','01a2c732-1003-7013-b84a-e1f10ef32fc4','','RkZ_h4pSrtlsS2x1mvbVvNTl','OWNER','2026-12-30T13:44:36.612000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2c732-1003-7013-b925-615cf5de5ed6','01a2c732-1003-7013-b925-615cf5de5ed6','','iWV4OLeVB4x_S2x1mvbVvNTl','OWNER','2026-12-30T13:44:36.615000Z',NULL,'',NULL);
CREATE TABLE READ_MODEL_TOPICS (
    topic           TEXT NOT NULL PRIMARY KEY CHECK (length(topic) <= 255),
    switched_on_at  TEXT NOT NULL,
    filled_through  TEXT CHECK (length(filled_through) <= 255),
    filled_at       TEXT,
    switched_off_at TEXT
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_OUTBOX_PUBLISHERS (
    publisher_name TEXT NOT NULL PRIMARY KEY,
    paused         INTEGER NOT NULL DEFAULT 0,
    pause_reason   TEXT,
    outage         TEXT,
    retry_at       TEXT
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_HLC_CHECKPOINT (
    node_key TEXT NOT NULL PRIMARY KEY,
    hlc      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_OUTBOX_CLAIMS (
    outbox_name    TEXT NOT NULL,
    row_id         TEXT NOT NULL,
    publisher_name TEXT NOT NULL,
    status         TEXT NOT NULL DEFAULT 'pending',
    attempts       INTEGER NOT NULL DEFAULT 0,
    due_at         TEXT,
    claim_token    TEXT,
    last_error     TEXT,
    PRIMARY KEY (outbox_name, row_id)
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_INBOX (
    id             TEXT NOT NULL PRIMARY KEY,
    inbox_name     TEXT NOT NULL,
    message_source TEXT,
    message_id     TEXT NOT NULL,
    resend         INTEGER NOT NULL,
    received_at    TEXT NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_INBOX_STATE (
    inbox_name      TEXT NOT NULL PRIMARY KEY,
    received_at     TEXT,
    last_error      TEXT,
    stored_count    INTEGER NOT NULL DEFAULT 0,
    duplicate_count INTEGER NOT NULL DEFAULT 0,
    expired_count   INTEGER NOT NULL DEFAULT 0,
    ignored_count   INTEGER NOT NULL DEFAULT 0,
    refused_count   INTEGER NOT NULL DEFAULT 0
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_INBOX_LETTERS (
    id          TEXT NOT NULL PRIMARY KEY,
    arrival     TEXT NOT NULL,
    inbox_name  TEXT NOT NULL,
    reason      TEXT NOT NULL,
    body_size   INTEGER NOT NULL,
    received_at TEXT NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_INBOX_PARTS (
    letter_id TEXT NOT NULL,
    part_no   INTEGER NOT NULL,
    kind      TEXT NOT NULL,
    name      BLOB NOT NULL,
    content   BLOB NOT NULL,
    PRIMARY KEY (letter_id, part_no)
) STRICT;
CREATE TABLE MOONTIDE_JOBS (
    id              TEXT NOT NULL PRIMARY KEY,
    listener        TEXT NOT NULL,
    event_type      TEXT NOT NULL,
    event_id        TEXT NOT NULL,
    event_size      INTEGER NOT NULL,
    ordering_key    TEXT,
    created_at      TEXT NOT NULL,
    status          TEXT NOT NULL,
    due_at          TEXT NOT NULL,
    attempts        INTEGER NOT NULL DEFAULT 0,
    claim_token     TEXT,
    last_error      TEXT,
    last_attempt_at TEXT,
    retried_at      TEXT
) STRICT;
CREATE TABLE MOONTIDE_JOB_LISTENERS (
    listener  TEXT NOT NULL PRIMARY KEY,
    rate_at   TEXT,
    paused_at TEXT
) STRICT;
CREATE TABLE MOONTIDE_TYPED_TYPES (
    event_type TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL
) STRICT;
CREATE TABLE MOONTIDE_REBUILDS (
    projection     TEXT NOT NULL PRIMARY KEY,
    phase          TEXT NOT NULL,
    live_table     TEXT NOT NULL,
    shadow_table   TEXT NOT NULL,
    incoming_table TEXT,
    is_rollback    INTEGER NOT NULL,
    keep_us        INTEGER NOT NULL,
    phase_since    TEXT NOT NULL,
    synced_through TEXT,
    last_error     TEXT,
    old_snapshots  TEXT
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_EVENT_CONTRACTS (
    event_type TEXT    NOT NULL PRIMARY KEY,
    revision   INTEGER NOT NULL,
    fields     TEXT    NOT NULL
) STRICT;
INSERT INTO MOONTIDE_EVENT_CONTRACTS VALUES('slot.Booked',0,'{"type":"record","fields":{"at":{"type":"timestamp"},"guest":{"type":"text"}}}');
INSERT INTO MOONTIDE_EVENT_CONTRACTS VALUES('till.Sold',0,'{"type":"record","fields":{"at":{"type":"timestamp"},"cents":{"type":"integer"}}}');
CREATE TABLE MOONTIDE_INBOX_SOURCES (
    inbox_name  TEXT NOT NULL PRIMARY KEY,
    paused_at   TEXT,
    lag_count   INTEGER,
    measured_at TEXT
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_INBOX_MARKS (
    inbox_name   TEXT NOT NULL,
    partition_no INTEGER NOT NULL,
    address      TEXT NOT NULL,
    epoch        INTEGER NOT NULL,
    next_offset  INTEGER NOT NULL,
    proof        INTEGER NOT NULL,
    entry_id     TEXT NOT NULL,
    PRIMARY KEY (inbox_name, partition_no)
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_JOB_DETAILS (
    job_id      TEXT NOT NULL PRIMARY KEY,
    priority    INTEGER,
    unique_text TEXT,
    gave_up     TEXT,
    hook_tries  INTEGER,
    errors      TEXT
) STRICT;
CREATE TABLE MOONTIDE_JOB_UNIQUES (
    unique_text TEXT NOT NULL PRIMARY KEY,
    used_at     TEXT,
    job_ids     TEXT
) STRICT;
CREATE TABLE MOONTIDE_OUTBOX_DELAYS (
    id             TEXT NOT NULL PRIMARY KEY,
    outbox_route   TEXT NOT NULL,
    event_id       TEXT NOT NULL,
    event_type     TEXT NOT NULL,
    tenant_id      TEXT,
    execution_id   TEXT,
    correlation_id TEXT,
    causation_id   TEXT,
    occurred_at    TEXT NOT NULL,
    payload        TEXT NOT NULL,
    created_at     TEXT NOT NULL,
    due_at         TEXT NOT NULL,
    ordering_key   TEXT,
    traceparent    TEXT,
    metadata       TEXT,
    CONSTRAINT uq_MOONTIDE_OUTBOX_DELAYS UNIQUE (event_id, outbox_route)
) STRICT;
CREATE TABLE MOONTIDE_SOURCES (
    source_name     TEXT NOT NULL PRIMARY KEY,
    high_water_mark INTEGER NOT NULL,
    topic_start     INTEGER NOT NULL,
    first_position  INTEGER NOT NULL,
    anchor_position INTEGER NOT NULL,
    anchor_rows     TEXT NOT NULL,
    anchor_columns  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_SOURCE_GAPS (
    consumer_id    TEXT NOT NULL,
    source_name    TEXT NOT NULL,
    first_position INTEGER NOT NULL,
    partition_no   INTEGER NOT NULL,
    last_position  INTEGER NOT NULL,
    partition_set  TEXT NOT NULL,
    passed_at      TEXT NOT NULL,
    PRIMARY KEY (consumer_id, source_name, first_position, partition_no)
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_SCHEDULES (
    schedule_name TEXT NOT NULL PRIMARY KEY,
    definition    TEXT NOT NULL,
    former        TEXT NOT NULL,
    wanted        TEXT,
    timing        TEXT NOT NULL,
    event_type    TEXT NOT NULL,
    next_at       TEXT NOT NULL,
    last_at       TEXT,
    seen_at       TEXT NOT NULL,
    paused_at     TEXT,
    former_name   TEXT,
    attempts      INTEGER NOT NULL DEFAULT 0,
    last_error    TEXT
) STRICT;
CREATE TABLE MOONTIDE_JOB_REQUESTS (
    arrival      INTEGER NOT NULL PRIMARY KEY,
    id           TEXT NOT NULL DEFAULT (lower(
        hex(randomblob(4)) || '-' || hex(randomblob(2)) || '-4' ||
        substr(hex(randomblob(2)), 2) || '-a' || substr(hex(randomblob(2)), 2) ||
        '-' || hex(randomblob(6)))),
    event_type   TEXT NOT NULL CHECK (length(event_type) <= 255),
    payload      TEXT NOT NULL,
    options      TEXT,
    requested_at TEXT NOT NULL DEFAULT (strftime('%Y-%m-%dT%H:%M:%f000Z', 'now')),
    status       TEXT NOT NULL DEFAULT 'pending',
    attempts     INTEGER NOT NULL DEFAULT 0,
    claimed_at   TEXT,
    last_error   TEXT,
    -- Applications insert directly, and a host could not read other forms.
    CHECK (id GLOB replace('xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx', 'x', '[0-9a-f]')),
    CHECK (requested_at GLOB replace('xxxx-xx-xxTxx:xx:xx.xxxxxxZ', 'x', '[0-9]'))
) STRICT;
CREATE TABLE MOONTIDE_SAGA_ASSOCIATIONS (
    saga_type      TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    name           TEXT    NOT NULL CHECK (length(name) <= 40),
    value          TEXT    NOT NULL CHECK (length(value) <= 200),
    saga_id        TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    instance_id    TEXT    NOT NULL,
    released       INTEGER NOT NULL DEFAULT 0,
    since_source   TEXT    CHECK (length(since_source) <= 255),
    since_position INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (saga_type, name, value)
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_EVENT_TAGS (
    tag             TEXT NOT NULL,
    global_position INTEGER NOT NULL,
    PRIMARY KEY (tag, global_position)
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('faecdb370c9f60c9940c37fe6f1799da',10);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('40126567b704d036ea3146d785e7e8f6',11);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('!strict',9223372036854775807);
CREATE TABLE MOONTIDE_TAG_RULES (
    event_type  TEXT NOT NULL,
    tag_name    TEXT NOT NULL,
    revision    INTEGER NOT NULL,
    paths       TEXT NOT NULL,
    pending_tag TEXT NOT NULL,
    indexed_to  INTEGER NOT NULL,
    backfill_to INTEGER NOT NULL,
    PRIMARY KEY (event_type, tag_name)
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_TAG_RULES VALUES('','',0,'7b1d20314314ee9dafad494818f4b8c8','',0,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('(strict = true)','at',0,'" timestamp "','!strict',9223372036854775807,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('invoice.Issued','$invoice.Issued',0,'{"0":{"members":[]}}','?b924af886e96d9a5af579efc7fdc6dd',11,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('slot.Booked','at',0,'{"0":["at"]}','?a9ff2cdebe5ca2f8ae5b71bf1ed101e',11,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('slot.Booked','at:timestamp',0,'{"0":{"members":["at"]}}','?6356a00e9333786f3d41953162a8497',11,0);
CREATE TABLE MOONTIDE_TAG_HEADS (
    tag     TEXT NOT NULL PRIMARY KEY,
    decided INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_ERASURES (
    id            TEXT NOT NULL PRIMARY KEY,
    subject_tag   TEXT NOT NULL,
    subject_value TEXT NOT NULL,
    state         TEXT NOT NULL,
    requested_at  TEXT NOT NULL,
    erased_at     TEXT,
    copies        TEXT
) STRICT;
CREATE TABLE MOONTIDE_ERASED_EVENTS (
    event_id   TEXT NOT NULL PRIMARY KEY,
    erasure_id TEXT NOT NULL
) STRICT;
CREATE TABLE MOONTIDE_FAILURE_TRACES (
    message_position INTEGER NOT NULL,
    consumer_id      TEXT NOT NULL,
    source_name      TEXT NOT NULL,
    partition_no     INTEGER NOT NULL,
    key_hash         INTEGER NOT NULL,
    reason_hash      INTEGER NOT NULL,
    stack_trace      TEXT NOT NULL,
    PRIMARY KEY (message_position, consumer_id, source_name, partition_no, key_hash)
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_CALL_KEYS (
    delivery_id TEXT NOT NULL PRIMARY KEY,
    calls       TEXT NOT NULL,
    saved_at    TEXT NOT NULL
) STRICT;
CREATE TABLE MOONTIDE_STATE (
    kind      TEXT NOT NULL CHECK (length(kind) <= 40),
    name      TEXT NOT NULL CHECK (length(name) <= 255),
    state_key TEXT NOT NULL CHECK (length(state_key) <= 255),
    value     TEXT NOT NULL,
    PRIMARY KEY (kind, name, state_key)
) STRICT;
INSERT INTO MOONTIDE_STATE VALUES('closable','till','','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tills','version','RkZ_h4pSrtlsS2x1mvbVvNTl');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tills','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tills','strict','true');
INSERT INTO MOONTIDE_STATE VALUES('manifest','moments','version','iWV4OLeVB4x_S2x1mvbVvNTl');
INSERT INTO MOONTIDE_STATE VALUES('manifest','moments','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','moments','strict','true');
INSERT INTO MOONTIDE_STATE VALUES('manifest','book','spelling','" timestamp "');
CREATE TABLE MOONTIDE_COMMAND_DIGESTS (
    id         TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL,
    created_at TEXT NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_COMMAND_DIGESTS VALUES('00000000-0000-4000-8000-0000000000c1','ZCnbOgJWjJg0cMVM4BI62sCC','2020-01-01T12:00:00.322962Z');
INSERT INTO MOONTIDE_COMMAND_DIGESTS VALUES('016f60fa-17aa-746f-b5df-47b0d8286d9f','LM_wyHUkT7q2pD4iw-iS-nAo','2020-01-01T12:00:00.429056Z');
INSERT INTO MOONTIDE_COMMAND_DIGESTS VALUES('016f60fa-1812-7542-a771-89e03725344c','XoqGxvxsHdtnfYf5e58HyMz8','2020-01-01T12:00:00.533429Z');
INSERT INTO MOONTIDE_COMMAND_DIGESTS VALUES('016f60fa-1883-778b-8c37-c1aaf5c90dd5','dhzChW7XQh7PX7AW5iKBT-F8','2020-01-01T12:00:00.646194Z');
INSERT INTO MOONTIDE_COMMAND_DIGESTS VALUES('016f60fa-19ee-7379-88ad-8a98d6c3ef4e','Glm2V97_Kx_Jw5V5yakfKfxq','2020-01-01T12:00:01.008971Z');
CREATE TABLE MOONTIDE_CLOSED_STREAMS (
    global_position INTEGER NOT NULL PRIMARY KEY,
    aggregate_type  TEXT NOT NULL,
    aggregate_id    TEXT NOT NULL,
    closed_at       TEXT NOT NULL,
    archive_id      TEXT,
    CONSTRAINT uq_MOONTIDE_CLOSED_STREAMS_id UNIQUE (aggregate_type, aggregate_id)
) STRICT;
INSERT INTO MOONTIDE_CLOSED_STREAMS VALUES(4,'till','T-1','2019-10-03T12:00:00.956832Z','016f60fa-197f-77b5-82f7-f7e0a1a87f23');
INSERT INTO MOONTIDE_CLOSED_STREAMS VALUES(7,'till','T-2','2020-01-01T12:00:00.237429Z',NULL);
CREATE TABLE MOONTIDE_ARCHIVES (
    id              TEXT NOT NULL PRIMARY KEY,
    file            TEXT NOT NULL,
    state           TEXT NOT NULL,
    digest          TEXT NOT NULL,
    created_at      TEXT NOT NULL,
    events          INTEGER NOT NULL,
    progress        INTEGER NOT NULL,
    first_position  INTEGER NOT NULL,
    last_position   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_ARCHIVES VALUES('016f60fa-197f-77b5-82f7-f7e0a1a87f23','/archives/tills.archive','archived','e96dbb1c1040344dab2d68b128641f8796a38248789314ca3b1bfdf7064dbbb2','2020-01-01T12:00:00.895118Z',4,4,1,4);
CREATE TABLE MOONTIDE_ARCHIVED_TYPES (
    archive_id     TEXT NOT NULL,
    aggregate_type TEXT NOT NULL,
    event_type     TEXT NOT NULL,
    events         INTEGER NOT NULL,
    deleted        INTEGER NOT NULL,
    tag_rules      TEXT NOT NULL,
    PRIMARY KEY (archive_id, aggregate_type, event_type)
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_ARCHIVED_TYPES VALUES('016f60fa-197f-77b5-82f7-f7e0a1a87f23','till','stream.Closed',1,0,'kaGkgagus_PmJi3hHxQtI0lF');
INSERT INTO MOONTIDE_ARCHIVED_TYPES VALUES('016f60fa-197f-77b5-82f7-f7e0a1a87f23','till','till.Sold',3,2,'kaGkgagus_PmJi3hHxQtI0lF');
CREATE TABLE MOONTIDE_ARCHIVED_EVENTS (
    event_id        TEXT NOT NULL PRIMARY KEY,
    global_position INTEGER NOT NULL,
    sequence_no     INTEGER NOT NULL,
    occurred_at     TEXT NOT NULL,
    digest          TEXT NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_ARCHIVED_EVENTS VALUES('00000000-0000-4000-8000-0000000000a4',2,1,'2019-10-03T12:00:00.789224Z','676183930820325ab345dcf778c32e43f5d14469adcfcf44d783eb0a9d5f8224');
INSERT INTO MOONTIDE_ARCHIVED_EVENTS VALUES('016d917d-c160-75b2-911b-3761059d4486',3,2,'2019-10-03T12:00:00.864492Z','676183930820325ad5f5007286020b591991a1761d325b0e171e3ab51d520b05');
CREATE TABLE IF NOT EXISTS "tills" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO tills VALUES('T-1','01a2c732-1494-7005-9b4a-d7d91011eac4','{"cents":6}');
INSERT INTO tills VALUES('T-2','01a2c732-1494-7005-9c6f-fb0bbd99ce8d','{"cents":30}');
INSERT INTO tills VALUES('T-3','01a2c732-1494-7005-9dab-f274e1e8d993','{"cents":300}');
CREATE TABLE IF NOT EXISTS "moments" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO moments VALUES('2020-01-01T12:00:00.000000Z','01a2c732-1494-7005-9eed-7eefa76725d4','{"cents":336}');
CREATE INDEX idx_EVENT_STORE_partition
    ON EVENT_STORE (partition_key, global_position);
CREATE INDEX idx_EVENT_CAPTURE_RECORDS_partition
    ON EVENT_CAPTURE_RECORDS (partition_key, global_position);
CREATE INDEX idx_EVENT_CAPTURE_RECORDS_key
    ON EVENT_CAPTURE_RECORDS (message_key, global_position);
CREATE INDEX idx_READ_MODEL_CAPTURE_RECORDS_partition
    ON READ_MODEL_CAPTURE_RECORDS
       (topic, partition_key, topic_position);
CREATE INDEX idx_READ_MODEL_CAPTURE_RECORDS_key
    ON READ_MODEL_CAPTURE_RECORDS
       (topic, read_model_key, topic_position);
CREATE INDEX idx_CONSUMER_UNDELIVERED_MESSAGES_failed
    ON CONSUMER_UNDELIVERED_MESSAGES (consumer_id, source_name)
 WHERE failure_reason IS NOT NULL;
CREATE INDEX idx_CONSUMER_SKIPPED_MESSAGES_position
    ON CONSUMER_SKIPPED_MESSAGES
       (consumer_id, source_name, message_position);
CREATE INDEX idx_PARTITION_OWNERSHIP_instance_id
    ON PARTITION_OWNERSHIP (instance_id);
CREATE INDEX idx_PARTITION_MEMBERS_instance_id
    ON PARTITION_MEMBERS (instance_id);
CREATE INDEX idx_SAGA_INSTANCES_completed_at
    ON SAGA_INSTANCES (completed_at)
 WHERE completed_at IS NOT NULL;
CREATE INDEX idx_SAGA_DEADLINES_due_at
    ON SAGA_DEADLINES (due_at);
CREATE INDEX idx_SAGA_DEADLINES_next
    ON SAGA_DEADLINES (saga_type, next_retry_at, id, partition_no);
CREATE INDEX idx_SAGA_STEPS_saga
    ON SAGA_STEPS (saga_type, saga_id, step_no, round);
CREATE INDEX idx_SAGA_STEPS_alarm
    ON SAGA_STEPS (saga_type, state)
 WHERE state IN ('OVERDUE', 'STUCK');
CREATE INDEX idx_COMMAND_RESULTS_created_at
    ON COMMAND_RESULTS (created_at);
CREATE INDEX idx_OUTBOX_claim
    ON OUTBOX (outbox_route, status, hlc, created_at, id);
CREATE INDEX idx_SCRIPT_VERSIONS_host_name
    ON SCRIPT_VERSIONS (host_name, loaded_at);
CREATE INDEX idx_MOONTIDE_INBOX_age
    ON MOONTIDE_INBOX (received_at);
CREATE INDEX idx_MOONTIDE_INBOX_LETTERS_age
    ON MOONTIDE_INBOX_LETTERS (arrival);
CREATE INDEX idx_MOONTIDE_JOBS_due
    ON MOONTIDE_JOBS (listener, status, due_at, id);
CREATE INDEX idx_MOONTIDE_JOBS_event
    ON MOONTIDE_JOBS (event_id);
CREATE INDEX idx_MOONTIDE_JOBS_key
    ON MOONTIDE_JOBS (ordering_key, listener, status, created_at, id)
    WHERE ordering_key IS NOT NULL AND status <> 'done';
CREATE INDEX idx_MOONTIDE_OUTBOX_DELAYS_due
    ON MOONTIDE_OUTBOX_DELAYS (due_at, id);
CREATE INDEX idx_MOONTIDE_OUTBOX_DELAYS_route
    ON MOONTIDE_OUTBOX_DELAYS (outbox_route);
CREATE INDEX idx_MOONTIDE_JOB_REQUESTS_next
    ON MOONTIDE_JOB_REQUESTS (status, arrival);
CREATE INDEX idx_MOONTIDE_JOB_REQUESTS_type
    ON MOONTIDE_JOB_REQUESTS (status, event_type, arrival);
CREATE INDEX idx_MOONTIDE_SAGA_ASSOCIATIONS_instance
    ON MOONTIDE_SAGA_ASSOCIATIONS (instance_id);
CREATE INDEX idx_MOONTIDE_EVENT_TAGS_pos
    ON MOONTIDE_EVENT_TAGS (global_position);
CREATE INDEX idx_MOONTIDE_COMMAND_DIGESTS_at
    ON MOONTIDE_COMMAND_DIGESTS (created_at);
CREATE INDEX idx_MOONTIDE_CLOSED_STREAMS_archive
    ON MOONTIDE_CLOSED_STREAMS (archive_id, aggregate_type);
COMMIT;
