PRAGMA journal_mode = WAL;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE MOONTIDE_SCHEMA (
    id           INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    version      INTEGER NOT NULL,
    installed_at TEXT    NOT NULL,
    upgraded_at  TEXT
) STRICT;
INSERT INTO MOONTIDE_SCHEMA VALUES(1,1,'2027-01-01T02:45:25.471438Z',NULL);
CREATE TABLE PARTITION_METADATA (
    id         INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    partitions INTEGER NOT NULL CHECK (partitions > 0)
) STRICT;
INSERT INTO PARTITION_METADATA VALUES(1,2);
CREATE TABLE EVENT_STORE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_STORE_GLOBAL_POSITION VALUES(1,13);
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
INSERT INTO EVENT_STORE VALUES('016f60fa-18d8-7165-b1d4-26a0e42ac7ff','O-0','order',0,'order.Placed',0,'{"euros":0,"order":"O-0"}',NULL,'2020-01-01T12:00:00.728523Z',1,1);
INSERT INTO EVENT_STORE VALUES('016f60fa-18d8-7165-b22d-ef82896c105e','O-1','order',0,'order.Placed',0,'{"euros":1,"order":"O-1"}',NULL,'2020-01-01T12:00:00.728523Z',0,2);
INSERT INTO EVENT_STORE VALUES('016f60fa-18d8-7165-b3a8-ca0d846bdc0d','O-2','order',0,'order.Placed',0,'{"euros":2,"order":"O-2"}',NULL,'2020-01-01T12:00:00.728523Z',1,3);
INSERT INTO EVENT_STORE VALUES('016f60fa-1915-7533-a854-e9eb322367e8','O-0','order',1,'order.Closed',0,'{"euros":0,"order":"O-0"}',NULL,'2020-01-01T12:00:00.789636Z',1,4);
INSERT INTO EVENT_STORE VALUES('016f60fa-1915-7533-a968-6157b4dcb8e9','O-2','order',1,'order.Closed',0,'{"euros":2,"order":"O-2"}',NULL,'2020-01-01T12:00:00.789636Z',1,5);
INSERT INTO EVENT_STORE VALUES('016f60fa-1b02-77d5-a73b-19deb28606f5','O-2','order',2,'order.Placed',0,'{"euros":2,"order":"O-2"}',NULL,'2020-01-01T12:00:01.282856Z',1,6);
INSERT INTO EVENT_STORE VALUES('016f60fa-1b02-77d5-a858-9ec6d537c418','O-3','order',0,'order.Placed',0,'{"euros":3,"order":"O-3"}',NULL,'2020-01-01T12:00:01.282856Z',0,7);
INSERT INTO EVENT_STORE VALUES('016f60fa-1b9c-7250-b185-2228bed12a84','C-1','customer',0,'customer.Joined',0,'{"customer":"C-1","email":"ada@example.com"}',NULL,'2020-01-01T12:00:01.436629Z',0,8);
INSERT INTO EVENT_STORE VALUES('016f60fa-1b9c-7250-b236-c7e8fa90b137','C-2','customer',0,'customer.Joined',0,'{"customer":"C-2","email":null}',NULL,'2020-01-01T12:00:01.436629Z',1,9);
INSERT INTO EVENT_STORE VALUES('016f60fa-1bd1-73f9-91c1-3d4b6d704d22','K-1','card',0,'card.Used',0,'{"cents":110}','{"causation_id":"016f60fa-1bd1-73f9-9045-0412701e1e0e","correlation_id":"016f60fa-1bd1-73f9-9045-0412701e1e0e"}','2020-01-01T12:00:01.489854Z',0,10);
INSERT INTO EVENT_STORE VALUES('016f60fa-1c01-70fa-bfae-3df2ff22f3ba','K-1','card',1,'card.Used',0,'{"before":2,"cents":120}','{"causation_id":"016f60fa-1c01-70fa-bea1-bfbb254c8b48","correlation_id":"016f60fa-1c01-70fa-bea1-bfbb254c8b48"}','2020-01-01T12:00:01.537503Z',0,11);
INSERT INTO EVENT_STORE VALUES('016f60fa-1cb6-75eb-8a66-eb52cc5a6384','C-2','moontide.subject',0,'subject.Forgotten',0,'{"subject":"C-2","tag":"customer","customer":"C-2"}',NULL,'2020-01-01T12:00:01.718824Z',1,12);
INSERT INTO EVENT_STORE VALUES('016f60fa-1d23-75a6-b0a8-b03af5f1b59f','K-1','card',2,'card.Used',0,'{"before":4,"cents":130}','{"causation_id":"016f60fa-1d23-75a6-af1b-9890c9f3d8b1","correlation_id":"016f60fa-1d23-75a6-af1b-9890c9f3d8b1"}','2020-01-01T12:00:01.827720Z',0,13);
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
INSERT INTO AGGREGATE_SNAPSHOTS VALUES('e9415140-1d23-85a6-916d-5f06c2584a5f','K-1','card',1,1,'{"points":4}','2020-01-01T12:00:01.827720Z');
CREATE TABLE EVENT_CAPTURE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_CAPTURE_GLOBAL_POSITION VALUES(1,2);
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
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2cf23-4905-74e8-a1e1-511e9c42c03c',1,0,'order.Filed',0,'{"value":"O-0"}','{"causation_id":"016f60fa-1915-7533-a854-e9eb322367e8","correlation_id":"016f60fa-1915-7533-a854-e9eb322367e8"}','2020-01-01T12:00:00.919080Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2cf23-4905-74e8-a260-da11c8ec0636',2,1,'order.Filed',0,'{"value":"O-2"}','{"causation_id":"016f60fa-1915-7533-a968-6157b4dcb8e9","correlation_id":"016f60fa-1915-7533-a968-6157b4dcb8e9"}','2020-01-01T12:00:00.919080Z',NULL);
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
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-capture',2,NULL,NULL,0,NULL,NULL);
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-store',12,NULL,NULL,0,NULL,NULL);
CREATE TABLE READ_MODEL_CAPTURE_POSITIONS (
    topic TEXT    NOT NULL PRIMARY KEY CHECK (length(topic) <= 255),
    val   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO READ_MODEL_CAPTURE_POSITIONS VALUES('cards',1);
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
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2cf23-4bcb-757a-a380-14bbcaca331e','cards',1,0,'K-1','cards',0,'{"at":"2020-01-01T12:00:01.537503Z","cents":120}','{"causation_id":"016f60fa-1c01-70fa-bea1-bfbb254c8b48","correlation_id":"016f60fa-1c01-70fa-bea1-bfbb254c8b48"}',1,0,'2020-01-01T12:00:01.617208Z');
CREATE TABLE TOPIC_COMPACTION (
    topic_name        TEXT    NOT NULL PRIMARY KEY
        CHECK (length(topic_name) <= 255),
    compacted_through INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO TOPIC_COMPACTION VALUES('read-model:cards',0);
INSERT INTO TOPIC_COMPACTION VALUES('reader:01a2cf23-47aa-760d-96c9-43cfd77b6337',0);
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
INSERT INTO CONSUMERS VALUES('01a2cf23-47aa-760d-946d-43d61da57f55','projection','cards',NULL,NULL,NULL,'HJ-2EvlYH3lrQIFk9zI13F52,RkZ_hHpburSH3H2JsAQfv1G9,Zj6irwTBC7Kx6ormvosBndIC,1.TgU1G2OsDE7c6mCOS7BJPkJN','2020-01-01T12:00:00.546877Z');
INSERT INTO CONSUMERS VALUES('01a2cf23-47aa-760d-95d9-dcabca869f6c','projection','bands',NULL,NULL,NULL,'HJ-2EvlYH3lrQIFk9zI13F52,ZD2G9-Vkd60PkZKZSp1W0nU2,La_aaQ7E5wS9qs19gjLNcVNO,1.TgU1G2OsDE7c6mCOS7BJPkJN','2020-01-01T12:00:00.548453Z');
INSERT INTO CONSUMERS VALUES('01a2cf23-47aa-760d-96c9-43cfd77b6337','projection','days',NULL,NULL,NULL,'Z9iFIW_Mj02uRmpi3drhYZYv.r,S-qVBNi15HM56Zh9lMb1LMiJ,68HKcG_oFB-izVEjMqQ0kGC0,1.TgU1G2OsDE7c6mCOS7BJPkJN','2020-01-01T12:00:00.558759Z');
INSERT INTO CONSUMERS VALUES('01a2cf23-47aa-760d-97d5-2c56cc281888','listener','reception',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.562822Z');
INSERT INTO CONSUMERS VALUES('01a2cf23-47aa-760d-9897-6a58bc9b6bb4','listener','letters',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.574741Z');
INSERT INTO CONSUMERS VALUES('01a2cf23-47aa-760d-99a9-d7917b538c51','listener','office',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.586692Z');
INSERT INTO CONSUMERS VALUES('01a2cf23-47aa-760d-9ae6-dbbbb228dcc5','saga','invoice',NULL,NULL,0,'SAGA_INSTANCES (its states have revisions, which need Moontide 0.5.0)','2020-01-01T12:00:00.595778Z');
INSERT INTO CONSUMERS VALUES('01a2cf23-47aa-760d-9bfc-8d76e3e7d4ba','saga','purchase',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.609266Z');
INSERT INTO CONSUMERS VALUES('016f60fa-1a56-7421-8745-e2fbd08d2730','listener','files',NULL,NULL,NULL,NULL,'2020-01-01T12:00:01.136311Z');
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
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60fa-1a56-7421-8745-e2fbd08d2730','event-store',0,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60fa-1a56-7421-8745-e2fbd08d2730','event-store',1,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-946d-43d61da57f55','event-store',0,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-946d-43d61da57f55','event-store',1,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-95d9-dcabca869f6c','event-store',0,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-95d9-dcabca869f6c','event-store',1,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-96c9-43cfd77b6337','read-model:cards',0,1,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-96c9-43cfd77b6337','read-model:cards',1,1,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-97d5-2c56cc281888','event-store',0,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-97d5-2c56cc281888','event-store',1,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-9897-6a58bc9b6bb4','event-store',0,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-9897-6a58bc9b6bb4','event-store',1,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-99a9-d7917b538c51','event-store',0,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-99a9-d7917b538c51','event-store',1,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-9ae6-dbbbb228dcc5','event-store',0,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-9ae6-dbbbb228dcc5','event-store',1,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-9bfc-8d76e3e7d4ba','event-store',0,12,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2cf23-47aa-760d-9bfc-8d76e3e7d4ba','event-store',1,12,NULL,NULL,NULL);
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
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','files',0,NULL,5);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','files',1,NULL,5);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','letters',0,NULL,5);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','letters',1,NULL,5);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','office',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','office',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reception',0,NULL,6);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reception',1,NULL,6);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','bands',0,NULL,6);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','bands',1,NULL,6);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','cards',0,NULL,6);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','cards',1,NULL,6);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','days',0,NULL,6);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','days',1,NULL,6);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','invoice',0,NULL,7);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','invoice',1,NULL,7);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','purchase',0,NULL,6);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','purchase',1,NULL,6);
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
INSERT INTO READ_MODEL_EPOCHS VALUES('@former:HB7dNgKqtX0RUfcXVwVlqTqM','letters',-1);
INSERT INTO READ_MODEL_EPOCHS VALUES('bands','band-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('cards','K-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('days','2020-01-01',0);
CREATE TABLE SAGA_INSTANCES (
    id           TEXT    NOT NULL PRIMARY KEY,
    saga_type    TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id      TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    state_json   TEXT    NOT NULL,
    version      INTEGER NOT NULL,
    completed_at TEXT,
    CONSTRAINT uq_SAGA_INSTANCES UNIQUE (saga_type, saga_id)
) STRICT;
INSERT INTO SAGA_INSTANCES VALUES('01a2cf23-4905-74e8-a6f3-0bca11bab4b3','invoice','O-0','{"euros":0}',2806599955290698931,'2020-01-01T12:00:00.923168Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2cf23-4905-74e8-a711-6b72ca8e038a','invoice','O-1','{"euros":1}',2815149382852019082,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2cf23-4905-74e8-a903-4fee089b0cef','purchase','O-0','{}',2955293664250367215,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2cf23-4905-74e8-abc6-ec14c76209f3','purchase','O-1','{}',3154468163008203251,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2cf23-4905-74e8-ad6a-ea4d25b00d96','purchase','O-2','{}',3272685696303762838,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2cf23-4bcb-757a-af96-3cd0388a9ded','invoice','O-2','{"cents":200}',3428995031288684013,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2cf23-4bcb-757a-b077-e4d8d099ea90','invoice','O-3','{"cents":300}',3492511655912925840,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2cf23-4bcb-757a-b1ed-54d5cc28ea3e','purchase','O-3','{}',3597624954568895038,NULL);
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
INSERT INTO SAGA_DEADLINES VALUES('01a2cf23-4905-74e8-aa49-f41d6ff08fa0','purchase','O-0','moontide:step','01a2cf23-4905-74e8-a903-4fee089b0cef','2020-01-02T12:00:00.927410Z','{"step":"ship","round":1,"state":"SENT"}','{"correlation_id":"016f60fa-18d8-7165-b1d4-26a0e42ac7ff","causation_id":"016f60fa-18d8-7165-b1d4-26a0e42ac7ff","saga_id":"O-0","saga_type":"purchase"}',1,'PENDING',0,'2020-01-02T12:00:00.927410Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2cf23-4905-74e8-aca1-d8dd0bf8bc91','purchase','O-1','moontide:step','01a2cf23-4905-74e8-abc6-ec14c76209f3','2020-01-02T12:00:00.927442Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60fa-18d8-7165-b22d-ef82896c105e","causation_id":"016f60fa-18d8-7165-b22d-ef82896c105e","saga_id":"O-1","saga_type":"purchase"}',0,'PENDING',0,'2020-01-02T12:00:00.927442Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2cf23-4905-74e8-ae80-3cf8624529bf','purchase','O-2','moontide:step','01a2cf23-4905-74e8-ad6a-ea4d25b00d96','2020-01-02T12:00:00.927475Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60fa-18d8-7165-b3a8-ca0d846bdc0d","causation_id":"016f60fa-18d8-7165-b3a8-ca0d846bdc0d","saga_id":"O-2","saga_type":"purchase"}',1,'PENDING',0,'2020-01-02T12:00:00.927475Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2cf23-4bcb-757a-b2dd-d5992a1b6041','purchase','O-3','moontide:step','01a2cf23-4bcb-757a-b1ed-54d5cc28ea3e','2020-01-02T12:00:01.635039Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60fa-1b02-77d5-a858-9ec6d537c418","causation_id":"016f60fa-1b02-77d5-a858-9ec6d537c418","saga_id":"O-3","saga_type":"purchase"}',0,'PENDING',0,'2020-01-02T12:00:01.635039Z',NULL);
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
INSERT INTO SAGA_STEPS VALUES('01a2cf23-4905-74e8-af37-0b5fddb9bed8','01a2cf23-4905-74e8-a903-4fee089b0cef','purchase','O-0',1,'pay',1,'SKIPPED','13011620-864d-5a2d-846b-d18c08a9958f',NULL,0,0,NULL,NULL,NULL,'2020-01-01T12:00:00.927323Z','2020-01-01T12:00:00.927323Z',NULL,NULL,'2020-01-01T12:00:00.927477Z');
INSERT INTO SAGA_STEPS VALUES('01a2cf23-4905-74e8-b0cc-d6798db4fad2','01a2cf23-4905-74e8-a903-4fee089b0cef','purchase','O-0',2,'ship',1,'SENT','30bb33de-3af0-53ff-9612-7e4de73519e1',NULL,1,0,'{"order":"O-0"}','2020-01-02T12:00:00.927410Z',NULL,'2020-01-01T12:00:00.927323Z',NULL,NULL,NULL,'2020-01-01T12:00:00.927477Z');
INSERT INTO SAGA_STEPS VALUES('01a2cf23-4905-74e8-b18d-73c3b092ecd6','01a2cf23-4905-74e8-abc6-ec14c76209f3','purchase','O-1',1,'pay',1,'SENT','fc974904-e028-5dbd-a98c-8c5915f0cf4d',NULL,1,0,'{"order":"O-1"}','2020-01-02T12:00:00.927442Z',NULL,'2020-01-01T12:00:00.927422Z',NULL,NULL,NULL,'2020-01-01T12:00:00.927477Z');
INSERT INTO SAGA_STEPS VALUES('01a2cf23-4905-74e8-b207-f8cc9021462f','01a2cf23-4905-74e8-ad6a-ea4d25b00d96','purchase','O-2',1,'pay',1,'SENT','6d696295-455e-5483-a87b-456c4fb95738',NULL,1,0,'{"order":"O-2"}','2020-01-02T12:00:00.927475Z',NULL,'2020-01-01T12:00:00.927448Z',NULL,NULL,NULL,'2020-01-01T12:00:00.927477Z');
INSERT INTO SAGA_STEPS VALUES('01a2cf23-4bcb-757a-b3f6-e7b4aca3bd6a','01a2cf23-4bcb-757a-b1ed-54d5cc28ea3e','purchase','O-3',1,'pay',1,'SENT','474c9a6c-06c5-5696-8fa4-384cd6496773',NULL,1,0,'{"order":"O-3"}','2020-01-02T12:00:01.635039Z',NULL,'2020-01-01T12:00:01.634960Z',NULL,NULL,NULL,'2020-01-01T12:00:01.635047Z');
CREATE TABLE COMMAND_RESULTS (
    id             TEXT NOT NULL PRIMARY KEY,
    aggregate_type TEXT NOT NULL CHECK (length(aggregate_type) <= 255),
    aggregate_id   TEXT NOT NULL CHECK (length(aggregate_id) <= 255),
    name           TEXT NOT NULL CHECK (length(name) <= 255),
    outcome        TEXT NOT NULL,
    created_at     TEXT NOT NULL
) STRICT;
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1bd1-73f9-9045-0412701e1e0e','card','K-1','use','{"version":0,"events":{"0":{"aggregate_type":"card","aggregate_id":"K-1","sequence":0}}}','2020-01-01T12:00:01.492187Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1c01-70fa-bea1-bfbb254c8b48','card','K-1','use','{"version":1,"events":{"0":{"aggregate_type":"card","aggregate_id":"K-1","sequence":1}}}','2020-01-01T12:00:01.541493Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1d23-75a6-af1b-9890c9f3d8b1','card','K-1','use','{"version":2,"events":{"0":{"aggregate_type":"card","aggregate_id":"K-1","sequence":2}}}','2020-01-01T12:00:01.829007Z');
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
INSERT INTO OUTBOX VALUES('01a2cf23-4905-74e8-9bdd-705ca748c57f','partner','f3dbdb2b-1034-5e43-9fe3-2ec0dd226e32','mail.Send',NULL,NULL,'016f60fa-18d8-7165-b1d4-26a0e42ac7ff','016f60fa-18d8-7165-b1d4-26a0e42ac7ff','2020-01-01T12:00:00.916891Z','{"euros":0,"order":"O-0"}','pending','2020-01-01T12:00:00.916954Z',NULL,NULL,NULL,0,'2020-01-01T12:00:00.916954Z','O-0',NULL,NULL,NULL,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2cf23-4905-74e8-9c2c-7edfdfd3246e','partner','b0134bc3-9560-5c25-8336-24394c9e9bc9','mail.Send',NULL,NULL,'016f60fa-18d8-7165-b22d-ef82896c105e','016f60fa-18d8-7165-b22d-ef82896c105e','2020-01-01T12:00:00.916930Z','{"euros":1,"order":"O-1"}','pending','2020-01-01T12:00:00.916954Z',NULL,NULL,NULL,0,'2020-01-01T12:00:00.916954Z','O-1',NULL,NULL,NULL,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2cf23-4905-74e8-9dba-20538c6a52db','partner','0cfbdb32-52d4-5771-867d-0210ff62e9f5','mail.Send',NULL,NULL,'016f60fa-18d8-7165-b3a8-ca0d846bdc0d','016f60fa-18d8-7165-b3a8-ca0d846bdc0d','2020-01-01T12:00:00.916948Z','{"euros":2,"order":"O-2"}','pending','2020-01-01T12:00:00.916954Z',NULL,NULL,NULL,0,'2020-01-01T12:00:00.916954Z','O-2',NULL,NULL,NULL,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2cf23-4905-74e8-b31a-26188e26388c','partner','30bb33de-3af0-53ff-9612-7e4de73519e1','parcel.Send',NULL,NULL,'016f60fa-18d8-7165-b1d4-26a0e42ac7ff','016f60fa-18d8-7165-b1d4-26a0e42ac7ff','2020-01-01T12:00:00.927399Z','{"order":"O-0"}','pending','2020-01-01T12:00:00.927812Z',NULL,NULL,NULL,0,'2020-01-01T12:00:00.927812Z','O-0',NULL,NULL,NULL,NULL,'{"saga_id":"O-0","saga_type":"purchase","step":"ship","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2cf23-4905-74e8-b419-0b2b5005bc29','partner','fc974904-e028-5dbd-a98c-8c5915f0cf4d','payment.Take',NULL,NULL,'016f60fa-18d8-7165-b22d-ef82896c105e','016f60fa-18d8-7165-b22d-ef82896c105e','2020-01-01T12:00:00.927440Z','{"order":"O-1"}','pending','2020-01-01T12:00:00.927812Z',NULL,NULL,NULL,0,'2020-01-01T12:00:00.927812Z','O-1',NULL,NULL,NULL,NULL,'{"saga_id":"O-1","saga_type":"purchase","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2cf23-4905-74e8-b57a-08598b184c31','partner','6d696295-455e-5483-a87b-456c4fb95738','payment.Take',NULL,NULL,'016f60fa-18d8-7165-b3a8-ca0d846bdc0d','016f60fa-18d8-7165-b3a8-ca0d846bdc0d','2020-01-01T12:00:00.927471Z','{"order":"O-2"}','pending','2020-01-01T12:00:00.927812Z',NULL,NULL,NULL,0,'2020-01-01T12:00:00.927812Z','O-2',NULL,NULL,NULL,NULL,'{"saga_id":"O-2","saga_type":"purchase","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2cf23-4bcb-757a-a9d0-b06b66b580fc','partner','1d9f4ddd-f6d8-5daa-bb62-c1f9d28dc5d8','mail.Send',NULL,NULL,'016f60fa-1b02-77d5-a73b-19deb28606f5','016f60fa-1b02-77d5-a73b-19deb28606f5','2020-01-01T12:00:01.625333Z','{"euros":2,"order":"O-2"}','pending','2020-01-01T12:00:01.625358Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.625358Z','O-2',NULL,NULL,NULL,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2cf23-4bcb-757a-aac7-8c7f55fd6cdb','partner','e896a2a6-361f-564c-95c9-a90850cf3c44','mail.Send',NULL,NULL,'016f60fa-1b02-77d5-a858-9ec6d537c418','016f60fa-1b02-77d5-a858-9ec6d537c418','2020-01-01T12:00:01.625354Z','{"euros":3,"order":"O-3"}','pending','2020-01-01T12:00:01.625358Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.625358Z','O-3',NULL,NULL,NULL,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2cf23-4bcb-757a-b4d2-f321c0ad5c14','partner','474c9a6c-06c5-5696-8fa4-384cd6496773','payment.Take',NULL,NULL,'016f60fa-1b02-77d5-a858-9ec6d537c418','016f60fa-1b02-77d5-a858-9ec6d537c418','2020-01-01T12:00:01.635029Z','{"order":"O-3"}','pending','2020-01-01T12:00:01.635264Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.635264Z','O-3',NULL,NULL,NULL,NULL,'{"saga_id":"O-3","saga_type":"purchase","step":"pay","kind":"command","round":1}');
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
INSERT INTO SCRIPT_VERSIONS VALUES('016f60fa-1a56-7421-8745-e2fbd08d2730','016f60fa-1a56-7421-8745-e2fbd08d2730','','RkZ_hfoLHg6gEUwRKFqHMWXh','OWNER','2027-01-01T02:45:26.136000Z',NULL,'files',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('016f60fa-1a8e-7561-bb58-0358bbb4e1b5','01a2cf23-4a0a-7211-8cb1-41ce2310b1c3','old-host','0pIF7BVnEh5SAIrVU4ZcYglm','LIVE','2027-01-01T02:45:26.166166Z',NULL,'handlers/cards.lua added, handlers/customers.lua added, handlers/lib/rates.lua added, handlers/orders.lua added, handlers/payments.lua added; projection ''cards'' added, projection ''bands'' added, projection ''days'' added, listener ''reception'' added, listener ''letters'' added, listener ''office'' added, listener ''files'' added, saga ''invoice'' added, saga ''purchase'' added',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2cf23-47aa-760d-946d-43d61da57f55','01a2cf23-47aa-760d-946d-43d61da57f55','','RkZ_hahMkiYFnoUyJhc0ttIC','OWNER','2027-01-01T02:45:25.547000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2cf23-47aa-760d-95d9-dcabca869f6c','01a2cf23-47aa-760d-95d9-dcabca869f6c','','ZD2G9WkoB-WKnoUyJhc0ttIC','OWNER','2027-01-01T02:45:25.548000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2cf23-47aa-760d-96c9-43cfd77b6337','01a2cf23-47aa-760d-96c9-43cfd77b6337','','S-qVBMKhtiSSnoUyJhc0ttIC','OWNER','2027-01-01T02:45:25.558000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2cf23-47aa-760d-97d5-2c56cc281888','01a2cf23-47aa-760d-97d5-2c56cc281888','','RkZ_hLK1BISYhPqpkcrBxtS7','OWNER','2027-01-01T02:45:25.562000Z',NULL,'reception',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2cf23-47aa-760d-9897-6a58bc9b6bb4','01a2cf23-47aa-760d-9897-6a58bc9b6bb4','','RkZ_h9ZSAColEUwRKFqHMWXh','OWNER','2027-01-01T02:45:26.135000Z',NULL,'mails',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2cf23-47aa-760d-99a9-d7917b538c51','01a2cf23-47aa-760d-99a9-d7917b538c51','','RkZ_h9ZSAColEUwRKFqHMWXh','OWNER','2027-01-01T02:45:26.136000Z',NULL,'office',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2cf23-47aa-760d-9ae6-dbbbb228dcc5','01a2cf23-47aa-760d-9ae6-dbbbb228dcc5','','C8SjIJc3cmxHEUwRKFqHMWXh','OWNER','2027-01-01T02:45:26.136000Z',NULL,'invoice',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2cf23-47aa-760d-9bfc-8d76e3e7d4ba','01a2cf23-47aa-760d-9bfc-8d76e3e7d4ba','','C8SjIgjkSCm-wAAR9RdIPQvt','OWNER','2027-01-01T02:45:25.609000Z',NULL,'purchase',NULL);
CREATE TABLE READ_MODEL_TOPICS (
    topic           TEXT NOT NULL PRIMARY KEY CHECK (length(topic) <= 255),
    switched_on_at  TEXT NOT NULL,
    filled_through  TEXT CHECK (length(filled_through) <= 255),
    filled_at       TEXT,
    switched_off_at TEXT
) STRICT, WITHOUT ROWID;
INSERT INTO READ_MODEL_TOPICS VALUES('cards','2020-01-01T12:00:00.554644Z',NULL,'2020-01-01T12:00:00.639030Z',NULL);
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
INSERT INTO MOONTIDE_JOBS VALUES('01a2cf23-4905-74e8-a310-4553ad007b22','fees','fee.Due','01a2cf23-4905-74e8-9e0e-4001c529b927',118,NULL,'2020-01-01T12:00:00.920756Z','failed','2020-01-01T12:00:00.934791Z',1,NULL,'error: handlers/payments.lua:10: unpaid c85a2aae-16e6-59c6-87c5-fa84a4b5f32d','2020-01-01T12:00:00.929261Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2cf23-4905-74e8-a45e-b23da86d5add','fees','fee.Due','01a2cf23-4905-74e8-9f4c-98a9fb1576aa',118,NULL,'2020-01-01T12:00:00.920756Z','failed','2020-01-01T12:00:00.944106Z',1,NULL,'error: handlers/payments.lua:10: unpaid d9de85c3-6572-5c67-aa7f-fb489d90d3c9','2020-01-01T12:00:00.942701Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2cf23-4905-74e8-a5b4-2e698ff612f0','fees','fee.Due','01a2cf23-4905-74e8-a092-df12791ce823',118,NULL,'2020-01-01T12:00:00.920756Z','failed','2020-01-01T12:00:00.949189Z',1,NULL,'error: handlers/payments.lua:10: unpaid 08a405bf-246c-5bf0-a448-fb7fdd154494','2020-01-01T12:00:00.947738Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1b51-7360-8c1a-980a83df9f1a','fees','fee.Due','00000000-0000-4000-8000-0000000000c1',7,NULL,'2020-01-01T12:00:01.361369Z','failed','2020-01-01T12:00:01.639939Z',1,NULL,'error: handlers/payments.lua:10: unpaid 31d6ba9b-9cdb-5418-a3c6-f4d679b7473b','2020-01-01T12:00:01.638789Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2cf23-4bcb-757a-a706-eb4ea36f91c7','welcome','welcome.Due','01a2cf23-4bcb-757a-a55a-db6c78d37cfc',142,'C-1','2020-01-01T14:00:01.624140Z','scheduled','2020-01-01T14:00:01.624140Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2cf23-4bcb-757a-a82d-da5f6d80c157','welcome','welcome.Due','01a2cf23-4bcb-757a-a64a-8f80ca3eecfb',144,'C-2','2020-01-01T14:00:01.624140Z','scheduled','2020-01-01T14:00:01.624140Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2cf23-4bcb-757a-ad54-1bd1176e6c7b','fees','fee.Due','01a2cf23-4bcb-757a-aba4-8cd948f7f7b2',118,NULL,'2020-01-01T12:00:01.628078Z','failed','2020-01-01T12:00:01.667210Z',1,NULL,'error: handlers/payments.lua:10: unpaid 93171731-fa6a-5d0a-8b60-c2876f3a839d','2020-01-01T12:00:01.666035Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2cf23-4bcb-757a-ae5a-da090062660b','fees','fee.Due','01a2cf23-4bcb-757a-acac-adf39bed9c48',118,NULL,'2020-01-01T12:00:01.628078Z','failed','2020-01-01T12:00:01.668324Z',1,NULL,'error: handlers/payments.lua:10: unpaid 51dad163-f184-58f1-b80d-0cee8da2f560','2020-01-01T12:00:01.667847Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2cf23-4bcb-757a-b61a-980a839461a6','fees','fee.Due','308ba4ef-05bb-49f7-a3a8-398e4113a03e',7,NULL,'2020-01-01T12:00:01.388000Z','failed','2020-01-01T12:00:01.664376Z',1,NULL,'error: handlers/payments.lua:10: unpaid 991302b8-b3e9-5463-92bf-10f04db01a10','2020-01-01T12:00:01.662929Z',NULL);
CREATE TABLE MOONTIDE_JOB_LISTENERS (
    listener  TEXT NOT NULL PRIMARY KEY,
    rate_at   TEXT,
    paused_at TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('welcome',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('fees',NULL,NULL);
CREATE TABLE MOONTIDE_TYPED_TYPES (
    event_type TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('fee.Due','MeJ5zJlkYFm0xMXyb2aYzHm8');
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('welcome.Due','1-7htnMaXLzYfPui9wbwqhPl');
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
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('01a2cf23-4905-74e8-a310-4553ad007b22',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T12:00:00.934891Z","error":"error: handlers/payments.lua:10: unpaid c85a2aae-16e6-59c6-87c5-fa84a4b5f32d"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('01a2cf23-4905-74e8-a45e-b23da86d5add',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T12:00:00.944162Z","error":"error: handlers/payments.lua:10: unpaid d9de85c3-6572-5c67-aa7f-fb489d90d3c9"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('01a2cf23-4905-74e8-a5b4-2e698ff612f0',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T12:00:00.949229Z","error":"error: handlers/payments.lua:10: unpaid 08a405bf-246c-5bf0-a448-fb7fdd154494"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60fa-1b51-7360-8c1a-980a83df9f1a',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T12:00:01.640010Z","error":"error: handlers/payments.lua:10: unpaid 31d6ba9b-9cdb-5418-a3c6-f4d679b7473b"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('01a2cf23-4bcb-757a-b61a-980a839461a6',-1,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T12:00:01.664419Z","error":"error: handlers/payments.lua:10: unpaid 991302b8-b3e9-5463-92bf-10f04db01a10"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('01a2cf23-4bcb-757a-ad54-1bd1176e6c7b',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T12:00:01.667251Z","error":"error: handlers/payments.lua:10: unpaid 93171731-fa6a-5d0a-8b60-c2876f3a839d"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('01a2cf23-4bcb-757a-ae5a-da090062660b',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T12:00:01.668359Z","error":"error: handlers/payments.lua:10: unpaid 51dad163-f184-58f1-b80d-0cee8da2f560"}\n','\n',char(10)));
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
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('4a21987d97e06d7bc898a461a7f24143',8);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('fc66647d537fc1c045ba6aaf1b1ab4ff',9);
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
INSERT INTO MOONTIDE_TAG_RULES VALUES('','',0,'ee1ae01a3436347f4b6804378c3ab797','',0,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('customer.Joined','customer',0,'{"0":["customer"]}','?7b3f1af03c0630341af304f22ddffda',12,0);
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
INSERT INTO MOONTIDE_ERASURES VALUES('31bffc51-b75a-55d2-a859-faae67bf37be','customer','C-2','partial','2020-01-01T12:00:01.710613Z','2020-01-01T12:00:01.710613Z',replace('value 11 73f ae0bfe8cb74bb109 2\nvalue 5 a0d df2e4be31fda6c7a 1\nvalue 7 2fb 9b55499b9808f1af 1\nvalue 3 7e2 a37537d2d0d01103 1\nevents 01a2cf23-4bcb-757a-a64a-8f80ca3eecfb\n','\n',char(10)));
CREATE TABLE MOONTIDE_ERASED_EVENTS (
    event_id   TEXT NOT NULL PRIMARY KEY,
    erasure_id TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_ERASED_EVENTS VALUES('016f60fa-1b9c-7250-b236-c7e8fa90b137','31bffc51-b75a-55d2-a859-faae67bf37be');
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
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60fa-1b51-7360-8c1a-980a83df9f1a','',0,0,4766600043706893355,'handlers/payments.lua:10');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'01a2cf23-4905-74e8-a310-4553ad007b22','',0,0,4766600043706893355,'handlers/payments.lua:10');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'01a2cf23-4905-74e8-a45e-b23da86d5add','',0,0,4766600043706893355,'handlers/payments.lua:10');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'01a2cf23-4905-74e8-a5b4-2e698ff612f0','',0,0,4766600043706893355,'handlers/payments.lua:10');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'01a2cf23-4bcb-757a-ad54-1bd1176e6c7b','',0,0,4766600043706893355,'handlers/payments.lua:10');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'01a2cf23-4bcb-757a-ae5a-da090062660b','',0,0,4766600043706893355,'handlers/payments.lua:10');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'01a2cf23-4bcb-757a-b61a-980a839461a6','',0,0,4766600043706893355,'handlers/payments.lua:10');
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
INSERT INTO MOONTIDE_STATE VALUES('installation','','00000000','1577880000497760 shop');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','reception','listener','0 01a2cf23-47aa-760d-97d5-2c56cc281888');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2cf23-47aa-760d-97d5-2c56cc281888','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','mails','listener','0 01a2cf23-47aa-760d-9897-6a58bc9b6bb4');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2cf23-47aa-760d-9897-6a58bc9b6bb4','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','office','listener','0 01a2cf23-47aa-760d-99a9-d7917b538c51');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2cf23-47aa-760d-99a9-d7917b538c51','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','invoice','saga','0 01a2cf23-47aa-760d-9ae6-dbbbb228dcc5');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','purchase','saga','0 01a2cf23-47aa-760d-9bfc-8d76e3e7d4ba');
INSERT INTO MOONTIDE_STATE VALUES('release','XnbawMaCOWwQiSVtfJBc5H1X','','1');
INSERT INTO MOONTIDE_STATE VALUES('manifest','cards','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bands','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','days','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','release','1');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','invoice','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','purchase','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','card','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','welcome','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fees','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','cards','facts','["RkZ_hahMkiYFnoUyJhc0ttIC","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","Zj6irwTBC7Kx6ormvosBndIC","card.Used"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bands','facts','["ZD2G9WkoB-WKnoUyJhc0ttIC","2","true","cbf0016fec69a1265ce2baf3201b9e63","RWHO1OgQXwxyLTuk_dxIsxpQ","La_aaQ7E5wS9qs19gjLNcVNO","card.Used"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','days','facts','["S-qVBMKhtiSSnoUyJhc0ttIC","2","true","c4a40ed987327ac1fc50ebd6dde0815e","OKxGiZcsTuSNZWay4Zw311aN","68HKcG_oFB-izVEjMqQ0kGC0","read-model.Changed","read-model.Retracted","read-model.Deleted"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','facts','["RkZ_hLK1BISYhPqpkcrBxtS7","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","customer.Joined"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','facts','["RkZ_h9ZSAColDU6d3YeLyTsy","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','facts','["RkZ_h9ZSAColEUwRKFqHMWXh","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','invoice','facts','["C8SjIJc3cmxHEUwRKFqHMWXh","2","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','purchase','facts','["C8SjIgjkSCm-wAAR9RdIPQvt","2","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed","parcel.Refused","parcel.Sent","payment.Refunded","payment.Taken"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','cards','version','RkZ_hahMkiYFnoUyJhc0ttIC');
INSERT INTO MOONTIDE_STATE VALUES('manifest','cards','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','cards','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','cards','inputs','5706ec2991fed516e4c714c4d46c142b');
INSERT INTO MOONTIDE_STATE VALUES('manifest','cards','types HJ-2EvlYH3lrQIFk9zI13F52','["card.Used"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','cards','sources','["event-store"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bands','version','ZD2G9WkoB-WKnoUyJhc0ttIC');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bands','key','e30e1c61f3128d1be2e9f2012a6ff92b');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bands','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bands','inputs','b112a64d729ff333e01275c2419a0120');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bands','types HJ-2EvlYH3lrQIFk9zI13F52','["card.Used"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bands','sources','["event-store"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','days','version','S-qVBMKhtiSSnoUyJhc0ttIC');
INSERT INTO MOONTIDE_STATE VALUES('manifest','days','key','432c1f6a288ff474df33da09fdd3a477');
INSERT INTO MOONTIDE_STATE VALUES('manifest','days','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','days','inputs','0bd17f1f900a87ce30a12339d61ffcb1');
INSERT INTO MOONTIDE_STATE VALUES('manifest','days','types Z9iFIW_Mj02uRmpi3drhYZYv.r','["read-model.Changed","read-model.Retracted","read-model.Deleted"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','days','sources','["read-model:cards"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','version','RkZ_hLK1BISYhPqpkcrBxtS7');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','script','handlers/customers.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','version','RkZ_h9ZSAColDU6d3YeLyTsy');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','script','handlers/orders.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','version','RkZ_h9ZSAColEUwRKFqHMWXh');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','script','handlers/orders.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','invoice','version','C8SjIJc3cmxHEUwRKFqHMWXh');
INSERT INTO MOONTIDE_STATE VALUES('manifest','invoice','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','invoice','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','invoice','script','handlers/orders.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','invoice','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','invoice','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','invoice','replies','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','purchase','version','C8SjIgjkSCm-wAAR9RdIPQvt');
INSERT INTO MOONTIDE_STATE VALUES('manifest','purchase','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','purchase','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','purchase','script','handlers/payments.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','purchase','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','purchase','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','purchase','replies','["pay","payment.Taken","pay","payment.Refunded","ship","parcel.Sent","ship","parcel.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','subject.Forgotten','personal','["customer","customer.Joined","email"]');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','card','card.Used','');
INSERT INTO MOONTIDE_STATE VALUES('job-route','','','marks');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','welcome','XnbawMaCOWwQiSVtfJBc5H1X','20819');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','fees','XnbawMaCOWwQiSVtfJBc5H1X','20819');
INSERT INTO MOONTIDE_STATE VALUES('manifest','letters','facts','["RkZ_h9ZSAColEUwRKFqHMWXh","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','letters','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','letters','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','letters','script','handlers/orders.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','letters','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','letters','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','letters','version','RkZ_h9ZSAColEUwRKFqHMWXh');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','files','listener','0 016f60fa-1a56-7421-8745-e2fbd08d2730');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','016f60fa-1a56-7421-8745-e2fbd08d2730','','false');
INSERT INTO MOONTIDE_STATE VALUES('release','0pIF7BVnEh5SAIrVU4ZcYglm','','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','release','2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','facts','["RkZ_hfoLHg6gEUwRKFqHMWXh","2","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','version','RkZ_hfoLHg6gEUwRKFqHMWXh');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','script','handlers/orders.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','start','now');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2cf23-47aa-760d-99a9-d7917b538c51','order.Closed','["files","event-store","5"]');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','welcome','0pIF7BVnEh5SAIrVU4ZcYglm','20819');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','fees','0pIF7BVnEh5SAIrVU4ZcYglm','20819');
INSERT INTO MOONTIDE_STATE VALUES('job-route','fee.Due','fees',replace('0pIF7BVnEh5SAIrVU4ZcYglm\n','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','welcome.Due','welcome',replace('0pIF7BVnEh5SAIrVU4ZcYglm\n','\n',char(10)));
CREATE TABLE MOONTIDE_COMMAND_DIGESTS (
    id         TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL,
    created_at TEXT NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_CLOSED_STREAMS (
    global_position INTEGER NOT NULL PRIMARY KEY,
    aggregate_type  TEXT NOT NULL,
    aggregate_id    TEXT NOT NULL,
    closed_at       TEXT NOT NULL,
    archive_id      TEXT,
    CONSTRAINT uq_MOONTIDE_CLOSED_STREAMS_id UNIQUE (aggregate_type, aggregate_id)
) STRICT;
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
CREATE TABLE MOONTIDE_ARCHIVED_TYPES (
    archive_id     TEXT NOT NULL,
    aggregate_type TEXT NOT NULL,
    event_type     TEXT NOT NULL,
    events         INTEGER NOT NULL,
    deleted        INTEGER NOT NULL,
    tag_rules      TEXT NOT NULL,
    PRIMARY KEY (archive_id, aggregate_type, event_type)
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_ARCHIVED_EVENTS (
    event_id        TEXT NOT NULL PRIMARY KEY,
    global_position INTEGER NOT NULL,
    sequence_no     INTEGER NOT NULL,
    occurred_at     TEXT NOT NULL,
    digest          TEXT NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE MOONTIDE_SAGA_REVISIONS (
    instance_id TEXT    NOT NULL PRIMARY KEY,
    revision    INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2cf23-4bcb-757a-af96-3cd0388a9ded',1);
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2cf23-4bcb-757a-b077-e4d8d099ea90',1);
CREATE TABLE IF NOT EXISTS "typed_fee_due" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "n" INTEGER,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_fee_due VALUES('01a2cf23-4905-74e8-9e0e-4001c529b927','2020-01-01T12:00:00.920756Z',NULL,118,'{"causation_id":"016f60fa-18d8-7165-b1d4-26a0e42ac7ff","correlation_id":"016f60fa-18d8-7165-b1d4-26a0e42ac7ff"}','2020-01-01T12:00:00.918976Z',0,0);
INSERT INTO typed_fee_due VALUES('01a2cf23-4905-74e8-9f4c-98a9fb1576aa','2020-01-01T12:00:00.920757Z',NULL,118,'{"causation_id":"016f60fa-18d8-7165-b22d-ef82896c105e","correlation_id":"016f60fa-18d8-7165-b22d-ef82896c105e"}','2020-01-01T12:00:00.919030Z',0,1);
INSERT INTO typed_fee_due VALUES('01a2cf23-4905-74e8-a092-df12791ce823','2020-01-01T12:00:00.920758Z',NULL,118,'{"causation_id":"016f60fa-18d8-7165-b3a8-ca0d846bdc0d","correlation_id":"016f60fa-18d8-7165-b3a8-ca0d846bdc0d"}','2020-01-01T12:00:00.919045Z',0,2);
INSERT INTO typed_fee_due VALUES('00000000-0000-4000-8000-0000000000c1','2020-01-01T12:00:01.361369Z',NULL,7,NULL,'2020-01-01T12:00:01.361170Z',0,8);
INSERT INTO typed_fee_due VALUES('01a2cf23-4bcb-757a-aba4-8cd948f7f7b2','2020-01-01T12:00:01.628078Z',NULL,118,'{"causation_id":"016f60fa-1b02-77d5-a73b-19deb28606f5","correlation_id":"016f60fa-1b02-77d5-a73b-19deb28606f5"}','2020-01-01T12:00:01.628026Z',0,2);
INSERT INTO typed_fee_due VALUES('01a2cf23-4bcb-757a-acac-adf39bed9c48','2020-01-01T12:00:01.628079Z',NULL,118,'{"causation_id":"016f60fa-1b02-77d5-a858-9ec6d537c418","correlation_id":"016f60fa-1b02-77d5-a858-9ec6d537c418"}','2020-01-01T12:00:01.628054Z',0,3);
INSERT INTO typed_fee_due VALUES('308ba4ef-05bb-49f7-a3a8-398e4113a03e','2020-01-01T12:00:01.652427Z',NULL,7,NULL,'2020-01-01T12:00:01.387000Z',0,9);
CREATE TABLE IF NOT EXISTS "typed_welcome_due" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "recipient" TEXT,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_welcome_due VALUES('01a2cf23-4bcb-757a-a55a-db6c78d37cfc','2020-01-01T12:00:01.624140Z','C-1',142,'{"causation_id":"016f60fa-1b9c-7250-b185-2228bed12a84","correlation_id":"016f60fa-1b9c-7250-b185-2228bed12a84"}','2020-01-01T12:00:01.624030Z',0,'ada@example.com');
INSERT INTO typed_welcome_due VALUES('01a2cf23-4bcb-757a-a64a-8f80ca3eecfb','2020-01-01T12:00:01.624141Z','C-2',144,'{"causation_id":"016f60fa-1b9c-7250-b236-c7e8fa90b137","correlation_id":"016f60fa-1b9c-7250-b236-c7e8fa90b137"}','2020-01-01T12:00:01.624059Z',0,'grace@example.com');
CREATE TABLE IF NOT EXISTS "cards" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "cents" INTEGER,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO cards VALUES('K-1','01a2cf23-4bcb-757a-a380-14bbcaca331e','{"at":"2020-01-01T12:00:01.537503Z","cents":120}',120);
CREATE TABLE IF NOT EXISTS "bands" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO bands VALUES('band-1','01a2cf23-4bcb-757a-a49f-6184ad9ed654','{"n":2}');
CREATE TABLE IF NOT EXISTS "days" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO days VALUES('2020-01-01','01a2cf23-4bcb-757a-b7aa-036a621000bf','{"n":1}');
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
CREATE INDEX "idx_typed_fee_due_event_stored" ON "typed_fee_due" ("event_stored");
CREATE INDEX "idx_typed_welcome_due_event_stored" ON "typed_welcome_due" ("event_stored");
CREATE INDEX "idx_cards_cents" ON "cards" ("cents");
CREATE INDEX "idx_EVENT_CAPTURE_RECORDS_type" ON "EVENT_CAPTURE_RECORDS" ("event_type");
COMMIT;
