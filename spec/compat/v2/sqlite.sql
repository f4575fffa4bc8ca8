PRAGMA journal_mode = WAL;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE MOONTIDE_SCHEMA (
    id           INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    version      INTEGER NOT NULL,
    installed_at TEXT    NOT NULL,
    upgraded_at  TEXT
) STRICT;
INSERT INTO MOONTIDE_SCHEMA VALUES(1,1,'2026-12-25T23:18:16.399711Z',NULL);
CREATE TABLE PARTITION_METADATA (
    id         INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    partitions INTEGER NOT NULL CHECK (partitions > 0)
) STRICT;
INSERT INTO PARTITION_METADATA VALUES(1,2);
CREATE TABLE EVENT_STORE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_STORE_GLOBAL_POSITION VALUES(1,24);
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
INSERT INTO EVENT_STORE VALUES('016f60fa-1860-7056-b991-d8a9ceb9057f','N-1','note',0,'note.Written',0,'{"n":1}',NULL,'2020-01-01T12:00:00.608813Z',1,1);
INSERT INTO EVENT_STORE VALUES('016f60fa-188b-77a9-b081-52fa84b4c3ca','N-1','note',1,'note.Written',0,'{"n":2}',NULL,'2020-01-01T12:00:00.651378Z',1,2);
INSERT INTO EVENT_STORE VALUES('016f60fa-19dc-74d5-9438-db98294d2098','N-1','note',2,'note.Written',0,'{"n":3}',NULL,'2020-01-01T12:00:00.988742Z',1,3);
INSERT INTO EVENT_STORE VALUES('f941e0ea-d88c-575b-980c-62a6a20ad580','L-1','letter',0,'letter.Received',0,'{"n":1}','{"inbox":"letters","message_id":"m-1"}','2020-01-01T12:00:10.429076Z',1,4);
INSERT INTO EVENT_STORE VALUES('016f60fa-6727-7520-b58d-144f8330b484','A-1','bank.account',0,'account.Opened',0,'{"iban":"DE01"}','{"causation_id":"016f60fa-6727-7520-b4c8-798e232bd507","correlation_id":"016f60fa-6727-7520-b4c8-798e232bd507"}','2020-01-01T12:00:20.775871Z',0,5);
INSERT INTO EVENT_STORE VALUES('016f60fa-6747-77f7-b11e-99b47a975b19','A-1','bank.account',1,'account.Deposited',0,'{"amount":3000000}','{"causation_id":"00000000-0000-4000-8000-0000000000c1","correlation_id":"00000000-0000-4000-8000-0000000000c1"}','2020-01-01T12:00:20.807887Z',0,6);
INSERT INTO EVENT_STORE VALUES('016f60fa-6764-743c-9ea9-f555f13cfc6f','A-1','bank.account',2,'account.Withdrawn',0,'{"amount":1000000}','{"by":"Zoë","causation_id":"016f60fa-6764-743c-9de9-3858adb2eff0","correlation_id":"016f60fa-6764-743c-9de9-3858adb2eff0"}','2020-01-01T12:00:20.836305Z',0,7);
INSERT INTO EVENT_STORE VALUES('016f60fa-6780-7752-9e0d-d69894b0bdf8','A-2','bank.account',0,'account.Opened',0,'{"iban":"DE02"}','{"causation_id":"016f60fa-6780-7752-9da4-0bcbf518e5d6","correlation_id":"016f60fa-6780-7752-9da4-0bcbf518e5d6"}','2020-01-01T12:00:20.864737Z',1,8);
INSERT INTO EVENT_STORE VALUES('016f60fa-67be-7276-99ab-f72e3130d505','O-1','shop.order',0,'order.Placed',0,'{"customer":"Ada","item":"tea","order_id":"O-1","total":450}','{"causation_id":"016f60fa-67be-7276-984b-5c503668a463","correlation_id":"016f60fa-67be-7276-984b-5c503668a463"}','2020-01-01T12:00:20.926964Z',0,9);
INSERT INTO EVENT_STORE VALUES('016f60fa-67e8-72f2-a3ff-c370f5ed55d1','O-2','shop.order',0,'order.Placed',0,'{"customer":"Ada","item":"tea","order_id":"O-2","total":450}','{"causation_id":"016f60fa-67e8-72f2-a2f7-21aedf826e89","correlation_id":"016f60fa-67e8-72f2-a2f7-21aedf826e89"}','2020-01-01T12:00:20.968080Z',1,10);
INSERT INTO EVENT_STORE VALUES('016f60fa-6805-73eb-ab62-5de1133ef524','O-3','shop.order',0,'order.Placed',0,'{"customer":"Ada","item":"tea","order_id":"O-3","total":450}','{"causation_id":"016f60fa-6805-73eb-aacb-b316753196c6","correlation_id":"016f60fa-6805-73eb-aacb-b316753196c6"}','2020-01-01T12:00:20.997530Z',0,11);
INSERT INTO EVENT_STORE VALUES('016f60fa-6826-71a8-8a44-97efa4983326','O-1','service',0,'payment.Authorized',0,'{"order_id":"O-1","authorization":"auth-O-1"}',NULL,'2020-01-01T12:00:21.030801Z',0,12);
INSERT INTO EVENT_STORE VALUES('016f60fa-6826-71a8-8b6a-baa0f7172734','O-1','service',1,'stock.Reserved',0,'{"order_id":"O-1","authorization":"auth-O-1"}',NULL,'2020-01-01T12:00:21.030801Z',0,13);
INSERT INTO EVENT_STORE VALUES('016f60fa-6826-71a8-8c09-be6602f6c8bd','O-1','service',2,'shipment.Accepted',0,'{"order_id":"O-1","authorization":"auth-O-1"}',NULL,'2020-01-01T12:00:21.030801Z',0,14);
INSERT INTO EVENT_STORE VALUES('016f60fa-6851-7435-80c4-9fc4c482cebe','O-2','service',0,'payment.Authorized',0,'{"order_id":"O-2","authorization":"auth-O-2"}',NULL,'2020-01-01T12:00:21.073811Z',1,15);
INSERT INTO EVENT_STORE VALUES('016f60fa-6876-7024-9a1a-58a8d585d334','O-3','service',0,'payment.Authorized',0,'{"order_id":"O-3","authorization":"auth-O-3"}',NULL,'2020-01-01T12:00:21.110255Z',0,16);
INSERT INTO EVENT_STORE VALUES('016f60fa-6876-7024-9ba9-881ee7ccffc5','O-3','service',1,'stock.SoldOut',0,'{"order_id":"O-3","authorization":"auth-O-3"}',NULL,'2020-01-01T12:00:21.110255Z',0,17);
INSERT INTO EVENT_STORE VALUES('01a2af7f-7f31-7281-b8b0-6964514cf80c','O-1','shop.order',1,'order.Completed',0,'{"order_id":"O-1"}','{"causation_id":"016f60fa-6826-71a8-8c09-be6602f6c8bd","correlation_id":"016f60fa-6826-71a8-8c09-be6602f6c8bd","saga_id":"O-1","saga_type":"order-fulfilment"}','2020-01-01T12:00:21.189072Z',0,18);
INSERT INTO EVENT_STORE VALUES('016f60fa-6917-76b8-8b18-ca47690c71e0','A-2','bank.account',1,'account.Closed',0,'{}','{"causation_id":"016f60fa-6917-76b8-8a4b-f3b3c22b6936","correlation_id":"016f60fa-6917-76b8-8a4b-f3b3c22b6936"}','2020-01-01T12:00:21.271657Z',1,19);
INSERT INTO EVENT_STORE VALUES('016f60fa-6b43-76dc-950c-ef00bd4e98bb','A-1','bank.account',3,'account.Deposited',0,'{"amount":5}','{"causation_id":"016f60fa-6b43-76dc-942c-299194848ec3","correlation_id":"016f60fa-6b43-76dc-942c-299194848ec3"}','2020-01-01T12:00:21.827313Z',0,23);
INSERT INTO EVENT_STORE VALUES('016f60fa-6b6d-71a5-a99e-304a3ace250b','N-1','note',3,'note.Written',0,'{"n":4}',NULL,'2020-01-01T12:00:21.869496Z',1,24);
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
INSERT INTO meter_events VALUES('016f60fa-6936-7679-b0d1-f920863476ff','M-1','meter',0,'meter.Read',0,'{"before":0,"n":12}','{"causation_id":"016f60fa-6936-7679-afc9-f333d934f9b9","correlation_id":"016f60fa-6936-7679-afc9-f333d934f9b9"}','2020-01-01T12:00:21.302810Z',0,20);
INSERT INTO meter_events VALUES('016f60fa-6956-7292-b8bf-b097dda962d9','M-1','meter',1,'meter.Read',0,'{"before":12,"n":13}','{"causation_id":"016f60fa-6956-7292-b721-41fdfcd78842","correlation_id":"016f60fa-6956-7292-b721-41fdfcd78842"}','2020-01-01T12:00:21.334691Z',0,21);
INSERT INTO meter_events VALUES('016f60fa-6977-7712-8e49-4f9908725533','M-1','meter',2,'meter.Read',0,'{"before":25,"n":14}','{"causation_id":"016f60fa-6976-77eb-87c2-052133383adb","correlation_id":"016f60fa-6976-77eb-87c2-052133383adb"}','2020-01-01T12:00:21.367001Z',0,22);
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
INSERT INTO meter_snapshots VALUES('016f60fa-6977-8712-af6d-5951b2374545','M-1','meter',1,3,'{"total":25}','2020-01-01T12:00:21.367001Z');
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
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('016f60fa-679d-71bb-99d1-ce34cef40ee3',1,0,'sample.Taken',0,'{"amount":4,"junk":1}',NULL,'2020-01-01T12:00:20.893316Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2af7f-7f31-7281-ae03-1cef7558227c',2,0,'watch.LargeWithdrawal',0,'{"account":"A-1","amount":1000000}','{"causation_id":"016f60fa-6764-743c-9ea9-f555f13cfc6f","correlation_id":"016f60fa-6764-743c-9de9-3858adb2eff0"}','2020-01-01T12:00:21.188126Z','A-1');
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
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-store',22,NULL,NULL,0,NULL,NULL);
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
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2af7f-7f31-7281-ac51-87148a72130e','account-summary',1,0,'A-1','account-summary',0,'{"balance":2000000,"iban":"DE01"}','{"by":"Zoë","causation_id":"016f60fa-6764-743c-9de9-3858adb2eff0","correlation_id":"016f60fa-6764-743c-9de9-3858adb2eff0"}',1,0,'2020-01-01T12:00:21.186265Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2af7f-8034-7748-9bb0-6e48dbc6ea44','account-summary',3,1,'A-2','account-summary',0,'{"balance":0,"iban":"DE02"}','{"causation_id":"016f60fa-6917-76b8-8a4b-f3b3c22b6936","correlation_id":"016f60fa-6917-76b8-8a4b-f3b3c22b6936"}',1,1,'2020-01-01T12:00:21.457493Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2af7f-8034-7748-a1fe-4a09e4d114e6','groups',3,0,'group-1','groups',0,'{"total":13}','{"causation_id":"016f60fa-6956-7292-b721-41fdfcd78842","correlation_id":"016f60fa-6956-7292-b721-41fdfcd78842"}',1,0,'2020-01-01T12:00:21.459969Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2af7f-8034-7748-a3ed-8355fd697ce2','groups',5,1,'group-0','groups',0,'{"total":26}','{"causation_id":"016f60fa-6976-77eb-87c2-052133383adb","correlation_id":"016f60fa-6976-77eb-87c2-052133383adb"}',1,0,'2020-01-01T12:00:21.459969Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('01a2af7f-8034-7748-a442-b0fc3f26e24e','groups',6,0,'all','groups',0,'{"total":39}','{"causation_id":"016f60fa-6976-77eb-87c2-052133383adb","correlation_id":"016f60fa-6976-77eb-87c2-052133383adb"}',1,0,'2020-01-01T12:00:21.459969Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('016f60fa-6b19-75b2-83cd-f40935cad0d9','groups',7,0,'all','groups',0,'{"total":39}',NULL,1,1,'2020-01-01T12:00:21.785260Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('016f60fa-6b19-75b2-845c-aef25758f798','groups',8,0,'all','groups',0,'{"total":12}','{"causation_id":"016f60fa-6936-7679-afc9-f333d934f9b9","correlation_id":"016f60fa-6936-7679-afc9-f333d934f9b9"}',1,0,'2020-01-01T12:00:21.785846Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('016f60fa-6b19-75b2-8586-3a68d4fdc5a9','groups',9,0,'all','groups',0,'{"total":25}','{"causation_id":"016f60fa-6956-7292-b721-41fdfcd78842","correlation_id":"016f60fa-6956-7292-b721-41fdfcd78842"}',1,0,'2020-01-01T12:00:21.785846Z');
INSERT INTO READ_MODEL_CAPTURE_RECORDS VALUES('016f60fa-6b19-75b2-8637-8a94de965450','groups',10,0,'all','groups',0,'{"total":39}','{"causation_id":"016f60fa-6976-77eb-87c2-052133383adb","correlation_id":"016f60fa-6976-77eb-87c2-052133383adb"}',1,0,'2020-01-01T12:00:21.785846Z');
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
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-878a-57c5b5265ce6','projection','account-summary',NULL,NULL,NULL,'b_P6L4s_H2WGM76T0BdvSLgd,RkZ_hHpburSH3H2JsAQfv1G9,xK55L1Do4oGAU1G87LPFaelt,1.5Xn46OyYPONuGeXZIT2MJ_jA','2020-01-01T12:00:00.433872Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-88f0-5176e0ab91bd','projection','daily-turnover',NULL,NULL,NULL,'KrPK6ajKEtgAwMPRjKcbC7g4,XCIDHYa7y_in2XgTWLCZQrit,QBA1yRiniOz_XDYS_K18pxSm,1.of0fCha3UylbMfE8L9zcnPd9','2020-01-01T12:00:00.434396Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-89e7-d3add46c3a5b','saga','delivery-watch',NULL,NULL,1,'watch_sagas','2020-01-01T12:00:00.434870Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-8a69-133a0a6404bd','listener','large-withdrawals',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.435681Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-8b4e-17556b370de5','listener','notes',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.436058Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-8c6e-a44e7987b255','route','note-feed',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.436411Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-8dec-f17e4e5fb3c9','projection','note-totals@shadow','PAUSED',NULL,2,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,g7fx-uhnes-bh_4O7V0hmaC-,1.k_9yR1HqrsVOpTBWYha9Hjjy','2020-01-01T12:00:00.904015Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-8e9d-e0c9bc0a0fa6','saga','order-fulfilment',NULL,NULL,NULL,NULL,'2020-01-01T12:00:00.437121Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-8f98-f04cba448880','projection','order-status',NULL,NULL,1,'FWXJlDgt2OP1Sfuvzk1DHVRp,9xpGzGOHs-3zBnMmepeLUZgJ,pLtzksXlql-zT4Sja2K0-F0P,1.qjmIzMCdecsIFhIyL2tDAVQI','2020-01-01T12:00:21.242287Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-90f5-51d7914d2692','projection','samples',NULL,NULL,NULL,'LfMgnsguGQDLVXhvo1SH7xci,yGWFIc33_9mJoJOXKgQ2MwM6,iFe3jgzZAu1ABx5CEnmw8Pth,4.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.437824Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-917e-5e731bec59f1','projection','groups',NULL,NULL,NULL,'A4NPAWIVxqSScvh3UdgmGwxm,H9DgfjwA2-cU_Kh8kCWiOXNO,MbpXI-i4lO8qGSAU78y_N0pk,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.438290Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-9220-544e6922535f','projection','mirror',NULL,NULL,NULL,'9rKySxido5iyoHuvRmxx6RIt,RkZ_hHpburSH3H2JsAQfv1G9,7b5vKpg2THZmT7-3IPzPaivj,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.439951Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-9359-e2079b4be3d3','projection','paused','PAUSED',NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,db_8TVr4xQWWVFIL2TX8PGEU,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:20.742574Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-94e4-473a84b99530','projection','blocked',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.440858Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-95d8-c507fd310038','projection','buried',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.441284Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-96d8-fc56595dbd3a','projection','skipping',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.441674Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-9713-d7ae3dd6c177','projection','halted','HALTED','APPLY_ERROR',NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:21.637734Z');
INSERT INTO CONSUMERS VALUES('01a2af7f-7871-7125-9824-5ecae798a07f','projection','retrying',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01T12:00:00.442441Z');
INSERT INTO CONSUMERS VALUES('016f60fa-192b-70a6-b586-e68c8b2af836','projection','note-totals',NULL,NULL,2,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,wMC85A31xERWnM3Z50Ec6iIa,1.oLg3dXIBR0ESv7mByHBdjfnX','2020-01-01T12:00:00.904015Z');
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
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60fa-192b-70a6-b586-e68c8b2af836','event-store',0,22,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60fa-192b-70a6-b586-e68c8b2af836','event-store',1,22,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-878a-57c5b5265ce6','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-878a-57c5b5265ce6','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-88f0-5176e0ab91bd','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-88f0-5176e0ab91bd','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-89e7-d3add46c3a5b','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-89e7-d3add46c3a5b','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8a69-133a0a6404bd','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8a69-133a0a6404bd','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8b4e-17556b370de5','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8b4e-17556b370de5','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8c6e-a44e7987b255','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8c6e-a44e7987b255','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8dec-f17e4e5fb3c9','event-store',0,2,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8dec-f17e4e5fb3c9','event-store',1,2,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8e9d-e0c9bc0a0fa6','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8e9d-e0c9bc0a0fa6','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8f98-f04cba448880','event-store',0,22,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-8f98-f04cba448880','event-store',1,22,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-90f5-51d7914d2692','event-capture',0,2,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-90f5-51d7914d2692','event-capture',1,2,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-917e-5e731bec59f1','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-917e-5e731bec59f1','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-9220-544e6922535f','read-model:account-summary',0,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-9220-544e6922535f','read-model:account-summary',1,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-9359-e2079b4be3d3','event-store',0,4,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-9359-e2079b4be3d3','event-store',1,4,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-94e4-473a84b99530','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-94e4-473a84b99530','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-95d8-c507fd310038','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-95d8-c507fd310038','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-96d8-fc56595dbd3a','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-96d8-fc56595dbd3a','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-9713-d7ae3dd6c177','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-9713-d7ae3dd6c177','event-store',1,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-9824-5ecae798a07f','event-store',0,22,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2af7f-7871-7125-9824-5ecae798a07f','event-store',1,22,NULL,NULL,NULL);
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
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2af7f-8034-7748-a59e-f6e25f4dfefc','01a2af7f-7871-7125-94e4-473a84b99530','event-store','M-1',2103532980103391994,21,0,'DEAD_LETTER_KEY',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01T12:00:21.460988Z',0,'{"position":21,"id":"016f60fa-6956-7292-b8bf-b097dda962d9","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-6956-7292-b721-41fdfcd78842\",\"correlation_id\":\"016f60fa-6956-7292-b721-41fdfcd78842\"}","occurred_at":"2020-01-01T12:00:21.334691Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2af7f-8034-7748-a608-b956843659d5','01a2af7f-7871-7125-94e4-473a84b99530','event-store','M-1',2103532980103391994,22,0,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01T12:00:21.460988Z',0,'{"position":22,"id":"016f60fa-6977-7712-8e49-4f9908725533","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-6976-77eb-87c2-052133383adb\",\"correlation_id\":\"016f60fa-6976-77eb-87c2-052133383adb\"}","occurred_at":"2020-01-01T12:00:21.367001Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2af7f-8034-7748-a7bb-78c1ce93e784','01a2af7f-7871-7125-95d8-c507fd310038','event-store','M-1',2103532980103391994,21,0,'DEAD_LETTER',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01T12:00:21.461648Z',0,'{"position":21,"id":"016f60fa-6956-7292-b8bf-b097dda962d9","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-6956-7292-b721-41fdfcd78842\",\"correlation_id\":\"016f60fa-6956-7292-b721-41fdfcd78842\"}","occurred_at":"2020-01-01T12:00:21.334691Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2af7f-8034-7748-a850-b7e52daf4732','01a2af7f-7871-7125-9713-d7ae3dd6c177','event-store','M-1',2103532980103391994,21,0,'HALTED',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01T12:00:21.462826Z',0,'{"position":21,"id":"016f60fa-6956-7292-b8bf-b097dda962d9","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-6956-7292-b721-41fdfcd78842\",\"correlation_id\":\"016f60fa-6956-7292-b721-41fdfcd78842\"}","occurred_at":"2020-01-01T12:00:21.334691Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2af7f-8034-7748-a9a5-08243c3eb3fe','01a2af7f-7871-7125-9713-d7ae3dd6c177','event-store','M-1',2103532980103391994,22,0,'WAITING',0,NULL,NULL,'2020-01-01T12:00:21.462826Z',0,'{"position":22,"id":"016f60fa-6977-7712-8e49-4f9908725533","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-6976-77eb-87c2-052133383adb\",\"correlation_id\":\"016f60fa-6976-77eb-87c2-052133383adb\"}","occurred_at":"2020-01-01T12:00:21.367001Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2af7f-8034-7748-aae1-ed225f08d8d2','01a2af7f-7871-7125-9824-5ecae798a07f','event-store','M-1',2103532980103391994,21,0,'FAILED',1,'2020-01-01T12:50:30.369432Z','error: handlers/variety.lua:17: unlucky','2020-01-01T12:00:21.463504Z',0,'{"position":21,"id":"016f60fa-6956-7292-b8bf-b097dda962d9","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":12,\"n\":13}","metadata":"{\"causation_id\":\"016f60fa-6956-7292-b721-41fdfcd78842\",\"correlation_id\":\"016f60fa-6956-7292-b721-41fdfcd78842\"}","occurred_at":"2020-01-01T12:00:21.334691Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2af7f-8034-7748-abbb-c69be283eb2e','01a2af7f-7871-7125-9824-5ecae798a07f','event-store','M-1',2103532980103391994,22,0,'WAITING',0,NULL,NULL,'2020-01-01T12:00:21.463504Z',0,'{"position":22,"id":"016f60fa-6977-7712-8e49-4f9908725533","key":"M-1","partition":0,"type":"meter.Read","revision":0,"payload":"{\"before\":25,\"n\":14}","metadata":"{\"causation_id\":\"016f60fa-6976-77eb-87c2-052133383adb\",\"correlation_id\":\"016f60fa-6976-77eb-87c2-052133383adb\"}","occurred_at":"2020-01-01T12:00:21.367001Z","aggregate_type":"meter","aggregate_id":"M-1","sequence":2}');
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
INSERT INTO CONSUMER_SKIPPED_MESSAGES VALUES('ba693a27-0ae2-87fc-823c-030b36504e89','01a2af7f-7871-7125-96d8-fc56595dbd3a','event-store',0,21,'M-1',0);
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
INSERT INTO PARTITION_OWNERSHIP VALUES('inbox','letters',0,NULL,1);
INSERT INTO PARTITION_OWNERSHIP VALUES('inbox','letters',1,NULL,1);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','large-withdrawals',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','large-withdrawals',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','notes',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','notes',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','account-summary',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','account-summary',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','blocked',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','blocked',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','buried',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','buried',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','daily-turnover',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','daily-turnover',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','groups',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','groups',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','halted',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','halted',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','mirror',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','mirror',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','note-totals',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','note-totals',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','note-totals@shadow',0,NULL,1);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','note-totals@shadow',1,NULL,1);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','order-status',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','order-status',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','paused',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','paused',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','retrying',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','retrying',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','samples',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','samples',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','skipping',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','skipping',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','archive',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','archive',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','feed',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','feed',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','partner',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','partner',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('route','note-feed',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('route','note-feed',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','delivery-watch',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','delivery-watch',1,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','order-fulfilment',0,NULL,8);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','order-fulfilment',1,NULL,8);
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
INSERT INTO READ_MODEL_EPOCHS VALUES('note-totals','N-1',0);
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
INSERT INTO SAGA_INSTANCES VALUES('01a2af7f-7f31-7281-af22-8dab59329c95','order-fulfilment','O-1','{"authorization":"auth-O-1","customer":"Ada","item":"tea","total":450}',3396432836066188437,'2020-01-01T12:00:21.189317Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2af7f-7f31-7281-b181-4d4814bcb32a','order-fulfilment','O-2','{"authorization":"auth-O-2","customer":"Ada","item":"tea","total":450}',3567217351835038506,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2af7f-7f31-7281-b3ea-a16a07f20ce3','order-fulfilment','O-3','{"authorization":"auth-O-3","customer":"Ada","item":"tea","total":450}',3740979917256527075,NULL);
CREATE TABLE watch_sagas (
    id           TEXT    NOT NULL PRIMARY KEY,
    saga_type    TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id      TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    state_json   TEXT    NOT NULL,
    version      INTEGER NOT NULL,
    completed_at TEXT,
    CONSTRAINT uq_watch_sagas UNIQUE (saga_type, saga_id)
) STRICT;
INSERT INTO watch_sagas VALUES('01a2af7f-7f31-7282-93a8-726c10452753','delivery-watch','O-1','{"asked":0}',1416507891263022931,NULL);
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
INSERT INTO SAGA_DEADLINES VALUES('01a2af7f-7f31-7281-b9ed-a9a40aa77c46','order-fulfilment','O-2','moontide:step','01a2af7f-7f31-7281-b181-4d4814bcb32a','2020-01-01T12:05:21.189293Z','{"step":"stock","round":1,"state":"SENT"}','{"correlation_id":"016f60fa-6851-7435-80c4-9fc4c482cebe","causation_id":"016f60fa-6851-7435-80c4-9fc4c482cebe","saga_id":"O-2","saga_type":"order-fulfilment"}',1,'PENDING',0,'2020-01-01T12:05:21.189293Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2af7f-7f31-7281-bb38-736746bb6a4b','order-fulfilment','O-3','moontide:step','01a2af7f-7f31-7281-b3ea-a16a07f20ce3','2020-01-01T12:10:21.189314Z','{"step":"payment","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f60fa-6876-7024-9ba9-881ee7ccffc5","causation_id":"016f60fa-6876-7024-9ba9-881ee7ccffc5","saga_id":"O-3","saga_type":"order-fulfilment"}',0,'PENDING',0,'2020-01-01T12:10:21.189314Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2af7f-7f31-7282-9455-fa1928c4880f','delivery-watch','O-1','delivery','01a2af7f-7f31-7282-93a8-726c10452753','2020-01-08T12:00:21.195294Z',NULL,'{"causation_id":"01a2af7f-7f31-7281-b8b0-6964514cf80c","correlation_id":"016f60fa-6826-71a8-8c09-be6602f6c8bd","saga_id":"O-1","saga_type":"delivery-watch"}',0,'PENDING',0,'2020-01-08T12:00:21.195294Z',NULL);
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
INSERT INTO renamed_steps VALUES('01a2af7f-7f31-7281-bc29-33ec7cf8880d','01a2af7f-7f31-7281-af22-8dab59329c95','order-fulfilment','O-1',1,'payment',1,'SUCCEEDED','641d8574-333b-5d98-a85c-f1c89a08f31a',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:21.188959Z','2020-01-01T12:00:21.189038Z',NULL,NULL,'2020-01-01T12:00:21.189317Z');
INSERT INTO renamed_steps VALUES('01a2af7f-7f31-7281-bd6c-76e7d98eaec5','01a2af7f-7f31-7281-af22-8dab59329c95','order-fulfilment','O-1',2,'stock',1,'SUCCEEDED','6f2cf21a-a0f1-5596-99b6-b8863080e7da',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:21.189038Z','2020-01-01T12:00:21.189046Z',NULL,NULL,'2020-01-01T12:00:21.189317Z');
INSERT INTO renamed_steps VALUES('01a2af7f-7f31-7281-beba-662e5d5a0d4c','01a2af7f-7f31-7281-af22-8dab59329c95','order-fulfilment','O-1',3,'shipment',1,'SUCCEEDED','890dd94b-f50f-5674-9de3-33fcdfb87aed',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:21.189046Z','2020-01-01T12:00:21.189054Z',NULL,NULL,'2020-01-01T12:00:21.189317Z');
INSERT INTO renamed_steps VALUES('01a2af7f-7f31-7281-bfc1-2019f1bc6c37','01a2af7f-7f31-7281-af22-8dab59329c95','order-fulfilment','O-1',4,'confirmation',1,'SUCCEEDED','7fe32a31-23de-5244-ad2b-953b809f3801',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:21.189054Z','2020-01-01T12:00:21.189054Z',NULL,NULL,'2020-01-01T12:00:21.189317Z');
INSERT INTO renamed_steps VALUES('01a2af7f-7f31-7282-8080-4c56f60f7875','01a2af7f-7f31-7281-b181-4d4814bcb32a','order-fulfilment','O-2',1,'payment',1,'SUCCEEDED','9654d20b-9e8a-5305-9cd7-d3d7d9b684e1',NULL,1,0,NULL,NULL,NULL,'2020-01-01T12:00:21.189012Z','2020-01-01T12:00:21.189283Z',NULL,NULL,'2020-01-01T12:00:21.189317Z');
INSERT INTO renamed_steps VALUES('01a2af7f-7f31-7282-81b7-4945e7a7b49d','01a2af7f-7f31-7281-b181-4d4814bcb32a','order-fulfilment','O-2',2,'stock',1,'SENT','5de09373-91f2-55ff-82d2-680573c1708f',NULL,1,0,'{"item":"tea","order_id":"O-2"}','2020-01-01T12:05:21.189293Z',NULL,'2020-01-01T12:00:21.189283Z',NULL,NULL,NULL,'2020-01-01T12:00:21.189317Z');
INSERT INTO renamed_steps VALUES('01a2af7f-7f31-7282-8206-4d590bf6823c','01a2af7f-7f31-7281-b3ea-a16a07f20ce3','order-fulfilment','O-3',1,'payment',1,'COMPENSATING','f1f5a981-bf71-5e74-bde5-8c545681a265','94684a05-d3b8-57f5-a257-ba941f1c2d19',1,1,'{"authorization":"auth-O-3","order_id":"O-3"}','2020-01-01T12:10:21.189314Z',NULL,'2020-01-01T12:00:21.189029Z','2020-01-01T12:00:21.189296Z','2020-01-01T12:00:21.189307Z',NULL,'2020-01-01T12:00:21.189317Z');
INSERT INTO renamed_steps VALUES('01a2af7f-7f31-7282-831c-975aaa284e7c','01a2af7f-7f31-7281-b3ea-a16a07f20ce3','order-fulfilment','O-3',2,'stock',1,'FAILED','2571a8e8-217b-5573-aff3-0294d09ee3c6',NULL,1,0,NULL,NULL,'stock.SoldOut','2020-01-01T12:00:21.189296Z','2020-01-01T12:00:21.189307Z',NULL,NULL,'2020-01-01T12:00:21.189317Z');
CREATE TABLE COMMAND_RESULTS (
    id             TEXT NOT NULL PRIMARY KEY,
    aggregate_type TEXT NOT NULL CHECK (length(aggregate_type) <= 255),
    aggregate_id   TEXT NOT NULL CHECK (length(aggregate_id) <= 255),
    name           TEXT NOT NULL CHECK (length(name) <= 255),
    outcome        TEXT NOT NULL,
    created_at     TEXT NOT NULL
) STRICT;
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-6727-7520-b4c8-798e232bd507','bank.account','A-1','open','{"version":0,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":0}}}','2020-01-01T12:00:20.776220Z');
INSERT INTO COMMAND_RESULTS VALUES('00000000-0000-4000-8000-0000000000c1','bank.account','A-1','deposit','{"version":1,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":1}}}','2020-01-01T12:00:20.808237Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-6764-743c-9de9-3858adb2eff0','bank.account','A-1','withdraw','{"version":2,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":2}}}','2020-01-01T12:00:20.836645Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-6780-7752-9da4-0bcbf518e5d6','bank.account','A-2','open','{"version":0,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-2","sequence":0}}}','2020-01-01T12:00:20.865088Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-67be-7276-984b-5c503668a463','shop.order','O-1','place','{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-1","sequence":0}}}','2020-01-01T12:00:20.927649Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-67e8-72f2-a2f7-21aedf826e89','shop.order','O-2','place','{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-2","sequence":0}}}','2020-01-01T12:00:20.968387Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-6805-73eb-aacb-b316753196c6','shop.order','O-3','place','{"version":0,"events":{"0":{"aggregate_type":"shop.order","aggregate_id":"O-3","sequence":0}}}','2020-01-01T12:00:20.997891Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-6917-76b8-8a4b-f3b3c22b6936','bank.account','A-2','close','{"version":1,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-2","sequence":1}}}','2020-01-01T12:00:21.272076Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-6936-7679-afc9-f333d934f9b9','meter','M-1','read','{"version":0,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":0}}}','2020-01-01T12:00:21.303267Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-6956-7292-b721-41fdfcd78842','meter','M-1','read','{"version":1,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":1}}}','2020-01-01T12:00:21.335071Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-6976-77eb-87c2-052133383adb','meter','M-1','read','{"version":2,"events":{"0":{"aggregate_type":"meter","aggregate_id":"M-1","sequence":2}}}','2020-01-01T12:00:21.367511Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60fa-6b43-76dc-942c-299194848ec3','bank.account','A-1','deposit','{"version":3,"events":{"0":{"aggregate_type":"bank.account","aggregate_id":"A-1","sequence":3}}}','2020-01-01T12:00:21.827945Z');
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
INSERT INTO OUTBOX VALUES('01a2af7f-798e-73d4-b94c-ccd0b4839637','partner','01a2af7f-798e-73d4-b5d0-64eb238587b1','note.Shared',NULL,NULL,'016f60fa-1860-7056-b991-d8a9ceb9057f','016f60fa-1860-7056-b991-d8a9ceb9057f','2020-01-01T12:00:00.747393Z','{"n":1}','published','2020-01-01T12:00:00.747417Z','2020-01-01T12:00:00.751279Z','2020-01-01T12:00:00.749553Z',NULL,1,'2020-01-01T12:00:00.747417Z','N-1',NULL,NULL,103407943728955393,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2af7f-798e-73d4-bad1-3f76c00b3083','archive','01a2af7f-798e-73d4-b66b-4a6b8c4c7ad3','note.Kept',NULL,NULL,'016f60fa-1860-7056-b991-d8a9ceb9057f','016f60fa-1860-7056-b991-d8a9ceb9057f','2020-01-01T12:00:00.747405Z','{"n":1}','pending','2020-01-01T12:00:00.747417Z',NULL,NULL,NULL,0,'2020-01-01T12:00:00.747417Z','N-1',NULL,NULL,103407943728955394,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2af7f-798e-73d4-bbe8-fe2eb9b82f66','partner','01a2af7f-798e-73d4-b75c-85ec89a5cc61','note.Shared',NULL,NULL,'016f60fa-188b-77a9-b081-52fa84b4c3ca','016f60fa-188b-77a9-b081-52fa84b4c3ca','2020-01-01T12:00:00.747410Z','{"n":2}','parked','2020-01-01T12:00:00.747417Z',NULL,NULL,'handlers/messaging.lua:6: unlucky',1,'2020-01-01T12:00:01.716335Z','N-1',NULL,NULL,103407943728955395,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2af7f-798e-73d4-bc42-fb79261a346c','archive','01a2af7f-798e-73d4-b820-8e6dba0e7dce','note.Kept',NULL,NULL,'016f60fa-188b-77a9-b081-52fa84b4c3ca','016f60fa-188b-77a9-b081-52fa84b4c3ca','2020-01-01T12:00:00.747412Z','{"n":2}','pending','2020-01-01T12:00:00.747417Z',NULL,NULL,NULL,0,'2020-01-01T12:00:00.747417Z','N-1',NULL,NULL,103407943728955396,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2af7f-7c31-7667-beaa-4f08ad110881','partner','01a2af7f-7c31-7667-bce4-459f8c0cb832','note.Shared',NULL,NULL,'016f60fa-19dc-74d5-9438-db98294d2098','016f60fa-19dc-74d5-9438-db98294d2098','2020-01-01T12:00:10.422062Z','{"n":3}','pending','2020-01-01T12:00:10.422074Z',NULL,NULL,NULL,0,'2020-01-01T12:00:10.422074Z','N-1',NULL,NULL,103407944363016193,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2af7f-7c31-7667-bf47-7533c02e047e','archive','01a2af7f-7c31-7667-bd04-94f3eebebef1','note.Kept',NULL,NULL,'016f60fa-19dc-74d5-9438-db98294d2098','016f60fa-19dc-74d5-9438-db98294d2098','2020-01-01T12:00:10.422069Z','{"n":3}','pending','2020-01-01T12:00:10.422074Z',NULL,NULL,NULL,0,'2020-01-01T12:00:10.422074Z','N-1',NULL,NULL,103407944363016194,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2af7f-7f31-7282-84b4-1fd747c43a53','payments','641d8574-333b-5d98-a85c-f1c89a08f31a','payment.Authorize',NULL,NULL,'016f60fa-67be-7276-984b-5c503668a463','016f60fa-67be-7276-99ab-f72e3130d505','2020-01-01T12:00:21.188991Z','{"amount":450,"order_id":"O-1"}','pending','2020-01-01T12:00:21.189613Z',NULL,NULL,NULL,0,'2020-01-01T12:00:21.189613Z','O-1',NULL,NULL,103407945068642305,NULL,'{"saga_id":"O-1","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2af7f-7f31-7282-856f-9eaf40916e66','payments','9654d20b-9e8a-5305-9cd7-d3d7d9b684e1','payment.Authorize',NULL,NULL,'016f60fa-67e8-72f2-a2f7-21aedf826e89','016f60fa-67e8-72f2-a3ff-c370f5ed55d1','2020-01-01T12:00:21.189021Z','{"amount":450,"order_id":"O-2"}','pending','2020-01-01T12:00:21.189613Z',NULL,NULL,NULL,0,'2020-01-01T12:00:21.189613Z','O-2',NULL,NULL,103407945068642306,NULL,'{"saga_id":"O-2","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2af7f-7f31-7282-860f-6f26b879a4e5','payments','f1f5a981-bf71-5e74-bde5-8c545681a265','payment.Authorize',NULL,NULL,'016f60fa-6805-73eb-aacb-b316753196c6','016f60fa-6805-73eb-ab62-5de1133ef524','2020-01-01T12:00:21.189036Z','{"amount":450,"order_id":"O-3"}','pending','2020-01-01T12:00:21.189613Z',NULL,NULL,NULL,0,'2020-01-01T12:00:21.189613Z','O-3',NULL,NULL,103407945068642307,NULL,'{"saga_id":"O-3","saga_type":"order-fulfilment","step":"payment","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2af7f-7f31-7282-87d4-52ca36702301','warehouse','6f2cf21a-a0f1-5596-99b6-b8863080e7da','stock.Reserve',NULL,NULL,'016f60fa-6826-71a8-8a44-97efa4983326','016f60fa-6826-71a8-8a44-97efa4983326','2020-01-01T12:00:21.189044Z','{"item":"tea","order_id":"O-1"}','pending','2020-01-01T12:00:21.189613Z',NULL,NULL,NULL,0,'2020-01-01T12:00:21.189613Z','O-1',NULL,NULL,103407945068642308,NULL,'{"saga_id":"O-1","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2af7f-7f31-7282-88be-1685e7a145ee','carrier','890dd94b-f50f-5674-9de3-33fcdfb87aed','shipment.Request',NULL,NULL,'016f60fa-6826-71a8-8b6a-baa0f7172734','016f60fa-6826-71a8-8b6a-baa0f7172734','2020-01-01T12:00:21.189053Z','{"customer":"Ada","order_id":"O-1"}','pending','2020-01-01T12:00:21.189613Z',NULL,NULL,NULL,0,'2020-01-01T12:00:21.189613Z','O-1',NULL,NULL,103407945068642309,NULL,'{"saga_id":"O-1","saga_type":"order-fulfilment","step":"shipment","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2af7f-7f31-7282-89df-eb2980670d46','mail','7fe32a31-23de-5244-ad2b-953b809f3801','mail.ConfirmOrder',NULL,NULL,'016f60fa-6826-71a8-8c09-be6602f6c8bd','016f60fa-6826-71a8-8c09-be6602f6c8bd','2020-01-01T12:00:21.189058Z','{"customer":"Ada","order_id":"O-1"}','pending','2020-01-01T12:00:21.189613Z',NULL,NULL,NULL,0,'2020-01-01T12:00:21.189613Z','O-1',NULL,NULL,103407945068642310,NULL,'{"saga_id":"O-1","saga_type":"order-fulfilment","step":"confirmation","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2af7f-7f31-7282-8a58-00cd2122637d','warehouse','5de09373-91f2-55ff-82d2-680573c1708f','stock.Reserve',NULL,NULL,'016f60fa-6851-7435-80c4-9fc4c482cebe','016f60fa-6851-7435-80c4-9fc4c482cebe','2020-01-01T12:00:21.189290Z','{"item":"tea","order_id":"O-2"}','pending','2020-01-01T12:00:21.189613Z',NULL,NULL,NULL,0,'2020-01-01T12:00:21.189613Z','O-2',NULL,NULL,103407945068642311,NULL,'{"saga_id":"O-2","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2af7f-7f31-7282-8b24-d7e497b0a805','warehouse','2571a8e8-217b-5573-aff3-0294d09ee3c6','stock.Reserve',NULL,NULL,'016f60fa-6876-7024-9a1a-58a8d585d334','016f60fa-6876-7024-9a1a-58a8d585d334','2020-01-01T12:00:21.189304Z','{"item":"tea","order_id":"O-3"}','pending','2020-01-01T12:00:21.189613Z',NULL,NULL,NULL,0,'2020-01-01T12:00:21.189613Z','O-3',NULL,NULL,103407945068642312,NULL,'{"saga_id":"O-3","saga_type":"order-fulfilment","step":"stock","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2af7f-7f31-7282-8c9a-d91a5ceaa782','payments','94684a05-d3b8-57f5-a257-ba941f1c2d19','payment.Void',NULL,NULL,'016f60fa-6876-7024-9ba9-881ee7ccffc5','016f60fa-6876-7024-9ba9-881ee7ccffc5','2020-01-01T12:00:21.189310Z','{"authorization":"auth-O-3","order_id":"O-3"}','pending','2020-01-01T12:00:21.189613Z',NULL,NULL,NULL,0,'2020-01-01T12:00:21.189613Z','O-3',NULL,NULL,103407945068642313,NULL,'{"saga_id":"O-3","saga_type":"order-fulfilment","step":"payment","kind":"compensation","round":1}');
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
INSERT INTO SCRIPT_VERSIONS VALUES('016f60fa-6a93-75cc-b788-728d3cfd04ca','01a2af7f-8105-72db-b2cd-73047f94c8b0','old-host','qAsHqEsBSXs7uMFE3rmVubpa','LIVE','2026-12-25T23:18:18.651795Z',NULL,'handlers/account.lua added, handlers/account_summary.lua added, handlers/daily_turnover.lua added, handlers/delivery_watch.lua added, handlers/large_withdrawals.lua added, handlers/messaging.lua added, handlers/note_totals.lua added, handlers/order.lua added, handlers/order_fulfilment.lua added, handlers/order_status.lua added, handlers/parcels.lua added, handlers/publishers.lua added, handlers/variety.lua added, sql/daily_turnover.sql added, sql/moves.sql added, sql/seen.sql added; projection ''account-summary'' added, sql_projection ''daily-turnover'' added, saga ''delivery-watch'' added, listener ''large-withdrawals'' added, listener ''notes'' added, route ''note-feed'' added, projection ''note-totals'' added, saga ''order-fulfilment'' added, projection ''order-status'' added, projection ''samples'' added, projection ''groups'' added, projection ''mirror'' added, projection ''paused'' added, sql_projection ''blocked'' added, sql_projection ''buried'' added, sql_projection ''skipping'' added, sql_projection ''halted'' added, sql_projection ''retrying'' added',NULL);
CREATE TABLE READ_MODEL_TOPICS (
    topic           TEXT NOT NULL PRIMARY KEY CHECK (length(topic) <= 255),
    switched_on_at  TEXT NOT NULL,
    filled_through  TEXT CHECK (length(filled_through) <= 255),
    filled_at       TEXT,
    switched_off_at TEXT
) STRICT, WITHOUT ROWID;
INSERT INTO READ_MODEL_TOPICS VALUES('account-summary','2020-01-01T12:00:00.439657Z',NULL,'2020-01-01T12:00:00.462724Z',NULL);
INSERT INTO READ_MODEL_TOPICS VALUES('groups','2020-01-01T12:00:00.438986Z',NULL,'2020-01-01T12:00:00.461223Z',NULL);
CREATE TABLE MOONTIDE_OUTBOX_PUBLISHERS (
    publisher_name TEXT NOT NULL PRIMARY KEY,
    paused         INTEGER NOT NULL DEFAULT 0,
    pause_reason   TEXT,
    outage         TEXT,
    retry_at       TEXT
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_OUTBOX_PUBLISHERS VALUES('archive',1,NULL,NULL,NULL);
INSERT INTO MOONTIDE_OUTBOX_PUBLISHERS VALUES('feed',0,NULL,NULL,NULL);
INSERT INTO MOONTIDE_OUTBOX_PUBLISHERS VALUES('partner',0,NULL,NULL,NULL);
CREATE TABLE MOONTIDE_HLC_CHECKPOINT (
    node_key TEXT NOT NULL PRIMARY KEY,
    hlc      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-12',103407944363016194);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-14',103407943728955396);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-21',103407945068642313);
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
INSERT INTO MOONTIDE_INBOX VALUES('f941e0ea-d88c-575b-980c-62a6a20ad580','letters',NULL,'m-1',0,'2020-01-01T12:00:10.429022Z');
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
INSERT INTO MOONTIDE_INBOX_STATE VALUES('letters','2020-01-01T12:00:10.429022Z',NULL,1,0,0,0,1);
CREATE TABLE MOONTIDE_INBOX_LETTERS (
    id          TEXT NOT NULL PRIMARY KEY,
    arrival     TEXT NOT NULL,
    inbox_name  TEXT NOT NULL,
    reason      TEXT NOT NULL,
    body_size   INTEGER NOT NULL,
    received_at TEXT NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_INBOX_LETTERS VALUES('bbf59436-9c2e-5305-9790-2548eef8584f','01a2af7f-7c31-7668-8332-d3331f59a2c9','letters','map failed: handlers/messaging.lua:29: unlucky',7,'2020-01-01T12:00:10.429022Z');
CREATE TABLE MOONTIDE_INBOX_PARTS (
    letter_id TEXT NOT NULL,
    part_no   INTEGER NOT NULL,
    kind      TEXT NOT NULL,
    name      BLOB NOT NULL,
    content   BLOB NOT NULL,
    PRIMARY KEY (letter_id, part_no)
) STRICT;
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('bbf59436-9c2e-5305-9790-2548eef8584f',0,'position',X'',X'313739383234303639373334362d30');
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('bbf59436-9c2e-5305-9790-2548eef8584f',1,'header',X'776562686f6f6b2d6964',X'6d2d32');
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('bbf59436-9c2e-5305-9790-2548eef8584f',2,'header',X'6576656e742d74797065',X'6c65747465722e5265636569766564');
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('bbf59436-9c2e-5305-9790-2548eef8584f',3,'body',X'',X'7b226e223a327d');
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
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1a01-71fa-8c82-e26163a94038','resting','parcel.Moved','00000000-0000-4000-8000-000000000001',313,'P-1','2020-01-01T12:00:01.025460Z','pending','2020-01-01T12:00:01.025460Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1a01-71fa-8dff-a8849bf51d08','failing','parcel.Moved','00000000-0000-4000-8000-000000000001',313,'P-1','2020-01-01T12:00:01.025460Z','done','2020-01-01T12:00:10.426418Z',1,NULL,NULL,'2020-01-01T12:00:10.424972Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1a01-71fa-8eb4-edc53d1ee6a9','delayed','parcel.Moved','00000000-0000-4000-8000-000000000001',313,'P-1','2020-01-01T12:00:01.025460Z','done','2020-01-01T12:00:10.427853Z',1,NULL,NULL,'2020-01-01T12:00:10.427392Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1a23-73ab-9df2-35db24f86c10','resting','parcel.Moved','00000000-0000-4000-8000-000000000002',20,'P-1','2020-01-01T12:00:01.059793Z','pending','2020-01-01T12:00:01.059793Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1a23-73ab-9e2d-0f997233a90d','failing','parcel.Moved','00000000-0000-4000-8000-000000000002',20,'P-1','2020-01-01T12:00:01.059793Z','failed','2020-01-01T12:00:10.430615Z',1,NULL,'error: handlers/parcels.lua:16: unlucky','2020-01-01T12:00:10.430083Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1a23-73ab-9f99-38ad0934227f','delayed','parcel.Moved','00000000-0000-4000-8000-000000000002',20,'P-1','2020-01-01T12:00:01.059793Z','delayed','2020-01-01T13:00:05.557923Z',1,NULL,'error: handlers/parcels.lua:16: unlucky','2020-01-01T12:00:10.430931Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1a45-7639-8ca6-ce6e0e07ad0d','resting','parcel.Moved','00000000-0000-4000-8000-000000000003',20,'P-1','2020-01-01T12:00:01.093161Z','pending','2020-01-01T12:00:01.093161Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1a45-7639-8d79-5f6d2fd8ca43','failing','parcel.Moved','00000000-0000-4000-8000-000000000003',20,'P-1','2020-01-01T12:00:01.093161Z','held','2020-01-01T12:00:01.093161Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-1a45-7639-8efe-37fe24493f51','delayed','parcel.Moved','00000000-0000-4000-8000-000000000003',20,'P-1','2020-01-01T12:00:01.093161Z','held','2020-01-01T12:00:01.093161Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60fa-6ba9-74bf-8629-d22c5a632df5','scales','parcel.Weighed','016f60fa-6ba9-74bf-85d7-931f55496604',7,NULL,'2020-01-01T12:00:21.929151Z','pending','2020-01-01T12:00:21.929151Z',0,NULL,NULL,NULL,NULL);
CREATE TABLE MOONTIDE_JOB_LISTENERS (
    listener  TEXT NOT NULL PRIMARY KEY,
    rate_at   TEXT,
    paused_at TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('resting',NULL,'2020-01-01T12:00:00.560718Z');
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('scales',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('failing',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('delayed',NULL,NULL);
CREATE TABLE MOONTIDE_TYPED_TYPES (
    event_type TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('parcel.Moved','rkGxbF55YZjAaHjAnYCHqj77');
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('parcel.Weighed','DFCQpKiXr7WwszuWK7rTfgyr');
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
INSERT INTO MOONTIDE_REBUILDS VALUES('note-totals','KEPT','note_totals','note_totals__2',NULL,0,315360000000000,'2020-01-01T12:00:00.904015Z',NULL,NULL,'');
CREATE TABLE IF NOT EXISTS "typed_parcel_moved_detail_tags" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_item" INTEGER NOT NULL,
    "event_parent" INTEGER NOT NULL,
    "item" TEXT,
    PRIMARY KEY ("event_id", "event_item")
) STRICT;
INSERT INTO typed_parcel_moved_detail_tags VALUES('00000000-0000-4000-8000-000000000001',1,0,'y');
INSERT INTO typed_parcel_moved_detail_tags VALUES('00000000-0000-4000-8000-000000000001',2,0,'x');
CREATE TABLE IF NOT EXISTS "typed_parcel_moved_detail_boxes_item_sizes" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_item" INTEGER NOT NULL,
    "event_parent" INTEGER NOT NULL,
    "item" INTEGER,
    PRIMARY KEY ("event_id", "event_item")
) STRICT;
INSERT INTO typed_parcel_moved_detail_boxes_item_sizes VALUES('00000000-0000-4000-8000-000000000001',1,1,3);
INSERT INTO typed_parcel_moved_detail_boxes_item_sizes VALUES('00000000-0000-4000-8000-000000000001',2,1,1);
CREATE TABLE IF NOT EXISTS "typed_parcel_moved_detail_boxes" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_item" INTEGER NOT NULL,
    "event_parent" INTEGER NOT NULL,
    "item_present" INTEGER CONSTRAINT is_boolean CHECK ("item_present" IN (0, 1)),
    "item_sizes_present" INTEGER CONSTRAINT is_boolean CHECK ("item_sizes_present" IN (0, 1)),
    PRIMARY KEY ("event_id", "event_item")
) STRICT;
INSERT INTO typed_parcel_moved_detail_boxes VALUES('00000000-0000-4000-8000-000000000001',1,0,1,1);
INSERT INTO typed_parcel_moved_detail_boxes VALUES('00000000-0000-4000-8000-000000000001',2,0,1,1);
CREATE TABLE IF NOT EXISTS "typed_parcel_moved" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "detail_present" INTEGER CONSTRAINT is_boolean CHECK ("detail_present" IN (0, 1)),
    "detail_absent" TEXT,
    "detail_at" TEXT CONSTRAINT is_time CHECK (length("detail_at") BETWEEN 8 AND 15),
    "detail_at_nanos" INTEGER,
    "detail_boxes_present" INTEGER CONSTRAINT is_boolean CHECK ("detail_boxes_present" IN (0, 1)),
    "detail_day" TEXT CONSTRAINT is_date CHECK (length("detail_day") = 10),
    "detail_good" INTEGER CONSTRAINT is_boolean CHECK ("detail_good" IN (0, 1)),
    "detail_grade" TEXT,
    "detail_label" TEXT,
    "detail_price" INTEGER CONSTRAINT is_decimal_10_2 CHECK (abs("detail_price") < 10000000000),
    "detail_ratio" REAL,
    "detail_raw" BLOB,
    "detail_ref" TEXT CONSTRAINT is_uuid CHECK (length("detail_ref") = 36),
    "detail_tags_present" INTEGER CONSTRAINT is_boolean CHECK ("detail_tags_present" IN (0, 1)),
    "detail_taken" TEXT CONSTRAINT is_timestamp CHECK (length("detail_taken") = 27),
    "detail_taken_nanos" INTEGER,
    "n" INTEGER,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_parcel_moved VALUES('00000000-0000-4000-8000-000000000001','2020-01-01T12:00:01.025460Z','P-1',313,'{"by":"Zoë"}','2020-01-01T12:00:01.024970Z',0,1,NULL,'23:59:01',2,1,'2019-02-28',1,'b','Zoë''s \ 茶 🍵',1250,0.25,X'00ff','00000000-0000-4000-8000-000000000001',1,'2019-02-28T23:59:01.000001Z',3,1);
INSERT INTO typed_parcel_moved VALUES('00000000-0000-4000-8000-000000000002','2020-01-01T12:00:01.059793Z','P-1',20,'{"by":"Zoë"}','2020-01-01T12:00:01.059268Z',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2);
INSERT INTO typed_parcel_moved VALUES('00000000-0000-4000-8000-000000000003','2020-01-01T12:00:01.093161Z','P-1',20,'{"by":"Zoë"}','2020-01-01T12:00:01.092710Z',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,3);
CREATE TABLE IF NOT EXISTS "weighings" (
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
INSERT INTO weighings VALUES('016f60fa-6ba9-74bf-85d7-931f55496604','2020-01-01T12:00:21.929151Z',NULL,7,NULL,'2020-01-01T12:00:21.929135Z',0,7);
CREATE TABLE moves (name VARCHAR(20) PRIMARY KEY, digits BIGINT);
INSERT INTO moves VALUES('at-once',123);
INSERT INTO moves VALUES('failing',1);
INSERT INTO moves VALUES('delayed',1);
CREATE TABLE IF NOT EXISTS "account_summary" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "balance" INTEGER,
    "iban" TEXT,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO account_summary VALUES('A-1','01a2af7f-7f31-7281-ac51-87148a72130e','{"balance":2000000,"iban":"DE01"}',2000000,'DE01');
CREATE TABLE daily_turnover (
  day       VARCHAR(10) NOT NULL PRIMARY KEY,
  cents     BIGINT NOT NULL,
  movements BIGINT NOT NULL
);
INSERT INTO daily_turnover VALUES('2020-01-01',4000000,2);
CREATE TABLE IF NOT EXISTS "note_totals__2" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "total" INTEGER,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO note_totals__2 VALUES('N-1','01a2af7f-798e-73d4-bd0a-cccd103dbde9','{"total":3}',3);
CREATE TABLE IF NOT EXISTS "order_status" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "status" TEXT,
    "total" INTEGER,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO order_status VALUES('O-1','01a2af7f-8034-7748-9c05-8e6888e4dfdf','{"status":"completed","total":450}','completed',450);
INSERT INTO order_status VALUES('O-2','01a2af7f-8034-7748-9d71-ebf709c439ce','{"status":"paid","total":450}','paid',450);
INSERT INTO order_status VALUES('O-3','01a2af7f-8034-7748-9ef5-69d4feb56d9f','{"status":"paid","total":450}','paid',450);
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
INSERT INTO all_types VALUES('g','01a2af7f-7f31-7282-9065-344bc33ea67d','{"at_time":"23:59:01","good":true,"grade":"b","label":"Zoë''s \\ 茶 🍵","large":9007199254740993,"on_day":"2019-02-28","place":{"city":"Köln"},"price":"12.50","ratio":0.25,"raw":"AP8=","ref":"00000000-0000-4000-8000-000000000001","sizes":[3,1],"tags":["x"],"taken":"2019-02-28T23:59:01.000001Z","total":40}',NULL,'23:59:01',1,'b','Zoë''s \ 茶 🍵','2019-02-28',1250,0.25,X'00ff','00000000-0000-4000-8000-000000000001','2019-02-28T23:59:01.000001Z',40);
CREATE TABLE IF NOT EXISTS "groups" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO "groups" VALUES('group-0','01a2af7f-8034-7748-a3ed-8355fd697ce2','{"total":26}');
INSERT INTO "groups" VALUES('group-1','01a2af7f-8034-7748-a1fe-4a09e4d114e6','{"total":13}');
INSERT INTO "groups" VALUES('all','016f60fa-6b19-75b2-8637-8a94de965450','{"total":39}');
CREATE TABLE IF NOT EXISTS "mirror" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO mirror VALUES('A-1','01a2af7f-7f31-7282-911b-a47feec844f7','{"balance":2000000}');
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
CREATE TABLE IF NOT EXISTS "note_totals" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "notes" INTEGER,
    "total" INTEGER,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO note_totals VALUES('N-1','01a2af7f-7c31-7668-80cf-1192ea6b1118','{"notes":3,"total":6}',3,6);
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
CREATE INDEX idx_watch_sagas_completed_at
    ON watch_sagas (completed_at)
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
CREATE INDEX "idx_typed_parcel_moved_event_stored" ON "typed_parcel_moved" ("event_stored");
CREATE INDEX "idx_weighings_event_stored" ON "weighings" ("event_stored");
CREATE INDEX "idx_account_summary_balance" ON "account_summary" ("balance");
CREATE UNIQUE INDEX "idx_account_summary_iban" ON "account_summary" ("iban");
CREATE INDEX "idx_note_totals_total" ON "note_totals__2" ("total");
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
CREATE INDEX "idx_note_totals__1_notes" ON "note_totals" ("notes");
CREATE INDEX "idx_note_totals__1_total" ON "note_totals" ("total");
COMMIT;
