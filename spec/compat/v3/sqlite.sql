PRAGMA journal_mode = WAL;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE shop_events
    (seq BIGINT PRIMARY KEY, stream VARCHAR(20), kind VARCHAR(20), body VARCHAR(100));
INSERT INTO shop_events VALUES(1,'C-1','Sold','{"n":1}');
INSERT INTO shop_events VALUES(2,'C-1','Sold','no JSON');
INSERT INTO shop_events VALUES(3,'C-1','Sold','{"n":3}');
INSERT INTO shop_events VALUES(4,'C-1','Sold','{"n":4}');
CREATE TABLE MOONTIDE_SCHEMA (
    id           INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    version      INTEGER NOT NULL,
    installed_at TEXT    NOT NULL,
    upgraded_at  TEXT
) STRICT;
INSERT INTO MOONTIDE_SCHEMA VALUES(1,1,'2026-12-26T21:41:57.334688Z',NULL);
CREATE TABLE PARTITION_METADATA (
    id         INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    partitions INTEGER NOT NULL CHECK (partitions > 0)
) STRICT;
INSERT INTO PARTITION_METADATA VALUES(1,2);
CREATE TABLE EVENT_STORE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_STORE_GLOBAL_POSITION VALUES(1,16);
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
INSERT INTO EVENT_STORE VALUES('016f60fa-1826-70d0-a4b0-e1b292e57b0d','S-1','student',0,'student.Registered',0,'{"email":"ada@example.com","name":"Ada Lovelace","student":"S-1"}','{"causation_id":"016f60fa-1826-70d0-a3f7-8ab22014a004","correlation_id":"016f60fa-1826-70d0-a3f7-8ab22014a004"}','2020-01-01T12:00:00.550771Z',0,1);
INSERT INTO EVENT_STORE VALUES('00000000-0000-4000-8000-0000000000e1','S-2','student',0,'student.Registered',0,'{"student":"S-2","name":"(erased)","email":"a3caf3e7249fa6bb@erased.invalid"}',NULL,'2020-01-01T12:00:00.590094Z',1,2);
INSERT INTO EVENT_STORE VALUES('016f60fa-1879-72cb-8145-4f13692c2a87','C-1','course',0,'course.Joined',0,'{"course":"C-1","name":"Ada Lovelace","student":"S-1"}','{"causation_id":"016f60fa-1879-72cb-8028-58903a59cb06","correlation_id":"016f60fa-1879-72cb-8028-58903a59cb06"}','2020-01-01T12:00:00.633809Z',0,3);
INSERT INTO EVENT_STORE VALUES('016f60fa-18a4-77c8-a65d-1ad96b34079a','C-1','course',1,'course.Joined',0,'{"course":"C-1","name":"(erased)","student":"S-2"}','{"causation_id":"016f60fa-18a4-77c8-a5fc-21a186a15539","correlation_id":"016f60fa-18a4-77c8-a5fc-21a186a15539"}','2020-01-01T12:00:00.676786Z',0,4);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-b27e-6093ca114269','O-1','order',0,'order.Placed',0,'{"order":"O-1"}',NULL,'2020-01-01T12:00:01.078308Z',0,5);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-b369-770ab566e8cb','O-2','order',0,'order.Placed',0,'{"order":"O-2"}',NULL,'2020-01-01T12:00:01.078308Z',1,6);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-b491-25fa5cc2142d','O-1','order',1,'order.Packed',0,'{"order":"O-1","parcel":"P-1"}',NULL,'2020-01-01T12:00:01.078308Z',0,7);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-b509-b73b7b06c24b','O-1','order',2,'order.Packed',0,'{"order":"O-1","parcel":"P-3"}',NULL,'2020-01-01T12:00:01.078308Z',0,8);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-b6a8-3589c55a365f','O-1','order',3,'order.Unpacked',0,'{"order":"O-1","parcel":"P-3"}',NULL,'2020-01-01T12:00:01.078308Z',0,9);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-b7ea-8343b41d1ebd','P-1','parcel',0,'parcel.Scanned',0,'{"n":1,"parcel":"P-1"}',NULL,'2020-01-01T12:00:01.078308Z',1,10);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-b8f6-953c9e9a75b7','P-2','parcel',0,'parcel.Scanned',0,'{"n":2,"parcel":"P-2"}',NULL,'2020-01-01T12:00:01.078308Z',0,11);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-b9d6-ab8e4ca89c55','P-2','parcel',1,'parcel.Scanned',0,'{"n":3,"parcel":"P-2"}',NULL,'2020-01-01T12:00:01.078308Z',0,12);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-badb-f206aedbae01','T-1','ticket',0,'ticket.Assigned',0,'{"agent":"ann"}',NULL,'2020-01-01T12:00:01.078308Z',1,13);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a36-77c5-bb98-abb482dfde63','T-2','ticket',0,'ticket.Assigned',0,'{"agent":"ann"}',NULL,'2020-01-01T12:00:01.078308Z',0,14);
INSERT INTO EVENT_STORE VALUES('016f60fa-1afd-75b0-94dc-90d227894acf','S-2','moontide.subject',0,'subject.Forgotten',0,'{"subject":"S-2","tag":"student","student":"S-2"}',NULL,'2020-01-01T12:00:01.277545Z',1,15);
INSERT INTO EVENT_STORE VALUES('016f60fa-1b7d-7261-949c-a3b04d3ca8fa','S-3','student',0,'student.Registered',0,'{"email":"alan@example.com","name":"Alan","student":"S-3"}',NULL,'2020-01-01T12:00:01.405758Z',0,16);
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
CREATE TABLE EVENT_CAPTURE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_CAPTURE_GLOBAL_POSITION VALUES(1,4);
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
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('016f60fa-1a06-7471-a3f9-b9ef5564dfe4',1,0,'desk.Survey',0,'{"n":1}',NULL,'2020-01-01T12:00:01.030479Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('5e09aa12-5107-51a8-b553-cbaa755fef5d',2,0,'clock.Struck',0,'{}','{"schedule":"hourly"}','2020-01-01T10:00:00.000000Z','hourly');
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('e760b635-1587-553b-94d5-386a018526e3',3,0,'clock.Struck',0,'{}','{"schedule":"hourly"}','2020-01-01T11:00:00.000000Z','hourly');
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('ab92fea2-36d8-56f0-a56a-4f78c8f9df6e',4,0,'clock.Struck',0,'{}','{"schedule":"hourly"}','2020-01-01T12:00:00.000000Z','hourly');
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
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-capture',4,NULL,NULL,0,NULL,NULL);
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-store',15,NULL,NULL,0,NULL,NULL);
CREATE TABLE READ_MODEL_CAPTURE_POSITIONS (
    topic TEXT    NOT NULL PRIMARY KEY CHECK (length(topic) <= 255),
    val   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO READ_MODEL_CAPTURE_POSITIONS VALUES('tickets',2);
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
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2b44d-a92a-728a-a885-2693b606c2df','tickets',1,1,'T-1','tickets',0,'{"agent":"ann","weight":1}',NULL,1,0,'2020-01-01T12:00:01.199378Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2b44d-a92a-728a-a919-f380000784f0','tickets',2,0,'T-2','tickets',0,'{"agent":"ann","weight":1}',NULL,1,0,'2020-01-01T12:00:01.199378Z');
CREATE TABLE TOPIC_COMPACTION (
    topic_name        TEXT    NOT NULL PRIMARY KEY
        CHECK (length(topic_name) <= 255),
    compacted_through INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO TOPIC_COMPACTION VALUES('read-model:tickets',0);
INSERT INTO TOPIC_COMPACTION VALUES('reader:01a2b44d-a61a-7410-bef4-7eac361aa118',0);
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
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7410-b7a2-6fed40d58a4d','projection','rosters',NULL,NULL,NULL,'0pqxj6svk1IFVy3A1xfOY8cI,RkZ_hHpburSH3H2JsAQfv1G9,7UOilZsLj5D7DRZfnK-bDOkK,1.on2n2U8fzSYZXqSwOX-UWdr7','2020-01-01T09:30:00.408612Z');
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7410-b83f-9c8a6d3fdea9','listener','subscriptions',NULL,NULL,NULL,NULL,'2020-01-01T09:30:00.409218Z');
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7410-b96a-24907f64becf','listener','desk',NULL,NULL,NULL,NULL,'2020-01-01T09:30:00.409433Z');
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7410-bab0-e04ec6c7dac4','projection','strikes',NULL,NULL,NULL,'jsti64hpaWnirdljst7TjdM2,RkZ_hHpburSH3H2JsAQfv1G9,9kgPkSNUOaq-jBBkJxU190-8,1.vGdY5LciPxCfxkmQfYJIJsyr','2020-01-01T09:30:00.409589Z');
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7410-bb10-cfc765391255','saga','shipping',NULL,NULL,NULL,NULL,'2020-01-01T09:30:00.409963Z');
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7410-bc4d-973cd2428f3f','projection','sales',NULL,NULL,NULL,'iXbWTTmE-neK9x0d6UrDSt1u,RkZ_hHpburSH3H2JsAQfv1G9,ej2oLCvOZ5dJeK3-wnsfdZRl,1.vqw-uf3RHtyDfqBqDWMNYiIk','2020-01-01T09:30:00.414130Z');
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7410-bd50-b7706977c1bf','projection','tickets',NULL,NULL,NULL,'bnTu5Y9TZGJbELTkSQLNVl-P,RkZ_hHpburSH3H2JsAQfv1G9,3MBKC6qqVEV2zJDon0uAXTnE,1.vqw-uf3RHtyDfqBqDWMNYiIk','2020-01-01T09:30:00.414325Z');
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7410-bef4-7eac361aa118','projection','workload',NULL,NULL,NULL,'MD2Gghy3FehBaNrf2xWqVqwB.r,Yw31NrB1oRJ8Y5Il3PViftDG,PlTTHykCjRz-biUMirnBU7j-,1.vqw-uf3RHtyDfqBqDWMNYiIk','2020-01-01T09:30:00.414793Z');
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7410-bf11-b114b308fc8d','projection','first-agents',NULL,NULL,NULL,'CHyDA5ycZQpgWOJrr4GE0vIq,2L1bAkn2iUOfSe2z2I7Fg5V6,RGOPJHFnG7MT4yohpuLZIles,1.CF9H4vmj3CZis21JJybvE3w1','2020-01-01T09:30:00.415031Z');
INSERT INTO CONSUMERS VALUES('01a2b44d-a61a-7411-805a-ef1b64677e18','projection','students',NULL,NULL,NULL,'gj2MUc11NbxWNWoodVaIxXsQ,RkZ_hHpburSH3H2JsAQfv1G9,cDnyVEhR898OUoWyfKQLyCZK,1.EwWzZGdL0Tdq0Z9gp3qSbVdT','2020-01-01T09:30:00.415131Z');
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
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-b7a2-6fed40d58a4d','event-store',0,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-b7a2-6fed40d58a4d','event-store',1,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-b83f-9c8a6d3fdea9','event-store',0,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-b83f-9c8a6d3fdea9','event-store',1,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-b96a-24907f64becf','event-capture',0,4,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-b96a-24907f64becf','event-capture',1,4,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bab0-e04ec6c7dac4','event-capture',0,4,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bab0-e04ec6c7dac4','event-capture',1,4,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bb10-cfc765391255','event-store',0,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bb10-cfc765391255','event-store',1,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bc4d-973cd2428f3f','table:shop',0,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bc4d-973cd2428f3f','table:shop',1,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bd50-b7706977c1bf','event-store',0,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bd50-b7706977c1bf','event-store',1,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bef4-7eac361aa118','read-model:tickets',0,2,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bef4-7eac361aa118','read-model:tickets',1,2,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bf11-b114b308fc8d','event-store',0,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7410-bf11-b114b308fc8d','event-store',1,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7411-805a-ef1b64677e18','event-store',0,15,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2b44d-a61a-7411-805a-ef1b64677e18','event-store',1,15,NULL,NULL,NULL);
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
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2b44d-a92a-728a-a423-6eb9b12b9e9f','01a2b44d-a61a-7410-bb10-cfc765391255','event-store','association:parcel=P-2',8794233443579812361,11,1,'DEAD_LETTER_KEY',1,NULL,'association: no saga is associated with parcel=P-2 yet; the event is delivered as soon as a saga is','2020-01-01T12:00:01.198098Z',0,'{"position":11,"id":"016f60fa-1a36-77c5-b8f6-953c9e9a75b7","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":2,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T12:00:01.078308Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2b44d-a92a-728a-a548-3790e9fa6400','01a2b44d-a61a-7410-bb10-cfc765391255','event-store','association:parcel=P-2',8794233443579812361,12,1,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01T12:00:01.198098Z',0,'{"position":12,"id":"016f60fa-1a36-77c5-b9d6-ab8e4ca89c55","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":3,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T12:00:01.078308Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2b44d-a92a-728a-a7e1-8177677da48c','01a2b44d-a61a-7410-bc4d-973cd2428f3f','table:shop','C-1',931798831395837748,2,0,'DEAD_LETTER',1,NULL,'row: the row''s payload is not JSON (expected a value at byte 0)','2020-01-01T12:00:01.199051Z',0,'{"position":2,"id":"d321eb48-196d-544f-baca-a242c7d009ea","key":"C-1","partition":0,"type":"Sold","revision":0,"payload":"\"no JSON\"","occurred_at":"1970-01-01T00:00:00.000000Z","sequence":-1,"flaw":"the row''s payload is not JSON (expected a value at byte 0)"}');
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
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','desk',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','desk',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','subscriptions',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','subscriptions',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','first-agents',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','first-agents',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rosters',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rosters',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','sales',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','sales',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','strikes',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','strikes',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','students',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','students',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','tickets',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','tickets',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','workload',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','workload',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','shipping',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','shipping',1,NULL,4);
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
INSERT INTO READ_MODEL_EPOCHS VALUES('first-agents','ann',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('rosters','C-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('sales','C-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('strikes','hourly',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('students','S-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('students','S-2',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('tickets','T-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('tickets','T-2',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('workload','ann',0);
CREATE TABLE SAGA_INSTANCES (
    id           TEXT    NOT NULL PRIMARY KEY,
    saga_type    TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id      TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    state_json   TEXT    NOT NULL,
    version      INTEGER NOT NULL,
    completed_at TEXT,
    CONSTRAINT uq_SAGA_INSTANCES UNIQUE (saga_type, saga_id)
) STRICT;
INSERT INTO SAGA_INSTANCES VALUES('01a2b44d-a92a-728a-a285-602a1c6d4d33','shipping','O-1','{"scans":"1"}',2487500103173885235,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2b44d-a92a-728a-a3e1-ec15caad3e25','shipping','O-2','{"scans":""}',2585607239426194981,NULL);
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
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1826-70d0-a3f7-8ab22014a004','register','-','decide','{"version":-1,"events":{"0":{"aggregate_type":"student","aggregate_id":"S-1","sequence":0}}}','2020-01-01T12:00:00.554994Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1879-72cb-8028-58903a59cb06','join','-','decide','{"version":-1,"events":{"0":{"aggregate_type":"course","aggregate_id":"C-1","sequence":0}}}','2020-01-01T12:00:00.636467Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-18a4-77c8-a5fc-21a186a15539','join','-','decide','{"version":-1,"events":{"0":{"aggregate_type":"course","aggregate_id":"C-1","sequence":1}}}','2020-01-01T12:00:00.678466Z');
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
INSERT INTO OUTBOX VALUES('01a2b44d-a92a-728a-9e29-aee71890c722','newsletter','01a2b44d-a92a-728a-9c6b-05e25650ff8e','Subscribe',NULL,NULL,'016f60fa-1826-70d0-a3f7-8ab22014a004','016f60fa-1826-70d0-a4b0-e1b292e57b0d','2020-01-01T12:00:01.196381Z','{"email":"ada@example.com","student":"S-1"}','pending','2020-01-01T12:00:01.196400Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.196400Z','S-1',NULL,NULL,NULL,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2b44d-a92a-728a-9f9e-76a457b50ca2','newsletter','01a2b44d-a92a-728a-9d62-4cd8a91db711','Subscribe',NULL,NULL,'00000000-0000-4000-8000-0000000000e1','00000000-0000-4000-8000-0000000000e1','2020-01-01T12:00:01.196398Z','{"email":"grace@example.com","student":"S-2"}','pending','2020-01-01T12:00:01.196400Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.196400Z','S-2',NULL,NULL,NULL,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2b44d-a9d2-749c-b557-4e99181a9e65','newsletter','01a2b44d-a9d2-749c-b404-7c01255ed4cb','Unsubscribe',NULL,NULL,'016f60fa-1afd-75b0-94dc-90d227894acf','016f60fa-1afd-75b0-94dc-90d227894acf','2020-01-01T12:00:01.362186Z','{"student":"S-2"}','pending','2020-01-01T12:00:01.362200Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.362200Z','S-2',NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7410-b7a2-6fed40d58a4d','01a2b44d-a61a-7410-b7a2-6fed40d58a4d','','RkZ_hnmvctDL6t-P_uX-ALzV','OWNER','2026-12-26T21:41:57.408000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7410-b83f-9c8a6d3fdea9','01a2b44d-a61a-7410-b83f-9c8a6d3fdea9','','RkZ_hHcBn-p6RGxxZgmSkrNr','OWNER','2026-12-26T21:41:57.409000Z',NULL,'subscriptions',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7410-b96a-24907f64becf','01a2b44d-a61a-7410-b96a-24907f64becf','','RkZ_hcA7ZywuFLAtD1-DE0r3','OWNER','2026-12-26T21:41:57.409000Z',NULL,'desk',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7410-bab0-e04ec6c7dac4','01a2b44d-a61a-7410-bab0-e04ec6c7dac4','','RkZ_h6rl6TYbFLAtD1-DE0r3','OWNER','2026-12-26T21:41:57.409000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7410-bb10-cfc765391255','01a2b44d-a61a-7410-bb10-cfc765391255','','C8SjIlaicQdN494IwL47E8ui','OWNER','2026-12-26T21:41:57.410000Z',NULL,'shipping',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7410-bc4d-973cd2428f3f','01a2b44d-a61a-7410-bc4d-973cd2428f3f','','RkZ_hw_-6eQ2urZXhY4mEq3i','OWNER','2026-12-26T21:41:57.414000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7410-bd50-b7706977c1bf','01a2b44d-a61a-7410-bd50-b7706977c1bf','','RkZ_hXWR5pcDurZXhY4mEq3i','OWNER','2026-12-26T21:41:57.414000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7410-bef4-7eac361aa118','01a2b44d-a61a-7410-bef4-7eac361aa118','','Yw31NfCIwAOnurZXhY4mEq3i','OWNER','2026-12-26T21:41:57.414000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7410-bf11-b114b308fc8d','01a2b44d-a61a-7410-bf11-b114b308fc8d','','2L1bAdQ4kckpKaCWB6EXTA1y','OWNER','2026-12-26T21:41:57.415000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2b44d-a61a-7411-805a-ef1b64677e18','01a2b44d-a61a-7411-805a-ef1b64677e18','','RkZ_hl5hWcFu4pF8x0bMw4UU','OWNER','2026-12-26T21:41:57.415000Z',NULL,'',NULL);
CREATE TABLE READ_MODEL_TOPICS (
    topic           TEXT NOT NULL PRIMARY KEY CHECK (length(topic) <= 255),
    switched_on_at  TEXT NOT NULL,
    filled_through  TEXT CHECK (length(filled_through) <= 255),
    filled_at       TEXT,
    switched_off_at TEXT
) STRICT, WITHOUT ROWID;
INSERT INTO READ_MODEL_TOPICS VALUES('tickets','2020-01-01T09:30:00.414584Z',NULL,'2020-01-01T09:30:00.421888Z',NULL);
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
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-18d9-77c8-912b-7a1f2d27f8ae','reminders','reminder.Due','016f60fa-18d9-77c8-9033-725c8ba1784e',7,NULL,'2020-01-01T14:00:00.729403Z','scheduled','2020-01-01T14:00:00.729403Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1908-7756-8286-21a8efa476e5','reminders','reminder.Due','016f60fa-1908-7756-819d-8f6abf3fab08',7,NULL,'2020-01-01T14:00:00.776103Z','scheduled','2020-01-01T14:00:00.776103Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1938-7214-b7b7-0ed751128c6f','reminders','reminder.Due','016f60fa-1938-7214-b6be-31fcf1c1c937',7,NULL,'2020-01-01T14:00:00.824775Z','scheduled','2020-01-01T14:00:00.824775Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-196e-73f3-86dc-b7c94a085842','reminders','reminder.Due','016f60fa-196e-73f3-8567-ee94b4b51b12',7,NULL,'2020-01-01T17:00:00.000000Z','scheduled','2020-01-01T17:00:00.000000Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-19a5-734c-bbb6-080239313383','reminders','reminder.Due','016f60fa-19a5-734c-bada-b86dbf4a4717',7,NULL,'2020-01-01T17:00:00.000000Z','scheduled','2020-01-01T17:00:00.000000Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-19de-74f4-82ae-8bfb96f79ca4','reminders','reminder.Due','016f60fa-19de-74f4-8173-55eeb74cd8e5',7,'failing','2020-01-01T12:00:00.990568Z','failed','2020-01-01T12:00:01.201364Z',1,NULL,'error: handlers/reminders.lua:11: unlucky 016f60fa-19de-74f4-82ae-8bfb96f79ca4','2020-01-01T12:00:01.200861Z',NULL);
CREATE TABLE MOONTIDE_JOB_LISTENERS (
    listener  TEXT NOT NULL PRIMARY KEY,
    rate_at   TEXT,
    paused_at TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('reminders',NULL,NULL);
CREATE TABLE MOONTIDE_TYPED_TYPES (
    event_type TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('reminder.Due','NQ3XQApqWx0IQHCiQPSxgZnH');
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
INSERT INTO MOONTIDE_EVENT_CONTRACTS VALUES('course.Joined',0,'{"type":"record","fields":{"course":{"type":"text","max":64},"name":{"type":"text","max":200},"student":{"type":"text","max":64}}}');
INSERT INTO MOONTIDE_EVENT_CONTRACTS VALUES('student.Registered',0,'{"type":"record","fields":{"email":{"type":"text","max":200},"name":{"type":"text","max":200},"student":{"type":"text","max":64}}}');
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
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60fa-18d9-77c8-912b-7a1f2d27f8ae',0,'kept',NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60fa-1908-7756-8286-21a8efa476e5',0,'replaced',NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60fa-1938-7214-b7b7-0ed751128c6f',0,'cancelled',NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60fa-196e-73f3-86dc-b7c94a085842',5,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60fa-19a5-734c-bbb6-080239313383',-5,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60fa-19de-74f4-82ae-8bfb96f79ca4',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T12:00:01.201417Z","error":"error: handlers/reminders.lua:11: unlucky 016f60fa-19de-74f4-82ae-8bfb96f79ca4"}\n','\n',char(10)));
CREATE TABLE MOONTIDE_JOB_UNIQUES (
    unique_text TEXT NOT NULL PRIMARY KEY,
    used_at     TEXT,
    job_ids     TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_UNIQUES VALUES('kept','2020-01-01T12:00:00.729405Z','016f60fa-18d9-77c8-912b-7a1f2d27f8aebbd6fc33-05fa-5006-93ac-62198659f411');
INSERT INTO MOONTIDE_JOB_UNIQUES VALUES('replaced','2020-01-01T12:00:00.776104Z','016f60fa-1908-7756-8286-21a8efa476e5bbd6fc33-05fa-5006-93ac-62198659f411');
INSERT INTO MOONTIDE_JOB_UNIQUES VALUES('cancelled','2020-01-01T12:00:00.824777Z','016f60fa-1938-7214-b7b7-0ed751128c6fbbd6fc33-05fa-5006-93ac-62198659f411');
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
INSERT INTO MOONTIDE_OUTBOX_DELAYS VALUES('01a2b44d-a92a-728a-a1cf-1b5c8e7f387b','newsletter','01a2b44d-a92a-728a-a0ec-35bf3cef6dae','Survey',NULL,NULL,'016f60fa-1a06-7471-a3f9-b9ef5564dfe4','016f60fa-1a06-7471-a3f9-b9ef5564dfe4','2020-01-01T12:00:01.196880Z','{"n":1}','2020-01-01T12:00:01.196889Z','2020-01-01T15:00:01.196889Z',NULL,NULL,NULL);
CREATE TABLE MOONTIDE_SOURCES (
    source_name     TEXT NOT NULL PRIMARY KEY,
    high_water_mark INTEGER NOT NULL,
    topic_start     INTEGER NOT NULL,
    first_position  INTEGER NOT NULL,
    anchor_position INTEGER NOT NULL,
    anchor_rows     TEXT NOT NULL,
    anchor_columns  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_SOURCES VALUES('table:shop',3,0,1,3,'2d84aa08000000002d8489190000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000',5377184036784421658);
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
INSERT INTO MOONTIDE_SCHEDULES VALUES('hourly','va5WPlf3jpAXb8_Wu4DowQgN','',NULL,'every 1h','clock.Struck','2020-01-01T13:00:00.000000Z','2020-01-01T12:00:00.000000Z','2026-12-26T21:41:58.202307Z',NULL,NULL,0,NULL);
INSERT INTO MOONTIDE_SCHEDULES VALUES('nightly','47A1mV9lq0ggIN145Pjxrt-B','',NULL,'0 3 * * * Europe/Oslo','clock.Struck','2020-01-02T02:00:00.000000Z',NULL,'2026-12-26T21:41:57.415460Z','2020-01-01T09:30:00.510557Z',NULL,0,NULL);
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
INSERT INTO MOONTIDE_JOB_REQUESTS VALUES(1,'1a3ca314-c1ca-4471-a9c3-aebe734df2a9','reminder.Unknown','{"n":0}','{"priority":-1}','2026-12-26T21:41:58.043000Z','blocked',0,NULL,'the scripts do not declare this type with store = "typed"');
INSERT INTO MOONTIDE_JOB_REQUESTS VALUES(2,'e6697dcd-d34b-411c-aee8-440fdf7bc025','reminder.Due','{"n":6}','{"priority":-1}','2026-12-26T21:41:58.421000Z','pending',0,NULL,NULL);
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
INSERT INTO MOONTIDE_SAGA_ASSOCIATIONS VALUES('shipping','parcel','P-1','O-1','01a2b44d-a92a-728a-a285-602a1c6d4d33',0,'event-store',0);
INSERT INTO MOONTIDE_SAGA_ASSOCIATIONS VALUES('shipping','parcel','P-3','O-1','01a2b44d-a92a-728a-a285-602a1c6d4d33',1,'event-store',0);
CREATE TABLE MOONTIDE_EVENT_TAGS (
    tag             TEXT NOT NULL,
    global_position INTEGER NOT NULL,
    PRIMARY KEY (tag, global_position)
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('89c16316eb9514ada5ed4a09f01916df',1);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('b4b434bf4d0e58fc6b4269d47c3c0c96',1);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('64f50536eb0cfab72348bbc29631ac4e',2);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('c472c26ec329ef688af75a8388e9151b',2);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('1cf5d0937f897844a03e9f04bbad6da3',3);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('89c16316eb9514ada5ed4a09f01916df',3);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('1cf5d0937f897844a03e9f04bbad6da3',4);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('64f50536eb0cfab72348bbc29631ac4e',4);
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
INSERT INTO MOONTIDE_TAG_RULES VALUES('','',0,'b91bfe6d35ff4ae1c7e0e191c234a208','',0,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('course.Joined','course',0,'{"0":["course"]}','?8546f3d5c0ae51f44fcf8051ed4fd57',15,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('course.Joined','student',0,'{"0":["student"]}','?cc79b6d47992bb67bea68403ca53094',15,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('student.Registered','email',0,'{"0":["email"]}','?988919fc99c7b9e3d3d5122f5c0079c',15,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('student.Registered','student',0,'{"0":["student"]}','?10b663e2384f6ce7d2e405941f719e6',15,0);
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
INSERT INTO MOONTIDE_ERASURES VALUES('f2e9d0a5-dcdd-5397-a3ca-f3e7249fa6bb','student','S-2','partial','2020-01-01T12:00:01.270990Z','2020-01-01T12:00:01.270990Z',replace('outbox 01a2b44d-a92a-728a-9f9e-76a457b50ca2 17 RHLgjG\n','\n',char(10)));
CREATE TABLE MOONTIDE_ERASED_EVENTS (
    event_id   TEXT NOT NULL PRIMARY KEY,
    erasure_id TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_ERASED_EVENTS VALUES('00000000-0000-4000-8000-0000000000e1','f2e9d0a5-dcdd-5397-a3ca-f3e7249fa6bb');
INSERT INTO MOONTIDE_ERASED_EVENTS VALUES('016f60fa-18a4-77c8-a65d-1ad96b34079a','f2e9d0a5-dcdd-5397-a3ca-f3e7249fa6bb');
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
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60fa-19de-74f4-82ae-8bfb96f79ca4','',0,0,-4508037402660440858,'handlers/reminders.lua:11');
CREATE TABLE IF NOT EXISTS "typed_reminder_due" (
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
INSERT INTO typed_reminder_due VALUES('016f60fa-18d9-77c8-9033-725c8ba1784e','2020-01-01T12:00:00.729403Z',NULL,7,NULL,'2020-01-01T12:00:00.729381Z',0,1);
INSERT INTO typed_reminder_due VALUES('016f60fa-1908-7756-819d-8f6abf3fab08','2020-01-01T12:00:00.776103Z',NULL,7,NULL,'2020-01-01T12:00:00.776083Z',0,2);
INSERT INTO typed_reminder_due VALUES('016f60fa-1938-7214-b6be-31fcf1c1c937','2020-01-01T12:00:00.824775Z',NULL,7,NULL,'2020-01-01T12:00:00.824731Z',0,3);
INSERT INTO typed_reminder_due VALUES('016f60fa-196e-73f3-8567-ee94b4b51b12','2020-01-01T12:00:00.878429Z',NULL,7,NULL,'2020-01-01T12:00:00.878408Z',0,4);
INSERT INTO typed_reminder_due VALUES('016f60fa-19a5-734c-bada-b86dbf4a4717','2020-01-01T12:00:00.933349Z',NULL,7,NULL,'2020-01-01T12:00:00.933321Z',0,5);
INSERT INTO typed_reminder_due VALUES('016f60fa-19de-74f4-8173-55eeb74cd8e5','2020-01-01T12:00:00.990568Z','failing',7,NULL,'2020-01-01T12:00:00.990545Z',0,9);
CREATE TABLE reminded (name VARCHAR(20) PRIMARY KEY, digits BIGINT);
CREATE TABLE IF NOT EXISTS "rosters" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO rosters VALUES('C-1','016f60fa-1af9-7684-8036-b3ab8e79cd53','{"S-1":"Ada Lovelace","S-2":"(erased)"}');
CREATE TABLE IF NOT EXISTS "strikes" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO strikes VALUES('hourly','01a2b44d-a92a-728a-ae2c-0924a11ec273','{"count":3,"last":"2020-01-01T12:00:00.000000Z"}');
CREATE TABLE IF NOT EXISTS "sales" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO sales VALUES('C-1','01a2b44d-a92a-728a-a658-a40278c78470','{"digits":13}');
CREATE TABLE IF NOT EXISTS "tickets" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO tickets VALUES('T-1','01a2b44d-a92a-728a-a885-2693b606c2df','{"agent":"ann","weight":1}');
INSERT INTO tickets VALUES('T-2','01a2b44d-a92a-728a-a919-f380000784f0','{"agent":"ann","weight":1}');
CREATE TABLE IF NOT EXISTS "workload" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO workload VALUES('ann','01a2b44d-a92a-728a-af2c-6621895332c2','{"tickets":2}');
CREATE TABLE IF NOT EXISTS "first_agents" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO first_agents VALUES('ann','01a2b44d-a92a-728a-aac7-9f1eb9724cf6','{"moves":2}');
CREATE TABLE IF NOT EXISTS "students" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "email" TEXT,
    "name" TEXT,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO students VALUES('S-1','01a2b44d-a92a-728a-ab77-778dd6f3d2ea','{"email":"ada@example.com","name":"Ada Lovelace"}','ada@example.com','Ada Lovelace');
INSERT INTO students VALUES('S-2','016f60fa-1afa-723d-9d88-0d07e51c7a1d','{"email":"a3caf3e7249fa6bb@erased.invalid","name":"(erased)"}','a3caf3e7249fa6bb@erased.invalid','(erased)');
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
CREATE INDEX "idx_typed_reminder_due_event_stored" ON "typed_reminder_due" ("event_stored");
CREATE UNIQUE INDEX "idx_students_email" ON "students" ("email");
CREATE INDEX "idx_students_name" ON "students" ("name");
CREATE INDEX "idx_EVENT_CAPTURE_RECORDS_type" ON "EVENT_CAPTURE_RECORDS" ("event_type");
COMMIT;
