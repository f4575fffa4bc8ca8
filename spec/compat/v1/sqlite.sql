PRAGMA journal_mode = WAL;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE MOONTIDE_SCHEMA (
    id           INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    version      INTEGER NOT NULL,
    installed_at TEXT    NOT NULL,
    upgraded_at  TEXT
) STRICT;
INSERT INTO MOONTIDE_SCHEMA VALUES(1,1,'2026-12-25T04:55:37.292138Z',NULL);
CREATE TABLE PARTITION_METADATA (
    id         INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    partitions INTEGER NOT NULL CHECK (partitions > 0)
) STRICT;
INSERT INTO PARTITION_METADATA VALUES(1,2);
CREATE TABLE EVENT_STORE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_STORE_GLOBAL_POSITION VALUES(1,19);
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
INSERT INTO EVENT_STORE VALUES('016f60fa-1809-74c9-bed6-a7c7f2c8fd74','A-1','bank.account',0,'account.Opened',0,'{"iban":"DE01"}','{"causation_id":"016f60fa-1809-74c9-bd79-33e2daa51ab7","correlation_id":"016f60fa-1809-74c9-bd79-33e2daa51ab7"}','2020-01-01T12:00:00.521935Z',0,1);
INSERT INTO EVENT_STORE VALUES('016f60fa-1873-7477-9884-3a583fffe583','A-1','bank.account',1,'account.Deposited',0,'{"amount":3000000}','{"causation_id":"00000000-0000-4000-8000-0000000000c1","correlation_id":"00000000-0000-4000-8000-0000000000c1"}','2020-01-01T12:00:00.627093Z',0,2);
INSERT INTO EVENT_STORE VALUES('016f60fa-18c9-7568-bdf2-7ae41599a704','A-1','bank.account',2,'account.Withdrawn',0,'{"amount":1000000}','{"by":"Zoë","causation_id":"016f60fa-18c9-7568-bcf2-2452c008c10f","correlation_id":"016f60fa-18c9-7568-bcf2-2452c008c10f"}','2020-01-01T12:00:00.713637Z',0,3);
INSERT INTO EVENT_STORE VALUES('016f60fa-191d-7412-aff0-bedfd3790141','A-2','bank.account',0,'account.Opened',0,'{"iban":"DE02"}','{"causation_id":"016f60fa-191d-7412-ae90-8ca5f4f09b05","correlation_id":"016f60fa-191d-7412-ae90-8ca5f4f09b05"}','2020-01-01T12:00:00.797899Z',1,4);
INSERT INTO EVENT_STORE VALUES('016f60fa-19f9-7690-90fa-f2e305909815','O-1','shop.order',0,'order.Placed',0,'{"customer":"Ada","item":"tea","order_id":"O-1","total":450}','{"causation_id":"016f60fa-19f9-7690-8f12-9e35632737bb","correlation_id":"016f60fa-19f9-7690-8f12-9e35632737bb"}','2020-01-01T12:00:01.017770Z',0,5);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a4b-77d7-bc4a-e1be5a41b31a','O-2','shop.order',0,'order.Placed',0,'{"customer":"Ada","item":"tea","order_id":"O-2","total":450}','{"causation_id":"016f60fa-1a4a-74f7-a4e7-39829c046565","correlation_id":"016f60fa-1a4a-74f7-a4e7-39829c046565"}','2020-01-01T12:00:01.099006Z',1,6);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a81-7014-950f-d2fba265e5b1','O-3','shop.order',0,'order.Placed',0,'{"customer":"Ada","item":"tea","order_id":"O-3","total":450}','{"causation_id":"016f60fa-1a81-7014-9443-0635f9513548","correlation_id":"016f60fa-1a81-7014-9443-0635f9513548"}','2020-01-01T12:00:01.153254Z',0,7);
INSERT INTO EVENT_STORE VALUES('016f60fa-1adf-76f1-9fe7-caa5b9da3ab0','O-1','service',0,'payment.Authorized',0,'{"order_id":"O-1","authorization":"auth-O-1"}',NULL,'2020-01-01T12:00:01.247439Z',0,8);
INSERT INTO EVENT_STORE VALUES('016f60fa-1adf-76f1-a048-fae82a759e19','O-1','service',1,'stock.Reserved',0,'{"order_id":"O-1","authorization":"auth-O-1"}',NULL,'2020-01-01T12:00:01.247439Z',0,9);
INSERT INTO EVENT_STORE VALUES('016f60fa-1adf-76f1-a113-5ff81c373f0f','O-1','service',2,'shipment.Accepted',0,'{"order_id":"O-1","authorization":"auth-O-1"}',NULL,'2020-01-01T12:00:01.247439Z',0,10);
INSERT INTO EVENT_STORE VALUES('016f60fa-1b3b-765f-a029-0beb37f1df86','O-2','service',0,'payment.Authorized',0,'{"order_id":"O-2","authorization":"auth-O-2"}',NULL,'2020-01-01T12:00:01.339815Z',1,11);
INSERT INTO EVENT_STORE VALUES('016f60fa-1b6d-7097-8d42-13626fd2ddf5','O-3','service',0,'payment.Authorized',0,'{"order_id":"O-3","authorization":"auth-O-3"}',NULL,'2020-01-01T12:00:01.389057Z',0,12);
INSERT INTO EVENT_STORE VALUES('016f60fa-1b6d-7097-8ecb-40797c3ed9e0','O-3','service',1,'stock.SoldOut',0,'{"order_id":"O-3","authorization":"auth-O-3"}',NULL,'2020-01-01T12:00:01.389057Z',0,13);
INSERT INTO EVENT_STORE VALUES('01a2ab8d-fae5-75e1-b861-a4a51b919a2d','O-1','shop.order',1,'order.Completed',0,'{"order_id":"O-1"}','{"causation_id":"016f60fa-1adf-76f1-a113-5ff81c373f0f","correlation_id":"016f60fa-1adf-76f1-a113-5ff81c373f0f","saga_id":"O-1","saga_type":"order-fulfilment"}','2020-01-01T12:00:01.487636Z',0,14);
INSERT INTO EVENT_STORE VALUES('016f60fa-1c76-74e8-b818-a4045cbc1d58','A-2','bank.account',1,'account.Closed',0,'{}','{"causation_id":"016f60fa-1c76-74e8-b7a8-db21310f313a","correlation_id":"016f60fa-1c76-74e8-b7a8-db21310f313a"}','2020-01-01T12:00:01.654354Z',1,15);
INSERT INTO EVENT_STORE VALUES('016f60fa-1fd0-7352-a544-a71c01b4ac35','A-1','bank.account',3,'account.Deposited',0,'{"amount":5}','{"causation_id":"016f60fa-1fd0-7352-a411-599cdd0f287b","correlation_id":"016f60fa-1fd0-7352-a411-599cdd0f287b"}','2020-01-01T12:00:02.512748Z',0,19);
CREATE TABLE meter_events (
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
    CONSTRAINT uq_meter_events_id UNIQUE (id),
    CONSTRAINT uq_meter_events_sequence
        UNIQUE (aggregate_type, aggregate_id, sequence_no)
) STRICT;
INSERT INTO meter_events VALUES('016f60fa-1cbb-73a4-8431-dcf180bddbc9','M-1','meter',0,'meter.Read',0,'{"before":0,"n":12}','{"causation_id":"016f60fa-1cbb-73a4-8344-3531c2aa3df5","correlation_id":"016f60fa-1cbb-73a4-8344-3531c2aa3df5"}','2020-01-01T12:00:01.723354Z',0,16);
INSERT INTO meter_events VALUES('016f60fa-1cf6-7737-ab58-f856c704378c','M-1','meter',1,'meter.Read',0,'{"before":12,"n":13}','{"causation_id":"016f60fa-1cf2-7386-9605-df37af9dad8f","correlation_id":"016f60fa-1cf2-7386-9605-df37af9dad8f"}','2020-01-01T12:00:01.782151Z',0,17);
INSERT INTO meter_events VALUES('016f60fa-1d2c-742e-9a41-48b2b343489c','M-1','meter',2,'meter.Read',0,'{"before":25,"n":14}','{"causation_id":"016f60fa-1d2c-742e-99f6-631da885d7cb","correlation_id":"016f60fa-1d2c-742e-99f6-631da885d7cb"}','2020-01-01T12:00:01.836240Z',0,18);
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
CREATE TABLE meter_snapshots (
    id               TEXT    NOT NULL PRIMARY KEY,
    aggregate_id     TEXT    NOT NULL CHECK (length(aggregate_id) <= 255),
    aggregate_type   TEXT    NOT NULL CHECK (length(aggregate_type) <= 255),
    sequence_no      INTEGER NOT NULL,
    snapshot_version INTEGER NOT NULL DEFAULT 1,
    payload          TEXT    NOT NULL,
    created_at       TEXT    NOT NULL
        DEFAULT (strftime('%Y-%m-%dT%H:%M:%f000Z', 'now')),
    CONSTRAINT uq_meter_snapshots_sequence UNIQUE
        (aggregate_type, aggregate_id, snapshot_version, sequence_no)
) STRICT;
INSERT INTO meter_snapshots VALUES('016f60fa-1d2c-742e-9b56-61a50d3753d1','M-1','meter',1,3,'{"total":25}','2020-01-01T12:00:01.836240Z');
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
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('016f60fa-196f-7288-abe1-30fae9c09f90',1,0,'sample.Taken',0,'{"amount":4,"junk":1}',NULL,'2020-01-01T12:00:00.879423Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2ab8d-fae5-75e1-b303-304792b905ea',2,0,'watch.LargeWithdrawal',0,'{"account":"A-1","amount":1000000}','{"causation_id":"016f60fa-18c9-7568-bdf2-7ae41599a704","correlation_id":"016f60fa-18c9-7568-bcf2-2452c008c10f"}','2020-01-01T12:00:01.487092Z','A-1');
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
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-store',18,NULL,NULL,0,NULL,NULL);
CREATE TABLE READ_MODEL_CAPTURE_POSITIONS (
    topic TEXT    NOT NULL PRIMARY KEY CHECK (length(topic) <= 255),
    val   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO READ_MODEL_CAPTURE_POSITIONS VALUES('account-summary',3);
INSERT INTO READ_MODEL_CAPTURE_POSITIONS VALUES('groups',10);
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
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2ab8d-fae5-75e1-b1da-1da15e3414a6','account-summary',1,0,'A-1','account-summary',0,'{"balance":2000000,"iban":"DE01"}','{"by":"Zoë","causation_id":"016f60fa-18c9-7568-bcf2-2452c008c10f","correlation_id":"016f60fa-18c9-7568-bcf2-2452c008c10f"}',1,0,'2020-01-01T12:00:01.477213Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2ab8d-fca5-7243-afd2-d9f6835f3de5','account-summary',3,1,'A-2','account-summary',0,'{"balance":0,"iban":"DE02"}','{"causation_id":"016f60fa-1c76-74e8-b7a8-db21310f313a","correlation_id":"016f60fa-1c76-74e8-b7a8-db21310f313a"}',1,1,'2020-01-01T12:00:01.924850Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2ab8d-fca5-7243-b58c-a47c41bf91dd','groups',3,0,'group-1','groups',0,'{"total":13}','{"causation_id":"016f60fa-1cf2-7386-9605-df37af9dad8f","correlation_id":"016f60fa-1cf2-7386-9605-df37af9dad8f"}',1,0,'2020-01-01T12:00:01.933518Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2ab8d-fca5-7243-b7be-0b7c2d810923','groups',5,1,'group-0','groups',0,'{"total":26}','{"causation_id":"016f60fa-1d2c-742e-99f6-631da885d7cb","correlation_id":"016f60fa-1d2c-742e-99f6-631da885d7cb"}',1,0,'2020-01-01T12:00:01.933518Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2ab8d-fca5-7243-b872-ebf293d0db55','groups',6,0,'all','groups',0,'{"total":39}','{"causation_id":"016f60fa-1d2c-742e-99f6-631da885d7cb","correlation_id":"016f60fa-1d2c-742e-99f6-631da885d7cb"}',1,0,'2020-01-01T12:00:01.933518Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('016f60fa-1f6e-7332-8fe9-39b54b44891f','groups',7,0,'all','groups',0,'{"total":39}',NULL,1,1,'2020-01-01T12:00:02.414137Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('016f60fa-1f73-70b5-95c3-36b5cf149264','groups',8,0,'all','groups',0,'{"total":12}','{"causation_id":"016f60fa-1cbb-73a4-8344-3531c2aa3df5","correlation_id":"016f60fa-1cbb-73a4-8344-3531c2aa3df5"}',1,0,'2020-01-01T12:00:02.419484Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('016f60fa-1f73-70b5-967c-533088a0566d','groups',9,0,'all','groups',0,'{"total":25}','{"causation_id":"016f60fa-1cf2-7386-9605-df37af9dad8f","correlation_id":"016f60fa-1cf2-7386-9605-df37af9dad8f"}',1,0,'2020-01-01T12:00:02.419484Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('016f60fa-1f73-70b5-97ef-c19c8712d4a1','groups',10,0,'all','groups',0,'{"total":39}','{"causation_id":"016f60fa-1d2c-742e-99f6-631da885d7cb","correlation_id":"016f60fa-1d2c-742e-99f6-631da885d7cb"}',1,0,'2020-01-01T12:00:02.419484Z');
CREATE TABLE TOPIC_COMPACTION (
    topic_name        TEXT    NOT NULL PRIMARY KEY
        CHECK (length(topic_name) <= 255),
    compacted_through INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO TOPIC_COMPACTION VALUES('read-model:account-summary',3);
INSERT INTO TOPIC_COMPACTION VALUES('read-model:groups',6);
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
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-a4d7-e607cd592712','projection','account-summary',NULL,NULL,NULL,'b_P6L4s_H2WGM76T0BdvSLgd,RkZ_hHpburSH3H2JsAQfv1G9,xK55L1Do4oGAU1G87LPFaelt,1.5Xn46OyYPONuGeXZIT2MJ_jA','2020-01-01T12:00:00.313684Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-a583-74674cb11906','projection','daily-turnover',NULL,NULL,NULL,'KrPK6ajKEtgAwMPRjKcbC7g4,XCIDHYa7y_in2XgTWLCZQrit,QBA1yRiniOz_XDYS_K18pxSm,1.of0fCha3UylbMfE8L9zcnPd9','2020-01-01T12:00:00.313975Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-a679-dc8f98f21e32','saga','delivery-watch',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.314071Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-a7ae-44dba4f9d755','listener','large-withdrawals',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.322399Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-a8d7-9df71c616540','saga','order-fulfilment',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.322528Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-a910-bd024c2453cc','projection','order-status',NULL,NULL,1,'FWXJlDgt2OP1Sfuvzk1DHVRp,9xpGzGOHs-3zBnMmepeLUZgJ,pLtzksXlql-zT4Sja2K0-F0P,1.qjmIzMCdecsIFhIyL2tDAVQI','2020-01-01T12:00:01.587529Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-aae6-b4b787c995be','projection','samples',NULL,NULL,NULL,'LfMgnsguGQDLVXhvo1SH7xci,yGWFIc33_9mJoJOXKgQ2MwM6,iFe3jgzZAu1ABx5CEnmw8Pth,4.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.322680Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-ab16-772380960e5a','projection','groups',NULL,NULL,NULL,'A4NPAWIVxqSScvh3UdgmGwxm,H9DgfjwA2-cU_Kh8kCWiOXNO,MbpXI-i4lO8qGSAU78y_N0pk,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.322766Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-aca6-906144299bb3','projection','mirror',NULL,NULL,NULL,'9rKySxido5iyoHuvRmxx6RIt,RkZ_hHpburSH3H2JsAQfv1G9,7b5vKpg2THZmT7-3IPzPaivj,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.323119Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-ada9-4b9dad310097','projection','paused','PAUSED',NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,db_8TVr4xQWWVFIL2TX8PGEU,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.430033Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-aec4-8f43fb4a4a80','projection','blocked',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.323337Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-af6f-182c869927b0','projection','buried',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.323408Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-b0aa-0df284dd9ab8','projection','skipping',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.323491Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-b150-1f52828ba9de','projection','halted','HALTED','APPLY_ERROR',NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:02.201516Z');
INSERT INTO CONSUMERS VALUES('01a2ab8d-f661-73d3-b215-c027d81b2429','projection','retrying',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.323629Z');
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
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a4d7-e607cd592712','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a4d7-e607cd592712','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a583-74674cb11906','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a583-74674cb11906','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a679-dc8f98f21e32','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a679-dc8f98f21e32','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a7ae-44dba4f9d755','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a7ae-44dba4f9d755','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a8d7-9df71c616540','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a8d7-9df71c616540','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a910-bd024c2453cc','event-store',0,18,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-a910-bd024c2453cc','event-store',1,18,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-aae6-b4b787c995be','event-capture',0,2,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-aae6-b4b787c995be','event-capture',1,2,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-ab16-772380960e5a','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-ab16-772380960e5a','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-aca6-906144299bb3','read-model:account-summary',0,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-aca6-906144299bb3','read-model:account-summary',1,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-ada9-4b9dad310097','event-store',0,NULL,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-ada9-4b9dad310097','event-store',1,NULL,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-aec4-8f43fb4a4a80','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-aec4-8f43fb4a4a80','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-af6f-182c869927b0','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-af6f-182c869927b0','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-b0aa-0df284dd9ab8','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-b0aa-0df284dd9ab8','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-b150-1f52828ba9de','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-b150-1f52828ba9de','event-store',1,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-b215-c027d81b2429','event-store',0,18,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2ab8d-f661-73d3-b215-c027d81b2429','event-store',1,18,NULL,NULL,NULL);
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
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2ab8d-fca5-7243-b977-61076d059f76','01a2ab8d-f661-73d3-aec4-8f43fb4a4a80','event-store','M-1',2103532980103391994,17,0,'DEAD_LETTER_KEY',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01T12:00:01.935489Z',0,'{"position":17,"id":"016f60fa-1cf6-7737-ab58-f856c704378c","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-1cf2-7386-9605-df37af9dad8f\",\"correlation_id\":\"016f60fa-1cf2-7386-9605-df37af9dad8f\"}","occurred_at":"2020-01-01T12:00:01.782151Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2ab8d-fca5-7243-bac9-de2cc3d1c6d4','01a2ab8d-f661-73d3-aec4-8f43fb4a4a80','event-store','M-1',2103532980103391994,18,0,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01T12:00:01.935489Z',0,'{"position":18,"id":"016f60fa-1d2c-742e-9a41-48b2b343489c","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-1d2c-742e-99f6-631da885d7cb\",\"correlation_id\":\"016f60fa-1d2c-742e-99f6-631da885d7cb\"}","occurred_at":"2020-01-01T12:00:01.836240Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2ab8d-fca5-7243-bb7e-5b81509f0b15','01a2ab8d-f661-73d3-af6f-182c869927b0','event-store','M-1',2103532980103391994,17,0,'DEAD_LETTER',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01T12:00:01.935897Z',0,'{"position":17,"id":"016f60fa-1cf6-7737-ab58-f856c704378c","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-1cf2-7386-9605-df37af9dad8f\",\"correlation_id\":\"016f60fa-1cf2-7386-9605-df37af9dad8f\"}","occurred_at":"2020-01-01T12:00:01.782151Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2ab8d-fca5-7243-bcc2-438e6f0b2db2','01a2ab8d-f661-73d3-b150-1f52828ba9de','event-store','M-1',2103532980103391994,17,0,'HALTED',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01T12:00:01.936537Z',0,'{"position":17,"id":"016f60fa-1cf6-7737-ab58-f856c704378c","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-1cf2-7386-9605-df37af9dad8f\",\"correlation_id\":\"016f60fa-1cf2-7386-9605-df37af9dad8f\"}","occurred_at":"2020-01-01T12:00:01.782151Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2ab8d-fca5-7243-bdce-267c18bd105d','01a2ab8d-f661-73d3-b150-1f52828ba9de','event-store','M-1',2103532980103391994,18,0,'WAITING',0,NULL,NULL,'2020-01-01T12:00:01.936537Z',0,'{"position":18,"id":"016f60fa-1d2c-742e-9a41-48b2b343489c","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-1d2c-742e-99f6-631da885d7cb\",\"correlation_id\":\"016f60fa-1d2c-742e-99f6-631da885d7cb\"}","occurred_at":"2020-01-01T12:00:01.836240Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2ab8d-fca5-7243-be0c-c2c5565c5a2e','01a2ab8d-f661-73d3-b215-c027d81b2429','event-store','M-1',2103532980103391994,17,0,'FAILED',1,'2020-01-01T13:00:01.936947Z','error: handlers/variety.lua:17: unlucky','2020-01-01T12:00:01.936951Z',0,'{"position":17,"id":"016f60fa-1cf6-7737-ab58-f856c704378c","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-1cf2-7386-9605-df37af9dad8f\",\"correlation_id\":\"016f60fa-1cf2-7386-9605-df37af9dad8f\"}","occurred_at":"2020-01-01T12:00:01.782151Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2ab8d-fca5-7243-bf89-e9893852ac5e','01a2ab8d-f661-73d3-b215-c027d81b2429','event-store','M-1',2103532980103391994,18,0,'WAITING',0,NULL,NULL,'2020-01-01T12:00:01.936951Z',0,'{"position":18,"id":"016f60fa-1d2c-742e-9a41-48b2b343489c","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-1d2c-742e-99f6-631da885d7cb\",\"correlation_id\":\"016f60fa-1d2c-742e-99f6-631da885d7cb\"}","occurred_at":"2020-01-01T12:00:01.836240Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}');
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
INSERT INTO CONSUMER_SKIPPED_MESSAGES VALUES('96df5547-631b-8c1d-b1f4-c95fed09e7b8','01a2ab8d-f661-73d3-b0aa-0df284dd9ab8','event-store',0,17,'M-1',0);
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
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','large-withdrawals',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','large-withdrawals',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','account-summary',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','account-summary',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','blocked',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','blocked',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','buried',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','buried',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','daily-turnover',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','daily-turnover',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','groups',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','groups',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','halted',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','halted',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','mirror',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','mirror',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','order-status',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','order-status',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','paused',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','paused',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','retrying',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','retrying',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','samples',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','samples',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','skipping',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','skipping',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','delivery-watch',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','delivery-watch',1,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','order-fulfilment',0,NULL,4);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','order-fulfilment',1,NULL,4);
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
INSERT INTO READ_MODEL_EPOCHS VALUES('account-summary','A-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('groups','all',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('groups','group-0',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('groups','group-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('mirror','A-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('order-status','O-1',1);
INSERT INTO READ_MODEL_EPOCHS VALUES('order-status','O-2',1);
INSERT INTO READ_MODEL_EPOCHS VALUES('order-status','O-3',1);
INSERT INTO READ_MODEL_EPOCHS VALUES('samples','g',0);
CREATE TABLE SAGA_INSTANCES (
    id           TEXT    NOT NULL PRIMARY KEY,
    saga_type    TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id      TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    state_json   TEXT    NOT NULL,
    version      INTEGER NOT NULL,
    completed_at TEXT,
    CONSTRAINT uq_SAGA_INSTANCES UNIQUE (saga_type, saga_id)
) STRICT;
INSERT INTO SAGA_INSTANCES VALUES('01a2ab8d-fae5-75e1-b437-2615f209460b','order-fulfilment','O-1','{"authorization":"auth-O-1","customer":"Ada","item":"tea","total":450}',3762517889388201483,'2020-01-01T12:00:01.487925Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2ab8d-fae5-75e1-b5f2-c0bdd200d61a','order-fulfilment','O-2','{"authorization":"auth-O-2","customer":"Ada","item":"tea","total":450}',3887381349878781466,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2ab8d-fae5-75e1-b652-6d6ce1f094f1','order-fulfilment','O-3','{"authorization":"auth-O-3","customer":"Ada","item":"tea","total":450}',3914311340552918257,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2ab8d-fae5-75e2-9210-453c050dda86','delivery-watch','O-1','{"asked":0}',1301616416395221638,NULL);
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
INSERT INTO SAGA_DEADLINES VALUES('01a2ab8d-fae5-75e2-8128-2e74aff87848','order-fulfilment','O-2','moontide:step','01a2ab8d-fae5-75e1-b5f2-c0bdd200d61a','2020-01-01T12:05:01.487906Z','{"step":"stock","round":1,"state":"SENT"}','{"correlation_id":"016f60fa-1b3b-765f-a029-0beb37f1df86","causation_id":"016f60fa-1b3b-765f-a029-0beb37f1df86","saga_id":"O-2","saga_type":"order-fulfilment"}',1,'PENDING',0,'2020-01-01T12:05:01.487906Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2ab8d-fae5-75e2-827f-913477545e8f','order-fulfilment','O-3','moontide:step','01a2ab8d-fae5-75e1-b652-6d6ce1f094f1','2020-01-01T12:10:01.487924Z','{"step":"payment","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f60fa-1b6d-7097-8ecb-40797c3ed9e0","causation_id":"016f60fa-1b6d-7097-8ecb-40797c3ed9e0","saga_id":"O-3","saga_type":"order-fulfilment"}',0,'PENDING',0,'2020-01-01T12:10:01.487924Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2ab8d-fae5-75e2-93dc-6ff58c84ad48','delivery-watch','O-1','delivery','01a2ab8d-fae5-75e2-9210-453c050dda86','2020-01-08T12:00:01.499406Z',NULL,'{"causation_id":"01a2ab8d-fae5-75e1-b861-a4a51b919a2d","correlation_id":"016f60fa-1adf-76f1-a113-5ff81c373f0f","saga_id":"O-1","saga_type":"delivery-watch"}',0,'PENDING',0,'2020-01-08T12:00:01.499406Z',NULL);
CREATE TABLE renamed_steps (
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
    CONSTRAINT uq_renamed_steps UNIQUE (instance_id, step_name, round)
) STRICT;
INSERT INTO renamed_steps VALUES('01a2ab8d-fae5-75e1-b988-f1aef32c62dd','01a2ab8d-fae5-75e1-b437-2615f209460b','order-fulfilment','O-1',1,'payment',1,'SUCCEEDED','8ea3acaa-bc21-5790-8231-fd9b40d397f9',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:01.487547Z','2020-01-01T12:00:01.487598Z',NULL,NULL,'2020-01-01T12:00:01.487925Z');
INSERT INTO renamed_steps VALUES('01a2ab8d-fae5-75e1-ba9f-e4abdba3e9aa','01a2ab8d-fae5-75e1-b437-2615f209460b','order-fulfilment','O-1',2,'stock',1,'SUCCEEDED','b9bbcc06-71b2-570e-a1ca-f94903e1bc20',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:01.487598Z','2020-01-01T12:00:01.487610Z',NULL,NULL,'2020-01-01T12:00:01.487925Z');
INSERT INTO renamed_steps VALUES('01a2ab8d-fae5-75e1-bb7c-fd5cec0b400b','01a2ab8d-fae5-75e1-b437-2615f209460b','order-fulfilment','O-1',3,'shipment',1,'SUCCEEDED','5e64c9ef-26bc-5508-84a6-09237335f6be',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:01.487610Z','2020-01-01T12:00:01.487618Z',NULL,NULL,'2020-01-01T12:00:01.487925Z');
INSERT INTO renamed_steps VALUES('01a2ab8d-fae5-75e1-bc9c-a726101d64a5','01a2ab8d-fae5-75e1-b437-2615f209460b','order-fulfilment','O-1',4,'confirmation',1,'SUCCEEDED','f61f9194-f010-558c-9229-375787c26b36',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:01.487618Z','2020-01-01T12:00:01.487618Z',NULL,NULL,'2020-01-01T12:00:01.487925Z');
INSERT INTO renamed_steps VALUES('01a2ab8d-fae5-75e1-bddc-91f1e58901eb','01a2ab8d-fae5-75e1-b5f2-c0bdd200d61a','order-fulfilment','O-2',1,'payment',1,'SUCCEEDED','1cec5d8f-63b9-57f7-b5f5-c5bd98f94f65',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:01.487582Z','2020-01-01T12:00:01.487895Z',NULL,NULL,'2020-01-01T12:00:01.487925Z');
INSERT INTO renamed_steps VALUES('01a2ab8d-fae5-75e1-be28-605f6f44ccd6','01a2ab8d-fae5-75e1-b5f2-c0bdd200d61a','order-fulfilment','O-2',2,'stock',1,'SENT','b5cc9043-c9ca-56e8-a010-e82f5d7001dc',NULL,1,0,'{"item":"tea","order_id":"O-2"}','2020-01-01T12:05:01.487906Z',NULL,'2020-01-01T12:00:01.487895Z',NULL,NULL,NULL,'2020-01-01T12:00:01.487925Z');
INSERT INTO renamed_steps VALUES('01a2ab8d-fae5-75e1-bfe8-1e19c2febee0','01a2ab8d-fae5-75e1-b652-6d6ce1f094f1','order-fulfilment','O-3',1,'payment',1,'COMPENSATING','e0c8f474-766e-5972-bcd6-8a8e17935e34','423557af-ae56-5220-8a7d-5b6d6ac010e3',1,1,'{"authorization":"auth-O-3","order_id":"O-3"}','2020-01-01T12:10:01.487924Z',NULL,'2020-01-01T12:00:01.487590Z','2020-01-01T12:00:01.487910Z','2020-01-01T12:00:01.487918Z',NULL,'2020-01-01T12:00:01.487925Z');
INSERT INTO renamed_steps VALUES('01a2ab8d-fae5-75e2-80d8-7ab3d67d0e93','01a2ab8d-fae5-75e1-b652-6d6ce1f094f1','order-fulfilment','O-3',2,'stock',1,'FAILED','f537a3fa-0fbf-5ef4-a65e-ff575c2159d7',NULL,1,0,NULL,NULL,'stock.SoldOut','2020-01-01T12:00:01.487910Z','2020-01-01T12:00:01.487918Z',NULL,NULL,'2020-01-01T12:00:01.487925Z');
CREATE TABLE COMMAND_RESULTS (
    id             TEXT NOT NULL PRIMARY KEY,
    aggregate_type TEXT NOT NULL CHECK (length(aggregate_type) <= 255),
    aggregate_id   TEXT NOT NULL CHECK (length(aggregate_id) <= 255),
    name           TEXT NOT NULL CHECK (length(name) <= 255),
    outcome        TEXT NOT NULL,
    created_at     TEXT NOT NULL
) STRICT;
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1809-74c9-bd79-33e2daa51ab7','bank.account','A-1','open','{"version":0,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":0}}}','2020-01-01T12:00:00.537867Z');
INSERT INTO COMMAND_RESULTS VALUES('00000000-0000-4000-8000-0000000000c1','bank.account','A-1','deposit','{"version":1,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":1}}}','2020-01-01T12:00:00.627576Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-18c9-7568-bcf2-2452c008c10f','bank.account','A-1','withdraw','{"version":2,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":2}}}','2020-01-01T12:00:00.714170Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-191d-7412-ae90-8ca5f4f09b05','bank.account','A-2','open','{"version":0,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-2","sequence":0}}}','2020-01-01T12:00:00.813721Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-19f9-7690-8f12-9e35632737bb','shop.order','O-1','place','{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-1","sequence":0}}}','2020-01-01T12:00:01.018164Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1a4a-74f7-a4e7-39829c046565','shop.order','O-2','place','{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-2","sequence":0}}}','2020-01-01T12:00:01.099413Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1a81-7014-9443-0635f9513548','shop.order','O-3','place','{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-3","sequence":0}}}','2020-01-01T12:00:01.153630Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1c76-74e8-b7a8-db21310f313a','bank.account','A-2','close','{"version":1,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-2","sequence":1}}}','2020-01-01T12:00:01.654803Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1cbb-73a4-8344-3531c2aa3df5','meter','M-1','read','{"version":0,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":0}}}','2020-01-01T12:00:01.729006Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1cf2-7386-9605-df37af9dad8f','meter','M-1','read','{"version":1,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":1}}}','2020-01-01T12:00:01.782642Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1d2c-742e-99f6-631da885d7cb','meter','M-1','read','{"version":2,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":2}}}','2020-01-01T12:00:01.836667Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-1fd0-7352-a411-599cdd0f287b','bank.account','A-1','deposit','{"version":3,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":3}}}','2020-01-01T12:00:02.513242Z');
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
INSERT INTO OUTBOX VALUES('01a2ab8d-fae5-75e2-835b-c1457fe1bc63','payments','8ea3acaa-bc21-5790-8231-fd9b40d397f9','payment.Authorize',NULL,NULL,'016f60fa-19f9-7690-8f12-9e35632737bb','016f60fa-19f9-7690-90fa-f2e305909815','2020-01-01T12:00:01.487564Z','{"amount":450,"order_id":"O-1"}','pending','2020-01-01T12:00:01.488275Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.488275Z','O-1',NULL,NULL,NULL,NULL,'{"saga_id":"O-1","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2ab8d-fae5-75e2-8422-1952fd98eefd','payments','1cec5d8f-63b9-57f7-b5f5-c5bd98f94f65','payment.Authorize',NULL,NULL,'016f60fa-1a4a-74f7-a4e7-39829c046565','016f60fa-1a4b-77d7-bc4a-e1be5a41b31a','2020-01-01T12:00:01.487588Z','{"amount":450,"order_id":"O-2"}','pending','2020-01-01T12:00:01.488275Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.488275Z','O-2',NULL,NULL,NULL,NULL,'{"saga_id":"O-2","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2ab8d-fae5-75e2-857e-3589e7124c45','payments','e0c8f474-766e-5972-bcd6-8a8e17935e34','payment.Authorize',NULL,NULL,'016f60fa-1a81-7014-9443-0635f9513548','016f60fa-1a81-7014-950f-d2fba265e5b1','2020-01-01T12:00:01.487596Z','{"amount":450,"order_id":"O-3"}','pending','2020-01-01T12:00:01.488275Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.488275Z','O-3',NULL,NULL,NULL,NULL,'{"saga_id":"O-3","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2ab8d-fae5-75e2-8666-cf3138269f47','warehouse','b9bbcc06-71b2-570e-a1ca-f94903e1bc20','stock.Reserve',NULL,NULL,'016f60fa-1adf-76f1-9fe7-caa5b9da3ab0','016f60fa-1adf-76f1-9fe7-caa5b9da3ab0','2020-01-01T12:00:01.487607Z','{"item":"tea","order_id":"O-1"}','pending','2020-01-01T12:00:01.488275Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.488275Z','O-1',NULL,NULL,NULL,NULL,'{"saga_id":"O-1","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2ab8d-fae5-75e2-87ed-9dc7fe1c349a','carrier','5e64c9ef-26bc-5508-84a6-09237335f6be','shipment.Request',NULL,NULL,'016f60fa-1adf-76f1-a048-fae82a759e19','016f60fa-1adf-76f1-a048-fae82a759e19','2020-01-01T12:00:01.487614Z','{"customer":"Ada","order_id":"O-1"}','pending','2020-01-01T12:00:01.488275Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.488275Z','O-1',NULL,NULL,NULL,NULL,'{"saga_id":"O-1","saga_type":"order-fulfilment","step":"shipment","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2ab8d-fae5-75e2-880d-2998e49d6653','mail','f61f9194-f010-558c-9229-375787c26b36','mail.ConfirmOrder',NULL,NULL,'016f60fa-1adf-76f1-a113-5ff81c373f0f','016f60fa-1adf-76f1-a113-5ff81c373f0f','2020-01-01T12:00:01.487623Z','{"customer":"Ada","order_id":"O-1"}','pending','2020-01-01T12:00:01.488275Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.488275Z','O-1',NULL,NULL,NULL,NULL,'{"saga_id":"O-1","saga_type":"order-fulfilment","step":"confirmation","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2ab8d-fae5-75e2-8904-66e29f3df117','warehouse','b5cc9043-c9ca-56e8-a010-e82f5d7001dc','stock.Reserve',NULL,NULL,'016f60fa-1b3b-765f-a029-0beb37f1df86','016f60fa-1b3b-765f-a029-0beb37f1df86','2020-01-01T12:00:01.487904Z','{"item":"tea","order_id":"O-2"}','pending','2020-01-01T12:00:01.488275Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.488275Z','O-2',NULL,NULL,NULL,NULL,'{"saga_id":"O-2","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2ab8d-fae5-75e2-8a7f-fddfaa2ba45c','warehouse','f537a3fa-0fbf-5ef4-a65e-ff575c2159d7','stock.Reserve',NULL,NULL,'016f60fa-1b6d-7097-8d42-13626fd2ddf5','016f60fa-1b6d-7097-8d42-13626fd2ddf5','2020-01-01T12:00:01.487915Z','{"item":"tea","order_id":"O-3"}','pending','2020-01-01T12:00:01.488275Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.488275Z','O-3',NULL,NULL,NULL,NULL,'{"saga_id":"O-3","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2ab8d-fae5-75e2-8be1-46cb6ab17676','payments','423557af-ae56-5220-8a7d-5b6d6ac010e3','payment.Void',NULL,NULL,'016f60fa-1b6d-7097-8ecb-40797c3ed9e0','016f60fa-1b6d-7097-8ecb-40797c3ed9e0','2020-01-01T12:00:01.487923Z','{"authorization":"auth-O-3","order_id":"O-3"}','pending','2020-01-01T12:00:01.488275Z',NULL,NULL,NULL,0,'2020-01-01T12:00:01.488275Z','O-3',NULL,NULL,NULL,NULL,'{"saga_id":"O-3","saga_type":"order-fulfilment","step":"payment","kind":"compensation","round":1}');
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
INSERT INTO SCRIPT_VERSIONS VALUES('016f60fa-1eb1-76c1-b7a8-efea61f1c238','01a2ab8d-fdb9-716d-8837-cb08e565cc0d','old-host','CT5XVM_jOP4Bfw1YJ1RNQGMG','LIVE','2026-12-25T04:55:39.225933Z',NULL,'handlers/account.lua added, handlers/account_summary.lua added, handlers/daily_turnover.lua added, handlers/delivery_watch.lua added, handlers/large_withdrawals.lua added, handlers/order.lua added, handlers/order_fulfilment.lua added, handlers/order_status.lua added, handlers/publishers.lua added, handlers/variety.lua added, sql/daily_turnover.sql added, sql/seen.sql added; projection ''account-summary'' added, sql_projection ''daily-turnover'' added, saga ''delivery-watch'' added, listener ''large-withdrawals'' added, saga ''order-fulfilment'' added, projection ''order-status'' added, projection ''samples'' added, projection ''groups'' added, projection ''mirror'' added, projection ''paused'' added, sql_projection ''blocked'' added, sql_projection ''buried'' added, sql_projection ''skipping'' added, sql_projection ''halted'' added, sql_projection ''retrying'' added',NULL);
CREATE TABLE READ_MODEL_TOPICS (
    topic           TEXT NOT NULL PRIMARY KEY CHECK (length(topic) <= 255),
    switched_on_at  TEXT NOT NULL,
    filled_through  TEXT CHECK (length(filled_through) <= 255),
    filled_at       TEXT,
    switched_off_at TEXT
) STRICT, WITHOUT ROWID;
INSERT INTO READ_MODEL_TOPICS VALUES('account-summary','2020-01-01T12:00:00.323056Z',NULL,'2020-01-01T12:00:00.325961Z',NULL);
INSERT INTO READ_MODEL_TOPICS VALUES('groups','2020-01-01T12:00:00.322910Z',NULL,'2020-01-01T12:00:00.325001Z',NULL);
CREATE TABLE IF NOT EXISTS "account_summary" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "balance" INTEGER,
    "iban" TEXT,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO account_summary VALUES('A-1','01a2ab8d-fae5-75e1-b1da-1da15e3414a6','{"balance":2000000,"iban":"DE01"}',2000000,'DE01');
CREATE TABLE daily_turnover (
  day       VARCHAR(10) NOT NULL PRIMARY KEY,
  cents     BIGINT NOT NULL,
  movements BIGINT NOT NULL
);
INSERT INTO daily_turnover VALUES('2020-01-01',4000000,2);
CREATE TABLE IF NOT EXISTS "order_status" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "status" TEXT,
    "total" INTEGER,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO order_status VALUES('O-1','01a2ab8d-fca5-7243-b04c-e85ab152ea4a','{"status":"completed","total":450}','completed',450);
INSERT INTO order_status VALUES('O-2','01a2ab8d-fca5-7243-b10b-f69a45a1d0ab','{"status":"paid","total":450}','paid',450);
INSERT INTO order_status VALUES('O-3','01a2ab8d-fca5-7243-b28f-d2fc73346cea','{"status":"paid","total":450}','paid',450);
CREATE TABLE IF NOT EXISTS "all_types" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "absent" TEXT,
    "at_time" TEXT CONSTRAINT is_time CHECK (length("at_time") BETWEEN 8 AND 15),
    "good" INTEGER CONSTRAINT is_boolean CHECK ("good" IN (0, 1)),
    "grade" TEXT,
    "label" TEXT,
    "on_day" TEXT CONSTRAINT is_date CHECK (length("on_day") = 10),
    "price" INTEGER CONSTRAINT is_decimal_10_2 CHECK (abs("price") < 10000000000),
    "ratio" REAL,
    "raw" BLOB,
    "ref" TEXT CONSTRAINT is_uuid CHECK (length("ref") = 36),
    "taken" TEXT CONSTRAINT is_timestamp CHECK (length("taken") = 27),
    "total" INTEGER,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO all_types VALUES('g','01a2ab8d-fae5-75e2-8f98-3707b5597d6e','{"at_time":"23:59:01","good":true,"grade":"b","label":"Zoë''s \\ 茶 🍵","large":9007199254740993,"on_day":"2019-02-28","place":{"city":"Köln"},"price":"12.50","ratio":0.25,"raw":"AP8=","ref":"00000000-0000-4000-8000-000000000001","sizes":[3,1],"tags":["x"],"taken":"2019-02-28T23:59:01.000001Z","total":40}',NULL,'23:59:01',1,'b','Zoë''s \ 茶 🍵','2019-02-28',1250,0.25,X'00ff','00000000-0000-4000-8000-000000000001','2019-02-28T23:59:01.000001Z',40);
CREATE TABLE IF NOT EXISTS "groups" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO "groups" VALUES('group-0','01a2ab8d-fca5-7243-b7be-0b7c2d810923','{"total":26}');
INSERT INTO "groups" VALUES('group-1','01a2ab8d-fca5-7243-b58c-a47c41bf91dd','{"total":13}');
INSERT INTO "groups" VALUES('all','016f60fa-1f73-70b5-97ef-c19c8712d4a1','{"total":39}');
CREATE TABLE IF NOT EXISTS "mirror" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO mirror VALUES('A-1','01a2ab8d-fae5-75e2-90c9-f851bf07ef81','{"balance":2000000}');
CREATE TABLE IF NOT EXISTS "paused" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
CREATE TABLE seen (name VARCHAR(20) PRIMARY KEY, digits BIGINT);
INSERT INTO seen VALUES('blocked',12);
INSERT INTO seen VALUES('buried',1214);
INSERT INTO seen VALUES('skipping',1214);
INSERT INTO seen VALUES('halted',12);
INSERT INTO seen VALUES('retrying',12);
CREATE INDEX idx_EVENT_STORE_partition
    ON EVENT_STORE (partition_key, global_position);
CREATE INDEX idx_meter_events_partition
    ON meter_events (partition_key, global_position);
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
CREATE INDEX idx_renamed_steps_saga
    ON renamed_steps (saga_type, saga_id, step_no, round);
CREATE INDEX idx_renamed_steps_alarm
    ON renamed_steps (saga_type, state)
 WHERE state IN ('OVERDUE', 'STUCK');
CREATE INDEX idx_COMMAND_RESULTS_created_at
    ON COMMAND_RESULTS (created_at);
CREATE INDEX idx_OUTBOX_claim
    ON OUTBOX (outbox_route, status, hlc, created_at, id);
CREATE INDEX idx_SCRIPT_VERSIONS_host_name
    ON SCRIPT_VERSIONS (host_name, loaded_at);
CREATE INDEX "idx_account_summary_balance" ON "account_summary" ("balance");
CREATE UNIQUE INDEX "idx_account_summary_iban" ON "account_summary" ("iban");
CREATE INDEX "idx_order_status_status" ON "order_status" ("status");
CREATE INDEX "idx_order_status_total" ON "order_status" ("total");
CREATE INDEX "idx_all_types_absent" ON "all_types" ("absent");
CREATE INDEX "idx_all_types_at_time" ON "all_types" ("at_time");
CREATE INDEX "idx_all_types_good" ON "all_types" ("good");
CREATE INDEX "idx_all_types_grade" ON "all_types" ("grade");
CREATE UNIQUE INDEX "idx_all_types_label" ON "all_types" ("label");
CREATE INDEX "idx_all_types_on_day" ON "all_types" ("on_day");
CREATE INDEX "idx_all_types_price" ON "all_types" ("price");
CREATE INDEX "idx_all_types_ratio" ON "all_types" ("ratio");
CREATE INDEX "idx_all_types_raw" ON "all_types" ("raw");
CREATE INDEX "idx_all_types_ref" ON "all_types" ("ref");
CREATE INDEX "idx_all_types_taken" ON "all_types" ("taken");
CREATE INDEX "idx_all_types_total" ON "all_types" ("total");
COMMIT;
