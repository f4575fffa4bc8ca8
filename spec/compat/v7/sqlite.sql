PRAGMA journal_mode = WAL;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE shop_events
    (seq BIGINT PRIMARY KEY, stream VARCHAR(20), kind VARCHAR(20), body VARCHAR(100));
INSERT INTO shop_events VALUES(1,'C-1','Sold','{"n":1}');
INSERT INTO shop_events VALUES(2,'C-1','Sold','no JSON');
INSERT INTO shop_events VALUES(3,'C-1','Sold','{"n":3}');
CREATE TABLE MOONTIDE_SCHEMA (
    id           INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    version      INTEGER NOT NULL,
    installed_at TEXT    NOT NULL,
    upgraded_at  TEXT
) STRICT;
INSERT INTO MOONTIDE_SCHEMA VALUES(1,2,'2027-01-09T03:18:24.406993Z',NULL);
CREATE TABLE PARTITION_METADATA (
    id         INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    partitions INTEGER NOT NULL CHECK (partitions > 0)
) STRICT;
INSERT INTO PARTITION_METADATA VALUES(1,2);
CREATE TABLE EVENT_STORE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_STORE_GLOBAL_POSITION VALUES(1,165);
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
INSERT INTO EVENT_STORE VALUES('016f6055-5172-7c06-b25f-e818e9d64eac','N-1','note',0,'note.Written',0,'{"euros":1,"note":"N-1"}',NULL,'2020-01-01T09:00:01.778433Z',1,1);
INSERT INTO EVENT_STORE VALUES('016f6055-5bcf-7c1a-89bf-432e9a54d751','N-2','note',0,'note.Written',0,'{"euros":2,"note":"N-2"}',NULL,'2020-01-01T09:00:04.431181Z',0,2);
INSERT INTO EVENT_STORE VALUES('016f6055-618f-7c2a-9398-a4e393ec8d32','N-3','note',0,'note.Written',0,'{"euros":3,"note":"N-3"}',NULL,'2020-01-01T09:00:05.903179Z',1,3);
INSERT INTO EVENT_STORE VALUES('016f6055-6c90-7c3c-9230-a3db66c6d535','declined-late','trip',0,'trip.Booked',0,'{"trip":"declined-late","receipt":"R-1"}',NULL,'2020-01-01T09:00:08.720431Z',0,4);
INSERT INTO EVENT_STORE VALUES('016f6055-6c90-7c3c-9374-1ad26129f75e','overdue','trip',0,'trip.Booked',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T09:00:08.720431Z',1,5);
INSERT INTO EVENT_STORE VALUES('016f6055-6c90-7c3c-94fa-53faaffc5af2','timed-out','trip',0,'trip.Booked',0,'{"trip":"timed-out","receipt":"R-1"}',NULL,'2020-01-01T09:00:08.720431Z',1,6);
INSERT INTO EVENT_STORE VALUES('01a2f874-7c3f-7c0f-a701-146ab58de2f4','declined-late','seat',0,'seat.Held',0,'{}','{"causation_id":"016f6055-6c90-7c3c-9230-a3db66c6d535","correlation_id":"016f6055-6c90-7c3c-9230-a3db66c6d535","kind":"command","round":1,"saga_id":"declined-late","saga_type":"trip","step":"seat"}','2020-01-01T09:00:09.431327Z',0,7);
INSERT INTO EVENT_STORE VALUES('01a2f874-7c3f-7c0f-ab94-a624470e42e3','overdue','seat',0,'seat.Held',0,'{}','{"causation_id":"016f6055-6c90-7c3c-9374-1ad26129f75e","correlation_id":"016f6055-6c90-7c3c-9374-1ad26129f75e","kind":"command","round":1,"saga_id":"overdue","saga_type":"trip","step":"seat"}','2020-01-01T09:00:09.431555Z',1,8);
INSERT INTO EVENT_STORE VALUES('01a2f874-7c3f-7c0f-aff8-9b16b14a8d20','timed-out','seat',0,'seat.Held',0,'{}','{"causation_id":"016f6055-6c90-7c3c-94fa-53faaffc5af2","correlation_id":"016f6055-6c90-7c3c-94fa-53faaffc5af2","kind":"command","round":1,"saga_id":"timed-out","saga_type":"trip","step":"seat"}','2020-01-01T09:00:09.431634Z',1,9);
INSERT INTO EVENT_STORE VALUES('016f6055-7346-7c0a-83b0-db32f5388e14','declined-late','trip',1,'pay.Done',0,'{"trip":"declined-late","receipt":"R-1"}',NULL,'2020-01-01T09:00:10.438252Z',0,10);
INSERT INTO EVENT_STORE VALUES('016f6055-7346-7c0a-84c2-d52d7a395efb','overdue','trip',1,'pay.Done',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T09:00:10.438252Z',1,11);
INSERT INTO EVENT_STORE VALUES('016f6055-7346-7c0a-8540-15ef4731d076','overdue','trip',2,'pack.Done',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T09:00:10.438252Z',1,12);
INSERT INTO EVENT_STORE VALUES('016f6055-76d9-7c33-a021-f884a772ce10','mail-down.early','sale',0,'sale.Begun',0,'{"sale":"mail-down.early","receipt":"R-1"}',NULL,'2020-01-01T09:00:11.353180Z',0,13);
INSERT INTO EVENT_STORE VALUES('016f6055-76d9-7c33-a19d-24c1382109c1','pay-down.early','sale',0,'sale.Begun',0,'{"sale":"pay-down.early","receipt":"R-1"}',NULL,'2020-01-01T09:00:11.353180Z',1,14);
INSERT INTO EVENT_STORE VALUES('016f6055-76d9-7c33-a2d0-4a52e79c8260','ship-declined.refund-down.early','sale',0,'sale.Begun',0,'{"sale":"ship-declined.refund-down.early","receipt":"R-1"}',NULL,'2020-01-01T09:00:11.353180Z',0,15);
INSERT INTO EVENT_STORE VALUES('016f6055-76d9-7c33-a371-f2bfff9412fc','ship-down.early','sale',0,'sale.Begun',0,'{"sale":"ship-down.early","receipt":"R-1"}',NULL,'2020-01-01T09:00:11.353180Z',1,16);
INSERT INTO EVENT_STORE VALUES('016f6055-7a4e-7c2d-9416-a031953622e6','failed','alarm',0,'alarm.Set',0,'{"alarm":"failed","receipt":"R-1"}',NULL,'2020-01-01T09:00:12.238431Z',0,17);
INSERT INTO EVENT_STORE VALUES('016f6055-7a4e-7c2d-954f-b2cf18e5abef','held','alarm',0,'alarm.Set',0,'{"alarm":"held","receipt":"R-1"}',NULL,'2020-01-01T09:00:12.238431Z',0,18);
INSERT INTO EVENT_STORE VALUES('016f6055-7a4e-7c2d-96d8-4d2d39a8f378','pending','alarm',0,'alarm.Set',0,'{"alarm":"pending","receipt":"R-1"}',NULL,'2020-01-01T09:00:12.238431Z',0,19);
INSERT INTO EVENT_STORE VALUES('016f6055-7d88-7c1a-92d3-42daa6a6f636','absent','alarm',0,'alarm.Touched',0,'{"alarm":"absent","receipt":"R-1"}',NULL,'2020-01-01T09:00:13.064102Z',0,20);
INSERT INTO EVENT_STORE VALUES('016f6055-7d88-7c1a-93b4-59614804843a','held','alarm',1,'alarm.Touched',0,'{"alarm":"held","receipt":"R-1"}',NULL,'2020-01-01T09:00:13.064102Z',0,21);
INSERT INTO EVENT_STORE VALUES('016f6055-7d88-7c1a-94f3-1a75c3418e7b','held','alarm',2,'alarm.Touched',0,'{"alarm":"held","receipt":"R-1"}',NULL,'2020-01-01T09:00:13.064102Z',0,22);
INSERT INTO EVENT_STORE VALUES('f941e0ea-d88c-575b-980c-62a6a20ad580','L-1','letter',0,'letter.Received',0,'{"n":1}','{"inbox":"letters","message_id":"m-1"}','2020-01-01T11:45:01.628823Z',1,23);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0b-b775-c5179838fc1d','bounced','trip',0,'trip.Booked',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',1,24);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0b-b858-88c442326379','cancelled','trip',0,'trip.Booked',0,'{"trip":"cancelled","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',0,25);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0b-b926-8a00f520f95e','confirmed','trip',0,'trip.Booked',0,'{"trip":"confirmed","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',0,26);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0b-bab5-647ec3842bf2','cut','trip',0,'trip.Booked',0,'{"trip":"cut","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',1,27);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0b-bbd5-168bdc5a3db7','doubled','trip',0,'trip.Booked',0,'{"trip":"doubled","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',0,28);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0b-bcce-e06639e9838a','rejected','trip',0,'trip.Booked',0,'{"trip":"rejected","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',1,29);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0b-bdff-46355ca33e32','replaced','trip',0,'trip.Booked',0,'{"trip":"replaced","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',1,30);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0b-be0b-f9e4c587ab90','replaced-declined','trip',0,'trip.Booked',0,'{"trip":"replaced-declined","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',0,31);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0b-bfc6-f1b91ac98e1e','replaced-undo','trip',0,'trip.Booked',0,'{"trip":"replaced-undo","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',0,32);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0c-80e7-ca3a33839e2c','stopped','trip',0,'trip.Booked',0,'{"trip":"stopped","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',0,33);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0c-816d-01e8c95e2a13','to-cancel','trip',0,'trip.Booked',0,'{"trip":"to-cancel","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',1,34);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0c-8285-788b425a6ea5','to-confirm','trip',0,'trip.Booked',0,'{"trip":"to-confirm","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',1,35);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0c-83db-314decbe7c14','to-replace','trip',0,'trip.Booked',0,'{"trip":"to-replace","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',1,36);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0c-84f7-cbddf24444ef','to-retry','trip',0,'trip.Booked',0,'{"trip":"to-retry","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',1,37);
INSERT INTO EVENT_STORE VALUES('016f60ed-e522-7c0c-85be-30df6fa19d8d','to-supply','trip',0,'trip.Booked',0,'{"trip":"to-supply","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.058025Z',0,38);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-988f-be05122b11b4','bounced','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0b-b775-c5179838fc1d","correlation_id":"016f60ed-e522-7c0b-b775-c5179838fc1d","kind":"command","round":1,"saga_id":"bounced","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.642439Z',1,39);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-9cb6-2406e7db0534','cancelled','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0b-b858-88c442326379","correlation_id":"016f60ed-e522-7c0b-b858-88c442326379","kind":"command","round":1,"saga_id":"cancelled","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.642761Z',0,40);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-a06a-832b59fddb3f','confirmed','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0b-b926-8a00f520f95e","correlation_id":"016f60ed-e522-7c0b-b926-8a00f520f95e","kind":"command","round":1,"saga_id":"confirmed","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.642911Z',0,41);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-a42d-5cdf3c23442e','cut','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0b-bab5-647ec3842bf2","correlation_id":"016f60ed-e522-7c0b-bab5-647ec3842bf2","kind":"command","round":1,"saga_id":"cut","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.643023Z',1,42);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-a874-84f7668ed209','doubled','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0b-bbd5-168bdc5a3db7","correlation_id":"016f60ed-e522-7c0b-bbd5-168bdc5a3db7","kind":"command","round":1,"saga_id":"doubled","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.643134Z',0,43);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-aebf-9bf08b16cff5','replaced','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0b-bdff-46355ca33e32","correlation_id":"016f60ed-e522-7c0b-bdff-46355ca33e32","kind":"command","round":1,"saga_id":"replaced","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.643443Z',1,44);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-b25a-9f97c04b12f2','replaced-declined','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0b-be0b-f9e4c587ab90","correlation_id":"016f60ed-e522-7c0b-be0b-f9e4c587ab90","kind":"command","round":1,"saga_id":"replaced-declined","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.643569Z',0,45);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-b685-7fbe2489a689','replaced-undo','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0b-bfc6-f1b91ac98e1e","correlation_id":"016f60ed-e522-7c0b-bfc6-f1b91ac98e1e","kind":"command","round":1,"saga_id":"replaced-undo","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.643699Z',0,46);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-ba51-1e45519a7c9f','stopped','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0c-80e7-ca3a33839e2c","correlation_id":"016f60ed-e522-7c0c-80e7-ca3a33839e2c","kind":"command","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.643815Z',0,47);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1c-be2e-de12a2e0656b','to-cancel','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0c-816d-01e8c95e2a13","correlation_id":"016f60ed-e522-7c0c-816d-01e8c95e2a13","kind":"command","round":1,"saga_id":"to-cancel","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.652573Z',1,48);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1d-82b2-b442827470e7','to-confirm','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0c-8285-788b425a6ea5","correlation_id":"016f60ed-e522-7c0c-8285-788b425a6ea5","kind":"command","round":1,"saga_id":"to-confirm","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.652767Z',1,49);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1d-86fb-a3988dd3bccb','to-replace','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0c-83db-314decbe7c14","correlation_id":"016f60ed-e522-7c0c-83db-314decbe7c14","kind":"command","round":1,"saga_id":"to-replace","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.652884Z',1,50);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1d-8a20-f4e10e543c3a','to-retry','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0c-84f7-cbddf24444ef","correlation_id":"016f60ed-e522-7c0c-84f7-cbddf24444ef","kind":"command","round":1,"saga_id":"to-retry","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.653008Z',1,51);
INSERT INTO EVENT_STORE VALUES('01a2f874-a021-7c1d-8e19-6111bbeecda1','to-supply','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e522-7c0c-85be-30df6fa19d8d","correlation_id":"016f60ed-e522-7c0c-85be-30df6fa19d8d","kind":"command","round":1,"saga_id":"to-supply","saga_type":"trip","step":"seat"}','2020-01-01T11:46:41.653129Z',0,52);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-9f81-90a28bd96704','bounced','trip',1,'pay.Done',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',1,53);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a0d6-4bc12c428b4e','bounced','trip',2,'pack.Done',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',1,54);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a1e9-7915c7e6c9c1','bounced','trip',3,'ship.Done',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',1,55);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a27e-347afbc48ed7','bounced','trip',4,'mail.Refused',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',1,56);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a3ef-aa3224ef2954','cancelled','trip',1,'trip.Cancelled',0,'{"trip":"cancelled","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',0,57);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a493-7c4b0c6a1ff8','cut','trip',1,'pay.Refused',0,'{"trip":"cut","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',1,58);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a582-fa49c9249b48','declined-late','trip',2,'pack.Refused',0,'{"trip":"declined-late","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',0,59);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a635-115555859552','overdue','trip',3,'trip.Cancelled',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',1,60);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a7ca-1d7acf98fe33','overdue','trip',4,'trip.Booked',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',1,61);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a83d-449c5a037055','overdue','trip',5,'mail.Done',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',1,62);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-a9fb-1bd79fb87ccd','replaced-undo','trip',1,'pay.Done',0,'{"trip":"replaced-undo","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',0,63);
INSERT INTO EVENT_STORE VALUES('016f60ed-e89a-7c2d-aa13-45118ee8c8c1','replaced-undo','trip',2,'pack.Refused',0,'{"trip":"replaced-undo","receipt":"R-1"}',NULL,'2020-01-01T11:46:41.946115Z',0,64);
INSERT INTO EVENT_STORE VALUES('016f60ed-f6d7-7c28-aead-45e0504b404d','doubled','trip',1,'pay.Done',0,'{"trip":"doubled","receipt":"R-1"}','{"command_id":"1c261999-f3ea-5224-801c-2619992e7dd1"}','2020-01-01T11:46:45.591697Z',0,65);
INSERT INTO EVENT_STORE VALUES('016f60ed-f6d7-7c28-af96-cff8318d890a','doubled','trip',2,'pay.Done',0,'{"trip":"doubled","receipt":"R-1"}','{"command_id":"ac1eff75-ce9c-50e2-bbac-1eff755116c8"}','2020-01-01T11:46:45.591697Z',0,66);
INSERT INTO EVENT_STORE VALUES('016f60ed-f6d7-7c28-b065-ce4e28218c97','replaced-declined','trip',1,'pay.Refused',0,'{"trip":"replaced-declined","receipt":"R-1"}','{"command_id":"60faf935-c820-580a-a960-faf9355c1c84"}','2020-01-01T11:46:45.591697Z',0,67);
INSERT INTO EVENT_STORE VALUES('01a2f874-b16e-7c1f-9a8b-ed6e17a305f5','stopped','seat',1,'seat.Released',0,'{}','{"causation_id":"016f60ed-f632-7c0c-991e-432d5e210fd7","correlation_id":"016f60ed-e522-7c0c-80e7-ca3a33839e2c","kind":"compensation","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}','2020-01-01T11:46:46.029937Z',0,68);
INSERT INTO EVENT_STORE VALUES('016f60ed-f92e-7c05-beb6-190555cf540e','done','sale',0,'sale.Begun',0,'{"sale":"done","receipt":"R-1"}',NULL,'2020-01-01T11:46:46.190885Z',1,69);
INSERT INTO EVENT_STORE VALUES('016f60ed-f92e-7c05-bf74-871184e57402','pay-busy','sale',0,'sale.Begun',0,'{"sale":"pay-busy","receipt":"R-1"}',NULL,'2020-01-01T11:46:46.190885Z',1,70);
INSERT INTO EVENT_STORE VALUES('016f60ed-f92e-7c06-8027-5efa3953bb11','pay-declined','sale',0,'sale.Begun',0,'{"sale":"pay-declined","receipt":"R-1"}',NULL,'2020-01-01T11:46:46.190885Z',0,71);
INSERT INTO EVENT_STORE VALUES('016f60ed-f92e-7c06-8196-f1f6295a285b','pay-down','sale',0,'sale.Begun',0,'{"sale":"pay-down","receipt":"R-1"}',NULL,'2020-01-01T11:46:46.190885Z',0,72);
INSERT INTO EVENT_STORE VALUES('016f60ed-f92e-7c06-82d6-c5646b5b8f8c','pay-down.fresh','sale',0,'sale.Begun',0,'{"sale":"pay-down.fresh","receipt":"R-1"}',NULL,'2020-01-01T11:46:46.190885Z',0,73);
INSERT INTO EVENT_STORE VALUES('016f60ed-f92e-7c06-83be-d30a9f751639','pay-down.stopped','sale',0,'sale.Begun',0,'{"sale":"pay-down.stopped","receipt":"R-1"}',NULL,'2020-01-01T11:46:46.190885Z',1,74);
INSERT INTO EVENT_STORE VALUES('016f60ed-f92e-7c06-84bd-ea10d5a8c66c','ship-declined.refund-down','sale',0,'sale.Begun',0,'{"sale":"ship-declined.refund-down","receipt":"R-1"}',NULL,'2020-01-01T11:46:46.190885Z',1,75);
INSERT INTO EVENT_STORE VALUES('016f60ed-f92e-7c06-85a5-91336395bfbe','ship-down','sale',0,'sale.Begun',0,'{"sale":"ship-down","receipt":"R-1"}',NULL,'2020-01-01T11:46:46.190885Z',0,76);
INSERT INTO EVENT_STORE VALUES('016f60ed-fd2a-7c33-b6bb-b50e2d7ca9d3','pay-down.stopped','sale',1,'sale.Stopped',0,'{"sale":"pay-down.stopped","receipt":"R-1"}',NULL,'2020-01-01T11:46:47.210062Z',1,77);
INSERT INTO EVENT_STORE VALUES('016f60ee-00d5-7c08-9040-1a5d2fe426cb','T-1','till',0,'till.Sold',0,'{"cents":1}','{"causation_id":"016f60ee-00d5-7c08-8f27-acdc42bfac72","correlation_id":"016f60ee-00d5-7c08-8f27-acdc42bfac72"}','2020-01-01T11:46:48.149156Z',1,78);
INSERT INTO EVENT_STORE VALUES('016f60ee-01b4-7c21-b8f7-ee3fab0583d4','T-1','till',1,'till.Sold',0,'{"before":1,"cents":2}','{"causation_id":"016f60ee-01b4-7c21-b70f-6f4484fd1455","correlation_id":"016f60ee-01b4-7c21-b70f-6f4484fd1455"}','2020-01-01T11:46:48.372353Z',1,79);
INSERT INTO EVENT_STORE VALUES('016f60ee-02a5-7c0b-a349-a35f4b51d637','T-1','till',2,'till.Sold',0,'{"before":3,"cents":3}','{"causation_id":"016f60ee-02a5-7c0b-a2f5-cccd7456806a","correlation_id":"016f60ee-02a5-7c0b-a2f5-cccd7456806a"}','2020-01-01T11:46:48.613889Z',1,80);
INSERT INTO EVENT_STORE VALUES('016f60ee-03ce-7c05-b059-7c72ee4bde65','T-2','till',0,'till.Sold',0,'{"cents":1}','{"causation_id":"016f60ee-03cd-7c28-95ba-06f21110d71a","correlation_id":"016f60ee-03cd-7c28-95ba-06f21110d71a"}','2020-01-01T11:46:48.910013Z',0,81);
INSERT INTO EVENT_STORE VALUES('016f60ee-04da-7c36-b552-43831d79b90f','T-2','till',1,'till.Sold',0,'{"before":1,"cents":2}','{"causation_id":"016f60ee-04da-7c36-b454-c1187264b3b3","correlation_id":"016f60ee-04da-7c36-b454-c1187264b3b3"}','2020-01-01T11:46:49.178776Z',0,82);
INSERT INTO EVENT_STORE VALUES('016f60ee-05a1-7c1b-9809-3e2091ecf385','T-2','till',2,'till.Sold',0,'{"before":3,"cents":3}','{"causation_id":"016f60ee-05a1-7c1b-975b-59b7a8a4f1eb","correlation_id":"016f60ee-05a1-7c1b-975b-59b7a8a4f1eb"}','2020-01-01T11:46:49.377941Z',0,83);
INSERT INTO EVENT_STORE VALUES('016f60ed-e507-7c04-9495-439998050873','T-1','till',3,'till.Sold',0,'{"before":6,"cents":100}','{"causation_id":"00000000-0000-4000-8000-0000000000c1","correlation_id":"00000000-0000-4000-8000-0000000000c1"}','2020-01-01T11:46:41.031194Z',1,87);
INSERT INTO EVENT_STORE VALUES('016f60ee-08b7-7c1d-9187-22f5bac7d5d0','T-2','till',3,'stream.Closed',0,'{}',NULL,'2020-01-01T11:46:50.167034Z',0,88);
INSERT INTO EVENT_STORE VALUES('016f60ee-094d-7c27-a23c-748f7bedba3c','C-1','customer',0,'customer.Joined',0,'{"customer":"C-1","email":"ada@example.com"}',NULL,'2020-01-01T11:46:50.317464Z',0,89);
INSERT INTO EVENT_STORE VALUES('016f60ee-094d-7c27-a39a-66c6ca0544b8','C-2','customer',0,'customer.Joined',0,'{"customer":"C-2","email":null}',NULL,'2020-01-01T11:46:50.317464Z',1,90);
INSERT INTO EVENT_STORE VALUES('016f60ee-0c32-7c0b-9f2e-3662d7dad201','C-2','moontide.subject',0,'subject.Forgotten',0,'{"subject":"C-2","tag":"customer","customer":"C-2"}',NULL,'2020-01-01T11:46:51.058688Z',1,91);
INSERT INTO EVENT_STORE VALUES('016f60ee-1075-7c01-b8cb-a992968bca03','order1','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:46:52.149388Z',0,92);
INSERT INTO EVENT_STORE VALUES('016f60ee-1075-7c01-b95f-ea82e9ce7fec','order1','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:46:52.149388Z',0,93);
INSERT INTO EVENT_STORE VALUES('016f60ee-1075-7c01-bade-1302c66db570','order1','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:46:52.149388Z',0,94);
INSERT INTO EVENT_STORE VALUES('016f60ee-1075-7c01-bb4e-2165b945dc75','invoice1','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:46:52.149388Z',1,95);
INSERT INTO EVENT_STORE VALUES('016f60ee-1075-7c01-bcb6-630f74bdc5d8','cart1','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:46:52.149388Z',0,96);
INSERT INTO EVENT_STORE VALUES('016f60ee-1616-7c0f-ad83-6283ac95879a','order2','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:46:53.590979Z',1,97);
INSERT INTO EVENT_STORE VALUES('016f60ee-1616-7c0f-ae09-7ed27c34acc2','order2','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:46:53.590979Z',1,98);
INSERT INTO EVENT_STORE VALUES('016f60ee-1616-7c0f-afc0-7f891533f61b','order2','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:46:53.590979Z',1,99);
INSERT INTO EVENT_STORE VALUES('016f60ee-1616-7c0f-b046-f60b4aaac411','invoice2','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:46:53.590979Z',0,100);
INSERT INTO EVENT_STORE VALUES('016f60ee-1616-7c0f-b12c-402d1fc7a0a3','cart2','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:46:53.590979Z',1,101);
INSERT INTO EVENT_STORE VALUES('016f60ee-1d95-7c1d-9fcd-627c5d40f60a','order3','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:46:55.509915Z',0,102);
INSERT INTO EVENT_STORE VALUES('016f60ee-1d95-7c1d-a057-f46926599881','order3','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:46:55.509915Z',0,103);
INSERT INTO EVENT_STORE VALUES('016f60ee-1d95-7c1d-a183-c838a048cdf1','order3','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:46:55.509915Z',0,104);
INSERT INTO EVENT_STORE VALUES('016f60ee-1d95-7c1d-a22d-e674ab1b2194','invoice3','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:46:55.509915Z',1,105);
INSERT INTO EVENT_STORE VALUES('016f60ee-1d95-7c1d-a3f8-6b4c646b3664','cart3','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:46:55.509915Z',0,106);
INSERT INTO EVENT_STORE VALUES('016f60ee-1e7e-7c12-aaa9-321eff32d28a','K-1','card',0,'card.Frozen',0,'{}',NULL,'2020-01-01T11:46:55.742829Z',0,107);
INSERT INTO EVENT_STORE VALUES('016f60ee-1f5f-7c04-b739-b0eba01930b7','V-1','visit',0,'visit.Begun',0,'{"visit":"V-1","receipt":"R-1"}',NULL,'2020-01-01T11:46:55.967477Z',1,108);
INSERT INTO EVENT_STORE VALUES('016f60ee-2010-7c28-85ce-8971c1e65a54','T-1','tour',0,'tour.Begun',0,'{"tour":"T-1","receipt":"R-1"}',NULL,'2020-01-01T11:46:56.144334Z',1,109);
INSERT INTO EVENT_STORE VALUES('016f60ee-25aa-7c17-98a7-bf87f47c450f','order4','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:46:57.578723Z',1,110);
INSERT INTO EVENT_STORE VALUES('016f60ee-25aa-7c17-9955-c78bd21cbc03','order4','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:46:57.578723Z',1,111);
INSERT INTO EVENT_STORE VALUES('016f60ee-25aa-7c17-9a05-ceacb3e7bdc9','order4','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:46:57.578723Z',1,112);
INSERT INTO EVENT_STORE VALUES('016f60ee-25aa-7c17-9bd0-14d19aae0267','invoice4','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:46:57.578723Z',0,113);
INSERT INTO EVENT_STORE VALUES('016f60ee-25aa-7c17-9c82-09444722a11d','cart4','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:46:57.578723Z',1,114);
INSERT INTO EVENT_STORE VALUES('016f60ee-2651-7c1b-b9b8-83da8029b3b0','V-1','visit',1,'greet.Done',0,'{"visit":"V-1","receipt":"R-1"}',NULL,'2020-01-01T11:46:57.745936Z',1,115);
INSERT INTO EVENT_STORE VALUES('016f60ee-26fa-7c0c-82b1-3fcc2b46bfb5','T-1','tour',1,'stay.Done',0,'{"tour":"T-1","receipt":"R-1"}',NULL,'2020-01-01T11:46:57.914434Z',1,116);
INSERT INTO EVENT_STORE VALUES('016f60ee-3de7-7c34-8367-25da0fb82e62','withdrawn','task',0,'task.Withdrawn',0,'{}',NULL,'2020-01-01T11:47:03.783789Z',1,117);
INSERT INTO EVENT_STORE VALUES('016f60ee-3de7-7c34-84dc-4d1601ae8789','P-1','post',0,'post.Wanted',0,'{"n":"plain"}',NULL,'2020-01-01T11:47:03.783789Z',1,118);
INSERT INTO EVENT_STORE VALUES('016f60ee-3de7-7c34-85b0-adb5cd2d9a35','P-2','post',0,'post.Wanted',0,'{"n":"refused"}',NULL,'2020-01-01T11:47:03.783789Z',0,119);
INSERT INTO EVENT_STORE VALUES('016f60ee-3de7-7c34-8695-1ce813a4ff74','P-2','post',1,'post.Wanted',0,'{"n":"plain"}',NULL,'2020-01-01T11:47:03.783789Z',0,120);
INSERT INTO EVENT_STORE VALUES('016f60ee-3de7-7c34-8711-89d6658b8d37','P-3','post',0,'post.Wanted',0,'{"after":"3h","n":"plain"}',NULL,'2020-01-01T11:47:03.783789Z',1,121);
INSERT INTO EVENT_STORE VALUES('016f60ee-425b-7c1c-924d-b6af932ebdf0','error','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:47:04.923609Z',1,122);
INSERT INTO EVENT_STORE VALUES('016f60ee-433a-7c25-b8d0-739934a24804','error','fault',1,'fault.Raised',0,'{}',NULL,'2020-01-01T11:47:05.146691Z',1,123);
INSERT INTO EVENT_STORE VALUES('016f60ee-43f0-7c1a-afd1-14958e7145e2','permanent','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:47:05.328702Z',1,124);
INSERT INTO EVENT_STORE VALUES('016f60ee-44bf-7c32-88b3-f7f4ade93d84','long','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:47:05.535842Z',1,125);
INSERT INTO EVENT_STORE VALUES('016f60ee-45d6-7c0b-8c35-cb807a2fb317','sql','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:47:05.814573Z',1,126);
INSERT INTO EVENT_STORE VALUES('016f60ee-46f0-7c04-825a-8f6fdfb4cb8a','unique','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:47:06.096166Z',0,127);
INSERT INTO EVENT_STORE VALUES('016f60ee-478b-7c2b-9336-f5e568071ad0','limit','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:47:06.251738Z',0,128);
INSERT INTO EVENT_STORE VALUES('016f60ee-4844-7c31-8081-7f980d7a002a','upcast','fault',0,'fault.Typed',0,'{"n":1}',NULL,'2020-01-01T11:47:06.436538Z',1,129);
INSERT INTO EVENT_STORE VALUES('016f60ee-4844-7c31-81e3-1fbe465e929c','revision','fault',0,'fault.Typed',2,'{"n":1}',NULL,'2020-01-01T11:47:06.436538Z',0,130);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-8689-9a33426a808f','error','fault',2,'fault.Passing',0,'{}',NULL,'2020-01-01T11:47:06.713899Z',1,131);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-87bb-e9292c1a710b','error','fault',3,'fault.Fatal',0,'{}',NULL,'2020-01-01T11:47:06.713899Z',1,132);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-8815-ba59ab667434','C-1','fault',0,'fault.Called',0,'{}',NULL,'2020-01-01T11:47:06.713899Z',0,133);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-8988-63c87a74db98','key','fault',0,'fault.Shaped',0,'{"key":true}',NULL,'2020-01-01T11:47:06.713899Z',0,134);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-8ae0-9ceee63101d9','state','fault',0,'fault.Shaped',0,'{"key":"state","n":"text"}',NULL,'2020-01-01T11:47:06.713899Z',0,135);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-8b84-6b9691b9bf59','B-1','box',0,'box.Ordered',0,'{"shipping":"B-1"}',NULL,'2020-01-01T11:47:06.713899Z',1,136);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-8c99-f019c83ff66b','B-2','box',0,'box.Ordered',0,'{"shipping":"B-2"}',NULL,'2020-01-01T11:47:06.713899Z',0,137);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-8dfd-54d649aa0095','B-1','box',1,'box.Packed',0,'{"parcel":"P-1","shipping":"B-1"}',NULL,'2020-01-01T11:47:06.713899Z',1,138);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-8e4e-b8afedf24d36','P-1','parcel',0,'parcel.Scanned',0,'{"n":1,"parcel":"P-1"}',NULL,'2020-01-01T11:47:06.713899Z',1,139);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-8f47-903901403ac8','P-2','parcel',0,'parcel.Scanned',0,'{"n":2,"parcel":"P-2"}',NULL,'2020-01-01T11:47:06.713899Z',0,140);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-9081-d7f4b6fef1d3','P-2','parcel',1,'parcel.Scanned',0,'{"n":3,"parcel":"P-2"}',NULL,'2020-01-01T11:47:06.713899Z',0,141);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-9184-9f7bbd905dd9','B-1','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01T11:47:06.713899Z',1,142);
INSERT INTO EVENT_STORE VALUES('016f60ee-4959-7c13-924e-2069166edbf7','rejected','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01T11:47:06.713899Z',1,143);
INSERT INTO EVENT_STORE VALUES('01a2f875-04c2-7c3d-9b8f-0368582d0c15','B-1','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ee-4959-7c13-9184-9f7bbd905dd9","correlation_id":"016f60ee-4959-7c13-9184-9f7bbd905dd9"}','2020-01-01T11:47:07.293174Z',1,144);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-84ea-2d85a3090bec','B-1','bill',1,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,145);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-85fc-f8ed25905ea7','B-1','bill',2,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,146);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-8699-f88a19df803d','B-1','bill',3,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,147);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-87cb-7fe15c778aae','B-1','bill',4,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,148);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-88bc-03dc2f8599d3','B-1','bill',5,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,149);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-894f-ad9dad2cdf7c','B-1','bill',6,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,150);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-8ac3-63c1a73f26b2','B-1','bill',7,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,151);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-8bb3-6e421dc65da2','B-1','bill',8,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,152);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-8c9e-67d133793bf5','B-1','bill',9,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,153);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-8d5e-e5af7cfc2b21','B-1','bill',10,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,154);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-8ee0-106b52a76323','B-1','bill',11,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,155);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-8f90-39e5a5e42284','B-1','bill',12,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,156);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-904b-9ca737b124a1','B-1','bill',13,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,157);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-912e-126431cbda6b','B-1','bill',14,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,158);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-9261-3ee773f34cdd','B-1','bill',15,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,159);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-93b7-fc022e5b254b','B-1','bill',16,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,160);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-949b-4c66097a6408','B-1','bill',17,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,161);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-9539-32951b3590cf','B-1','bill',18,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,162);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-96a0-2be72eeca024','B-1','bill',19,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,163);
INSERT INTO EVENT_STORE VALUES('016f60f7-33b6-7c10-9777-a434cb6ace85','B-1','bill',20,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.998135Z',1,164);
INSERT INTO EVENT_STORE VALUES('016f60fa-1bb4-7c20-bc00-576c4ebb857b','unprocessed','sale',0,'sale.Begun',0,'{"sale":"unprocessed","receipt":"R-1"}',NULL,'2020-01-01T12:00:01.460036Z',0,165);
CREATE TABLE kiosk_events (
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
    CONSTRAINT uq_kiosk_events_id UNIQUE (id),
    CONSTRAINT uq_kiosk_events_sequence
        UNIQUE (aggregate_type, aggregate_id, sequence_no)
) STRICT;
INSERT INTO kiosk_events VALUES('016f60ee-0655-7c18-8346-1e46c458682a','K-1','kiosk',0,'till.Sold',0,'{"cents":1}','{"causation_id":"016f60ee-0655-7c18-824b-726ff2baf4ee","correlation_id":"016f60ee-0655-7c18-824b-726ff2baf4ee"}','2020-01-01T11:46:49.557917Z',0,84);
INSERT INTO kiosk_events VALUES('016f60ee-06f5-7c07-a3f5-230bc4708de2','K-1','kiosk',1,'till.Sold',0,'{"before":1,"cents":2}','{"causation_id":"016f60ee-06f5-7c07-a250-806055119837","correlation_id":"016f60ee-06f5-7c07-a250-806055119837"}','2020-01-01T11:46:49.717904Z',0,85);
INSERT INTO kiosk_events VALUES('016f60ee-07a6-7c19-b89d-4a0fb1ccc23a','K-1','kiosk',2,'till.Sold',0,'{"before":3,"cents":3}','{"causation_id":"016f60ee-07a6-7c19-b7e8-78d9ba87bd4b","correlation_id":"016f60ee-07a6-7c19-b7e8-78d9ba87bd4b"}','2020-01-01T11:46:49.894408Z',0,86);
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
INSERT INTO AGGREGATE_SNAPSHOTS VALUES('c6324068-05a1-8c1b-99c2-244d2770464e','T-2','till',1,1,'{"cents":3}','2020-01-01T11:46:49.377941Z');
INSERT INTO AGGREGATE_SNAPSHOTS VALUES('c6324068-e507-8c04-952a-4674e470464e','T-1','till',2,-1,'{"cents":6}','2020-01-01T11:46:41.031194Z');
CREATE TABLE kiosk_snapshots (
    id               TEXT    NOT NULL PRIMARY KEY,
    aggregate_id     TEXT    NOT NULL CHECK (length(aggregate_id) <= 255),
    aggregate_type   TEXT    NOT NULL CHECK (length(aggregate_type) <= 255),
    sequence_no      INTEGER NOT NULL,
    snapshot_version INTEGER NOT NULL DEFAULT 1,
    payload          TEXT    NOT NULL,
    created_at       TEXT    NOT NULL
        DEFAULT (strftime('%Y-%m-%dT%H:%M:%f000Z', 'now')),
    CONSTRAINT uq_kiosk_snapshots_sequence UNIQUE
        (aggregate_type, aggregate_id, snapshot_version, sequence_no)
) STRICT;
INSERT INTO kiosk_snapshots VALUES('c6324068-07a6-8c19-997a-5ea76f70464e','K-1','kiosk',1,1,'{"cents":3}','2020-01-01T11:46:49.894408Z');
CREATE TABLE EVENT_CAPTURE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_CAPTURE_GLOBAL_POSITION VALUES(1,40);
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
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-60f7-7c18-95c2-a34a30bdfe7e',1,0,'note.Copied',0,'{"value":"56672ef1-ce9f-8f88-98cf-89e03c6f803b"}','{"causation_id":"016f6055-5172-7c06-b25f-e818e9d64eac","correlation_id":"016f6055-5172-7c06-b25f-e818e9d64eac"}','2020-01-01T09:00:02.566206Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-6be5-7c0f-895f-cd4801e26f69',2,0,'note.Copied',0,'{"value":"52a1e8ac-285a-8c54-a446-d2450b6ab409"}','{"causation_id":"016f6055-5bcf-7c1a-89bf-432e9a54d751","correlation_id":"016f6055-5bcf-7c1a-89bf-432e9a54d751"}','2020-01-01T09:00:05.415160Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-71c4-7c1e-9373-ed221bbcbbb5',3,1,'note.Copied',0,'{"value":"89cdaa91-321c-8ea0-bf3e-9d034a610aa2"}','{"causation_id":"016f6055-618f-7c2a-9398-a4e393ec8d32","correlation_id":"016f6055-618f-7c2a-9398-a4e393ec8d32"}','2020-01-01T09:00:07.024843Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('5e09aa12-5107-51a8-b553-cbaa755fef5d',4,0,'clock.Struck',0,'{}','{"schedule":"hourly"}','2020-01-01T10:00:00.000000Z','hourly');
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('e760b635-1587-553b-94d5-386a018526e3',5,0,'clock.Struck',0,'{}','{"schedule":"hourly"}','2020-01-01T11:00:00.000000Z','hourly');
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-a021-7c1d-ad9f-fa136b7af7ec',6,1,'trip.Ended',0,'{"value":"rejected Cancelled"}','{"causation_id":"016f60ed-e522-7c0b-bcce-e06639e9838a","correlation_id":"016f60ed-e522-7c0b-bcce-e06639e9838a","saga_id":"rejected","saga_type":"trip"}','2020-01-01T11:46:41.667816Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-b16e-7c1f-9b23-bb1ac3fe8ce8',7,0,'trip.Ended',0,'{"value":"stopped Cancelled"}','{"causation_id":"016f60ed-f632-7c0c-991e-432d5e210fd7","correlation_id":"016f60ed-e522-7c0c-80e7-ca3a33839e2c","saga_id":"stopped","saga_type":"trip"}','2020-01-01T11:46:46.035332Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-b3ee-7c3c-a96f-a3e789fa4a65',8,1,'sale.Ended',0,'{"value":"pay-declined Cancelled"}','{"causation_id":"01a2f874-b3ee-7c3c-a128-43c8e3251332","correlation_id":"016f60ed-f92e-7c06-8027-5efa3953bb11","saga_id":"pay-declined","saga_type":"sale"}','2020-01-01T11:46:46.717107Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-b3ee-7c3c-b3a1-a505754978be',9,0,'sale.Ended',0,'{"value":"done Completed"}','{"causation_id":"01a2f874-b3ee-7c3c-b20a-603eaead77f0","correlation_id":"016f60ed-f92e-7c05-beb6-190555cf540e","saga_id":"done","saga_type":"sale"}','2020-01-01T11:46:46.767339Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-b886-7c34-8306-83464840d459',10,1,'sale.Ended',0,'{"value":"pay-down.stopped Cancelled"}','{"causation_id":"01a2f874-b886-7c34-8294-591eedcc89a0","correlation_id":"016f60ed-f92e-7c06-83be-d30a9f751639","saga_id":"pay-down.stopped","saga_type":"sale"}','2020-01-01T11:46:47.964763Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-cb1d-7c3d-8bdc-86c5e1e46dc2',11,0,'mails.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-1075-7c01-b8cb-a992968bca03","correlation_id":"016f60ee-1075-7c01-b8cb-a992968bca03"}','2020-01-01T11:46:52.581982Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-cb1d-7c3d-8cc4-b0eab85ec6f1',12,1,'mails.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-1075-7c01-b95f-ea82e9ce7fec","correlation_id":"016f60ee-1075-7c01-b95f-ea82e9ce7fec"}','2020-01-01T11:46:52.581982Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-cb1d-7c3d-8d53-fad89ab8a40b',13,1,'audit.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-1075-7c01-b8cb-a992968bca03","correlation_id":"016f60ee-1075-7c01-b8cb-a992968bca03"}','2020-01-01T11:46:52.590247Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-cb1d-7c3d-8e37-bfeb1aba7dcb',14,0,'audit.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-1075-7c01-b95f-ea82e9ce7fec","correlation_id":"016f60ee-1075-7c01-b95f-ea82e9ce7fec"}','2020-01-01T11:46:52.590247Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-cb1d-7c3d-8f85-52682529f557',15,0,'ledger.Handled',0,'{"value":"invoice1"}','{"causation_id":"016f60ee-1075-7c01-bb4e-2165b945dc75","correlation_id":"016f60ee-1075-7c01-bb4e-2165b945dc75"}','2020-01-01T11:46:52.590720Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-cb1d-7c3d-90f4-853e28579d92',16,1,'books.Handled',0,'{"value":"invoice1"}','{"causation_id":"016f60ee-1075-7c01-bb4e-2165b945dc75","correlation_id":"016f60ee-1075-7c01-bb4e-2165b945dc75"}','2020-01-01T11:46:52.591309Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-cb1d-7c3d-9144-159ea2172f64',17,0,'archive.Handled',0,'{"value":"cart1"}','{"causation_id":"016f60ee-1075-7c01-bcb6-630f74bdc5d8","correlation_id":"016f60ee-1075-7c01-bcb6-630f74bdc5d8"}','2020-01-01T11:46:52.591731Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-cb1d-7c3d-9229-2b94f6563862',18,0,'office.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-1075-7c01-b8cb-a992968bca03","correlation_id":"016f60ee-1075-7c01-b8cb-a992968bca03"}','2020-01-01T11:46:52.596638Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-cb1d-7c3d-9315-e963f27973ae',19,0,'files.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-1075-7c01-bade-1302c66db570","correlation_id":"016f60ee-1075-7c01-bade-1302c66db570"}','2020-01-01T11:46:52.600675Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-d10e-7c31-8827-1b982711e032',20,0,'mails.Handled',0,'{"value":"order2"}','{"causation_id":"016f60ee-1616-7c0f-ad83-6283ac95879a","correlation_id":"016f60ee-1616-7c0f-ad83-6283ac95879a"}','2020-01-01T11:46:54.085250Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-d10e-7c31-898b-4e5c4614e12f',21,1,'audit.Handled',0,'{"value":"order2"}','{"causation_id":"016f60ee-1616-7c0f-ad83-6283ac95879a","correlation_id":"016f60ee-1616-7c0f-ad83-6283ac95879a"}','2020-01-01T11:46:54.096422Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-d10e-7c31-8a32-1dfc2d8e0e01',22,1,'office.Handled',0,'{"value":"order2"}','{"causation_id":"016f60ee-1616-7c0f-ad83-6283ac95879a","correlation_id":"016f60ee-1616-7c0f-ad83-6283ac95879a"}','2020-01-01T11:46:54.098940Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-d10e-7c31-8b60-5110eca82686',23,0,'office.Handled',0,'{"value":"order2"}','{"causation_id":"016f60ee-1616-7c0f-afc0-7f891533f61b","correlation_id":"016f60ee-1616-7c0f-afc0-7f891533f61b"}','2020-01-01T11:46:54.098940Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-db6e-7c17-aff8-4f72a52d0f23',24,0,'mails.Handled',0,'{"value":"order3"}','{"causation_id":"016f60ee-1d95-7c1d-9fcd-627c5d40f60a","correlation_id":"016f60ee-1d95-7c1d-9fcd-627c5d40f60a"}','2020-01-01T11:46:56.763027Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-db6e-7c17-b096-70ddcb5437ce',25,1,'mails.Handled',0,'{"value":"order3"}','{"causation_id":"016f60ee-1d95-7c1d-a057-f46926599881","correlation_id":"016f60ee-1d95-7c1d-a057-f46926599881"}','2020-01-01T11:46:56.763027Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-db6e-7c17-b19f-acb575f51c95',26,1,'ledger.Handled',0,'{"value":"invoice3"}','{"causation_id":"016f60ee-1d95-7c1d-a22d-e674ab1b2194","correlation_id":"016f60ee-1d95-7c1d-a22d-e674ab1b2194"}','2020-01-01T11:46:56.769625Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-db6e-7c17-b206-0d9b136f33bf',27,0,'books.Handled',0,'{"value":"invoice3"}','{"causation_id":"016f60ee-1d95-7c1d-a22d-e674ab1b2194","correlation_id":"016f60ee-1d95-7c1d-a22d-e674ab1b2194"}','2020-01-01T11:46:56.770940Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-db6e-7c17-b361-056f10aa62c5',28,1,'archive.Handled',0,'{"value":"cart3"}','{"causation_id":"016f60ee-1d95-7c1d-a3f8-6b4c646b3664","correlation_id":"016f60ee-1d95-7c1d-a3f8-6b4c646b3664"}','2020-01-01T11:46:56.772498Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-db6e-7c17-b4b3-bfa17349292b',29,0,'files.Handled',0,'{"value":"order3"}','{"causation_id":"016f60ee-1d95-7c1d-a183-c838a048cdf1","correlation_id":"016f60ee-1d95-7c1d-a183-c838a048cdf1"}','2020-01-01T11:46:56.774372Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-e1c6-7c35-aaeb-d0a026136732',30,1,'mails.Handled',0,'{"value":"order4"}','{"causation_id":"016f60ee-25aa-7c17-98a7-bf87f47c450f","correlation_id":"016f60ee-25aa-7c17-98a7-bf87f47c450f"}','2020-01-01T11:46:58.425350Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-f931-7c0e-94bc-cc756e83ad24',31,1,'task.Done',0,'{"value":"task.Due plain 94c53cdb-e2c9-58c7-8b11-3bd0e6370246"}','{"causation_id":"016f60ee-2bdc-7c33-8af6-2fa5e02acf4b","correlation_id":"016f60ee-2bdc-7c33-8af6-2fa5e02acf4b"}','2020-01-01T11:47:04.602899Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-f931-7c0e-9d86-d8608e931211',32,1,'task.Abandoned',0,'{"value":"fail error"}','{"causation_id":"016f60ee-3269-7c22-b11a-92d9071353fd","correlation_id":"016f60ee-3269-7c22-b11a-92d9071353fd"}','2020-01-01T11:47:04.661767Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f874-f931-7c0e-9f60-066b2c31e484',33,1,'task.Abandoned',0,'{"value":"plain expired"}','{"causation_id":"016f6055-82a2-7c3a-8bc4-24c0ab9bafc6","correlation_id":"016f6055-82a2-7c3a-8bc4-24c0ab9bafc6"}','2020-01-01T11:47:04.662527Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f875-04c2-7c3d-9db5-9b582b693f40',34,1,'bill.Sent',0,'{"held":true}','{"causation_id":"016f60ee-4959-7c13-9184-9f7bbd905dd9","correlation_id":"016f60ee-4959-7c13-9184-9f7bbd905dd9"}','2020-01-01T11:47:07.299480Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f875-04c2-7c3d-9e33-89f2991150ce',35,1,'bill.Sent',0,'{}','{"causation_id":"016f60ee-4959-7c13-924e-2069166edbf7","correlation_id":"016f60ee-4959-7c13-924e-2069166edbf7"}','2020-01-01T11:47:07.299480Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f875-04c2-7c3d-ac06-cac93af305c6',36,0,'fault.Handled',0,'{"value":"C-1 c09a952d-79df-8ba9-991d-8c0a17fca488"}','{"causation_id":"74bd6742-46a2-59b1-bb76-8f40952d9410","correlation_id":"74bd6742-46a2-59b1-bb76-8f40952d9410"}','2020-01-01T11:47:09.424551Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f875-04c2-7c3d-ad7d-9e5dfcf365d7',37,0,'fault.Handled',0,'{"value":"C-1 98aea702-c11b-8cf4-aede-3c9d06137b2e"}','{"causation_id":"a40d7fdd-9d85-5f25-9141-30b06e76b29e","correlation_id":"a40d7fdd-9d85-5f25-9141-30b06e76b29e"}','2020-01-01T11:47:09.424551Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f875-04c2-7c3d-b116-56df7dba91b9',38,1,'box.Tracked',0,'{"value":"B-1 1"}','{"causation_id":"016f60ee-4959-7c13-8e4e-b8afedf24d36","correlation_id":"016f60ee-4959-7c13-8e4e-b8afedf24d36","saga_id":"B-1","saga_type":"shipping"}','2020-01-01T11:47:09.425947Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('016f60f7-32d2-7c26-a98f-970d55180d60',39,1,'task.Abandoned',0,'{"value":"hang crash"}','{"causation_id":"016f60f4-034b-7c32-9095-fe63f43d8707","correlation_id":"016f60f4-034b-7c32-9095-fe63f43d8707"}','2020-01-01T11:56:50.770749Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('016f60f7-47f4-7c1d-ace4-7dc5231f5e4f',40,1,'task.Done',0,'{"value":"task.Due lock 06be0ddd-ff29-5c76-9794-a6bfb2c8e3f8"}','{"causation_id":"016f60f7-47dc-7c32-918b-3c001fc6bcf0","correlation_id":"016f60f7-47dc-7c32-918b-3c001fc6bcf0"}','2020-01-01T11:56:56.180821Z',NULL);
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
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-capture',40,NULL,NULL,0,'01a2f875-1680-8c1f-a74c-f9f9a594e8e9','2020-01-01T11:59:00.000000Z');
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-store',164,NULL,NULL,0,'01a2f875-1680-8c1f-a74c-f9f9a594e8e9','2020-01-01T11:59:00.000000Z');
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
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-9d40-a3205252369c','listener','charges',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.969150Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-9e59-38ffb49d127b','listener','bills',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.969998Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-9f7f-404ada6dae15','listener','reminders',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.970415Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-a047-b2645823d556','projection','recoded',NULL,NULL,NULL,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,9RZkN2zUNroHhuNG-d7CLS91,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2','2020-01-01T09:00:00.970848Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-a1cd-5143b3446f66','projection','rebuilt',NULL,NULL,2,'6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.6eLR6cLIlLRL5x4YI9YJQ5sV;6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.HM_aihrh4u1yOYGsEBQbPiXx','2020-01-01T09:00:07.548528Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-a2e8-a3a435f987aa','projection','rebuilt-recoded',NULL,NULL,1,'6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,n6qnRAfKywBFSz59IUxp1Fcu,1.HM_aihrh4u1yOYGsEBQbPiXx;6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,n6qnRAfKywBFSz59IUxp1Fcu,+4','2020-01-01T09:00:04.201589Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-a5b0-69a9de3f769f','saga','fine',NULL,NULL,0,'SAGA_INSTANCES (its states have revisions, which need Moontide 0.5.0)','2020-01-01T09:00:00.989183Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-a691-7536b7f488e8','saga','toll',NULL,NULL,1,'toll_sagas (its states have revisions, which need Moontide 0.5.0)','2020-01-01T09:00:00.989699Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-a7b4-d1bcd2f3224f','listener','copyist',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.990266Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-a994-d836c2a900c8','listener','mails',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.991059Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca','listener','audit','PAUSED',NULL,NULL,NULL,'2020-01-01T11:46:54.372806Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-ab2d-df3291d8baf5','listener','ledger',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.007238Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-ac08-05601258ba8d','listener','books',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.007775Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-adcc-e6a66c955d33','listener','archive',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.009193Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-ae1d-82b5a17af84b','listener','office','PAUSED',NULL,NULL,NULL,'2020-01-01T11:46:55.237390Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-af55-dcfc6fbd9c71','saga','visit',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.016552Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b0ad-91857935ff58','saga','tour',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.016980Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b109-ef9ff9ea9341','listener','faults',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.017343Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b289-da042c62e3a6','listener','patient',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.017742Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b39a-f423ed9ac12d','listener','halting','HALTED','APPLY_ERROR',NULL,NULL,'2020-01-01T11:56:49.745429Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b4ba-6c23dd07f247','projection','shapes',NULL,NULL,NULL,'8RTbOm6Qb61gJRokuSg9Q0QD,gXGR-JL_aEl6jBFo7iN0lwct,2a4AYD_5HNF8FI9TRBE6cp1P,1.BqYCt7tCL-HKa3b6vGGBTqud','2020-01-01T09:00:01.018514Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b523-f31d9552a0da','listener','callers',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.018680Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b6ca-91182e781209','listener','sales',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.060433Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b70d-d06411be2009','saga','sale',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.061018Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b802-e903937c0ea5','saga','shipping',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.064503Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-b97b-b4f5795b5266','saga','alarm',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.064972Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-ba04-33ba95edba81','listener','reception',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.065337Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-bb9e-21c8466adab9','listener','counter',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.065739Z');
INSERT INTO CONSUMERS VALUES('01a2f874-5bc8-7c04-bce2-880ee432e74c','saga','trip',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.066148Z');
INSERT INTO CONSUMERS VALUES('016f6055-5e0d-7c36-909e-6dac76a1700b','projection','new-name',NULL,NULL,NULL,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,8GJpkf5S7pCCzESm9zuuqmZj,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2','2020-01-01T09:00:00.971437Z');
INSERT INTO CONSUMERS VALUES('016f60ee-0f50-7c15-8734-db8104b205cf','listener','files',NULL,NULL,NULL,NULL,'2020-01-01T11:46:51.966390Z');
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
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f6055-5e0d-7c36-909e-6dac76a1700b','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f6055-5e0d-7c36-909e-6dac76a1700b','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60ee-0f50-7c15-8734-db8104b205cf','event-store',0,109,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60ee-0f50-7c15-8734-db8104b205cf','event-store',1,109,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-9d40-a3205252369c','event-capture',0,38,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-9d40-a3205252369c','event-capture',1,38,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-9e59-38ffb49d127b','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-9e59-38ffb49d127b','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-9f7f-404ada6dae15','event-store',0,164,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-9f7f-404ada6dae15','event-store',1,164,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a047-b2645823d556','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a047-b2645823d556','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a1cd-5143b3446f66','event-store',0,144,NULL,NULL,2);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a1cd-5143b3446f66','event-store',1,144,NULL,NULL,2);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a2e8-a3a435f987aa','event-store',0,144,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a2e8-a3a435f987aa','event-store',1,144,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a5b0-69a9de3f769f','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a5b0-69a9de3f769f','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a691-7536b7f488e8','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a691-7536b7f488e8','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a7b4-d1bcd2f3224f','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a7b4-d1bcd2f3224f','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a994-d836c2a900c8','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-a994-d836c2a900c8','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca','event-store',0,101,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca','event-store',1,101,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-ab2d-df3291d8baf5','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-ab2d-df3291d8baf5','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-ac08-05601258ba8d','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-ac08-05601258ba8d','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-adcc-e6a66c955d33','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-adcc-e6a66c955d33','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-ae1d-82b5a17af84b','event-store',0,101,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-ae1d-82b5a17af84b','event-store',1,109,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-af55-dcfc6fbd9c71','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-af55-dcfc6fbd9c71','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b0ad-91857935ff58','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b0ad-91857935ff58','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b289-da042c62e3a6','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b289-da042c62e3a6','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b39a-f423ed9ac12d','event-store',0,143,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b39a-f423ed9ac12d','event-store',1,143,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b4ba-6c23dd07f247','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b4ba-6c23dd07f247','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b523-f31d9552a0da','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b523-f31d9552a0da','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b6ca-91182e781209','table:shop',0,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b6ca-91182e781209','table:shop',1,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b70d-d06411be2009','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b70d-d06411be2009','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b802-e903937c0ea5','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b802-e903937c0ea5','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b97b-b4f5795b5266','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-b97b-b4f5795b5266','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-ba04-33ba95edba81','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-ba04-33ba95edba81','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-bb9e-21c8466adab9','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-bb9e-21c8466adab9','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-bce2-880ee432e74c','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f874-5bc8-7c04-bce2-880ee432e74c','event-store',1,144,NULL,NULL,NULL);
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
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f874-8c76-7c0e-877d-3775c59cb2e6','01a2f874-5bc8-7c04-b97b-b4f5795b5266','event-store','absent',-6642563417970592104,20,0,'DEAD_LETTER',1,NULL,'unknown: handlers/sagas.lua:43: there is no saga ''absent'' for alarm.Touched, and this type does not start one (unknown = "dead_letter")','2020-01-01T09:00:13.560154Z',0,'{"position":20,"id":"016f6055-7d88-7c1a-92d3-42daa6a6f636","key":"absent","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"absent\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:13.064102Z","aggregate_type":"alarm","aggregate_id":"absent","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f874-8c76-7c0e-882e-c830fde7cb65','01a2f874-5bc8-7c04-b97b-b4f5795b5266','event-store','held',763646887640320190,21,0,'DEAD_LETTER_KEY',1,NULL,'error: handlers/sagas.lua:46: too early','2020-01-01T09:00:13.560154Z',0,'{"position":21,"id":"016f6055-7d88-7c1a-93b4-59614804843a","key":"held","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"held\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:13.064102Z","aggregate_type":"alarm","aggregate_id":"held","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f874-8c76-7c0e-89b4-f06e74b09aee','01a2f874-5bc8-7c04-b97b-b4f5795b5266','event-store','held',763646887640320190,22,0,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01T09:00:13.560154Z',0,'{"position":22,"id":"016f6055-7d88-7c1a-94f3-1a75c3418e7b","key":"held","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"held\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:13.064102Z","aggregate_type":"alarm","aggregate_id":"held","sequence":2}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f874-d464-7c11-8b4d-891f2a37f42b','01a2f874-5bc8-7c04-a994-d836c2a900c8','event-store','p98',8700712696360121134,98,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01T11:46:54.966648Z',0,'{"position":98,"id":"016f60ee-1616-7c0f-ae09-7ed27c34acc2","key":"order2","partition":1,"type":"order.Refunded","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:53.590979Z","aggregate_type":"order","aggregate_id":"order2","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f874-d464-7c11-8c9f-84810a6e020e','01a2f874-5bc8-7c04-ab2d-df3291d8baf5','event-store','invoice2',7084048663668551078,100,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01T11:46:54.967098Z',0,'{"position":100,"id":"016f60ee-1616-7c0f-b046-f60b4aaac411","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:53.590979Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f874-d464-7c11-8d43-b00606fb092a','01a2f874-5bc8-7c04-ac08-05601258ba8d','event-store','invoice2',7084048663668551078,100,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01T11:46:54.972678Z',0,'{"position":100,"id":"016f60ee-1616-7c0f-b046-f60b4aaac411","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:53.590979Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f874-d464-7c11-8ef2-e3ac8d3d3b62','01a2f874-5bc8-7c04-adcc-e6a66c955d33','event-store','cart2',-5776872321677172441,101,1,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01T11:46:54.973075Z',0,'{"position":101,"id":"016f60ee-1616-7c0f-b12c-402d1fc7a0a3","key":"cart2","partition":1,"type":"cart.Emptied","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:53.590979Z","aggregate_type":"cart","aggregate_id":"cart2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f874-e1c6-7c35-abb6-a3bcfc947fa0','01a2f874-5bc8-7c04-b0ad-91857935ff58','event-store','T-1',7795635408622770401,116,1,'FAILED',0,'2020-01-01T11:56:56.349753Z','held: the saga would skip the step ''fly'', which was moved before ''stay''; restore the order of these steps, or cancel the saga','2020-01-01T11:46:58.434263Z',0,'{"position":116,"id":"016f60ee-26fa-7c0c-82b1-3fcc2b46bfb5","key":"T-1","partition":1,"type":"stay.Done","revision":0,"payload":"{\"tour\":\"T-1\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T11:46:57.914434Z","aggregate_type":"tour","aggregate_id":"T-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-9fde-51e80a68dfc0','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store','error',-6956844413262410447,122,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: 9e382faf-9819-80bb-997d-1b679867feb0','2020-01-01T11:47:09.399581Z',0,'{"position":122,"id":"016f60ee-425b-7c1c-924d-b6af932ebdf0","key":"error","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:04.923609Z","aggregate_type":"fault","aggregate_id":"error","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a088-ea5883226433','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store','error',-6956844413262410447,123,1,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01T11:47:09.399581Z',0,'{"position":123,"id":"016f60ee-433a-7c25-b8d0-739934a24804","key":"error","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:05.146691Z","aggregate_type":"fault","aggregate_id":"error","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a133-ab621d294714','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store','permanent',1260639052295524485,124,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:10: held: only resembles a class','2020-01-01T11:47:09.399581Z',0,'{"position":124,"id":"016f60ee-43f0-7c1a-afd1-14958e7145e2","key":"permanent","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:05.328702Z","aggregate_type":"fault","aggregate_id":"permanent","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a2a4-deaaf7758395','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store','long',-3609413354578155725,125,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: éééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé','2020-01-01T11:47:09.399581Z',0,'{"position":125,"id":"016f60ee-44bf-7c32-88b3-f7f4ade93d84","key":"long","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:05.535842Z","aggregate_type":"fault","aggregate_id":"long","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a3cb-59cd47c46408','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store','sql',-9050969604196334177,126,1,'DEAD_LETTER_KEY',1,NULL,'sql: handlers/faults.lua:12: no such table: absent in: SELECT n FROM absent','2020-01-01T11:47:09.399581Z',0,'{"position":126,"id":"016f60ee-45d6-7c0b-8c35-cb807a2fb317","key":"sql","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:05.814573Z","aggregate_type":"fault","aggregate_id":"sql","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a490-3530b5198af5','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store','unique',-1964936607306054778,127,0,'DEAD_LETTER_KEY',1,NULL,'unique: handlers/faults.lua:13: UNIQUE constraint failed: tallies.name','2020-01-01T11:47:09.399581Z',0,'{"position":127,"id":"016f60ee-46f0-7c04-825a-8f6fdfb4cb8a","key":"unique","partition":0,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:06.096166Z","aggregate_type":"fault","aggregate_id":"unique","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a5b3-8d1306f326b7','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store','limit',8506593440268130132,128,0,'DEAD_LETTER_KEY',1,NULL,'memory: handlers/faults.lua:20: handler needed more than limits.memory = 256MiB','2020-01-01T11:47:09.399581Z',0,'{"position":128,"id":"016f60ee-478b-7c2b-9336-f5e568071ad0","key":"limit","partition":0,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:06.251738Z","aggregate_type":"fault","aggregate_id":"limit","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a661-2caf562ff110','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store','upcast',4945551810424718543,129,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: no upcast','2020-01-01T11:47:09.399581Z',0,'{"position":129,"id":"016f60ee-4844-7c31-8081-7f980d7a002a","key":"upcast","partition":1,"type":"fault.Typed","revision":0,"payload":"{\"n\":1}","occurred_at":"2020-01-01T11:47:06.436538Z","aggregate_type":"fault","aggregate_id":"upcast","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a7c8-a3bb5ab70bed','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store','revision',-2980015416731072936,130,0,'FAILED',0,'2020-01-01T11:56:56.525402Z','revision: newer revision: fault.Typed is stored with revision 2, and this script knows up to 1 (handlers/faults.lua:26); it waits for a script that knows it: update the scripts','2020-01-01T11:47:09.399581Z',0,'{"position":130,"id":"016f60ee-4844-7c31-81e3-1fbe465e929c","key":"revision","partition":0,"type":"fault.Typed","revision":2,"payload":"{\"n\":1}","occurred_at":"2020-01-01T11:47:06.436538Z","aggregate_type":"fault","aggregate_id":"revision","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a8d0-1904f90844cb','01a2f874-5bc8-7c04-b289-da042c62e3a6','event-store','error',-6956844413262410447,131,1,'FAILED',1,'2020-01-01T12:47:09.407385Z','error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: 80bb819c-747c-8ef8-b661-8f67118da58a','2020-01-01T11:47:09.407391Z',0,'{"position":131,"id":"016f60ee-4959-7c13-8689-9a33426a808f","key":"error","partition":1,"type":"fault.Passing","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:06.713899Z","aggregate_type":"fault","aggregate_id":"error","sequence":2}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-a9ab-1ea291580d8b','01a2f874-5bc8-7c04-b39a-f423ed9ac12d','event-store','error',-6956844413262410447,132,1,'HALTED',1,NULL,'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: 99117fcc-fa68-84f4-84b4-ec6e44b85e3b','2020-01-01T11:47:09.412577Z',0,'{"position":132,"id":"016f60ee-4959-7c13-87bb-e9292c1a710b","key":"error","partition":1,"type":"fault.Fatal","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:06.713899Z","aggregate_type":"fault","aggregate_id":"error","sequence":3}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-aaa8-f8d16e2b22fe','01a2f874-5bc8-7c04-b4ba-6c23dd07f247','event-store','',-3750763034362895579,134,0,'DEAD_LETTER',1,NULL,'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer','2020-01-01T11:47:09.413174Z',1,'{"position":134,"id":"016f60ee-4959-7c13-8988-63c87a74db98","key":"key","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":true}","occurred_at":"2020-01-01T11:47:06.713899Z","aggregate_type":"fault","aggregate_id":"key","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-ab78-551daf85a225','01a2f874-5bc8-7c04-b4ba-6c23dd07f247','event-store','',-3750763034362895579,134,1,'DEAD_LETTER',1,NULL,'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer','2020-01-01T11:47:09.413174Z',1,'{"position":134,"id":"016f60ee-4959-7c13-8988-63c87a74db98","key":"key","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":true}","occurred_at":"2020-01-01T11:47:06.713899Z","aggregate_type":"fault","aggregate_id":"key","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-ae0f-785e53020e33','01a2f874-5bc8-7c04-b6ca-91182e781209','table:shop','C-1',931798831395837748,2,0,'DEAD_LETTER',1,NULL,'row: the row''s payload is not JSON (expected a value at byte 0)','2020-01-01T11:47:09.424618Z',0,'{"position":2,"id":"d321eb48-196d-544f-baca-a242c7d009ea","key":"C-1","partition":0,"type":"Sold","revision":0,"payload":"\"no JSON\"","occurred_at":"1970-01-01T00:00:00.000000Z","sequence":-1,"flaw":"the row''s payload is not JSON (expected a value at byte 0)"}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-b28c-3d0666179df7','01a2f874-5bc8-7c04-b802-e903937c0ea5','event-store','association:parcel=P-2',8794233443579812361,140,1,'DEAD_LETTER_KEY',1,NULL,'association: no saga is associated with parcel=P-2 yet; the event is delivered as soon as a saga is','2020-01-01T11:47:09.432627Z',0,'{"position":140,"id":"016f60ee-4959-7c13-8f47-903901403ac8","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":2,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T11:47:06.713899Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-b31e-35f1ee71c11a','01a2f874-5bc8-7c04-b802-e903937c0ea5','event-store','association:parcel=P-2',8794233443579812361,141,1,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01T11:47:09.432627Z',0,'{"position":141,"id":"016f60ee-4959-7c13-9081-d7f4b6fef1d3","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":3,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T11:47:06.713899Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-b444-cc35db15cd13','01a2f874-5bc8-7c04-9d40-a3205252369c','event-capture','01a2f875-04c2-7c3d-9db5-9b582b693f40',-5846754656926669981,34,1,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 21352b59-6bc3-8c18-a032-068812cc4922','2020-01-01T11:47:09.463808Z',0,'{"position":34,"id":"01a2f875-04c2-7c3d-9db5-9b582b693f40","partition":1,"type":"bill.Sent","revision":0,"payload":"{\"held\":true}","metadata":"{\"causation_id\":\"016f60ee-4959-7c13-9184-9f7bbd905dd9\",\"correlation_id\":\"016f60ee-4959-7c13-9184-9f7bbd905dd9\"}","occurred_at":"2020-01-01T11:47:07.299480Z","sequence":-1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-b580-b435ad8df5a1','01a2f874-5bc8-7c04-9d40-a3205252369c','event-capture','01a2f875-04c2-7c3d-9e33-89f2991150ce',-7698656891809941113,35,1,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 2826f8e6-6dd4-88da-b3ed-8e48ebc99bbe','2020-01-01T11:47:09.463808Z',0,'{"position":35,"id":"01a2f875-04c2-7c3d-9e33-89f2991150ce","partition":1,"type":"bill.Sent","revision":0,"payload":"{}","metadata":"{\"causation_id\":\"016f60ee-4959-7c13-924e-2069166edbf7\",\"correlation_id\":\"016f60ee-4959-7c13-924e-2069166edbf7\"}","occurred_at":"2020-01-01T11:47:07.299480Z","sequence":-1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-b614-4369ac00ae57','01a2f874-5bc8-7c04-b4ba-6c23dd07f247','event-store','state',-1268983008813010666,135,0,'DEAD_LETTER',1,NULL,'state: handlers/faults.lua:35: field n: expected an integer, got "text" (a string)','2020-01-01T11:47:09.488077Z',0,'{"position":135,"id":"016f60ee-4959-7c13-8ae0-9ceee63101d9","key":"state","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":\"state\",\"n\":\"text\"}","occurred_at":"2020-01-01T11:47:06.713899Z","aggregate_type":"fault","aggregate_id":"state","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f875-04c2-7c3d-b79b-ab46174a6556','01a2f874-5bc8-7c04-b523-f31d9552a0da','event-store','C-1',931798831395837748,133,0,'DEAD_LETTER',1,NULL,'error: handlers/faults.lua:40: ctx:http: POST to service.invalid:80 returned status 503','2020-01-01T11:47:09.501505Z',0,'{"position":133,"id":"016f60ee-4959-7c13-8815-ba59ab667434","key":"C-1","partition":0,"type":"fault.Called","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:47:06.713899Z","aggregate_type":"fault","aggregate_id":"C-1","sequence":0}');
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
INSERT INTO CONSUMER_SKIPPED_MESSAGES VALUES('409202c1-e09b-8154-ab40-789571cdd1be','01a2f874-5bc8-7c04-ae1d-82b5a17af84b','event-store',0,104,'',1);
CREATE TABLE PARTITION_INSTANCES (
    instance_id    TEXT NOT NULL PRIMARY KEY
        CHECK (length(instance_id) <= 255),
    host_name      TEXT CHECK (length(host_name) <= 255),
    started_at     TEXT NOT NULL,
    last_heartbeat TEXT NOT NULL,
    expires_at     TEXT NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO PARTITION_INSTANCES VALUES('01a2f875-14d9-8c07-976e-7cd7c33691d0','old-host','2027-01-09T03:19:12.749000Z','2027-01-09T03:19:26.829000Z','2020-01-01T11:59:00.000000Z');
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
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','archive',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',44);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','archive',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',44);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','audit',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','audit',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','bills',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','bills',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','books',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','books',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','callers',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','callers',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','charges',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','charges',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','copyist',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','copyist',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','counter',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','counter',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','faults',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','faults',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','files',0,NULL,9);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','files',1,NULL,9);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','halting',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','halting',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','ledger',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','ledger',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','mails',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','mails',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','office',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',43);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','office',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',43);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','patient',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','patient',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reception',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reception',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reminders',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reminders',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','sales',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','sales',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','new-name',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','new-name',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rebuilt',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',34);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rebuilt',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',34);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rebuilt-recoded',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',34);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rebuilt-recoded',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',34);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','recoded',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','recoded',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','shapes',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','shapes',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','partner',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','partner',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','post',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','post',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','alarm',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','alarm',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','fine',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','fine',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','sale',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','sale',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','shipping',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','shipping',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','toll',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','toll',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','tour',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',37);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','tour',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',37);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','trip',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','trip',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','visit',0,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','visit',1,'01a2f875-14d9-8c07-976e-7cd7c33691d0',40);
CREATE TABLE PARTITION_MEMBERS (
    consumer_type TEXT NOT NULL CHECK (length(consumer_type) <= 32),
    consumer_name TEXT NOT NULL CHECK (length(consumer_name) <= 255),
    instance_id   TEXT NOT NULL CHECK (length(instance_id) <= 255),
    PRIMARY KEY (consumer_type, consumer_name, instance_id)
) STRICT, WITHOUT ROWID;
INSERT INTO PARTITION_MEMBERS VALUES('listener','archive','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','audit','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','bills','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','books','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','callers','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','charges','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','copyist','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','counter','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','faults','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','halting','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','ledger','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','mails','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','office','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','patient','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','reception','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','reminders','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('listener','sales','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('projection','new-name','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('projection','rebuilt','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('projection','rebuilt-recoded','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('projection','recoded','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('projection','shapes','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('publisher','partner','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('publisher','post','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('saga','alarm','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('saga','fine','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('saga','sale','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('saga','shipping','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('saga','toll','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('saga','tour','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('saga','trip','01a2f875-14d9-8c07-976e-7cd7c33691d0');
INSERT INTO PARTITION_MEMBERS VALUES('saga','visit','01a2f875-14d9-8c07-976e-7cd7c33691d0');
CREATE TABLE READ_MODEL_EPOCHS (
    projection     TEXT    NOT NULL CHECK (length(projection) <= 255),
    read_model_key TEXT    NOT NULL CHECK (length(read_model_key) <= 255),
    epoch          INTEGER NOT NULL,
    PRIMARY KEY (projection, read_model_key)
) STRICT, WITHOUT ROWID;
INSERT INTO READ_MODEL_EPOCHS VALUES('@former:4SJEcUdTYgiGwuvYndRx0gxu','new-name',-1);
INSERT INTO READ_MODEL_EPOCHS VALUES('@former:5CCEIqjzkL9Z-PTx-Iem7G8h','dropped',-1);
INSERT INTO READ_MODEL_EPOCHS VALUES('@former:ip_MajWDk8lphmWLdNUQiEOh','copyist',-1);
INSERT INTO READ_MODEL_EPOCHS VALUES('dropped','N-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('new-name','N-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('new-name','N-2',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('new-name','N-3',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('rebuilt','1',2);
INSERT INTO READ_MODEL_EPOCHS VALUES('rebuilt','2',2);
INSERT INTO READ_MODEL_EPOCHS VALUES('rebuilt','3',2);
INSERT INTO READ_MODEL_EPOCHS VALUES('rebuilt-recoded','1',1);
INSERT INTO READ_MODEL_EPOCHS VALUES('rebuilt-recoded','2',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('rebuilt-recoded','3',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('recoded','N-1',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('recoded','N-2',0);
INSERT INTO READ_MODEL_EPOCHS VALUES('recoded','N-3',0);
CREATE TABLE SAGA_INSTANCES (
    id           TEXT    NOT NULL PRIMARY KEY,
    saga_type    TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id      TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    state_json   TEXT    NOT NULL,
    version      INTEGER NOT NULL,
    completed_at TEXT,
    CONSTRAINT uq_SAGA_INSTANCES UNIQUE (saga_type, saga_id)
) STRICT;
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-60f7-7c18-9317-747a715fdc17','fine','N-1','{"euros":1}',1375696280421915671,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-6be5-7c0f-87f4-8b1a5b06783c','fine','N-2','{"cents":200}',573235997895456828,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-71c4-7c1e-9170-cd59106b6c05','fine','N-3','{"cents":300}',1256730078447627269,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-7c3f-7c0f-a56f-ef44f02488d6','trip','declined-late','{"receipt":"R-1"}',2697637781183957209,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-7c3f-7c0f-a980-8840934aa166','trip','overdue','{"receipt":"R-1"}',2990539963504435561,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-7c3f-7c0f-ad8c-839d17e4291b','trip','timed-out','{}',3282142939180181790,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-85ef-7c0e-a2c4-aa740a3ece78','sale','mail-down.early','{}',2505314708089654906,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-85ef-7c0e-a466-f0998e1dbc42','sale','pay-down.early','{}',2623048375294868546,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-85ef-7c0e-a67d-793cb2663fc3','sale','ship-declined.refund-down.early','{}',2773506247128137669,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-85ef-7c0e-a871-858fe7acb576','sale','ship-down.early','{}',2914257286999094647,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-8957-7c18-874f-12c7240ea5ba','alarm','failed','{}',526660327938368954,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-8957-7c18-89b1-cf08deee6e4d','alarm','held','{}',698567054225993293,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-8957-7c18-8b33-50d12d308d02','alarm','pending','{}',807077617565994242,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-96af-c9ba218031df','trip','bounced','{"receipt":"R-1"}',1634746991021928928,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-9a02-2d1dc4bc7ca3','trip','cancelled','{}',1874110000817536164,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-9e21-598dd861892a','trip','confirmed','{"receipt":"R-2"}',2171114961124821292,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-a282-d05b61d8a631','trip','cut','{}',2486779035164124729,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-a63c-893714d44779','trip','doubled','{"receipt":"R-1"}',2755227941709563772,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-aa5a-3bb40b94dcbb','trip','rejected','{}',3051817341971389627,'2020-01-01T11:46:41.653179Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-ac60-ef325343d10a','trip','replaced','{}',3197818734857408780,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-b077-1f7e3534319e','trip','replaced-declined','{}',3492294662968062369,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-b43d-71008a9810e3','trip','replaced-undo','{"receipt":"R-1"}',3764289110690762982,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-b806-8eba4323eaf1','trip','stopped','{}',4037071046625716980,'2020-01-01T11:46:46.034954Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1c-bc33-22449d26e09f','trip','to-cancel','{}',4337848544177610913,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1d-80d4-2cc5908cebd1','trip','to-confirm','{}',59721922107993041,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1d-84ea-e438933e24f0','trip','to-replace','{}',354346452341630193,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1d-881d-78a3dd8e2e8e','trip','to-retry','{}',584756171820117646,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-a021-7c1d-8cac-769b5b79d594','trip','to-supply','{}',913235234076087701,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-b3ee-7c3c-845e-806706a4bc2f','sale','done','{}',314830203943959602,'2020-01-01T11:46:46.767239Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-b3ee-7c3c-868d-b3f1a31f786a','sale','pay-busy','{}',472231386349009002,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-b3ee-7c3c-886e-f0250e6a2e59','sale','pay-declined','{}',607687041687891546,'2020-01-01T11:46:46.716608Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-b3ee-7c3c-8a0b-9455184da0b1','sale','pay-down','{}',723835258323968177,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-b3ee-7c3c-8c5c-57f02ee11aef','sale','pay-down.fresh','{}',890683515402787569,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-b3ee-7c3c-8eef-3d722d49cc10','sale','pay-down.stopped','{}',1076146396560215058,'2020-01-01T11:46:47.964549Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-b3ee-7c3c-9062-6f3a2d72e398','sale','ship-declined.refund-down','{}',1180628347985781658,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-b3ee-7c3c-926a-1ff53504a72e','sale','ship-down','{}',1326908178230978351,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-db6e-7c17-b584-9a7a97dd357d','visit','V-1','{}',3856377032260531581,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f874-db6e-7c17-bace-c127f019e724','tour','T-1','{}',4237536676678330148,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f875-04c2-7c3d-af17-7f7f53e975e8','shipping','B-1','{"scans":"1"}',3393321029092341224,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f875-04c2-7c3d-b0b4-fd8abf2a85e5','shipping','B-2','{"scans":""}',3509708781983008229,NULL);
CREATE TABLE toll_sagas (
    id           TEXT    NOT NULL PRIMARY KEY,
    saga_type    TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id      TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    state_json   TEXT    NOT NULL,
    version      INTEGER NOT NULL,
    completed_at TEXT,
    CONSTRAINT uq_toll_sagas UNIQUE (saga_type, saga_id)
) STRICT;
INSERT INTO toll_sagas VALUES('01a2f874-60f7-7c18-944e-d51d221c61fc','toll','N-1','{"euros":1}',1463341250045043196,NULL);
INSERT INTO toll_sagas VALUES('01a2f874-6be5-7c0f-8806-4a4b5ca0dde2','toll','N-2','{"cents":200}',578231289700736482,NULL);
INSERT INTO toll_sagas VALUES('01a2f874-71c4-7c1e-923e-009af3d891cc','toll','N-3','{"cents":300}',1314488806754783692,NULL);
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
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-85ef-7c0e-bdd0-1ef38688a25e','sale','mail-down.early','moontide:step','01a2f874-85ef-7c0e-a2c4-aa740a3ece78','2020-01-02T09:00:11.958567Z','{"step":"mail","round":1,"state":"SENT"}','{"correlation_id":"016f6055-76d9-7c33-a021-f884a772ce10","causation_id":"01a2f874-85ef-7c0e-bc17-c1b1c2e85e1e","saga_id":"mail-down.early","saga_type":"sale","built_from":""}',0,'PENDING',0,'2020-01-02T09:00:11.958567Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-85ef-7c0e-a561-d47c30ec2af1','sale','pay-down.early','moontide:step','01a2f874-85ef-7c0e-a466-f0998e1dbc42','2020-01-02T09:00:11.881522Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f6055-76d9-7c33-a19d-24c1382109c1","causation_id":"016f6055-76d9-7c33-a19d-24c1382109c1","saga_id":"pay-down.early","saga_type":"sale"}',1,'PENDING',0,'2020-01-02T09:00:11.881522Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-85ef-7c0e-ba1c-2e7ef18c6d90','sale','ship-declined.refund-down.early','moontide:step','01a2f874-85ef-7c0e-a67d-793cb2663fc3','2020-01-02T09:00:11.952936Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f6055-76d9-7c33-a2d0-4a52e79c8260","causation_id":"01a2f874-85ef-7c0e-b987-5f42589fff89","saga_id":"ship-declined.refund-down.early","saga_type":"sale","built_from":""}',0,'PENDING',0,'2020-01-02T09:00:11.952936Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-85ef-7c0e-b2f1-c02b5bd9a348','sale','ship-down.early','moontide:step','01a2f874-85ef-7c0e-a871-858fe7acb576','2020-01-02T09:00:11.919198Z','{"step":"ship","round":1,"state":"SENT"}','{"correlation_id":"016f6055-76d9-7c33-a371-f2bfff9412fc","causation_id":"01a2f874-85ef-7c0e-af51-5abfefa46506","saga_id":"ship-down.early","saga_type":"sale","built_from":""}',1,'PENDING',0,'2020-01-02T09:00:11.919198Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-8957-7c18-88c7-f62aaf673eab','alarm','failed','ring','01a2f874-8957-7c18-874f-12c7240ea5ba','2020-01-01T09:01:12.820169Z','{"n":1}','{"causation_id":"016f6055-7a4e-7c2d-9416-a031953622e6","correlation_id":"016f6055-7a4e-7c2d-9416-a031953622e6","saga_id":"failed","saga_type":"alarm"}',0,'DEAD_LETTER',1,NULL,'error: handlers/sagas.lua:49: no bell');
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-8957-7c18-8aab-a093c915b437','alarm','held','ring','01a2f874-8957-7c18-89b1-cf08deee6e4d','2020-01-01T09:01:12.820208Z','{"n":1}','{"causation_id":"016f6055-7a4e-7c2d-954f-b2cf18e5abef","correlation_id":"016f6055-7a4e-7c2d-954f-b2cf18e5abef","saga_id":"held","saga_type":"alarm"}',0,'PENDING',0,'2020-01-01T11:56:59.763525Z','held: waiting for a dead letter of its saga to be retried or deleted');
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-8957-7c18-8cde-97d27bd9573a','alarm','pending','ring','01a2f874-8957-7c18-8b33-50d12d308d02','2020-01-02T09:00:12.820228Z','{"n":1}','{"causation_id":"016f6055-7a4e-7c2d-96d8-4d2d39a8f378","correlation_id":"016f6055-7a4e-7c2d-96d8-4d2d39a8f378","saga_id":"pending","saga_type":"alarm"}',0,'PENDING',0,'2020-01-02T09:00:12.820228Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-9ba9-7c07-a396-3ae8a1d47ff2','trip','overdue','moontide:step','01a2f874-7c3f-7c0f-a980-8840934aa166','2020-01-01T13:45:01.780899Z','{"step":"ship","round":1,"state":"OVERDUE"}','{"correlation_id":"016f6055-6c90-7c3c-9374-1ad26129f75e","causation_id":"01a2f874-829e-7c30-9e95-56d964f0006b","saga_id":"overdue","saga_type":"trip","built_from":"016f6055-7346-7c0a-8540-15ef4731d076"}',1,'PENDING',0,'2020-01-01T13:45:01.780899Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-9ba9-7c07-a424-a8a0110566b1','trip','declined-late','moontide:step','01a2f874-7c3f-7c0f-a56f-ef44f02488d6','2020-01-01T13:45:31.780927Z','{"step":"pack","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f6055-6c90-7c3c-9230-a3db66c6d535","causation_id":"01a2f874-829e-7c30-9c94-71689084d71a","saga_id":"declined-late","saga_type":"trip","built_from":""}',0,'PENDING',0,'2020-01-01T13:45:31.780927Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-a381-7c36-b994-50896ef09a13','trip','bounced','moontide:step','01a2f874-a021-7c1c-96af-c9ba218031df','2020-01-01T13:46:42.480134Z','{"step":"mail","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e522-7c0b-b775-c5179838fc1d","causation_id":"016f60ed-e89a-7c2d-a1e9-7915c7e6c9c1","saga_id":"bounced","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T13:46:42.480134Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-a381-7c36-ba38-08baa5a84338','trip','cancelled','moontide:step','01a2f874-a021-7c1c-9a02-2d1dc4bc7ca3','2020-01-01T13:46:42.480213Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f60ed-e522-7c0b-b858-88c442326379","causation_id":"016f60ed-e89a-7c2d-a3ef-aa3224ef2954","saga_id":"cancelled","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:46:42.480213Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-adab-7c3d-a995-4272b0e27642','trip','confirmed','moontide:step','01a2f874-a021-7c1c-9e21-598dd861892a','2020-01-01T13:47:15.119760Z','{"step":"pack","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e522-7c0b-b926-8a00f520f95e","causation_id":"016f60ed-f265-7c07-8a4e-13839395efb9","saga_id":"confirmed","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:47:15.119760Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-b16e-7c1f-959b-ba6e9eae72ee','trip','doubled','moontide:step','01a2f874-a021-7c1c-a63c-893714d44779','2020-01-01T13:47:16.006882Z','{"step":"pack","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e522-7c0b-bbd5-168bdc5a3db7","causation_id":"016f60ed-f6d7-7c28-aead-45e0504b404d","saga_id":"doubled","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:47:16.006882Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-adab-7c3d-a4a3-b0c9b9394ae3','trip','replaced','moontide:step','01a2f874-a021-7c1c-ac60-ef325343d10a','2020-01-01T13:46:45.119245Z','{"step":"pay","round":2,"state":"SENT"}','{"correlation_id":"016f60ed-e522-7c0b-bdff-46355ca33e32","causation_id":"016f60ed-e522-7c0b-bdff-46355ca33e32","saga_id":"replaced","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T13:46:45.119245Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-adab-7c3d-a5e8-6a37fe6885ef','trip','replaced-declined','moontide:step','01a2f874-a021-7c1c-b077-1f7e3534319e','2020-01-01T13:46:45.119413Z','{"step":"pay","round":2,"state":"SENT"}','{"correlation_id":"016f60ed-e522-7c0b-be0b-f9e4c587ab90","causation_id":"016f60ed-e522-7c0b-be0b-f9e4c587ab90","saga_id":"replaced-declined","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:46:45.119413Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-adab-7c3d-a6b8-9dd1c33a91de','trip','replaced-undo','moontide:step','01a2f874-a021-7c1c-b43d-71008a9810e3','2020-01-01T13:46:45.119544Z','{"step":"pay","round":2,"state":"COMPENSATING"}','{"correlation_id":"016f60ed-e522-7c0b-bfc6-f1b91ac98e1e","causation_id":"016f60ed-e89a-7c2d-aa13-45118ee8c8c1","saga_id":"replaced-undo","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:46:45.119544Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-19e6-7c35-962e-6be4a57b885a','trip','to-confirm','moontide:step','01a2f874-a021-7c1d-80d4-2cc5908cebd1','2020-01-01T12:00:00.998770Z','{"operator":"confirm","step":"pay"}','{"correlation_id":"016f60ed-e522-7c0c-8285-788b425a6ea5","causation_id":"016f60ed-e522-7c0c-8285-788b425a6ea5","saga_id":"to-confirm","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T12:00:00.998770Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-a021-7c1d-877d-358af2da6131','trip','to-replace','moontide:step','01a2f874-a021-7c1d-84ea-e438933e24f0','2020-01-01T13:46:41.652935Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e522-7c0c-83db-314decbe7c14","causation_id":"016f60ed-e522-7c0c-83db-314decbe7c14","saga_id":"to-replace","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T13:46:41.652935Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-192a-7c22-b3d8-e2675353c506','trip','to-retry','moontide:step','01a2f874-a021-7c1d-881d-78a3dd8e2e8e','2020-01-01T12:00:00.810931Z','{"operator":"retry","step":"pay"}','{"correlation_id":"016f60ed-e522-7c0c-84f7-cbddf24444ef","causation_id":"016f60ed-e522-7c0c-84f7-cbddf24444ef","saga_id":"to-retry","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T12:00:00.810931Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-a021-7c1d-8f7f-923454096686','trip','to-supply','moontide:step','01a2f874-a021-7c1d-8cac-769b5b79d594','2020-01-01T13:46:41.653176Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e522-7c0c-85be-30df6fa19d8d","causation_id":"016f60ed-e522-7c0c-85be-30df6fa19d8d","saga_id":"to-supply","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:46:41.653176Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-adab-7c3d-a084-f8d202e9dce9','trip','timed-out','moontide:step','01a2f874-7c3f-7c0f-ad8c-839d17e4291b','2020-01-01T13:46:45.110429Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f6055-6c90-7c3c-94fa-53faaffc5af2","causation_id":"016f60ed-ec17-7c05-a86a-edce5f770db8","saga_id":"timed-out","saga_type":"trip","built_from":""}',1,'PENDING',0,'2020-01-01T13:46:45.110429Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-adab-7c3d-a3fa-3159e11521f2','trip','to-cancel','moontide:step','01a2f874-a021-7c1c-bc33-22449d26e09f','2020-01-01T13:46:45.117417Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e522-7c0c-816d-01e8c95e2a13","causation_id":"016f60ed-edbd-7c14-a4a8-5b9478c8a9df","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60ed-e522-7c0c-816d-01e8c95e2a13"}',1,'PENDING',0,'2020-01-01T13:46:45.117417Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-b3ee-7c3c-8707-8e77d229f417','sale','pay-busy','moontide:step','01a2f874-b3ee-7c3c-868d-b3f1a31f786a','2020-01-02T11:46:46.642626Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-f92e-7c05-bf74-871184e57402","causation_id":"016f60ed-f92e-7c05-bf74-871184e57402","saga_id":"pay-busy","saga_type":"sale"}',1,'PENDING',0,'2020-01-02T11:46:46.642626Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-b3ee-7c3c-8b8b-7e0abf1569d9','sale','pay-down','moontide:step','01a2f874-b3ee-7c3c-8a0b-9455184da0b1','2020-01-02T11:46:46.642680Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-f92e-7c06-8196-f1f6295a285b","causation_id":"016f60ed-f92e-7c06-8196-f1f6295a285b","saga_id":"pay-down","saga_type":"sale"}',0,'PENDING',0,'2020-01-02T11:46:46.642680Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-b886-7c33-bf29-47055f30c196','sale','pay-down.fresh','moontide:step','01a2f874-b3ee-7c3c-8c5c-57f02ee11aef','2020-01-02T11:46:47.952553Z','{"step":"pay","round":2,"state":"SENT"}','{"correlation_id":"016f60ed-f92e-7c06-82d6-c5646b5b8f8c","causation_id":"016f60ed-f92e-7c06-82d6-c5646b5b8f8c","saga_id":"pay-down.fresh","saga_type":"sale"}',0,'PENDING',0,'2020-01-02T11:46:47.952553Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-b3ee-7c3c-ae7f-96542363f167','sale','ship-declined.refund-down','moontide:step','01a2f874-b3ee-7c3c-9062-6f3a2d72e398','2020-01-02T11:46:46.753214Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f60ed-f92e-7c06-84bd-ea10d5a8c66c","causation_id":"01a2f874-b3ee-7c3c-ac2a-7ace29c55ad3","saga_id":"ship-declined.refund-down","saga_type":"sale","built_from":""}',1,'PENDING',0,'2020-01-02T11:46:46.753214Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-b3ee-7c3c-a51b-bc99de03986c','sale','ship-down','moontide:step','01a2f874-b3ee-7c3c-926a-1ff53504a72e','2020-01-02T11:46:46.716603Z','{"step":"ship","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-f92e-7c06-85a5-91336395bfbe","causation_id":"01a2f874-b3ee-7c3c-a25a-ecf306b09f07","saga_id":"ship-down","saga_type":"sale","built_from":""}',0,'PENDING',0,'2020-01-02T11:46:46.716603Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-db6e-7c17-b67a-edd8b11a9f46','visit','V-1','remind','01a2f874-db6e-7c17-b584-9a7a97dd357d','2020-01-01T11:47:56.775184Z',NULL,'{"causation_id":"016f60ee-1f5f-7c04-b739-b0eba01930b7","correlation_id":"016f60ee-1f5f-7c04-b739-b0eba01930b7","saga_id":"V-1","saga_type":"visit"}',1,'PENDING',0,'2020-01-01T11:56:59.733757Z','rollback: only later scripts handle this deadline; deploy them again');
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-db6e-7c17-b743-4cf4f88b29f7','visit','V-1','moontide:step','01a2f874-db6e-7c17-b584-9a7a97dd357d','2020-01-31T11:46:56.775225Z','{"step":"greet","round":1,"state":"SENT"}','{"correlation_id":"016f60ee-1f5f-7c04-b739-b0eba01930b7","causation_id":"016f60ee-1f5f-7c04-b739-b0eba01930b7","saga_id":"V-1","saga_type":"visit"}',1,'PENDING',0,'2020-01-31T11:46:56.775225Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f874-db6e-7c17-bb82-a6d935268401','tour','T-1','moontide:step','01a2f874-db6e-7c17-bace-c127f019e724','2020-01-31T11:46:56.783685Z','{"step":"stay","round":1,"state":"SENT"}','{"correlation_id":"016f60ee-2010-7c28-85ce-8971c1e65a54","causation_id":"016f60ee-2010-7c28-85ce-8971c1e65a54","saga_id":"T-1","saga_type":"tour"}',1,'PENDING',0,'2020-01-31T11:46:56.783685Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60f7-2ee2-7c16-acfb-26df637a920b','trip','cut','moontide:step','01a2f874-a021-7c1c-a282-d05b61d8a631','2020-01-01T11:57:55.445872Z','{"step":"seat","round":1,"state":"STUCK"}','{"correlation_id":"016f60ed-e522-7c0b-bab5-647ec3842bf2","causation_id":"016f60f4-0220-7c07-a2e7-0e3edd3d99a8","saga_id":"cut","saga_type":"trip","built_from":"016f60ed-e89a-7c2d-a493-7c4b0c6a1ff8"}',1,'PENDING',0,'2020-01-01T11:57:55.445872Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-1861-7c34-8280-d390f9cfd3a5','trip','to-cancel','moontide:cancel','01a2f874-a021-7c1c-bc33-22449d26e09f','2020-01-01T12:00:00.609315Z','{"operator":"cancel","step":"pay","message_id":"84481cde-a454-555f-9e84-481cde070e2b"}','{"correlation_id":"016f60ed-e522-7c0c-816d-01e8c95e2a13","causation_id":"016f60ed-edbd-7c14-a4a8-5b9478c8a9df","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60ed-e522-7c0c-816d-01e8c95e2a13"}',1,'PENDING',0,'2020-01-01T12:00:00.609315Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-1a75-7c08-97cd-a56edadf5eda','trip','to-replace','moontide:repair','01a2f874-a021-7c1d-84ea-e438933e24f0','2020-01-01T12:00:01.141302Z','{"operator":"retry","step":"pay","message_id":"6d1a2adc-bdec-5a63-926d-1a2adc4659ff"}','{"correlation_id":"016f60ed-e522-7c0c-83db-314decbe7c14","causation_id":"016f60ed-e522-7c0c-83db-314decbe7c14","saga_id":"to-replace","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T12:00:01.141302Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-1b1f-7c08-b979-787aa284bd15','trip','to-supply','moontide:repair','01a2f874-a021-7c1d-8cac-769b5b79d594','2020-01-01T12:00:01.311984Z','{"operator":"confirm","step":"pay","message_id":"a9d50201-11ea-5d24-91a9-d50201bfafd4","payload":{"receipt":"R-3"}}','{"correlation_id":"016f60ed-e522-7c0c-85be-30df6fa19d8d","causation_id":"016f60ed-e522-7c0c-85be-30df6fa19d8d","saga_id":"to-supply","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T12:00:01.311984Z',NULL);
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
INSERT INTO SAGA_STEPS VALUES('01a2f874-7c3f-7c0f-b142-71d8b1fbda39','01a2f874-7c3f-7c0f-a56f-ef44f02488d6','trip','declined-late',1,'seat',1,'SUCCEEDED','dad5beb9-c402-534d-8dda-d5beb96108c4',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:09.430585Z','2020-01-01T09:00:09.430585Z',NULL,NULL,'2020-01-01T09:00:09.431672Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-7c3f-7c0f-b2d8-8fbb871591fa','01a2f874-7c3f-7c0f-a56f-ef44f02488d6','trip','declined-late',2,'pay',1,'SUCCEEDED','0e5d5186-21bb-565c-8c0e-5d5186a5b17a',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:09.430585Z','2020-01-01T09:00:11.061477Z',NULL,NULL,'2020-01-01T09:00:11.061636Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-7c3f-7c0f-b303-0e83ffe209a2','01a2f874-7c3f-7c0f-a980-8840934aa166','trip','overdue',1,'seat',1,'SUCCEEDED','79d9dbe1-e842-533e-8579-d9dbe1525d69',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:09.431502Z','2020-01-01T09:00:09.431502Z',NULL,NULL,'2020-01-01T09:00:09.431672Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-7c3f-7c0f-b4a8-146531f4b305','01a2f874-7c3f-7c0f-a980-8840934aa166','trip','overdue',2,'pay',1,'SUCCEEDED','be542531-0a7b-5bc4-b5be-5425314e8e2a',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:09.431502Z','2020-01-01T09:00:11.061573Z',NULL,NULL,'2020-01-01T09:00:11.061636Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-7c3f-7c0f-b5fb-2542c923d649','01a2f874-7c3f-7c0f-ad8c-839d17e4291b','trip','timed-out',1,'seat',1,'SUCCEEDED','0a6e1fa6-2f6a-54bd-a90a-6e1fa66a2021',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:09.431610Z','2020-01-01T09:00:09.431610Z',NULL,NULL,'2020-01-01T09:00:09.431672Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-7c3f-7c0f-b62e-423bfe3abb07','01a2f874-7c3f-7c0f-ad8c-839d17e4291b','trip','timed-out',2,'pay',1,'COMPENSATING','8846e7ef-e67a-591a-b288-46e7ef5368b2','3a3e4ca8-691b-50e6-893a-3e4ca8c07e89',2,2,'{"trip":"timed-out"}','2020-01-01T13:46:45.110429Z','[operator: retry 2020-01-01T09:00:10.150595Z, retry compensation 2020-01-01T11:46:45.110387Z] no answer within 120 min','2020-01-01T09:00:09.431610Z',NULL,'2020-01-01T11:45:01.780763Z',NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-829e-7c30-9f2f-9e76782155a5','01a2f874-7c3f-7c0f-a56f-ef44f02488d6','trip','declined-late',3,'pack',1,'COMPENSATING','f2571817-92fb-5191-9cf2-571817ad125c','1c8a5f77-be89-567e-ab1c-8a5f77b8da2f',1,1,'{"trip":"declined-late"}','2020-01-01T13:45:31.780927Z','no answer within 7230 s; declined later','2020-01-01T09:00:11.061477Z',NULL,'2020-01-01T11:45:01.780905Z',NULL,'2020-01-01T11:46:42.481423Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-829e-7c30-a055-4cc6ce7cf349','01a2f874-7c3f-7c0f-a980-8840934aa166','trip','overdue',3,'pack',1,'SUCCEEDED','ad5bf47c-f686-5050-baad-5bf47c268c9b',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:11.061573Z','2020-01-01T09:00:11.061613Z',NULL,NULL,'2020-01-01T09:00:11.061636Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-829e-7c30-a186-3a22c7b84c3f','01a2f874-7c3f-7c0f-a980-8840934aa166','trip','overdue',4,'ship',1,'OVERDUE','956ab865-69a1-531c-8b95-6ab865091f7c',NULL,2,0,'{"trip":"overdue"}','2020-01-01T13:45:01.780899Z',NULL,'2020-01-01T09:00:11.061613Z',NULL,NULL,NULL,'2020-01-01T11:45:01.780934Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-85ef-7c0e-aaa2-28e84d302504','01a2f874-85ef-7c0e-a2c4-aa740a3ece78','sale','mail-down.early',1,'pay',1,'SUCCEEDED','8a8a65d8-1ecb-5cb5-822e-63f7f96cef6d',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:11.881343Z','2020-01-01T09:00:11.919207Z',NULL,NULL,'2020-01-01T09:00:11.919265Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-85ef-7c0e-ab3b-dc320d263a1a','01a2f874-85ef-7c0e-a466-f0998e1dbc42','sale','pay-down.early',1,'pay',1,'SENT','ffffee57-15fc-5b62-8ba6-5dd08a9ce413',NULL,1,0,NULL,'2020-01-02T09:00:11.881522Z',NULL,'2020-01-01T09:00:11.881502Z',NULL,NULL,NULL,'2020-01-01T09:00:11.881576Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-85ef-7c0e-acdb-ca29d660f113','01a2f874-85ef-7c0e-a67d-793cb2663fc3','sale','ship-declined.refund-down.early',1,'pay',1,'COMPENSATING','9c8ae3dc-23cc-5f9d-a48b-d3a58a95f499','11a61885-26a0-5b45-b7bf-d697346db31b',1,1,NULL,'2020-01-02T09:00:11.952936Z',NULL,'2020-01-01T09:00:11.881528Z','2020-01-01T09:00:11.919238Z','2020-01-01T09:00:11.946868Z',NULL,'2020-01-01T09:00:11.952956Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-85ef-7c0e-ad71-c5058b9eeae9','01a2f874-85ef-7c0e-a871-858fe7acb576','sale','ship-down.early',1,'pay',1,'SUCCEEDED','6d78a32a-dfed-53b3-9751-5abfefa46506',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:11.881553Z','2020-01-01T09:00:11.919123Z',NULL,NULL,'2020-01-01T09:00:11.919265Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-85ef-7c0e-b505-ee6de1ced0bd','01a2f874-85ef-7c0e-a871-858fe7acb576','sale','ship-down.early',2,'ship',1,'SENT','5c90ccbe-7d54-5811-ac00-aedab07a5a73',NULL,1,0,NULL,'2020-01-02T09:00:11.919198Z',NULL,'2020-01-01T09:00:11.919123Z',NULL,NULL,NULL,'2020-01-01T09:00:11.919265Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-85ef-7c0e-b696-37285818ba41','01a2f874-85ef-7c0e-a2c4-aa740a3ece78','sale','mail-down.early',2,'ship',1,'SUCCEEDED','200e07ac-050e-517e-8017-c1b1c2e85e1e',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:11.919207Z','2020-01-01T09:00:11.958510Z',NULL,NULL,'2020-01-01T09:00:11.958573Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-85ef-7c0e-b753-80ca32bab0c5','01a2f874-85ef-7c0e-a67d-793cb2663fc3','sale','ship-declined.refund-down.early',2,'ship',1,'FAILED','37c1269f-c2ff-5e1a-a487-5f42589fff89',NULL,1,0,NULL,NULL,'declined','2020-01-01T09:00:11.919238Z','2020-01-01T09:00:11.946868Z',NULL,NULL,'2020-01-01T09:00:11.952956Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-85ef-7c0e-beca-ce67438f61c9','01a2f874-85ef-7c0e-a2c4-aa740a3ece78','sale','mail-down.early',3,'mail',1,'SENT','de1f53d8-6926-5c36-929e-bad26ea19676',NULL,1,0,NULL,'2020-01-02T09:00:11.958567Z',NULL,'2020-01-01T09:00:11.958510Z',NULL,NULL,NULL,'2020-01-01T09:00:11.958573Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9089-4ef58b4fcb21','01a2f874-a021-7c1c-96af-c9ba218031df','trip','bounced',1,'seat',1,'SUCCEEDED','4f4f4a8a-a0f2-5b94-874f-4f4a8ac91961',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.641213Z','2020-01-01T11:46:41.641213Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-914b-b5574519b6a0','01a2f874-a021-7c1c-96af-c9ba218031df','trip','bounced',2,'pay',1,'SUCCEEDED','ca4761b7-f56c-5c13-b9ca-4761b7100099',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.641213Z','2020-01-01T11:46:42.479955Z',NULL,NULL,'2020-01-01T11:46:42.481423Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-922f-e19937676792','01a2f874-a021-7c1c-9a02-2d1dc4bc7ca3','trip','cancelled',1,'seat',1,'SUCCEEDED','38d39651-ecd0-592e-8038-d39651fb2caf',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.642641Z','2020-01-01T11:46:41.642641Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9309-434534c6825e','01a2f874-a021-7c1c-9a02-2d1dc4bc7ca3','trip','cancelled',2,'pay',1,'COMPENSATING','109fe230-abba-56f4-a310-9fe230c0de04','2b301d31-4cd7-510f-a02b-301d310453d1',1,1,'{"trip":"cancelled"}','2020-01-01T13:46:42.480213Z','cancelled by trip.Cancelled','2020-01-01T11:46:41.642641Z',NULL,'2020-01-01T11:46:42.480148Z',NULL,'2020-01-01T11:46:42.481423Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-94f0-ffffc69e6412','01a2f874-a021-7c1c-9e21-598dd861892a','trip','confirmed',1,'seat',1,'SUCCEEDED','56fc034c-e7d9-5aec-b156-fc034c2c0f90',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.642856Z','2020-01-01T11:46:41.642856Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9588-8d23416672f7','01a2f874-a021-7c1c-9e21-598dd861892a','trip','confirmed',2,'pay',1,'SUCCEEDED','45408150-813d-5e17-a845-40815068df50',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:46:45.119704Z]','2020-01-01T11:46:41.642856Z','2020-01-01T11:46:45.119704Z',NULL,NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9601-d0278a4fd7b7','01a2f874-a021-7c1c-a282-d05b61d8a631','trip','cut',1,'seat',1,'STUCK','23bcbc44-008e-52b4-b623-bcbc44042bbf','720c1de8-78fa-5264-8f72-0c1de8f709af',1,8,'{"args":{"trip":"cut"},"id":"cut"}','2020-01-01T11:57:55.445872Z','[operator: retry compensation 2020-01-01T11:46:45.110444Z] ééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé','2020-01-01T11:46:41.642978Z','2020-01-01T11:46:41.642978Z','2020-01-01T11:46:42.480217Z',NULL,'2020-01-01T11:56:49.762188Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-97ff-d924d441841d','01a2f874-a021-7c1c-a282-d05b61d8a631','trip','cut',2,'pay',1,'FAILED','66e78dac-457d-5559-9566-e78dac2eeaa7',NULL,1,0,NULL,NULL,'pay.Refused','2020-01-01T11:46:41.642978Z','2020-01-01T11:46:42.480217Z',NULL,NULL,'2020-01-01T11:46:42.481423Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9855-f26c9e9a8b42','01a2f874-a021-7c1c-a63c-893714d44779','trip','doubled',1,'seat',1,'SUCCEEDED','dd00317d-f9a4-5948-92dd-00317dcefd1c',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.643085Z','2020-01-01T11:46:41.643085Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9937-c6e7c6ac838e','01a2f874-a021-7c1c-a63c-893714d44779','trip','doubled',2,'pay',1,'SKIPPED','ac1eff75-ce9c-50e2-bbac-1eff755116c8',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:45.119560Z] replaced by round 2','2020-01-01T11:46:41.643085Z',NULL,NULL,NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9a99-59bd29377ea3','01a2f874-a021-7c1c-aa5a-3bb40b94dcbb','trip','rejected',1,'seat',1,'FAILED','2c857cb4-b230-5d98-bc2c-857cb4be12b5',NULL,1,0,NULL,NULL,'[full] no seat for "Zoë", \ 茶; sorry','2020-01-01T11:46:41.643201Z','2020-01-01T11:46:41.643201Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9bb9-e66148f0147a','01a2f874-a021-7c1c-ac60-ef325343d10a','trip','replaced',1,'seat',1,'SUCCEEDED','e856a6c1-148c-51b5-a4e8-56a6c143ed98',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.643388Z','2020-01-01T11:46:41.643388Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9c85-97acad0ff97d','01a2f874-a021-7c1c-ac60-ef325343d10a','trip','replaced',2,'pay',1,'SKIPPED','51bafa9b-8527-5591-9851-bafa9beb527c',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:45.117426Z] replaced by round 2','2020-01-01T11:46:41.643388Z',NULL,NULL,NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9d4f-51e08f2d5486','01a2f874-a021-7c1c-b077-1f7e3534319e','trip','replaced-declined',1,'seat',1,'SUCCEEDED','24b0020b-7782-596b-9424-b0020bc2bc9d',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.643518Z','2020-01-01T11:46:41.643518Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9e64-ee50375ff0df','01a2f874-a021-7c1c-b077-1f7e3534319e','trip','replaced-declined',2,'pay',1,'SKIPPED','60faf935-c820-580a-a960-faf9355c1c84',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:45.119260Z] replaced by round 2; declined later','2020-01-01T11:46:41.643518Z',NULL,NULL,NULL,'2020-01-01T11:46:46.006954Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-9fd9-4bb673f4b699','01a2f874-a021-7c1c-b43d-71008a9810e3','trip','replaced-undo',1,'seat',1,'SUCCEEDED','212d89c8-be91-5b0f-ad21-2d89c8a01e65',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.643648Z','2020-01-01T11:46:41.643648Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a0f8-bd477e47cb72','01a2f874-a021-7c1c-b43d-71008a9810e3','trip','replaced-undo',2,'pay',1,'SKIPPED','b806f743-c543-5a70-8bb8-06f7432906fd','7f711e3a-7520-5cd7-837f-711e3ab28900',1,1,NULL,NULL,'[operator: fresh compensation 2020-01-01T11:46:45.119425Z] replaced by round 2','2020-01-01T11:46:41.643648Z','2020-01-01T11:46:42.481333Z','2020-01-01T11:46:42.481364Z',NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a1c0-2a7968c474f5','01a2f874-a021-7c1c-b806-8eba4323eaf1','trip','stopped',1,'seat',1,'COMPENSATED','df91eaeb-6e36-5a9e-9cdf-91eaebe6ea99','517580e5-e83d-5e79-9551-7580e58a2952',1,1,NULL,NULL,NULL,'2020-01-01T11:46:41.643779Z','2020-01-01T11:46:41.643779Z','2020-01-01T11:46:46.029707Z','2020-01-01T11:46:46.029707Z','2020-01-01T11:46:46.034980Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a2ab-db0adb47fc1f','01a2f874-a021-7c1c-b806-8eba4323eaf1','trip','stopped',2,'pay',1,'COMPENSATED','1bcccc8f-f35e-5210-bf1b-cccc8fd90284','c4f9e3bb-be34-55fc-94c4-f9e3bb863b6c',1,1,NULL,NULL,'[operator: cancel 2020-01-01T11:46:45.119660Z, confirm compensation 2020-01-01T11:46:46.029707Z] cancelled by an operator','2020-01-01T11:46:41.643779Z',NULL,'2020-01-01T11:46:45.119660Z','2020-01-01T11:46:46.029707Z','2020-01-01T11:46:46.034980Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a317-aa7fc3b75ab4','01a2f874-a021-7c1c-bc33-22449d26e09f','trip','to-cancel',1,'seat',1,'SUCCEEDED','89e11121-dafc-5409-ad89-e111218d2ed0',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.652466Z','2020-01-01T11:46:41.652466Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a413-32ba788c152f','01a2f874-a021-7c1c-bc33-22449d26e09f','trip','to-cancel',2,'pay',1,'SENT','84481cde-a454-555f-9e84-481cde070e2b',NULL,2,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:45.117417Z','[operator: retry 2020-01-01T11:46:45.117397Z] cancellation requested','2020-01-01T11:46:41.652466Z',NULL,NULL,NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a57c-4ccb10e2b939','01a2f874-a021-7c1d-80d4-2cc5908cebd1','trip','to-confirm',1,'seat',1,'SUCCEEDED','994d730a-226a-502c-9599-4d730aec7f08',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.652710Z','2020-01-01T11:46:41.652710Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a667-40b824f816e3','01a2f874-a021-7c1d-80d4-2cc5908cebd1','trip','to-confirm',2,'pay',1,'SENT','9389c38c-5948-5e09-b793-89c38c439e64',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:41.652836Z',NULL,'2020-01-01T11:46:41.652710Z',NULL,NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a7a1-f7e62a36904a','01a2f874-a021-7c1d-84ea-e438933e24f0','trip','to-replace',1,'seat',1,'SUCCEEDED','540ac425-7127-5dec-9c54-0ac425a6d170',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.652850Z','2020-01-01T11:46:41.652850Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a8f6-b926c3b119ea','01a2f874-a021-7c1d-84ea-e438933e24f0','trip','to-replace',2,'pay',1,'SENT','6d1a2adc-bdec-5a63-926d-1a2adc4659ff',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:41.652935Z',NULL,'2020-01-01T11:46:41.652850Z',NULL,NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-a9df-30bbf2133e70','01a2f874-a021-7c1d-881d-78a3dd8e2e8e','trip','to-retry',1,'seat',1,'SUCCEEDED','a1d168e9-4d09-5419-93a1-d168e94f28a4',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.652948Z','2020-01-01T11:46:41.652948Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-aa4f-4c2a916f67f5','01a2f874-a021-7c1d-881d-78a3dd8e2e8e','trip','to-retry',2,'pay',1,'SENT','c59bd5f0-214c-58a6-bbc5-9bd5f0433ecc',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:41.653071Z',NULL,'2020-01-01T11:46:41.652948Z',NULL,NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-ab77-c02e38443809','01a2f874-a021-7c1d-8cac-769b5b79d594','trip','to-supply',1,'seat',1,'SUCCEEDED','9ca2a9c9-b6b4-5f9b-a39c-a2a9c99d2a66',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.653085Z','2020-01-01T11:46:41.653085Z',NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a021-7c1d-ac68-940422bb8d69','01a2f874-a021-7c1d-8cac-769b5b79d594','trip','to-supply',2,'pay',1,'SENT','a9d50201-11ea-5d24-91a9-d50201bfafd4',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:41.653176Z',NULL,'2020-01-01T11:46:41.653085Z',NULL,NULL,NULL,'2020-01-01T11:46:41.653193Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a381-7c36-bf23-2e728c6ca8cc','01a2f874-a021-7c1c-96af-c9ba218031df','trip','bounced',3,'pack',1,'SUCCEEDED','5b5e9126-db0f-5550-945b-5e91266c68ba',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:42.479955Z','2020-01-01T11:46:42.480068Z',NULL,NULL,'2020-01-01T11:46:42.481423Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a381-7c37-80e2-963619256729','01a2f874-a021-7c1c-96af-c9ba218031df','trip','bounced',4,'ship',1,'SUCCEEDED','b5cbf809-d6c3-515a-8eb5-cbf809421c07',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:42.480068Z','2020-01-01T11:46:42.480095Z',NULL,NULL,'2020-01-01T11:46:42.481423Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a381-7c37-81e6-3041217876e6','01a2f874-a021-7c1c-96af-c9ba218031df','trip','bounced',5,'mail',1,'OVERDUE','f596db2d-9cf7-592c-a8f5-96db2d29ed4a',NULL,1,0,'{"trip":"bounced"}','2020-01-01T13:46:42.480134Z','mail.Refused','2020-01-01T11:46:42.480095Z',NULL,NULL,NULL,'2020-01-01T11:46:42.481423Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-a381-7c37-8239-0e3096b466d4','01a2f874-a021-7c1c-b43d-71008a9810e3','trip','replaced-undo',3,'pack',1,'FAILED','0cc038f3-9465-5847-800c-c038f33d74f7',NULL,1,0,NULL,NULL,'pack.Refused','2020-01-01T11:46:42.481333Z','2020-01-01T11:46:42.481364Z',NULL,NULL,'2020-01-01T11:46:42.481423Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-adab-7c3d-aa6b-a44b7749b1d3','01a2f874-a021-7c1c-ac60-ef325343d10a','trip','replaced',2,'pay',2,'SENT','1e1eec2e-0d99-57bc-8b1e-1eec2ec52de0',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:45.119245Z',NULL,'2020-01-01T11:46:45.117426Z',NULL,NULL,NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-adab-7c3d-ab93-2b54c2c5dbfa','01a2f874-a021-7c1c-b077-1f7e3534319e','trip','replaced-declined',2,'pay',2,'SENT','557e4191-5736-5aa8-9c55-7e41916d28cf',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:45.119413Z',NULL,'2020-01-01T11:46:45.119260Z',NULL,NULL,NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-adab-7c3d-ac01-26f50c91e225','01a2f874-a021-7c1c-b43d-71008a9810e3','trip','replaced-undo',2,'pay',2,'COMPENSATING','b806f743-c543-5a70-8bb8-06f7432906fd','15e8db59-83eb-50e6-9f15-e8db594c9519',1,1,'{"trip":"replaced-undo"}','2020-01-01T13:46:45.119544Z',NULL,'2020-01-01T11:46:41.643648Z','2020-01-01T11:46:42.481333Z','2020-01-01T11:46:45.119425Z',NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-adab-7c3d-adbd-7727e1fde167','01a2f874-a021-7c1c-a63c-893714d44779','trip','doubled',2,'pay',2,'SUCCEEDED','1c261999-f3ea-5224-801c-2619992e7dd1',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:45.119560Z','2020-01-01T11:46:46.006636Z',NULL,NULL,'2020-01-01T11:46:46.006954Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-adab-7c3d-aeaa-7a42a3bef502','01a2f874-a021-7c1c-9e21-598dd861892a','trip','confirmed',3,'pack',1,'SENT','30a13d17-2e3d-5b24-b130-a13d17f8cdef',NULL,1,0,'{"receipt":"R-2"}','2020-01-01T13:47:15.119760Z',NULL,'2020-01-01T11:46:45.119704Z',NULL,NULL,NULL,'2020-01-01T11:46:45.119850Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b16e-7c1f-9609-f333c044e453','01a2f874-a021-7c1c-a63c-893714d44779','trip','doubled',3,'pack',1,'SENT','57759f22-f3c7-5df3-a457-759f227fa939',NULL,1,0,'{"receipt":"R-1"}','2020-01-01T13:47:16.006882Z',NULL,'2020-01-01T11:46:46.006636Z',NULL,NULL,NULL,'2020-01-01T11:46:46.006954Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b16e-7c1f-9792-bfcc612644cc','01a2f874-a021-7c1c-a63c-893714d44779','trip','doubled',2,'pay',3,'SUCCEEDED','ac1eff75-ce9c-50e2-bbac-1eff755116c8',NULL,0,0,NULL,NULL,NULL,'2020-01-01T11:46:41.643085Z','2020-01-01T11:46:46.006907Z',NULL,NULL,'2020-01-01T11:46:46.006954Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-94ec-7d3b84e52854','01a2f874-b3ee-7c3c-845e-806706a4bc2f','sale','done',1,'pay',1,'SUCCEEDED','aaf323b2-79af-5266-aa5f-7c79011a0a04',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:46.642498Z','2020-01-01T11:46:46.712616Z',NULL,NULL,'2020-01-01T11:46:46.716610Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-9577-06ea8effc9f7','01a2f874-b3ee-7c3c-868d-b3f1a31f786a','sale','pay-busy',1,'pay',1,'SENT','4907454e-cdc8-5884-a689-40b89de2d450',NULL,1,0,NULL,'2020-01-02T11:46:46.642626Z',NULL,'2020-01-01T11:46:46.642605Z',NULL,NULL,NULL,'2020-01-01T11:46:46.642780Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-962d-a42352be0fe7','01a2f874-b3ee-7c3c-886e-f0250e6a2e59','sale','pay-declined',1,'pay',1,'FAILED','e1167f84-4239-50ee-a228-43c8e3251332',NULL,1,0,NULL,NULL,'declined','2020-01-01T11:46:46.642632Z','2020-01-01T11:46:46.712739Z',NULL,NULL,'2020-01-01T11:46:46.716610Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-9791-cbbbe955988b','01a2f874-b3ee-7c3c-8a0b-9455184da0b1','sale','pay-down',1,'pay',1,'SENT','a78216a8-97c7-5b3f-86e1-2c8bfb15aeb0',NULL,1,0,NULL,'2020-01-02T11:46:46.642680Z',NULL,'2020-01-01T11:46:46.642663Z',NULL,NULL,NULL,'2020-01-01T11:46:46.642780Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-98c3-d2018ad445d6','01a2f874-b3ee-7c3c-8c5c-57f02ee11aef','sale','pay-down.fresh',1,'pay',1,'SKIPPED','6f1b2922-97d7-50a6-9a66-780fe855c681',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:47.952367Z] replaced by round 2','2020-01-01T11:46:46.642686Z',NULL,NULL,NULL,'2020-01-01T11:46:47.952579Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-9919-714b0d7c13f0','01a2f874-b3ee-7c3c-8eef-3d722d49cc10','sale','pay-down.stopped',1,'pay',1,'COMPENSATED','d0242ed3-e9a3-5e2e-938f-4a565b4ad89e','7a308dc1-b1a8-5391-8e94-591eedcc89a0',1,1,NULL,NULL,'cancelled by sale.Stopped','2020-01-01T11:46:46.642709Z',NULL,'2020-01-01T11:46:47.908729Z','2020-01-01T11:46:47.964364Z','2020-01-01T11:46:47.964551Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-9a73-69221faab1d5','01a2f874-b3ee-7c3c-9062-6f3a2d72e398','sale','ship-declined.refund-down',1,'pay',1,'COMPENSATING','d81748e7-ecb6-5aaf-b5d9-b0308b2e2255','9aa76112-b837-5a49-8c6a-a96598bf0329',1,1,NULL,'2020-01-02T11:46:46.753214Z',NULL,'2020-01-01T11:46:46.642738Z','2020-01-01T11:46:46.712709Z','2020-01-01T11:46:46.753188Z',NULL,'2020-01-01T11:46:46.753219Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-9b1a-163f74900a13','01a2f874-b3ee-7c3c-926a-1ff53504a72e','sale','ship-down',1,'pay',1,'SUCCEEDED','ef4937dd-670b-5af1-9e5a-ecf306b09f07',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:46.642761Z','2020-01-01T11:46:46.716540Z',NULL,NULL,'2020-01-01T11:46:46.716610Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-a621-6cc0d68ca8a8','01a2f874-b3ee-7c3c-845e-806706a4bc2f','sale','done',2,'ship',1,'SUCCEEDED','034677e0-cac6-51dd-b5d5-67f744fce332',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:46.712616Z','2020-01-01T11:46:46.753096Z',NULL,NULL,'2020-01-01T11:46:46.753219Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-a76d-36bd37070434','01a2f874-b3ee-7c3c-9062-6f3a2d72e398','sale','ship-declined.refund-down',2,'ship',1,'FAILED','e1b675dd-b8b7-5a08-932a-7ace29c55ad3',NULL,1,0,NULL,NULL,'declined','2020-01-01T11:46:46.712709Z','2020-01-01T11:46:46.753188Z',NULL,NULL,'2020-01-01T11:46:46.753219Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-a89f-1b77137a82ff','01a2f874-b3ee-7c3c-926a-1ff53504a72e','sale','ship-down',2,'ship',1,'SENT','3a5660ce-ea6f-5a7e-8026-ae55fe5afcb8',NULL,1,0,NULL,'2020-01-02T11:46:46.716603Z',NULL,'2020-01-01T11:46:46.716540Z',NULL,NULL,NULL,'2020-01-01T11:46:46.716610Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b3ee-7c3c-afeb-c43069a1cf67','01a2f874-b3ee-7c3c-845e-806706a4bc2f','sale','done',3,'mail',1,'SUCCEEDED','9f6a6f4b-32da-5e37-9e0a-603eaead77f0',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:46.753096Z','2020-01-01T11:46:46.767166Z',NULL,NULL,'2020-01-01T11:46:46.767240Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-b886-7c34-80b2-be63b4f66bc5','01a2f874-b3ee-7c3c-8c5c-57f02ee11aef','sale','pay-down.fresh',1,'pay',2,'SENT','84427992-d0a4-5751-af0c-7129aab2a984',NULL,1,0,NULL,'2020-01-02T11:46:47.952553Z',NULL,'2020-01-01T11:46:47.952367Z',NULL,NULL,NULL,'2020-01-01T11:46:47.952579Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-db6e-7c17-b876-6e1cbc222f87','01a2f874-db6e-7c17-b584-9a7a97dd357d','visit','V-1',1,'greet',1,'SENT','bb827f5d-ec38-5140-a136-ca0df34dd25f',NULL,1,0,'{"visit":"V-1"}','2020-01-31T11:46:56.775225Z',NULL,'2020-01-01T11:46:56.775086Z',NULL,NULL,NULL,'2020-01-01T11:46:56.775232Z');
INSERT INTO SAGA_STEPS VALUES('01a2f874-db6e-7c17-bc41-4fdb46904d0a','01a2f874-db6e-7c17-bace-c127f019e724','tour','T-1',1,'stay',1,'SENT','03ca479b-11f5-5093-b421-ae8002dab4ec',NULL,1,0,'{"tour":"T-1"}','2020-01-31T11:46:56.783685Z',NULL,'2020-01-01T11:46:56.783604Z',NULL,NULL,NULL,'2020-01-01T11:46:56.783694Z');
CREATE TABLE COMMAND_RESULTS (
    id             TEXT NOT NULL PRIMARY KEY,
    aggregate_type TEXT NOT NULL CHECK (length(aggregate_type) <= 255),
    aggregate_id   TEXT NOT NULL CHECK (length(aggregate_id) <= 255),
    name           TEXT NOT NULL CHECK (length(name) <= 255),
    outcome        TEXT NOT NULL,
    created_at     TEXT NOT NULL
) STRICT;
INSERT INTO COMMAND_RESULTS VALUES('016f60ee-00d5-7c08-8f27-acdc42bfac72','till','T-1','sell','{"version":0,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":0}}}','2020-01-01T11:46:48.160269Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ee-01b4-7c21-b70f-6f4484fd1455','till','T-1','sell','{"version":1,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":1}}}','2020-01-01T11:46:48.375504Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ee-02a5-7c0b-a2f5-cccd7456806a','till','T-1','sell','{"version":2,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":2}}}','2020-01-01T11:46:48.632017Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ee-03cd-7c28-95ba-06f21110d71a','till','T-2','sell','{"version":0,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":0}}}','2020-01-01T11:46:48.933885Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ee-04da-7c36-b454-c1187264b3b3','till','T-2','sell','{"version":1,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":1}}}','2020-01-01T11:46:49.189800Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ee-05a1-7c1b-975b-59b7a8a4f1eb','till','T-2','sell','{"version":2,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":2}}}','2020-01-01T11:46:49.386114Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ee-0655-7c18-824b-726ff2baf4ee','kiosk','K-1','sell','{"version":0,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":0}}}','2020-01-01T11:46:49.568336Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ee-06f5-7c07-a250-806055119837','kiosk','K-1','sell','{"version":1,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":1}}}','2020-01-01T11:46:49.726999Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ee-07a6-7c19-b7e8-78d9ba87bd4b','kiosk','K-1','sell','{"version":2,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":2}}}','2020-01-01T11:46:49.902375Z');
INSERT INTO COMMAND_RESULTS VALUES('00000000-0000-4000-8000-0000000000c1','till','T-1','sell','{"version":3,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":3}}}','2020-01-01T11:46:41.037337Z');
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
INSERT INTO OUTBOX VALUES('01a2f874-7c3f-7c0f-b7e5-35b6d27b097f','partner','0e5d5186-21bb-565c-8c0e-5d5186a5b17a','pay.Do',NULL,NULL,'016f6055-6c90-7c3c-9230-a3db66c6d535','016f6055-6c90-7c3c-9230-a3db66c6d535','2020-01-01T09:00:09.431464Z','{"cause":"trip.Booked"}','pending','2020-01-01T09:00:09.438574Z',NULL,NULL,NULL,0,'2020-01-01T09:00:09.438574Z','declined-late',NULL,NULL,103407236509728769,NULL,'{"saga_id":"declined-late","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-7c3f-7c0f-b8ee-25c5d64a499c','partner','be542531-0a7b-5bc4-b5be-5425314e8e2a','pay.Do',NULL,NULL,'016f6055-6c90-7c3c-9374-1ad26129f75e','016f6055-6c90-7c3c-9374-1ad26129f75e','2020-01-01T09:00:09.431597Z','{"cause":"trip.Booked"}','pending','2020-01-01T09:00:09.438574Z',NULL,NULL,NULL,0,'2020-01-01T09:00:09.438574Z','overdue',NULL,NULL,103407236509728770,NULL,'{"saga_id":"overdue","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-7c3f-7c0f-b9bd-6cec910f252c','partner','8846e7ef-e67a-591a-b288-46e7ef5368b2','pay.Do',NULL,NULL,'016f6055-6c90-7c3c-94fa-53faaffc5af2','016f6055-6c90-7c3c-94fa-53faaffc5af2','2020-01-01T09:00:09.431662Z','{"cause":"trip.Booked"}','pending','2020-01-01T09:00:09.438574Z',NULL,NULL,NULL,0,'2020-01-01T09:00:09.438574Z','timed-out',NULL,NULL,103407236509728771,NULL,'{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"command","round":1,"resend":1}');
INSERT INTO OUTBOX VALUES('01a2f874-829e-7c30-a2eb-d49da9cae137','partner','f2571817-92fb-5191-9cf2-571817ad125c','pack.Do',NULL,NULL,'016f6055-6c90-7c3c-9230-a3db66c6d535','016f6055-7346-7c0a-83b0-db32f5388e14','2020-01-01T09:00:11.061532Z','{"receipt":"R-1"}','pending','2020-01-01T09:00:11.062093Z',NULL,NULL,NULL,0,'2020-01-01T09:00:11.062093Z','declined-late',NULL,NULL,103407236616159233,NULL,'{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-829e-7c30-a32a-716b787c3fa1','partner','ad5bf47c-f686-5050-baad-5bf47c268c9b','pack.Do',NULL,NULL,'016f6055-6c90-7c3c-9374-1ad26129f75e','016f6055-7346-7c0a-84c2-d52d7a395efb','2020-01-01T09:00:11.061594Z','{"receipt":"R-1"}','pending','2020-01-01T09:00:11.062093Z',NULL,NULL,NULL,0,'2020-01-01T09:00:11.062093Z','overdue',NULL,NULL,103407236616159234,NULL,'{"saga_id":"overdue","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-829e-7c30-a4bb-fd5134cd3374','partner','956ab865-69a1-531c-8b95-6ab865091f7c','ship.Do',NULL,NULL,'016f6055-6c90-7c3c-9374-1ad26129f75e','016f6055-7346-7c0a-8540-15ef4731d076','2020-01-01T09:00:11.061624Z','{"trip":"overdue"}','pending','2020-01-01T09:00:11.062093Z',NULL,NULL,NULL,0,'2020-01-01T09:00:11.062093Z','overdue',NULL,NULL,103407236616159235,NULL,'{"saga_id":"overdue","saga_type":"trip","step":"ship","kind":"command","round":1,"resend":1}');
INSERT INTO OUTBOX VALUES('01a2f874-9ba9-7c07-a52d-edc500f63ac5','partner','3a3e4ca8-691b-50e6-893a-3e4ca8c07e89','pay.Undo',NULL,NULL,'016f6055-6c90-7c3c-94fa-53faaffc5af2','01a2f874-7f1b-7c0c-81e1-3d460a25d8c5','2020-01-01T11:45:01.780857Z','{"trip":"timed-out"}','pending','2020-01-01T11:45:01.781637Z',NULL,NULL,NULL,0,'2020-01-01T11:45:01.781637Z','timed-out',NULL,NULL,103407884814319617,NULL,'{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"compensation","round":1,"resend":1}');
INSERT INTO OUTBOX VALUES('01a2f874-9ba9-7c07-a685-2758d5500cc4','partner','1c8a5f77-be89-567e-ab1c-8a5f77b8da2f','pack.Undo',NULL,NULL,'016f6055-6c90-7c3c-9230-a3db66c6d535','01a2f874-829e-7c30-9c94-71689084d71a','2020-01-01T11:45:01.780922Z','{"trip":"declined-late"}','pending','2020-01-01T11:45:01.781637Z',NULL,NULL,NULL,0,'2020-01-01T11:45:01.781637Z','declined-late',NULL,NULL,103407884814319618,NULL,'{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-ae70-0bc5a62c176a','partner','ca4761b7-f56c-5c13-b9ca-4761b7100099','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-b775-c5179838fc1d','016f60ed-e522-7c0b-b775-c5179838fc1d','2020-01-01T11:46:41.642588Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','bounced',NULL,NULL,103407891360907265,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-af35-d5eafdad16af','partner','109fe230-abba-56f4-a310-9fe230c0de04','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-b858-88c442326379','016f60ed-e522-7c0b-b858-88c442326379','2020-01-01T11:46:41.642835Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','cancelled',NULL,NULL,103407891360907266,NULL,'{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b0fd-f919d61d80c3','partner','45408150-813d-5e17-a845-40815068df50','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-b926-8a00f520f95e','016f60ed-e522-7c0b-b926-8a00f520f95e','2020-01-01T11:46:41.642960Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','confirmed',NULL,NULL,103407891360907267,NULL,'{"saga_id":"confirmed","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b16e-7568f9ae6c40','partner','66e78dac-457d-5559-9566-e78dac2eeaa7','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-bab5-647ec3842bf2','016f60ed-e522-7c0b-bab5-647ec3842bf2','2020-01-01T11:46:41.643067Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','cut',NULL,NULL,103407891360907268,NULL,'{"saga_id":"cut","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b235-068e0890c988','partner','ac1eff75-ce9c-50e2-bbac-1eff755116c8','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-bbd5-168bdc5a3db7','016f60ed-e522-7c0b-bbd5-168bdc5a3db7','2020-01-01T11:46:41.643178Z','{"cause":"trip.Booked"}','cancelled','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','doubled',NULL,NULL,103407891360907269,NULL,'{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b378-78a16e4aff63','partner','51bafa9b-8527-5591-9851-bafa9beb527c','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-bdff-46355ca33e32','016f60ed-e522-7c0b-bdff-46355ca33e32','2020-01-01T11:46:41.643499Z','{"cause":"trip.Booked"}','cancelled','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','replaced',NULL,NULL,103407891360907270,NULL,'{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b4f5-b883eb011c92','partner','60faf935-c820-580a-a960-faf9355c1c84','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-be0b-f9e4c587ab90','016f60ed-e522-7c0b-be0b-f9e4c587ab90','2020-01-01T11:46:41.643614Z','{"cause":"trip.Booked"}','cancelled','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','replaced-declined',NULL,NULL,103407891360907271,NULL,'{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b523-4cce75105c46','partner','b806f743-c543-5a70-8bb8-06f7432906fd','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-bfc6-f1b91ac98e1e','016f60ed-e522-7c0b-bfc6-f1b91ac98e1e','2020-01-01T11:46:41.643752Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','replaced-undo',NULL,NULL,103407891360907272,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b615-f17c71f70ba1','partner','1bcccc8f-f35e-5210-bf1b-cccc8fd90284','pay.Do',NULL,NULL,'016f60ed-e522-7c0c-80e7-ca3a33839e2c','016f60ed-e522-7c0c-80e7-ca3a33839e2c','2020-01-01T11:46:41.652396Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','stopped',NULL,NULL,103407891360907273,NULL,'{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b7ae-4192c122a121','partner','84481cde-a454-555f-9e84-481cde070e2b','pay.Do',NULL,NULL,'016f60ed-e522-7c0c-816d-01e8c95e2a13','016f60ed-e522-7c0c-816d-01e8c95e2a13','2020-01-01T11:46:41.652687Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','to-cancel',NULL,NULL,103407891360907274,NULL,'{"saga_id":"to-cancel","saga_type":"trip","step":"pay","kind":"command","round":1,"resend":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b8f0-506abad08ce6','partner','9389c38c-5948-5e09-b793-89c38c439e64','pay.Do',NULL,NULL,'016f60ed-e522-7c0c-8285-788b425a6ea5','016f60ed-e522-7c0c-8285-788b425a6ea5','2020-01-01T11:46:41.652830Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','to-confirm',NULL,NULL,103407891360907275,NULL,'{"saga_id":"to-confirm","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-b9f4-da07fb8c7e32','partner','6d1a2adc-bdec-5a63-926d-1a2adc4659ff','pay.Do',NULL,NULL,'016f60ed-e522-7c0c-83db-314decbe7c14','016f60ed-e522-7c0c-83db-314decbe7c14','2020-01-01T11:46:41.652930Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','to-replace',NULL,NULL,103407891360907276,NULL,'{"saga_id":"to-replace","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-ba42-857524bffd02','partner','c59bd5f0-214c-58a6-bbc5-9bd5f0433ecc','pay.Do',NULL,NULL,'016f60ed-e522-7c0c-84f7-cbddf24444ef','016f60ed-e522-7c0c-84f7-cbddf24444ef','2020-01-01T11:46:41.653067Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','to-retry',NULL,NULL,103407891360907277,NULL,'{"saga_id":"to-retry","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a021-7c1d-bb17-7ab9e5e9d4ce','partner','a9d50201-11ea-5d24-91a9-d50201bfafd4','pay.Do',NULL,NULL,'016f60ed-e522-7c0c-85be-30df6fa19d8d','016f60ed-e522-7c0c-85be-30df6fa19d8d','2020-01-01T11:46:41.653172Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:41.674917Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.674917Z','to-supply',NULL,NULL,103407891360907278,NULL,'{"saga_id":"to-supply","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a381-7c37-83bc-9a0926d7013d','partner','5b5e9126-db0f-5550-945b-5e91266c68ba','pack.Do',NULL,NULL,'016f60ed-e522-7c0b-b775-c5179838fc1d','016f60ed-e89a-7c2d-9f81-90a28bd96704','2020-01-01T11:46:42.480024Z','{"receipt":"R-1"}','pending','2020-01-01T11:46:42.481879Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.481879Z','bounced',NULL,NULL,103407891413794817,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a381-7c37-84dc-0e85855fe806','partner','b5cbf809-d6c3-515a-8eb5-cbf809421c07','ship.Do',NULL,NULL,'016f60ed-e522-7c0b-b775-c5179838fc1d','016f60ed-e89a-7c2d-a0d6-4bc12c428b4e','2020-01-01T11:46:42.480082Z','{"trip":"bounced"}','pending','2020-01-01T11:46:42.481879Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.481879Z','bounced',NULL,NULL,103407891413794818,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"ship","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a381-7c37-85ef-8a0bdf6c71a9','partner','f596db2d-9cf7-592c-a8f5-96db2d29ed4a','mail.Do',NULL,NULL,'016f60ed-e522-7c0b-b775-c5179838fc1d','016f60ed-e89a-7c2d-a1e9-7915c7e6c9c1','2020-01-01T11:46:42.480126Z','{"trip":"bounced"}','pending','2020-01-01T11:46:42.481879Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.481879Z','bounced',NULL,NULL,103407891413794819,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"mail","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a381-7c37-862d-560060ef87b5','partner','2b301d31-4cd7-510f-a02b-301d310453d1','pay.Undo',NULL,NULL,'016f60ed-e522-7c0b-b858-88c442326379','016f60ed-e89a-7c2d-a3ef-aa3224ef2954','2020-01-01T11:46:42.480208Z','{"trip":"cancelled"}','pending','2020-01-01T11:46:42.481879Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.481879Z','cancelled',NULL,NULL,103407891413794820,NULL,'{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a381-7c37-87a7-8d7d268a5c66','partner','0cc038f3-9465-5847-800c-c038f33d74f7','pack.Do',NULL,NULL,'016f60ed-e522-7c0b-bfc6-f1b91ac98e1e','016f60ed-e89a-7c2d-a9fb-1bd79fb87ccd','2020-01-01T11:46:42.481355Z','{"receipt":"R-1"}','pending','2020-01-01T11:46:42.481879Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.481879Z','replaced-undo',NULL,NULL,103407891413794821,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-a381-7c37-887e-ece9d7c8810c','partner','7f711e3a-7520-5cd7-837f-711e3ab28900','pay.Undo',NULL,NULL,'016f60ed-e522-7c0b-bfc6-f1b91ac98e1e','016f60ed-e89a-7c2d-aa13-45118ee8c8c1','2020-01-01T11:46:42.481375Z','{"trip":"replaced-undo"}','cancelled','2020-01-01T11:46:42.481879Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.481879Z','replaced-undo',NULL,NULL,103407891413794822,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-adab-7c3d-af43-867144f84c54','partner','1e1eec2e-0d99-57bc-8b1e-1eec2ec52de0','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-bdff-46355ca33e32','016f60ed-e522-7c0b-bdff-46355ca33e32','2020-01-01T11:46:45.119230Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:45.125747Z',NULL,NULL,NULL,0,'2020-01-01T11:46:45.125747Z','replaced',NULL,NULL,103407891587072001,NULL,'{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":2}');
INSERT INTO OUTBOX VALUES('01a2f874-adab-7c3d-b032-a934c3a794e1','partner','557e4191-5736-5aa8-9c55-7e41916d28cf','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-be0b-f9e4c587ab90','016f60ed-e522-7c0b-be0b-f9e4c587ab90','2020-01-01T11:46:45.119394Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:45.125747Z',NULL,NULL,NULL,0,'2020-01-01T11:46:45.125747Z','replaced-declined',NULL,NULL,103407891587072002,NULL,'{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":2}');
INSERT INTO OUTBOX VALUES('01a2f874-adab-7c3d-b1ff-e8d2282a2539','partner','15e8db59-83eb-50e6-9f15-e8db594c9519','pay.Undo',NULL,NULL,'016f60ed-e522-7c0b-bfc6-f1b91ac98e1e','016f60ed-e89a-7c2d-aa13-45118ee8c8c1','2020-01-01T11:46:45.119529Z','{"trip":"replaced-undo"}','pending','2020-01-01T11:46:45.125747Z',NULL,NULL,NULL,0,'2020-01-01T11:46:45.125747Z','replaced-undo',NULL,NULL,103407891587072003,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":2}');
INSERT INTO OUTBOX VALUES('01a2f874-adab-7c3d-b2c2-aa7b5e7c9c82','partner','1c261999-f3ea-5224-801c-2619992e7dd1','pay.Do',NULL,NULL,'016f60ed-e522-7c0b-bbd5-168bdc5a3db7','016f60ed-e522-7c0b-bbd5-168bdc5a3db7','2020-01-01T11:46:45.119641Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:45.125747Z',NULL,NULL,NULL,0,'2020-01-01T11:46:45.125747Z','doubled',NULL,NULL,103407891587072004,NULL,'{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":2}');
INSERT INTO OUTBOX VALUES('01a2f874-adab-7c3d-b3ff-c6d74c771269','partner','c4f9e3bb-be34-55fc-94c4-f9e3bb863b6c','pay.Undo',NULL,NULL,'016f60ed-e522-7c0c-80e7-ca3a33839e2c','016f60ed-f1c1-7c06-b14e-c548756804d4','2020-01-01T11:46:45.119687Z','{"trip":"stopped"}','pending','2020-01-01T11:46:45.125747Z',NULL,NULL,NULL,0,'2020-01-01T11:46:45.125747Z','stopped',NULL,NULL,103407891587072005,NULL,'{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-adab-7c3d-b40b-f3a5735e1f34','partner','30a13d17-2e3d-5b24-b130-a13d17f8cdef','pack.Do',NULL,NULL,'016f60ed-e522-7c0b-b926-8a00f520f95e','016f60ed-f265-7c07-8a4e-13839395efb9','2020-01-01T11:46:45.119746Z','{"receipt":"R-2"}','pending','2020-01-01T11:46:45.125747Z',NULL,NULL,NULL,0,'2020-01-01T11:46:45.125747Z','confirmed',NULL,NULL,103407891587072006,NULL,'{"saga_id":"confirmed","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-b16e-7c1f-9859-35967ea3a7cd','partner','57759f22-f3c7-5df3-a457-759f227fa939','pack.Do',NULL,NULL,'016f60ed-e522-7c0b-bbd5-168bdc5a3db7','016f60ed-f6d7-7c28-aead-45e0504b404d','2020-01-01T11:46:46.006855Z','{"receipt":"R-1"}','pending','2020-01-01T11:46:46.007614Z',NULL,NULL,NULL,0,'2020-01-01T11:46:46.007614Z','doubled',NULL,NULL,103407891644874753,NULL,'{"saga_id":"doubled","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-db6e-7c17-b994-e747a06258d7','partner','bb827f5d-ec38-5140-a136-ca0df34dd25f','greet.Do',NULL,NULL,'016f60ee-1f5f-7c04-b739-b0eba01930b7','016f60ee-1f5f-7c04-b739-b0eba01930b7','2020-01-01T11:46:56.775213Z','{"visit":"V-1"}','pending','2020-01-01T11:46:56.775552Z',NULL,NULL,NULL,0,'2020-01-01T11:46:56.775552Z','V-1',NULL,NULL,103407892350566401,NULL,'{"saga_id":"V-1","saga_type":"visit","step":"greet","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-db6e-7c17-bda0-4ef616d04b37','partner','03ca479b-11f5-5093-b421-ae8002dab4ec','stay.Do',NULL,NULL,'016f60ee-2010-7c28-85ce-8971c1e65a54','016f60ee-2010-7c28-85ce-8971c1e65a54','2020-01-01T11:46:56.783671Z','{"tour":"T-1"}','pending','2020-01-01T11:46:56.783790Z',NULL,NULL,NULL,0,'2020-01-01T11:46:56.783790Z','T-1',NULL,NULL,103407892351090689,NULL,'{"saga_id":"T-1","saga_type":"tour","step":"stay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f874-f931-7c0e-8fc6-8d5c4360ec53','post','71ddac4e-b757-5176-a05d-38b4edd377a6','post.Send',NULL,NULL,'016f60ee-3de7-7c34-84dc-4d1601ae8789','016f60ee-3de7-7c34-84dc-4d1601ae8789','2020-01-01T11:47:04.586254Z','{"n":"plain"}','published','2020-01-01T11:47:04.586882Z','2020-01-01T11:47:04.649002Z','2020-01-01T11:47:04.600420Z',NULL,1,'2020-01-01T11:47:04.586882Z','P-1',NULL,NULL,103407892862468097,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2f874-f931-7c0e-902e-867d2782c1f6','post','95570f70-871a-5a8b-aacd-569ccb42c7c1','post.Send',NULL,NULL,'016f60ee-3de7-7c34-85b0-adb5cd2d9a35','016f60ee-3de7-7c34-85b0-adb5cd2d9a35','2020-01-01T11:47:04.586297Z','{"n":"refused"}','parked','2020-01-01T11:47:04.586882Z',NULL,NULL,'handlers/tasks.lua:35: no such address',1,'2020-01-01T11:47:05.557549Z','P-2',NULL,NULL,103407892862468098,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2f874-f931-7c0e-9171-def6fa29b7e7','post','15f2e43f-215a-50ba-ae35-5a252720da3c','post.Send',NULL,NULL,'016f60ee-3de7-7c34-8695-1ce813a4ff74','016f60ee-3de7-7c34-8695-1ce813a4ff74','2020-01-01T11:47:04.586305Z','{"n":"plain"}','pending','2020-01-01T11:47:04.586882Z',NULL,NULL,NULL,0,'2020-01-01T11:47:04.586882Z','P-2',NULL,NULL,103407892862468099,NULL,NULL);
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
INSERT INTO SCRIPT_VERSIONS VALUES('016f6055-5e0d-7c36-909e-6dac76a1700b','016f6055-5e0d-7c36-909e-6dac76a1700b','','RkZ_hBXWHXfu2FnnZ3y5KXt4','OWNER','2027-01-09T03:18:30.920000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('016f60ee-0f50-7c15-8734-db8104b205cf','016f60ee-0f50-7c15-8734-db8104b205cf','','RkZ_hfoLHg6gmJ4GhGql9nB~','OWNER','2027-01-09T03:18:58.362000Z',NULL,'files',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('016f60f4-0224-7c09-9ec1-c47fe7bfdd2a','01a2f875-1211-7c07-8088-e356ffc29acf','old-host','Cb5GYPrDtl7dYYdMJbMkSMt1','LIVE','2027-01-09T03:19:11.700226Z','2020-01-01T11:59:00.000000Z','handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, projection ''recoded'' added, projection ''rebuilt'' added, projection ''rebuilt-recoded'' added, projection ''new-name'' added, saga ''fine'' added, saga ''toll'' added, listener ''copyist'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, listener ''faults'' added, listener ''patient'' added, listener ''halting'' added, projection ''shapes'' added, listener ''callers'' added, listener ''sales'' added, saga ''sale'' added, saga ''shipping'' added, saga ''alarm'' added, listener ''reception'' added, listener ''counter'' added, saga ''trip'' added, job handler ''fees'' added, job handler ''welcome'' added, job handler ''tasks'' added, job handler ''resting'' added, job handler ''ordered'' added, job handler ''retried'' added, job handler ''watched'' added, job handler ''urgent'' added, job handler ''sale:pay'' added, job handler ''sale:pay:compensation'' added, job handler ''sale:ship'' added, job handler ''sale:mail'' added, aggregate ''card'' added, aggregate ''till'' added, aggregate ''kiosk'' added, aggregate ''seat'' added, event type ''customer.Joined'' added, event type ''fault.Typed'' added, event type ''fee.Due'' added, event type ''task.Due'' added, event type ''task.Ordered'' added, event type ''task.Orphaned'' added, event type ''task.Paused'' added, event type ''task.Retried'' added, event type ''task.Urgent'' added, event type ''task.Watched'' added, event type ''welcome.Due'' added, schedule ''hourly'' added, schedule ''nightly'' added, publisher ''partner'' added, publisher ''post'' added, inbox ''letters'' added, source ''shop'' added',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('016f60f7-0bee-7c06-925d-683570c535b2','01a2f875-1680-7c22-8270-7dd0474d2134','old-host','Cb5GYPrDtl7dYYdMJbMkSMt1','LIVE','2027-01-09T03:19:12.814114Z','2020-01-01T11:59:00.000000Z','handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, projection ''recoded'' added, projection ''rebuilt'' added, projection ''rebuilt-recoded'' added, projection ''new-name'' added, saga ''fine'' added, saga ''toll'' added, listener ''copyist'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, listener ''faults'' added, listener ''patient'' added, listener ''halting'' added, projection ''shapes'' added, listener ''callers'' added, listener ''sales'' added, saga ''sale'' added, saga ''shipping'' added, saga ''alarm'' added, listener ''reception'' added, listener ''counter'' added, saga ''trip'' added, job handler ''fees'' added, job handler ''welcome'' added, job handler ''tasks'' added, job handler ''resting'' added, job handler ''ordered'' added, job handler ''retried'' added, job handler ''watched'' added, job handler ''urgent'' added, job handler ''sale:pay'' added, job handler ''sale:pay:compensation'' added, job handler ''sale:ship'' added, job handler ''sale:mail'' added, aggregate ''card'' added, aggregate ''till'' added, aggregate ''kiosk'' added, aggregate ''seat'' added, event type ''customer.Joined'' added, event type ''fault.Typed'' added, event type ''fee.Due'' added, event type ''task.Due'' added, event type ''task.Ordered'' added, event type ''task.Orphaned'' added, event type ''task.Paused'' added, event type ''task.Retried'' added, event type ''task.Urgent'' added, event type ''task.Watched'' added, event type ''welcome.Due'' added, schedule ''hourly'' added, schedule ''nightly'' added, publisher ''partner'' added, publisher ''post'' added, inbox ''letters'' added, source ''shop'' added',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-9d40-a3205252369c','01a2f874-5bc8-7c04-9d40-a3205252369c','','RkZ_hk53CgNsTK61-3J0qGDd','OWNER','2027-01-09T03:18:24.969000Z',NULL,'charges',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-9e59-38ffb49d127b','01a2f874-5bc8-7c04-9e59-38ffb49d127b','','RkZ_hGlagEGFTK61-3J0qGDd','OWNER','2027-01-09T03:18:24.970000Z',NULL,'bills',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-9f7f-404ada6dae15','01a2f874-5bc8-7c04-9f7f-404ada6dae15','','RkZ_hDBlma7fTK61-3J0qGDd','OWNER','2027-01-09T03:18:24.970000Z',NULL,'reminders',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-a047-b2645823d556','01a2f874-5bc8-7c04-a047-b2645823d556','','RkZ_hPPtaUBs2FnnZ3y5KXt4','OWNER','2027-01-09T03:18:30.895000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-a1cd-5143b3446f66','01a2f874-5bc8-7c04-a1cd-5143b3446f66','','Oo8Jfn62v8902FnnZ3y5KXt4','OWNER','2027-01-09T03:18:31.548000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-a2e8-a3a435f987aa','01a2f874-5bc8-7c04-a2e8-a3a435f987aa','','Oo8JfOKbtRLn2FnnZ3y5KXt4','OWNER','2027-01-09T03:18:30.920000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-a5b0-69a9de3f769f','01a2f874-5bc8-7c04-a5b0-69a9de3f769f','','GqRZj_xDE_mS2FnnZ3y5KXt4','OWNER','2027-01-09T03:18:30.920000Z',NULL,'fine',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-a691-7536b7f488e8','01a2f874-5bc8-7c04-a691-7536b7f488e8','','GqRZj_xDE_mS2FnnZ3y5KXt4','OWNER','2027-01-09T03:18:30.920000Z',NULL,'toll',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-a7b4-d1bcd2f3224f','01a2f874-5bc8-7c04-a7b4-d1bcd2f3224f','','RkZ_hNLyMZ3I2FnnZ3y5KXt4','OWNER','2027-01-09T03:18:30.921000Z',NULL,'scribe',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-a994-d836c2a900c8','01a2f874-5bc8-7c04-a994-d836c2a900c8','','YD3-xpzfYcYXGJK1prZ8KDcs','OWNER','2027-01-09T03:18:58.346000Z',NULL,'mails',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca','01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca','','RkZ_h9ZSAColGJK1prZ8KDcs','OWNER','2027-01-09T03:18:58.346000Z',NULL,'audit',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-ab2d-df3291d8baf5','01a2f874-5bc8-7c04-ab2d-df3291d8baf5','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-09T03:18:58.346000Z',NULL,'ledger',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-ac08-05601258ba8d','01a2f874-5bc8-7c04-ac08-05601258ba8d','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-09T03:18:58.346000Z',NULL,'books',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-adcc-e6a66c955d33','01a2f874-5bc8-7c04-adcc-e6a66c955d33','','RkZ_h3Wj2CtLGJK1prZ8KDcs','OWNER','2027-01-09T03:18:58.346000Z',NULL,'archive',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-ae1d-82b5a17af84b','01a2f874-5bc8-7c04-ae1d-82b5a17af84b','','RkZ_hUuBavkPGJK1prZ8KDcs','OWNER','2027-01-09T03:18:58.362000Z',NULL,'office',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-af55-dcfc6fbd9c71','01a2f874-5bc8-7c04-af55-dcfc6fbd9c71','','zl0IYXmbFwFaGJK1prZ8KDcs','OWNER','2027-01-09T03:18:58.346000Z',NULL,'visit',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b0ad-91857935ff58','01a2f874-5bc8-7c04-b0ad-91857935ff58','','iOjvJ6oMEOECGJK1prZ8KDcs','OWNER','2027-01-09T03:18:58.347000Z',NULL,'tour',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b109-ef9ff9ea9341','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','','RkZ_hUu2O6dDvS3tSK2Y2SKo','OWNER','2027-01-09T03:18:25.017000Z',NULL,'faults',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b289-da042c62e3a6','01a2f874-5bc8-7c04-b289-da042c62e3a6','','RkZ_hMR7JqL8vS3tSK2Y2SKo','OWNER','2027-01-09T03:18:25.017000Z',NULL,'patient',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b39a-f423ed9ac12d','01a2f874-5bc8-7c04-b39a-f423ed9ac12d','','RkZ_hI-bJCsdvS3tSK2Y2SKo','OWNER','2027-01-09T03:18:25.018000Z',NULL,'halting',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b4ba-6c23dd07f247','01a2f874-5bc8-7c04-b4ba-6c23dd07f247','','gXGR-U-9q1KOvS3tSK2Y2SKo','OWNER','2027-01-09T03:18:25.018000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b523-f31d9552a0da','01a2f874-5bc8-7c04-b523-f31d9552a0da','','RkZ_hgoDI372vS3tSK2Y2SKo','OWNER','2027-01-09T03:18:25.018000Z',NULL,'callers',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b6ca-91182e781209','01a2f874-5bc8-7c04-b6ca-91182e781209','','RkZ_hNvTs-TjvS3tSK2Y2SKo','OWNER','2027-01-09T03:18:25.060000Z',NULL,'sales',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b70d-d06411be2009','01a2f874-5bc8-7c04-b70d-d06411be2009','','HFoznA1t2IfFONDQ9xNKIRyF','OWNER','2027-01-09T03:18:25.064000Z',NULL,'sale',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b802-e903937c0ea5','01a2f874-5bc8-7c04-b802-e903937c0ea5','','6GJ41mUEwSFbONDQ9xNKIRyF','OWNER','2027-01-09T03:18:25.064000Z',NULL,'shipping',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-b97b-b4f5795b5266','01a2f874-5bc8-7c04-b97b-b4f5795b5266','','0rDKpK69tGd3ONDQ9xNKIRyF','OWNER','2027-01-09T03:18:25.065000Z',NULL,'alarm',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-ba04-33ba95edba81','01a2f874-5bc8-7c04-ba04-33ba95edba81','','RkZ_hLK1BISYIcwvrNcDuc7q','OWNER','2027-01-09T03:18:25.065000Z',NULL,'reception',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-bb9e-21c8466adab9','01a2f874-5bc8-7c04-bb9e-21c8466adab9','','RkZ_hkBwh87abEsRdK8rMtvu','OWNER','2027-01-09T03:18:25.065000Z',NULL,'counter',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f874-5bc8-7c04-bce2-880ee432e74c','01a2f874-5bc8-7c04-bce2-880ee432e74c','','fMFTiUeDFHwF0tzpzptaDHJa','OWNER','2027-01-09T03:18:25.066000Z',NULL,'trip',NULL);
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
INSERT INTO MOONTIDE_OUTBOX_PUBLISHERS VALUES('partner',1,NULL,NULL,NULL);
INSERT INTO MOONTIDE_OUTBOX_PUBLISHERS VALUES('post',0,NULL,NULL,NULL);
CREATE TABLE MOONTIDE_HLC_CHECKPOINT (
    node_key TEXT NOT NULL PRIMARY KEY,
    hlc      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-15',103407236509728771);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-19',103407892862468099);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-20',103407236616159235);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-28',103407891587072006);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-41',103407892351090689);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-47',103407236557570048);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-51',103407891413794822);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-59',103407891360907278);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-9',103407891644874753);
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
INSERT INTO MOONTIDE_INBOX VALUES('f941e0ea-d88c-575b-980c-62a6a20ad580','letters',NULL,'m-1',0,'2020-01-01T11:45:01.628733Z');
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
INSERT INTO MOONTIDE_INBOX_STATE VALUES('letters','2020-01-01T11:45:01.628733Z',NULL,1,0,0,0,1);
INSERT INTO MOONTIDE_INBOX_STATE VALUES('letters#read','2020-01-01T11:45:01.642347Z',NULL,0,0,0,0,0);
CREATE TABLE MOONTIDE_INBOX_LETTERS (
    id          TEXT NOT NULL PRIMARY KEY,
    arrival     TEXT NOT NULL,
    inbox_name  TEXT NOT NULL,
    reason      TEXT NOT NULL,
    body_size   INTEGER NOT NULL,
    received_at TEXT NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_INBOX_LETTERS VALUES('65b6e2dd-d1ee-5d25-aa35-17c21b949d31','01a2f874-9ba9-7c07-a1e4-c500b30cb6d5','letters','map failed: handlers/faults.lua:6: unreadable',7,'2020-01-01T11:45:01.628733Z');
CREATE TABLE MOONTIDE_INBOX_PARTS (
    letter_id TEXT NOT NULL,
    part_no   INTEGER NOT NULL,
    kind      TEXT NOT NULL,
    name      BLOB NOT NULL,
    content   BLOB NOT NULL,
    PRIMARY KEY (letter_id, part_no)
) STRICT;
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('65b6e2dd-d1ee-5d25-aa35-17c21b949d31',0,'position',X'',X'313739393436343732303830322d30');
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('65b6e2dd-d1ee-5d25-aa35-17c21b949d31',1,'header',X'776562686f6f6b2d6964',X'6d2d32');
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('65b6e2dd-d1ee-5d25-aa35-17c21b949d31',2,'header',X'6576656e742d74797065',X'6c65747465722e5265636569766564');
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('65b6e2dd-d1ee-5d25-aa35-17c21b949d31',3,'body',X'',X'7b226e223a327d');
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
INSERT INTO MOONTIDE_JOBS VALUES('016f6055-5707-7c3c-84b9-359f507830b3','orphans','task.Orphaned','016f6055-5707-7c3c-8342-1729c4c013cc',13,NULL,'2020-01-01T10:00:03.207486Z','scheduled','2020-01-01T10:00:03.207486Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('8a8a65d8-1ecb-5cb5-822e-63f7f96cef6d','sale:pay','moontide:call','8a8a65d8-1ecb-5cb5-822e-63f7f96cef6d',39,'mail-down.early','2020-01-01T09:00:11.881579Z','done','2020-01-01T09:00:11.917652Z',1,NULL,NULL,'2020-01-01T09:00:11.887537Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('ffffee57-15fc-5b62-8ba6-5dd08a9ce413','sale:pay','moontide:call','ffffee57-15fc-5b62-8ba6-5dd08a9ce413',38,'pay-down.early','2020-01-01T09:00:11.881579Z','delayed','2020-01-01T12:45:01.620565Z',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:45:01.545661Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('9c8ae3dc-23cc-5f9d-a48b-d3a58a95f499','sale:pay','moontide:call','9c8ae3dc-23cc-5f9d-a48b-d3a58a95f499',55,'ship-declined.refund-down.early','2020-01-01T09:00:11.881579Z','done','2020-01-01T09:00:11.917652Z',1,NULL,NULL,'2020-01-01T09:00:11.887537Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('6d78a32a-dfed-53b3-9751-5abfefa46506','sale:pay','moontide:call','6d78a32a-dfed-53b3-9751-5abfefa46506',39,'ship-down.early','2020-01-01T09:00:11.881579Z','done','2020-01-01T09:00:11.917652Z',1,NULL,NULL,'2020-01-01T09:00:11.887537Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('5c90ccbe-7d54-5811-ac00-aedab07a5a73','sale:ship','moontide:call','5c90ccbe-7d54-5811-ac00-aedab07a5a73',62,'ship-down.early','2020-01-01T09:00:11.919271Z','delayed','2020-01-01T12:45:01.621211Z',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:45:01.555503Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('200e07ac-050e-517e-8017-c1b1c2e85e1e','sale:ship','moontide:call','200e07ac-050e-517e-8017-c1b1c2e85e1e',62,'mail-down.early','2020-01-01T09:00:11.919271Z','done','2020-01-01T09:00:11.957251Z',1,NULL,NULL,'2020-01-01T09:00:11.924219Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('37c1269f-c2ff-5e1a-a487-5f42589fff89','sale:ship','moontide:call','37c1269f-c2ff-5e1a-a487-5f42589fff89',78,'ship-declined.refund-down.early','2020-01-01T09:00:11.919271Z','done','2020-01-01T09:00:11.946028Z',1,NULL,NULL,'2020-01-01T09:00:11.924219Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('11a61885-26a0-5b45-b7bf-d697346db31b','sale:pay:compensation','moontide:call','11a61885-26a0-5b45-b7bf-d697346db31b',78,'ship-declined.refund-down.early','2020-01-01T09:00:11.952959Z','delayed','2020-01-01T12:45:01.620918Z',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:45:01.554872Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('de1f53d8-6926-5c36-929e-bad26ea19676','sale:mail','moontide:call','de1f53d8-6926-5c36-929e-bad26ea19676',88,'mail-down.early','2020-01-01T09:00:11.958574Z','delayed','2020-01-01T12:45:01.621500Z',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:45:01.572635Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f6055-80ce-7c0d-81ae-df77b9faeefa','retried','task.Retried','016f6055-80ce-7c0d-800c-6671d0718c53',12,NULL,'2020-01-01T09:00:13.902870Z','delayed','2020-01-01T12:45:01.545242Z',2,NULL,'error: handlers/tasks.lua:8: unlucky 97ce7527-34c1-57b2-9eec-a3c22c9a7e6b','2020-01-01T11:45:01.544813Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f6055-82a2-7c3a-8cf8-9aafb554c070','urgent','task.Urgent','016f6055-82a2-7c3a-8bc4-24c0ab9bafc6',13,NULL,'2020-01-01T09:00:14.370851Z','failed','2020-01-01T11:47:04.662198Z',0,NULL,'expired: the job is older than max_age; last error: none',NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('aaf323b2-79af-5266-aa5f-7c79011a0a04','sale:pay','moontide:call','aaf323b2-79af-5266-aa5f-7c79011a0a04',28,'done','2020-01-01T11:46:46.642797Z','done','2020-01-01T11:46:46.706302Z',1,NULL,NULL,'2020-01-01T11:46:46.657361Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('4907454e-cdc8-5884-a689-40b89de2d450','sale:pay','moontide:call','4907454e-cdc8-5884-a689-40b89de2d450',32,'pay-busy','2020-01-01T11:46:46.642797Z','delayed','2020-01-01T12:46:46.707063Z',0,NULL,'snooze: handlers/sagas.lua:13: snoozed for 3600s; requests that had succeeded: 1','2020-01-01T11:46:46.657361Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('e1167f84-4239-50ee-a228-43c8e3251332','sale:pay','moontide:call','e1167f84-4239-50ee-a228-43c8e3251332',36,'pay-declined','2020-01-01T11:46:46.642797Z','done','2020-01-01T11:46:46.706302Z',1,NULL,NULL,'2020-01-01T11:46:46.657361Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('a78216a8-97c7-5b3f-86e1-2c8bfb15aeb0','sale:pay','moontide:call','a78216a8-97c7-5b3f-86e1-2c8bfb15aeb0',32,'pay-down','2020-01-01T11:46:46.642797Z','delayed','2020-01-01T12:46:46.707063Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:46.657361Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('6f1b2922-97d7-50a6-9a66-780fe855c681','sale:pay','moontide:call','6f1b2922-97d7-50a6-9a66-780fe855c681',38,'pay-down.fresh','2020-01-01T11:46:46.642797Z','done','2020-01-01T11:46:47.952583Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:46.657361Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('d0242ed3-e9a3-5e2e-938f-4a565b4ad89e','sale:pay','moontide:call','d0242ed3-e9a3-5e2e-938f-4a565b4ad89e',40,'pay-down.stopped','2020-01-01T11:46:46.642797Z','done','2020-01-01T11:46:47.910958Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:46.657361Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('d81748e7-ecb6-5aaf-b5d9-b0308b2e2255','sale:pay','moontide:call','d81748e7-ecb6-5aaf-b5d9-b0308b2e2255',49,'ship-declined.refund-down','2020-01-01T11:46:46.642797Z','done','2020-01-01T11:46:46.706302Z',1,NULL,NULL,'2020-01-01T11:46:46.657361Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('ef4937dd-670b-5af1-9e5a-ecf306b09f07','sale:pay','moontide:call','ef4937dd-670b-5af1-9e5a-ecf306b09f07',33,'ship-down','2020-01-01T11:46:46.642797Z','done','2020-01-01T11:46:46.706302Z',1,NULL,NULL,'2020-01-01T11:46:46.657361Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('034677e0-cac6-51dd-b5d5-67f744fce332','sale:ship','moontide:call','034677e0-cac6-51dd-b5d5-67f744fce332',51,'done','2020-01-01T11:46:46.716616Z','done','2020-01-01T11:46:46.739517Z',1,NULL,NULL,'2020-01-01T11:46:46.718924Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('e1b675dd-b8b7-5a08-932a-7ace29c55ad3','sale:ship','moontide:call','e1b675dd-b8b7-5a08-932a-7ace29c55ad3',72,'ship-declined.refund-down','2020-01-01T11:46:46.716616Z','done','2020-01-01T11:46:46.739517Z',1,NULL,NULL,'2020-01-01T11:46:46.718924Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('3a5660ce-ea6f-5a7e-8026-ae55fe5afcb8','sale:ship','moontide:call','3a5660ce-ea6f-5a7e-8026-ae55fe5afcb8',56,'ship-down','2020-01-01T11:46:46.716616Z','delayed','2020-01-01T12:46:46.750789Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:46.718924Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('9f6a6f4b-32da-5e37-9e0a-603eaead77f0','sale:mail','moontide:call','9f6a6f4b-32da-5e37-9e0a-603eaead77f0',77,'done','2020-01-01T11:46:46.753221Z','done','2020-01-01T11:46:46.766633Z',1,NULL,NULL,'2020-01-01T11:46:46.761077Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('9aa76112-b837-5a49-8c6a-a96598bf0329','sale:pay:compensation','moontide:call','9aa76112-b837-5a49-8c6a-a96598bf0329',72,'ship-declined.refund-down','2020-01-01T11:46:46.753221Z','delayed','2020-01-01T12:46:46.766454Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:46.760532Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('7a308dc1-b1a8-5391-8e94-591eedcc89a0','sale:pay:compensation','moontide:call','7a308dc1-b1a8-5391-8e94-591eedcc89a0',40,'pay-down.stopped','2020-01-01T11:46:47.910958Z','done','2020-01-01T11:46:47.958627Z',1,NULL,NULL,'2020-01-01T11:46:47.914516Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('84427992-d0a4-5751-af0c-7129aab2a984','sale:pay','moontide:call','84427992-d0a4-5751-af0c-7129aab2a984',38,'pay-down.fresh','2020-01-01T11:46:47.952583Z','delayed','2020-01-01T12:46:47.963179Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:47.953667Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2f874-c445-7c35-a97b-908335eb5998','welcome','welcome.Due','01a2f874-c445-7c35-a72d-d397f6f02e43',142,'C-1','2020-01-01T13:46:50.822075Z','scheduled','2020-01-01T13:46:50.822075Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2f874-c445-7c35-aa49-5f26c15dbe72','welcome','welcome.Due','01a2f874-c445-7c35-a893-d9c0590874c6',144,'C-2','2020-01-01T13:46:50.822075Z','scheduled','2020-01-01T13:46:50.822075Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-2bdd-7c27-a9cb-c81c454ef095','tasks','task.Due','016f60ee-2bdc-7c33-8af6-2fa5e02acf4b',13,NULL,'2020-01-01T11:46:59.165094Z','done','2020-01-01T11:47:04.602564Z',1,NULL,NULL,'2020-01-01T11:47:04.602486Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-2c99-7c37-82cb-c81c4521b2b9','tasks','task.Due','016f60ee-2c99-7c37-8141-b406a9db1de6',12,NULL,'2020-01-01T11:46:59.353389Z','failed','2020-01-01T11:47:04.650109Z',1,NULL,'error: handlers/tasks.lua:8: unlucky 7c8fae83-56eb-5fa4-9eb0-422f0fb22058','2020-01-01T11:47:04.649827Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-2d59-7c24-b6cb-c81c45837748','tasks','task.Due','016f60ee-2d59-7c24-b51b-1a050b2f3e64',14,NULL,'2020-01-01T11:46:59.545250Z','failed','2020-01-01T11:47:04.672810Z',1,NULL,'error: handlers/tasks.lua:9: never','2020-01-01T11:47:04.672469Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-2ed5-7c1f-9ecb-c81c459c6697','tasks','task.Due','016f60ee-2ed4-7c1c-876f-e98ba3c310f8',13,NULL,'2020-01-01T11:46:59.925192Z','failed','2020-01-01T11:47:04.674244Z',1,NULL,'error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7','2020-01-01T11:47:04.674014Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-303e-7c2e-8ecb-c81c45fdc1ea','tasks','task.Due','016f60ee-303e-7c2e-8d7b-e4de2d2d66f7',13,NULL,'2020-01-01T11:47:00.286947Z','failed','2020-01-01T11:47:04.692906Z',1,NULL,'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1','2020-01-01T11:47:04.675019Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-319b-7c16-b4cb-c81c45cc6c5d','tasks','task.Due','016f60ee-319b-7c16-b371-0f5ce15df5fb',14,NULL,'2020-01-01T11:47:00.635507Z','delayed','2020-01-01T12:47:04.692906Z',0,NULL,'snooze: handlers/tasks.lua:11: snoozed for 3600s','2020-01-01T11:47:04.692504Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-326a-7c34-bde4-7160be77f34f','watched','task.Watched','016f60ee-3269-7c22-b11a-92d9071353fd',12,NULL,'2020-01-01T11:47:00.842265Z','failed','2020-01-01T11:47:04.661629Z',1,NULL,'error: handlers/tasks.lua:8: unlucky 8cce471d-7c60-52b1-9e39-2dd42a1a1459','2020-01-01T11:47:04.615099Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-3343-7c09-b7e4-7160be367572','watched','task.Watched','016f60ee-3343-7c09-b64a-79c8307db08a',14,NULL,'2020-01-01T11:47:01.059440Z','failed','2020-01-01T11:47:04.674652Z',1,NULL,'error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology','2020-01-01T11:47:04.673048Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-349c-7c24-88d0-f50faf6aae25','ordered','task.Ordered','016f60ee-349c-7c24-8777-92764f375297',12,'O-1','2020-01-01T11:47:01.404828Z','failed','2020-01-01T11:47:04.608714Z',1,NULL,'error: handlers/tasks.lua:8: unlucky 0e41b344-e54b-5e94-bfe4-c04294f90945','2020-01-01T11:47:04.607982Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-3633-7c07-b0d0-f50faff59fb5','ordered','task.Ordered','016f60ee-3633-7c07-af7c-fd914dfdac92',13,'O-1','2020-01-01T11:47:01.811293Z','held','2020-01-01T11:47:01.811293Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-376d-7c00-aacb-c81c4549a37d','tasks','task.Due','016f60ee-376d-7c00-a99c-d0350ce15b4a',12,NULL,'2020-01-01T13:47:02.125837Z','scheduled','2020-01-01T13:47:02.125837Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-39c7-7c1b-8ecb-c81c45514527','tasks','task.Due','016f60ee-39c6-7c31-9ed5-59974ffb9de0',14,NULL,'2020-01-01T13:47:02.727074Z','scheduled','2020-01-01T13:47:02.727074Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-3a8f-7c3f-a47a-9edba9760da1','resting','task.Paused','016f60ee-3a8f-7c3f-a32e-aeb5d0aa4192',13,NULL,'2020-01-01T11:47:02.927815Z','pending','2020-01-01T11:47:02.927815Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-3b77-7c37-b87a-9edba940dd46','resting','task.Paused','016f60ee-3b76-7c06-9955-a5b38d700d43',13,NULL,'2020-01-01T11:47:03.159082Z','pending','2019-07-05T11:47:03.159082Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-3c7a-7c03-a6ae-df77b92d9ffd','retried','task.Retried','016f60ee-3c7a-7c03-a5ae-da5429a3eaef',13,NULL,'2020-01-01T11:47:03.418866Z','delayed','2020-01-01T12:47:04.661262Z',1,NULL,'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1','2020-01-01T11:47:04.608967Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-3d2e-7c3b-bfb2-4dd50cbbbf60','fees','fee.Due','00000000-0000-4000-8000-0000000000c1',7,NULL,'2020-01-01T11:47:03.598635Z','failed','2020-01-01T11:47:04.602103Z',1,NULL,'error: handlers/bills.lua:5: unpaid 559a7604-9dd8-5598-ae21-0d20045004bf','2020-01-01T11:47:04.601579Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60f3-ff6f-7c19-a7f8-9aafb59fc0d0','urgent','task.Urgent','016f60f3-ff6e-7c37-b6bc-84f854b31810',12,NULL,'2020-01-01T11:53:21.007075Z','running','2020-01-01T11:57:06.345543Z',0,'016f60f7-4899-7c27-8ba5-393ee0603425','expired: the job is older than max_age; last error: none',NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60f4-0353-7c38-9ee4-7160beabbe8f','watched','task.Watched','016f60f4-034b-7c32-9095-fe63f43d8707',12,NULL,'2020-01-01T11:53:22.003476Z','failed','2020-01-01T11:56:50.770460Z',1,NULL,'crash: the worker stopped responding during this attempt, and its lease expired','2020-01-01T11:53:22.005957Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60f7-0cc2-7c3f-a9ae-df77b94b9ce9','retried','task.Retried','016f60f7-0cc2-7c3f-a8e2-d58c03facb96',12,NULL,'2020-01-01T11:56:41.026730Z','running','2020-01-01T11:57:04.386172Z',1,'016f60f7-0cd6-7c1f-b883-f1982eeae34f',NULL,'2020-01-01T11:56:41.046500Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60f7-47dc-7c32-92cb-c81c45354027','tasks','task.Due','016f60f7-47dc-7c32-918b-3c001fc6bcf0',12,NULL,'2020-01-01T11:56:56.156723Z','done','2020-01-01T11:56:56.180479Z',1,NULL,NULL,'2020-01-01T11:56:56.176524Z',NULL);
CREATE TABLE MOONTIDE_JOB_LISTENERS (
    listener  TEXT NOT NULL PRIMARY KEY,
    rate_at   TEXT,
    paused_at TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('fees',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('orphans',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('welcome',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('tasks',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('resting',NULL,'2020-01-01T11:46:58.842047Z');
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('ordered',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('retried',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('watched',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('urgent',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('sale:pay',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('sale:pay:compensation',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('sale:ship',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('sale:mail',NULL,NULL);
CREATE TABLE MOONTIDE_TYPED_TYPES (
    event_type TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('fee.Due','MeJ5zJlkYFm0xMXyb2aYzHm8');
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('task.Due','kxt2dJFJGqyIqKxqJsQWPKhp');
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('task.Ordered','qpYfiy9bhU4W_M-7-BTkj54T');
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('task.Orphaned','ujsl3Qiqyo8LcQUb2YIJms56');
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('task.Paused','v8SQRufr3uBdALgRsBksBHOD');
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('task.Retried','EYz-tySU7PJaKBkW_Clu3B3E');
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('task.Urgent','HjpzTnNUFMZLCNsB5oRh03ML');
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('task.Watched','q8s592sFHzntzgcMtZLebYAY');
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
INSERT INTO MOONTIDE_INBOX_SOURCES VALUES('letters',NULL,0,'2020-01-01T11:45:01.757904Z');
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
INSERT INTO MOONTIDE_INBOX_MARKS VALUES('letters',0,replace('redis:letters\nredis\nmoontide-letters','\n',char(10)),0,2,2736837673052308396,'1799464720802-0');
CREATE TABLE MOONTIDE_JOB_DETAILS (
    job_id      TEXT NOT NULL PRIMARY KEY,
    priority    INTEGER,
    unique_text TEXT,
    gave_up     TEXT,
    hook_tries  INTEGER,
    errors      TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('ffffee57-15fc-5b62-8ba6-5dd08a9ce413',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:11.918338Z","error":"error: handlers/sagas.lua:14: 503"}\n{"attempt":2,"at":"2020-01-01T11:45:01.620627Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('5c90ccbe-7d54-5811-ac00-aedab07a5a73',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:11.957784Z","error":"error: handlers/sagas.lua:14: 503"}\n{"attempt":2,"at":"2020-01-01T11:45:01.621261Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('11a61885-26a0-5b45-b7bf-d697346db31b',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:11.970951Z","error":"error: handlers/sagas.lua:14: 503"}\n{"attempt":2,"at":"2020-01-01T11:45:01.620972Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('de1f53d8-6926-5c36-929e-bad26ea19676',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:11.971278Z","error":"error: handlers/sagas.lua:14: 503"}\n{"attempt":2,"at":"2020-01-01T11:45:01.621545Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f6055-80ce-7c0d-81ae-df77b9faeefa',3,'retried',NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:15.056099Z","error":"error: handlers/tasks.lua:8: unlucky 97ce7527-34c1-57b2-9eec-a3c22c9a7e6b"}\n{"attempt":2,"at":"2020-01-01T11:45:01.545341Z","error":"error: handlers/tasks.lua:8: unlucky 97ce7527-34c1-57b2-9eec-a3c22c9a7e6b"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('6f1b2922-97d7-50a6-9a66-780fe855c681',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:46.707179Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('a78216a8-97c7-5b3f-86e1-2c8bfb15aeb0',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:46.707179Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('d0242ed3-e9a3-5e2e-938f-4a565b4ad89e',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:46.707179Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('3a5660ce-ea6f-5a7e-8026-ae55fe5afcb8',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:46.750870Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('9aa76112-b837-5a49-8c6a-a96598bf0329',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:46.766511Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('84427992-d0a4-5751-af0c-7129aab2a984',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:47.963345Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-376d-7c00-aacb-c81c4549a37d',0,'kept',NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-39c7-7c1b-8ecb-c81c45514527',-5,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-3b77-7c37-b87a-9edba940dd46',-1,'first',NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-3d2e-7c3b-bfb2-4dd50cbbbf60',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:47:04.602174Z","error":"error: handlers/bills.lua:5: unpaid 559a7604-9dd8-5598-ae21-0d20045004bf"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-349c-7c24-88d0-f50faf6aae25',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:47:04.608766Z","error":"error: handlers/tasks.lua:8: unlucky 0e41b344-e54b-5e94-bfe4-c04294f90945"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-326a-7c34-bde4-7160be77f34f',NULL,NULL,NULL,1,replace('{"attempt":1,"at":"2020-01-01T11:47:04.615602Z","error":"error: handlers/tasks.lua:8: unlucky 8cce471d-7c60-52b1-9e39-2dd42a1a1459"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f6055-82a2-7c3a-8cf8-9aafb554c070',NULL,NULL,NULL,1,replace('{"attempt":0,"at":"2020-01-01T11:47:04.623386Z","error":"expired: the job is older than max_age; last error: none"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-2c99-7c37-82cb-c81c4521b2b9',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:47:04.650159Z","error":"error: handlers/tasks.lua:8: unlucky 7c8fae83-56eb-5fa4-9eb0-422f0fb22058"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-3c7a-7c03-a6ae-df77b92d9ffd',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:47:04.661318Z","error":"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-2d59-7c24-b6cb-c81c45837748',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:47:04.672864Z","error":"error: handlers/tasks.lua:9: never"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-3343-7c09-b7e4-7160be367572',NULL,NULL,NULL,1,replace('{"attempt":1,"at":"2020-01-01T11:47:04.673399Z","error":"error: handlers/tasks.lua:9: never"}\n{"attempt":1,"at":"2020-01-01T11:47:04.674694Z","error":"error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-2ed5-7c1f-9ecb-c81c459c6697',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:47:04.674288Z","error":"error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-303e-7c2e-8ecb-c81c45fdc1ea',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:47:04.692972Z","error":"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60f4-0353-7c38-9ee4-7160beabbe8f',NULL,NULL,NULL,1,replace('{"attempt":1,"at":"2020-01-01T11:56:50.769875Z","error":"crash: the worker stopped responding during this attempt, and its lease expired"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60f3-ff6f-7c19-a7f8-9aafb59fc0d0',NULL,NULL,'expired: the job is older than max_age; last error: none',1,replace('{"attempt":0,"at":"2020-01-01T11:56:56.345265Z","error":"expired: the job is older than max_age; last error: none"}\n','\n',char(10)));
CREATE TABLE MOONTIDE_JOB_UNIQUES (
    unique_text TEXT NOT NULL PRIMARY KEY,
    used_at     TEXT,
    job_ids     TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_UNIQUES VALUES('retried','2020-01-01T09:00:13.902871Z','016f6055-80ce-7c0d-81ae-df77b9faeefa83fac3ea-35cc-5c10-b6e3-e225ab4957ba');
INSERT INTO MOONTIDE_JOB_UNIQUES VALUES('kept','2020-01-01T11:47:02.125839Z','016f60ee-376d-7c00-aacb-c81c4549a37d7f79912f-8f97-588b-a29b-12b5591089ef');
INSERT INTO MOONTIDE_JOB_UNIQUES VALUES('first','2020-01-01T11:47:03.159084Z','016f60ee-3b77-7c37-b87a-9edba940dd464116bb9a-5fe0-5a6e-bc3f-ec7fdbf20595');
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
INSERT INTO MOONTIDE_OUTBOX_DELAYS VALUES('01a2f874-f931-7c0e-8ed7-977e6f68b61d','post','c8d77b3e-0ebc-5de3-84e4-3eaf4517eb4e','post.Send',NULL,NULL,'016f60ee-3de7-7c34-8711-89d6658b8d37','016f60ee-3de7-7c34-8711-89d6658b8d37','2020-01-01T11:47:04.586318Z','{"after":"3h","n":"plain"}','2020-01-01T11:47:04.586882Z','2020-01-01T14:47:04.586882Z','P-3',NULL,NULL);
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
INSERT INTO MOONTIDE_SCHEDULES VALUES('hourly','va5WPlf3jpAXb8_Wu4DowQgN','',NULL,'every 1h','clock.Struck','2020-01-01T12:00:00.000000Z','2020-01-01T11:00:00.000000Z','2020-01-01T11:59:00.000000Z',NULL,NULL,0,NULL);
INSERT INTO MOONTIDE_SCHEDULES VALUES('nightly','47A1mV9lq0ggIN145Pjxrt-B','',NULL,'0 3 * * * Europe/Oslo','clock.Struck','2020-01-02T02:00:00.000000Z',NULL,'2020-01-01T11:59:00.000000Z','2020-01-01T09:00:08.436466Z',NULL,0,NULL);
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
INSERT INTO MOONTIDE_JOB_REQUESTS VALUES(1,'ae2096f8-b0f5-4854-a4ce-b21275676e35','task.Unknown','{"n":1}','{"priority":-1}','2020-01-01T11:59:00.000000Z','blocked',0,NULL,'the scripts do not declare this type with store = "typed"');
INSERT INTO MOONTIDE_JOB_REQUESTS VALUES(2,'80bff72b-868b-4e57-a97f-5379ed1bec58','task.Due','{"n":2}','{"priority":-1}','2020-01-01T11:59:00.000000Z','failed',0,NULL,'payload.n: expected text, got 2; see event type "task.Due" (handlers/tasks.lua:48)');
INSERT INTO MOONTIDE_JOB_REQUESTS VALUES(3,'cd2e64da-818f-40cf-ad86-050371adc46d','fee.Due','{"n":3}','{"priority":-1}','2020-01-01T11:59:00.000000Z','pending',0,NULL,NULL);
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
INSERT INTO MOONTIDE_SAGA_ASSOCIATIONS VALUES('shipping','parcel','P-1','B-1','01a2f875-04c2-7c3d-af17-7f7f53e975e8',0,'event-store',0);
CREATE TABLE MOONTIDE_EVENT_TAGS (
    tag             TEXT NOT NULL,
    global_position INTEGER NOT NULL,
    PRIMARY KEY (tag, global_position)
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('fa5502a5a99265a6fb1c33bbaf061948',89);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('7e2910bc26f8d02d641f21f860d4adaa',90);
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
INSERT INTO MOONTIDE_TAG_RULES VALUES('','',0,'95ce6418b50df9b842dd47e15c147e11','',0,0);
INSERT INTO MOONTIDE_TAG_RULES VALUES('customer.Joined','customer',0,'{"0":["customer"]}','?7b3f1af03c0630341af304f22ddffda',164,0);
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
INSERT INTO MOONTIDE_ERASURES VALUES('31bffc51-b75a-55d2-a859-faae67bf37be','customer','C-2','partial','2020-01-01T11:46:51.022969Z','2020-01-01T11:46:51.022969Z',replace('value 11 73f ae0bfe8cb74bb109 2\nvalue 5 a0d df2e4be31fda6c7a 1\nvalue 7 2fb 9b55499b9808f1af 1\nvalue 3 7e2 a37537d2d0d01103 1\nevents 01a2f874-c445-7c35-a893-d9c0590874c6\n','\n',char(10)));
CREATE TABLE MOONTIDE_ERASED_EVENTS (
    event_id   TEXT NOT NULL PRIMARY KEY,
    erasure_id TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_ERASED_EVENTS VALUES('016f60ee-094d-7c27-a39a-66c6ca0544b8','31bffc51-b75a-55d2-a859-faae67bf37be');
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
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-3,'65b6e2dd-d1ee-5d25-aa35-17c21b949d31','',0,0,-1269551680429701713,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:51','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-2,'01a2f874-8957-7c18-88c7-f62aaf673eab','',0,0,-8141773971111521599,'handlers/sagas.lua:49');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f6055-80ce-7c0d-81ae-df77b9faeefa','',0,0,9152332584506790361,replace('handlers/tasks.lua:8\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-2c99-7c37-82cb-c81c4521b2b9','',0,0,9152332584506790361,replace('handlers/tasks.lua:8\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-2d59-7c24-b6cb-c81c45837748','',0,0,9152331484995162150,replace('handlers/tasks.lua:9\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-2ed5-7c1f-9ecb-c81c459c6697','',0,0,-7651920776258275254,replace('handlers/tasks.lua:10\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-303e-7c2e-8ecb-c81c45fdc1ea','',0,0,-7651929572351300942,'handlers/tasks.lua:18');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-326a-7c34-bde4-7160be77f34f','',0,0,9152332584506790361,replace('handlers/tasks.lua:8\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-3343-7c09-b7e4-7160be367572','',0,0,9152331484995162150,replace('handlers/tasks.lua:9\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-349c-7c24-88d0-f50faf6aae25','',0,0,9152332584506790361,replace('handlers/tasks.lua:8\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-3c7a-7c03-a6ae-df77b92d9ffd','',0,0,-7651929572351300942,'handlers/tasks.lua:18');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-3d2e-7c3b-bfb2-4dd50cbbbf60','',0,0,-4619838219381920570,'handlers/bills.lua:5');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'11a61885-26a0-5b45-b7bf-d697346db31b','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'3a5660ce-ea6f-5a7e-8026-ae55fe5afcb8','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'5c90ccbe-7d54-5811-ac00-aedab07a5a73','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'6f1b2922-97d7-50a6-9a66-780fe855c681','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'84427992-d0a4-5751-af0c-7129aab2a984','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'9aa76112-b837-5a49-8c6a-a96598bf0329','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'a78216a8-97c7-5b3f-86e1-2c8bfb15aeb0','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'d0242ed3-e9a3-5e2e-938f-4a565b4ad89e','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'de1f53d8-6926-5c36-929e-bad26ea19676','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'ffffee57-15fc-5b62-8ba6-5dd08a9ce413','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(21,'01a2f874-5bc8-7c04-b97b-b4f5795b5266','event-store',0,763646887640320190,-8141781667692919076,'handlers/sagas.lua:46');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(34,'01a2f874-5bc8-7c04-9d40-a3205252369c','event-capture',1,-5846754656926669981,-4619838219381920570,'handlers/bills.lua:5');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(35,'01a2f874-5bc8-7c04-9d40-a3205252369c','event-capture',1,-7698656891809941113,-4619838219381920570,'handlers/bills.lua:5');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(122,'01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store',1,-6956844413262410447,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(124,'01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store',1,1260639052295524485,1200920825872714725,replace('handlers/faults.lua:10\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(125,'01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store',1,-3609413354578155725,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:11\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(126,'01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store',1,-9050969604196334177,-6560171485704905531,replace('handlers/faults.lua:12\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(129,'01a2f874-5bc8-7c04-b109-ef9ff9ea9341','event-store',1,4945551810424718543,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:27\nhandlers/faults.lua:30','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(131,'01a2f874-5bc8-7c04-b289-da042c62e3a6','event-store',1,-6956844413262410447,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(132,'01a2f874-5bc8-7c04-b39a-f423ed9ac12d','event-store',1,-6956844413262410447,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(133,'01a2f874-5bc8-7c04-b523-f31d9552a0da','event-store',0,931798831395837748,1196137950290943000,'handlers/faults.lua:40');
CREATE TABLE MOONTIDE_CALL_KEYS (
    delivery_id TEXT NOT NULL PRIMARY KEY,
    calls       TEXT NOT NULL,
    saved_at    TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_CALL_KEYS VALUES('6d78a32a-dfed-53b3-9751-5abfefa46506',replace('1 N-ik8Lhpi_E8bG4B8-punHM0 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:11.893469Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('8a8a65d8-1ecb-5cb5-822e-63f7f96cef6d',replace('1 okfefC5LT31i4Wv3wkRqOGvG vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:11.893469Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('9c8ae3dc-23cc-5f9d-a48b-d3a58a95f499',replace('1 eXcaJwwDKW0yYZzAHXqDc54d vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:11.893469Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('ffffee57-15fc-5b62-8ba6-5dd08a9ce413',replace('1 mqWCTpe2xazPj-ICzm_Fjaat vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:11.893469Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('200e07ac-050e-517e-8017-c1b1c2e85e1e',replace('1 gvpcdxz2vGZcw4-reRfN1aC7 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:11.924973Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('37c1269f-c2ff-5e1a-a487-5f42589fff89',replace('1 3HFzRDqOTTZCKjN3Rc6rkSvH r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:11.924973Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('5c90ccbe-7d54-5811-ac00-aedab07a5a73',replace('1 CcRIK3GbRk_ejlUOQzhJm3v_ r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:11.924973Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('11a61885-26a0-5b45-b7bf-d697346db31b',replace('1 OQxP20B52XIGUmIQ8wvNZK-G OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:11.954076Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('de1f53d8-6926-5c36-929e-bad26ea19676',replace('1 8p73M4psHihN4NA2UGu78KxV 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:11.959526Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('4907454e-cdc8-5884-a689-40b89de2d450',replace('1 PBGtHa5EbvrnBoSxYo8Jiyby vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.667138Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('6f1b2922-97d7-50a6-9a66-780fe855c681',replace('1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.667138Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('a78216a8-97c7-5b3f-86e1-2c8bfb15aeb0',replace('1 fXMGNv6bSw0-HWOAH3HonzDT vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.667138Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('aaf323b2-79af-5266-aa5f-7c79011a0a04',replace('1 wnlSfvwcBQsybKqGVsFYp60l vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.667138Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('d0242ed3-e9a3-5e2e-938f-4a565b4ad89e',replace('1 Kqjp1R-NU0hL8BKVuoArpsbS vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.667138Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('d81748e7-ecb6-5aaf-b5d9-b0308b2e2255',replace('1 Q8RFkYjf_wV_0EldGQ0bUIlJ vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.667138Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('e1167f84-4239-50ee-a228-43c8e3251332',replace('1 Ep1nATR24tocvwG0pHl7vvQ6 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.667138Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('ef4937dd-670b-5af1-9e5a-ecf306b09f07',replace('1 5VbZJMjaD4v9tP17q5LQhBB2 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.667138Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('034677e0-cac6-51dd-b5d5-67f744fce332',replace('1 AVydeznYfd9O7iuy9dwrR0mo r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.719438Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('3a5660ce-ea6f-5a7e-8026-ae55fe5afcb8',replace('1 V6zKs8aUHtjSlAzIySUYZyFc r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.719438Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('e1b675dd-b8b7-5a08-932a-7ace29c55ad3',replace('1 vsKDahQcgRFM8-_AabET2N-6 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.719438Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('9aa76112-b837-5a49-8c6a-a96598bf0329',replace('1 2DozE5K5x1G2dia97ipDTj5f OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.760948Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('9f6a6f4b-32da-5e37-9e0a-603eaead77f0',replace('1 19D7j5RDyVEefk7P3PaR6iQx 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:46.761383Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('7a308dc1-b1a8-5391-8e94-591eedcc89a0',replace('1 YzH9DX2pWIE6BVyJ9R0tgnt7 OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:47.928160Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('84427992-d0a4-5751-af0c-7129aab2a984',replace('1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:47.954067Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('21c90ec0-0df0-5a3a-a74e-bd1112793204',replace('1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE\n2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR\n','\n',char(10)),'2020-01-01T11:47:04.650555Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('6d8b7dd3-8e7a-52bf-bdf3-61352baeaf7d',replace('1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE\n2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR\n','\n',char(10)),'2020-01-01T11:47:04.688646Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('9986a619-8793-819d-8229-f0222e4a923f',replace('1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj JDgQfTJu_FO-G-91wb0n8c7_\n2 M9R_xVNQbXZnUH-lm038yl4O GvHM4h09IZfqBBcdSELDTjjh b4MdpHKLzCwScg5ft20HSIg1\n','\n',char(10)),'2020-01-01T11:47:09.488608Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('07bccb66-cbe5-515c-a94d-6e6c5cc5d11b',replace('1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A\n','\n',char(10)),'2020-01-01T11:53:22.007765Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('8606330a-0904-5b0e-94b7-52db86861e1b',replace('1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A\n','\n',char(10)),'2020-01-01T11:56:41.057233Z');
CREATE TABLE MOONTIDE_STATE (
    kind      TEXT NOT NULL CHECK (length(kind) <= 40),
    name      TEXT NOT NULL CHECK (length(name) <= 255),
    state_key TEXT NOT NULL CHECK (length(state_key) <= 255),
    value     TEXT NOT NULL,
    PRIMARY KEY (kind, name, state_key)
) STRICT;
INSERT INTO MOONTIDE_STATE VALUES('installation','moontide:causes','00000000','0 ');
INSERT INTO MOONTIDE_STATE VALUES('closable','till','','');
INSERT INTO MOONTIDE_STATE VALUES('closable','kiosk','','');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','charges','listener','0 01a2f874-5bc8-7c04-9d40-a3205252369c');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-9d40-a3205252369c','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','bills','listener','0 01a2f874-5bc8-7c04-9e59-38ffb49d127b');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-9e59-38ffb49d127b','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','reminders','listener','0 01a2f874-5bc8-7c04-9f7f-404ada6dae15');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-9f7f-404ada6dae15','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','fine','saga','0 01a2f874-5bc8-7c04-a5b0-69a9de3f769f');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','toll','saga','0 01a2f874-5bc8-7c04-a691-7536b7f488e8');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','scribe','listener','0 01a2f874-5bc8-7c04-a7b4-d1bcd2f3224f');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-a7b4-d1bcd2f3224f','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','retired','listener','0 01a2f874-5bc8-7c04-a89a-42c1071f90f3');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-a89a-42c1071f90f3','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','mails','listener','0 01a2f874-5bc8-7c04-a994-d836c2a900c8');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-a994-d836c2a900c8','','true');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','audit','listener','0 01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','ledger','listener','0 01a2f874-5bc8-7c04-ab2d-df3291d8baf5');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-ab2d-df3291d8baf5','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','books','listener','0 01a2f874-5bc8-7c04-ac08-05601258ba8d');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-ac08-05601258ba8d','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','archive','listener','0 01a2f874-5bc8-7c04-adcc-e6a66c955d33');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-adcc-e6a66c955d33','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','office','listener','0 01a2f874-5bc8-7c04-ae1d-82b5a17af84b');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-ae1d-82b5a17af84b','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','visit','saga','0 01a2f874-5bc8-7c04-af55-dcfc6fbd9c71');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','tour','saga','0 01a2f874-5bc8-7c04-b0ad-91857935ff58');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','faults','listener','0 01a2f874-5bc8-7c04-b109-ef9ff9ea9341');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-b109-ef9ff9ea9341','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','patient','listener','0 01a2f874-5bc8-7c04-b289-da042c62e3a6');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-b289-da042c62e3a6','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','halting','listener','0 01a2f874-5bc8-7c04-b39a-f423ed9ac12d');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-b39a-f423ed9ac12d','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','callers','listener','0 01a2f874-5bc8-7c04-b523-f31d9552a0da');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-b523-f31d9552a0da','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','sales','listener','0 01a2f874-5bc8-7c04-b6ca-91182e781209');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-b6ca-91182e781209','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','sale','saga','0 01a2f874-5bc8-7c04-b70d-d06411be2009');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','shipping','saga','0 01a2f874-5bc8-7c04-b802-e903937c0ea5');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','alarm','saga','0 01a2f874-5bc8-7c04-b97b-b4f5795b5266');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','reception','listener','0 01a2f874-5bc8-7c04-ba04-33ba95edba81');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-ba04-33ba95edba81','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','counter','listener','0 01a2f874-5bc8-7c04-bb9e-21c8466adab9');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f874-5bc8-7c04-bb9e-21c8466adab9','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','trip','saga','0 01a2f874-5bc8-7c04-bce2-880ee432e74c');
INSERT INTO MOONTIDE_STATE VALUES('release','74sremNucRjUIkm-kcJPEQqK','','1 1');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','recoded','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','old-name','release','1');
INSERT INTO MOONTIDE_STATE VALUES('manifest','dropped','release','1');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','scribe','release','1');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retired','release','1');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','patient','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','halting','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','callers','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sales','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','counter','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','card','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','till','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','kiosk','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','seat','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fees','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','orphans','release','1+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','welcome','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tasks','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','resting','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ordered','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retried','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','watched','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','urgent','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale:pay','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale:pay:compensation','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale:ship','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale:mail','release','5+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','hourly','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','nightly','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','facts','["RkZ_hk53CgNsTK61-3J0qGDd","5","false","","acG_LuvvkRzt79R5j-mZUFbq","","bill.Sent"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','facts','["RkZ_hGlagEGFTK61-3J0qGDd","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Due"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','facts','["RkZ_hDBlma7fTK61-3J0qGDd","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Late"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','recoded','facts','["RkZ_hPPtaUBs2FnnZ3y5KXt4","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","9RZkN2zUNroHhuNG-d7CLS91","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','facts','["Oo8Jfn62v8902FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","50rYH2TdC_1OCLN59X2a_1jB","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','facts','["Oo8JfOKbtRLn2FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","n6qnRAfKywBFSz59IUxp1Fcu","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','old-name','facts','["RkZ_hZUIj8IIs4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","qGwOXmcV1tw6zoHONrQIbly2","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','dropped','facts','["RkZ_h4afWwVcs4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","r4eZ0PpwVZu8b9K59QTlkhEG","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','facts','["GqRZj_xDE_mS2FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Settled","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','facts','["GqRZj_xDE_mS2FnnZ3y5KXt4","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Settled","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','scribe','facts','["RkZ_hNLyMZ3Is4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retired','facts','["RkZ_hNLyMZ3Is4fGwkPP93hZ","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','facts','["YD3-xpzfYcYXGJK1prZ8KDcs","3","true","4bc402dca60318b609e1e5fab4c90843","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','facts','["RkZ_h9ZSAColGJK1prZ8KDcs","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','facts','["RkZ_h52Zqg-TGJK1prZ8KDcs","3","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','facts','["RkZ_h52Zqg-TGJK1prZ8KDcs","3","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','facts','["RkZ_h3Wj2CtLGJK1prZ8KDcs","3","false","","6ZA84hZH10_5xMJRL9h2kqK3","","Counted"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','facts','["RkZ_hUuBavkPGJK1prZ8KDcs","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','step-order','["greet","book"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','facts','["zl0IYXmbFwFaGJK1prZ8KDcs","3","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","book.Done","visit.Begun"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','step-order','["stay","fly","fly","stay"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','facts','["iOjvJ6oMEOECGJK1prZ8KDcs","3","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fly.Done","stay.Done","tour.Begun"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','facts','["RkZ_hUu2O6dDvS3tSK2Y2SKo","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fault.Raised","fault.Typed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','patient','facts','["RkZ_hMR7JqL8vS3tSK2Y2SKo","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fault.Passing"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','halting','facts','["RkZ_hI-bJCsdvS3tSK2Y2SKo","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fault.Fatal"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','facts','["gXGR-U-9q1KOvS3tSK2Y2SKo","5","true","e952e5445672945473ca77449bc6638e","RWHO1OgQXwxyLTuk_dxIsxpQ","2a4AYD_5HNF8FI9TRBE6cp1P","fault.Shaped"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','callers','facts','["RkZ_hgoDI372vS3tSK2Y2SKo","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fault.Called"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sales','facts','["RkZ_hNvTs-TjvS3tSK2Y2SKo","5","false","","tz9eVvoYt6WlaTP5EgtrWcdN","","Sold"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','step-order','["pay","ship","pay","mail","ship","mail"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','facts','["HFoznA1t2IfFONDQ9xNKIRyF","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","sale.Begun","sale.Stopped"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','facts','["6GJ41mUEwSFbONDQ9xNKIRyF","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","box.Ordered","box.Packed","parcel.Scanned"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','facts','["0rDKpK69tGd3ONDQ9xNKIRyF","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","alarm.Set","alarm.Touched"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','facts','["RkZ_hLK1BISYIcwvrNcDuc7q","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","customer.Joined"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','counter','facts','["RkZ_hkBwh87abEsRdK8rMtvu","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","post.Wanted","task.Withdrawn"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step-order','["seat","pay","seat","pack","seat","ship","seat","mail","pay","pack","pay","ship","pay","mail","pack","ship","pack","mail","ship","mail"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','facts','["fMFTiUeDFHwF0tzpzptaDHJa","5","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","mail.Done","mail.Refused","pack.Done","pack.Refused","pack.Undone","pay.Done","pay.Refused","pay.Undone","ship.Done","ship.Refused","trip.Booked","trip.Cancelled"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','version','RkZ_hk53CgNsTK61-3J0qGDd');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','script','handlers/bills.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','scope','["RkZ_hk53CgNsTK61-3J0qGDd","false","event-capture",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','version','RkZ_hGlagEGFTK61-3J0qGDd');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','script','handlers/bills.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','scope','["RkZ_hGlagEGFTK61-3J0qGDd","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','version','RkZ_hDBlma7fTK61-3J0qGDd');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','script','handlers/bills.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','scope','["RkZ_hDBlma7fTK61-3J0qGDd","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','recoded','version','RkZ_hPPtaUBs2FnnZ3y5KXt4');
INSERT INTO MOONTIDE_STATE VALUES('manifest','recoded','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','recoded','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','recoded','inputs','cdfbfa28f006cb2b99a0b6266e33a8e3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','recoded','types 6OEaLK6qZCn3gJenb8dUsf-6','["note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','recoded','sources','["event-store"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','version','Oo8Jfn62v8902FnnZ3y5KXt4');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','inputs','dec53e2dd5a30fb8a2a1031607b83cd9');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','types 6OEaLK6qZCn3gJenb8dUsf-6','["note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','sources','["event-store"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','version','Oo8JfOKbtRLn2FnnZ3y5KXt4');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','inputs','cdfbfa28f006cb2b99a0b6266e33a8e3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','types 6OEaLK6qZCn3gJenb8dUsf-6','["note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','sources','["event-store"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','old-name','version','RkZ_hZUIj8IIs4fGwkPP93hZ');
INSERT INTO MOONTIDE_STATE VALUES('manifest','old-name','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','old-name','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','old-name','inputs','dec53e2dd5a30fb8a2a1031607b83cd9');
INSERT INTO MOONTIDE_STATE VALUES('manifest','old-name','types 6OEaLK6qZCn3gJenb8dUsf-6','["note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','old-name','sources','["event-store"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','dropped','version','RkZ_h4afWwVcs4fGwkPP93hZ');
INSERT INTO MOONTIDE_STATE VALUES('manifest','dropped','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','dropped','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','dropped','inputs','dec53e2dd5a30fb8a2a1031607b83cd9');
INSERT INTO MOONTIDE_STATE VALUES('manifest','dropped','types 6OEaLK6qZCn3gJenb8dUsf-6','["note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','dropped','sources','["event-store"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','version','GqRZj_xDE_mS2FnnZ3y5KXt4');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','key-core','["GqRZj_xDE_mS2FnnZ3y5KXt4","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','script','handlers/changes.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','scope','["GqRZj_xDE_mS2FnnZ3y5KXt4","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','replies','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','version','GqRZj_xDE_mS2FnnZ3y5KXt4');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','key-core','["GqRZj_xDE_mS2FnnZ3y5KXt4","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','script','handlers/changes.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','scope','["GqRZj_xDE_mS2FnnZ3y5KXt4","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','replies','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','scribe','version','RkZ_hNLyMZ3Is4fGwkPP93hZ');
INSERT INTO MOONTIDE_STATE VALUES('manifest','scribe','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','scribe','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','scribe','script','handlers/changes.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','scribe','scope','["RkZ_hNLyMZ3Is4fGwkPP93hZ","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','scribe','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retired','version','RkZ_hNLyMZ3Is4fGwkPP93hZ');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retired','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retired','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retired','script','handlers/changes.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retired','scope','["RkZ_hNLyMZ3Is4fGwkPP93hZ","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retired','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','version','YD3-xpzfYcYXGJK1prZ8KDcs');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','key','4f850edc7bd3cb5a89d587c206397e85');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','key-core','["YD3-xpzfYcYXGJK1prZ8KDcs","4f850edc7bd3cb5a89d587c206397e85","4bc402dca60318b609e1e5fab4c90843"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','scope','["YD3-xpzfYcYXGJK1prZ8KDcs","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','version','RkZ_h9ZSAColGJK1prZ8KDcs');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','scope','["RkZ_h9ZSAColGJK1prZ8KDcs","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','version','RkZ_h52Zqg-TGJK1prZ8KDcs');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','scope','["RkZ_h52Zqg-TGJK1prZ8KDcs","false","event-store","","order"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','version','RkZ_h52Zqg-TGJK1prZ8KDcs');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','scope','["RkZ_h52Zqg-TGJK1prZ8KDcs","false","event-store","","order"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','version','RkZ_h3Wj2CtLGJK1prZ8KDcs');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','scope','["RkZ_h3Wj2CtLGJK1prZ8KDcs","false","event-store","","cart"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','version','RkZ_hUuBavkPGJK1prZ8KDcs');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','scope','["RkZ_hUuBavkPGJK1prZ8KDcs","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','version','zl0IYXmbFwFaGJK1prZ8KDcs');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','key-core','["zl0IYXmbFwFaGJK1prZ8KDcs","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','scope','["zl0IYXmbFwFaGJK1prZ8KDcs","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','step BiSx-ag1V1FbpPmfTtSTR8Lq','removable step["book.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','successes of step BiSx-ag1V1FbpPmfTtSTR8Lq','["book.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','replies','["book","book.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','version','iOjvJ6oMEOECGJK1prZ8KDcs');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','key-core','["iOjvJ6oMEOECGJK1prZ8KDcs","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','scope','["iOjvJ6oMEOECGJK1prZ8KDcs","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','step tGHHorfLNsFL056i7FHi42rr','removable step["fly.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','successes of step tGHHorfLNsFL056i7FHi42rr','["fly.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','step RsdeqQliazEYLb4aplvO--E_','removable step["stay.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','successes of step RsdeqQliazEYLb4aplvO--E_','["stay.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','replies','["fly","fly.Done","stay","stay.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','version','RkZ_hUu2O6dDvS3tSK2Y2SKo');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','table tallies','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','script','handlers/faults.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','scope','["RkZ_hUu2O6dDvS3tSK2Y2SKo","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','patient','version','RkZ_hMR7JqL8vS3tSK2Y2SKo');
INSERT INTO MOONTIDE_STATE VALUES('manifest','patient','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','patient','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','patient','script','handlers/faults.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','patient','scope','["RkZ_hMR7JqL8vS3tSK2Y2SKo","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','patient','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','halting','version','RkZ_hI-bJCsdvS3tSK2Y2SKo');
INSERT INTO MOONTIDE_STATE VALUES('manifest','halting','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','halting','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','halting','script','handlers/faults.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','halting','scope','["RkZ_hI-bJCsdvS3tSK2Y2SKo","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','halting','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','version','gXGR-U-9q1KOvS3tSK2Y2SKo');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','key','4c1ca99cd3ab39e839353d36e98a8f42');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','key-core','["gXGR-U-9q1KOvS3tSK2Y2SKo","4c1ca99cd3ab39e839353d36e98a8f42","e952e5445672945473ca77449bc6638e"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','inputs','f2972e93b614e10c95718e5fd6e6bbdc');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','types 8RTbOm6Qb61gJRokuSg9Q0QD','["fault.Shaped"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','sources','["event-store"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','callers','version','RkZ_hgoDI372vS3tSK2Y2SKo');
INSERT INTO MOONTIDE_STATE VALUES('manifest','callers','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','callers','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','callers','script','handlers/faults.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','callers','scope','["RkZ_hgoDI372vS3tSK2Y2SKo","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','callers','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sales','version','RkZ_hNvTs-TjvS3tSK2Y2SKo');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sales','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sales','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sales','script','handlers/faults.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sales','scope','["RkZ_hNvTs-TjvS3tSK2Y2SKo","false","table:shop",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sales','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','version','HFoznA1t2IfFONDQ9xNKIRyF');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','key-core','["HFoznA1t2IfFONDQ9xNKIRyF","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','script','handlers/sagas.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','scope','["HFoznA1t2IfFONDQ9xNKIRyF","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','step BrZE2Nk1iQmG6w_NXL7tV04C','required step[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','successes of step BrZE2Nk1iQmG6w_NXL7tV04C','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','step tfRAAgAsSZyK9Z63CFi7dxBx','required step[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','successes of step tfRAAgAsSZyK9Z63CFi7dxBx','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','step PhW90BWece2w_4xMBg6LOWVS','removable step[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','successes of step PhW90BWece2w_4xMBg6LOWVS','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','replies','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','version','6GJ41mUEwSFbONDQ9xNKIRyF');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','key-core','["6GJ41mUEwSFbONDQ9xNKIRyF","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','script','handlers/sagas.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','scope','["6GJ41mUEwSFbONDQ9xNKIRyF","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','replies','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','version','0rDKpK69tGd3ONDQ9xNKIRyF');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','key-core','["0rDKpK69tGd3ONDQ9xNKIRyF","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','script','handlers/sagas.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','scope','["0rDKpK69tGd3ONDQ9xNKIRyF","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','deadlines','["ring"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','replies','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','version','RkZ_hLK1BISYIcwvrNcDuc7q');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','script','handlers/stores.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','scope','["RkZ_hLK1BISYIcwvrNcDuc7q","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','counter','version','RkZ_hkBwh87abEsRdK8rMtvu');
INSERT INTO MOONTIDE_STATE VALUES('manifest','counter','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','counter','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','counter','script','handlers/tasks.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','counter','scope','["RkZ_hkBwh87abEsRdK8rMtvu","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','counter','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','version','fMFTiUeDFHwF0tzpzptaDHJa');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','key-core','["fMFTiUeDFHwF0tzpzptaDHJa","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','script','handlers/trips.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','scope','["fMFTiUeDFHwF0tzpzptaDHJa","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step qOcopJctc21ubhSiYT0D6G0I','required step[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','successes of step qOcopJctc21ubhSiYT0D6G0I','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step BrZE2Nk1iQmG6w_NXL7tV04C','required step["pay.Done","pay.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','successes of step BrZE2Nk1iQmG6w_NXL7tV04C','["pay.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step nC9GiZLZCBkJ24cVDALo_vId','required step["pack.Done","pack.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','successes of step nC9GiZLZCBkJ24cVDALo_vId','["pack.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step tfRAAgAsSZyK9Z63CFi7dxBx','required step["ship.Done","ship.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','successes of step tfRAAgAsSZyK9Z63CFi7dxBx','["ship.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step PhW90BWece2w_4xMBg6LOWVS','removable step["mail.Done","mail.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','successes of step PhW90BWece2w_4xMBg6LOWVS','["mail.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','replies','["pay","pay.Done","pay","pay.Refused","pay","pay.Undone","pack","pack.Done","pack","pack.Refused","pack","pack.Undone","ship","ship.Done","ship","ship.Refused","mail","mail.Done","mail","mail.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','letters','webhook','letters');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','file','bbec0b74');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','read revisions','["bill.Sent","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','read revisions','["bill.Due","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','read revisions','["bill.Late","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','recoded','read revisions','["note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','read revisions','["note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','read revisions','["note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','old-name','read revisions','["note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','dropped','read revisions','["note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','read revisions','["note.Settled","0","note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','state','["state","1"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','steps','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','confirmations','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fine','id members','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','read revisions','["note.Settled","0","note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','state','["state","1"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','steps','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','confirmations','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','toll','id members','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','scribe','read revisions','["note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','retired','read revisions','["note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','read revisions','["order.Placed","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','read revisions','["order.Placed","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','read revisions','["Counted","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','read revisions','["Counted","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','read revisions','["Counted","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','read revisions','["order.Closed","0","order.Placed","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','read revisions','["book.Done","0","visit.Begun","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','state','["state","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','steps','["book","book.Do"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','confirmations','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','id members','["book.Do","visit"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','command kinds','["book","to"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','compensation kinds','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','read revisions','["fly.Done","0","stay.Done","0","tour.Begun","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','state','["state","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','steps','["fly","fly.Do","stay","stay.Do"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','confirmations','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','id members','["fly.Do","tour","stay.Do","tour"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','command kinds','["fly","to","stay","to"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','compensation kinds','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','faults','read revisions','["fault.Typed","1","fault.Raised","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','patient','read revisions','["fault.Passing","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','halting','read revisions','["fault.Fatal","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shapes','read revisions','["fault.Shaped","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','callers','read revisions','["fault.Called","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sales','read revisions','["Sold","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','read revisions','["sale.Begun","0","sale.Stopped","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','state','["state","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','steps','["pay","sale:pay","ship","sale:ship","mail","sale:mail"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','confirmations','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','id members','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','command kinds','["pay","call","ship","call","mail","call"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','sale','compensation kinds','["pay","call"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','read revisions','["box.Ordered","0","box.Packed","0","parcel.Scanned","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','state','["state","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','steps','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','confirmations','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','shipping','id members','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','read revisions','["alarm.Set","0","alarm.Touched","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','state','["state","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','steps','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','confirmations','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','alarm','id members','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reception','read revisions','["customer.Joined","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','counter','read revisions','["post.Wanted","0","task.Withdrawn","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','read revisions','["mail.Done","0","mail.Refused","0","pack.Done","0","pack.Refused","0","pack.Undone","0","pay.Done","0","pay.Refused","0","pay.Undone","0","ship.Done","0","ship.Refused","0","trip.Booked","0","trip.Cancelled","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','state','["state","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','steps','["seat","hold","pay","pay.Do","pack","pack.Do","ship","ship.Do","mail","mail.Do"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','confirmations','["pay.Undone","pay","pack.Undone","pack"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','id members','["hold","trip","release","trip","pay.Undo","trip","pack.Undo","trip","ship.Do","trip","mail.Do","trip"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','command kinds','["seat","aggregate","pay","to","pack","to","ship","to","mail","to"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','compensation kinds','["seat","aggregate","pay","to","pack","to"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','card','applied revisions','["card.Used","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','till','applied revisions','["stream.Closed","0","till.Sold","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','kiosk','applied revisions','["stream.Closed","0","till.Sold","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','seat','applied revisions','["seat.Held","0","seat.Released","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','subject.Forgotten','personal','["customer","customer.Joined","email"]');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','card','card.Used','');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','till','stream.Closed','');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','till','till.Sold','');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','kiosk','stream.Closed','');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','kiosk','till.Sold','');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','seat','seat.Held','');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','seat','seat.Released','');
INSERT INTO MOONTIDE_STATE VALUES('job-route','','','marks');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','fees','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','orphans','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','welcome','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','tasks','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','resting','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','ordered','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','retried','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','watched','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','urgent','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:pay','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:pay:compensation','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:ship','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:mail','74sremNucRjUIkm-kcJPEQqK','20827');
INSERT INTO MOONTIDE_STATE VALUES('manifest','copyist','facts','["RkZ_hNLyMZ3I2FnnZ3y5KXt4","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','copyist','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','copyist','read revisions','["note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','copyist','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','copyist','scope','["RkZ_hNLyMZ3I2FnnZ3y5KXt4","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','copyist','script','handlers/changes.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','copyist','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','copyist','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','copyist','version','RkZ_hNLyMZ3I2FnnZ3y5KXt4');
INSERT INTO MOONTIDE_STATE VALUES('release','jsdhyE1Xi0P39pUW2c_G4Idv','','2 2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','new-name','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','new-name','facts','["RkZ_hBXWHXfu2FnnZ3y5KXt4","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","8GJpkf5S7pCCzESm9zuuqmZj","note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt','key-core','["Oo8Jfn62v8902FnnZ3y5KXt4","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','rebuilt-recoded','key-core','["Oo8JfOKbtRLn2FnnZ3y5KXt4","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','new-name','version','RkZ_hBXWHXfu2FnnZ3y5KXt4');
INSERT INTO MOONTIDE_STATE VALUES('manifest','new-name','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','new-name','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','new-name','inputs','dec53e2dd5a30fb8a2a1031607b83cd9');
INSERT INTO MOONTIDE_STATE VALUES('manifest','new-name','types 6OEaLK6qZCn3gJenb8dUsf-6','["note.Written"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','new-name','sources','["event-store"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','new-name','read revisions','["note.Written","0"]');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','fees','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','welcome','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','tasks','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','resting','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','ordered','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','retried','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','watched','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','urgent','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:pay','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:pay:compensation','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:ship','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:mail','jsdhyE1Xi0P39pUW2c_G4Idv','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-gap','orphans','088a5eda953d8b21 0','{"since":1577869205347295,"until":0,"recorded":false,"type":"task.Orphaned"}');
INSERT INTO MOONTIDE_STATE VALUES('release','Cb5GYPrDtl7dYYdMJbMkSMt1','','3 3');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','fees','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','welcome','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','tasks','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','resting','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','ordered','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','retried','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','watched','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','urgent','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:pay','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:pay:compensation','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:ship','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:mail','Cb5GYPrDtl7dYYdMJbMkSMt1','20827');
INSERT INTO MOONTIDE_STATE VALUES('figures','notes','lock','');
INSERT INTO MOONTIDE_STATE VALUES('figures','notes','','[["bills","dispatch_rejected","seat.hold",1,1577879229461444],["trip","cancel_refused","trip.Cancelled",1,1577879202531975],["trip","reply_ignored","mail.Done",1,1577879202531975],["trip","start_ignored","trip.Booked",1,1577879202531975],["trip","step_timed_out","pack",1,1577879101782486],["trip","step_timed_out","pay",1,1577879101782486],["trip","step_timed_out","ship",1,1577879101782486]]');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','files','listener','0 016f60ee-0f50-7c15-8734-db8104b205cf');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','016f60ee-0f50-7c15-8734-db8104b205cf','','false');
INSERT INTO MOONTIDE_STATE VALUES('release','-QCfaC-dx46GOAGnHREpSmsk','','5 4');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','release','5');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','facts','["RkZ_hfoLHg6gmJ4GhGql9nB-","5","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','own-code','["RkZ_h818xwLh6N9U1LxuozZ-","RkZ_h818xwLhABEhUse6cLvw",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','version','RkZ_hfoLHg6gmJ4GhGql9nB-');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','scope','["RkZ_hfoLHg6gmJ4GhGql9nB-","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','step -KZiHfXfNL0cVVtg7HINFdx6','suspended step["greet.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','successes of step -KZiHfXfNL0cVVtg7HINFdx6','["greet.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','read revisions','["order.Closed","0"]');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','fees','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','welcome','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','tasks','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','resting','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','ordered','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','retried','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','watched','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','urgent','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:pay','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:pay:compensation','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:ship','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','sale:mail','-QCfaC-dx46GOAGnHREpSmsk','20827');
INSERT INTO MOONTIDE_STATE VALUES('lost-type','card','card.Frozen','106');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','suspended-deadlines','["remind"]');
INSERT INTO MOONTIDE_STATE VALUES('late-success','visit','step -KZiHfXfNL0cVVtg7HINFdx6 event-store','144 0');
INSERT INTO MOONTIDE_STATE VALUES('missed-events','01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca 0 event-store','01a2f874-d464-7c11-863c-d88d6b7745f2','96 101 0 2 96 96 0 2 101 101 14:order.Refunded');
INSERT INTO MOONTIDE_STATE VALUES('rollback','5','begun','');
INSERT INTO MOONTIDE_STATE VALUES('rollback','5','','3');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f874-5bc8-7c04-adcc-e6a66c955d33 0 event-store','*','109 9223372036854775807 0 2 109 109 0 0 1:* 7:Counted 12:order.Closed');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca 0 event-store','order.Refunded','101 9223372036854775807 0 2 101 101 0 0 14:order.Refunded');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f874-5bc8-7c04-ac08-05601258ba8d 0 event-store','01a2f874-dd7c-7c19-9826-dda380e1db8c','109 9223372036854775807 0 2 109 109 0 0 7:Counted= 7:invoice');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f874-5bc8-7c04-ab2d-df3291d8baf5 0 event-store','01a2f874-dd7c-7c19-997b-ed18c866569f','109 9223372036854775807 0 2 109 109 0 0 7:Counted^ 5:order');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f874-5bc8-7c04-a994-d836c2a900c8 0 event-store','order.Refunded','109 9223372036854775807 737710529943895637 2 109 109 0 0 14:order.Refunded');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f874-5bc8-7c04-af55-dcfc6fbd9c71 0 event-store','greet.Done','109 9223372036854775807 3908611040562091079 2 109 109 0 0 10:greet.Done');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f874-5bc8-7c04-adcc-e6a66c955d33','*','["","event-store","109 109 109","aggregate","cart","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f874-5bc8-7c04-aa8f-ad8a57bea3ca','order.Refunded','["","event-store","101 101 101","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','016f60ee-0f50-7c15-8734-db8104b205cf','order.Closed','["office","heir","office"]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f874-5bc8-7c04-a994-d836c2a900c8','order.Refunded','["","event-store","109 109 109","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f874-5bc8-7c04-af55-dcfc6fbd9c71','greet.Done','["","event-store","109 109 109","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f874-5bc8-7c04-adcc-e6a66c955d33','order.Closed','["office","event-store","109 109 109","aggregate","cart","heir","office"]');
INSERT INTO MOONTIDE_STATE VALUES('source','table:shop','lineage','7347990519673328019');
INSERT INTO MOONTIDE_STATE VALUES('host-release','01a2f875-1211-7c07-8088-e356ffc29acf','','0.7.0');
INSERT INTO MOONTIDE_STATE VALUES('job-route','fee.Due','fees',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Due','tasks',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Ordered','ordered',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Paused','resting',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Retried','retried',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Urgent','urgent',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Watched','watched',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','welcome.Due','welcome',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('host-release','01a2f875-1680-7c22-8270-7dd0474d2134','','0.7.0');
INSERT INTO MOONTIDE_STATE VALUES('figures','activity','lock','');
INSERT INTO MOONTIDE_STATE VALUES('figures','activity','','[["alarm","database","",12989,1577879810823902],["alarm","database","",336,1577879815851132],["alarm","host","",189,1577879810823902],["alarm","host","",86,1577879815851132],["alarm","lua","",5,1577879810823902],["alarm","lua","",10,1577879815851132],["alarm","trips","",34,1577879810823902],["alarm","trips","",10,1577879815851132],["faults","database","",9026,1577879810823902],["faults","database","",5861,1577879815851132],["faults","host","",244,1577879810823902],["faults","host","",783,1577879815851132],["faults","lua","",15,1577879810823902],["faults","lua","",91,1577879815851132],["faults","trips","",26,1577879810823902],["faults","trips","",50,1577879815851132],["halting","database","",528,1577879810823902],["halting","host","",145,1577879810823902],["halting","lua","",89,1577879810823902],["halting","trips","",22,1577879810823902],["reminders","database","",249,1577879815851132],["reminders","host","",45,1577879815851132],["reminders","key","1 104 164 event-store",20,1577879815851132],["reminders","lua","",45,1577879815851132],["reminders","messages","",20,1577879815851132],["reminders","trips","",4,1577879815851132],["retried","database","",716,1577879805797229],["retried","database","",130,1577879810823902],["retried","database","",9665,1577879815851132],["retried","host","",91,1577879805797229],["retried","host","",8,1577879810823902],["retried","host","",45,1577879815851132],["retried","lua","",10314,1577879805797229],["retried","services","",4722824,1577879805797229],["retried","services","",5020289,1577879810823902],["retried","services","",5014209,1577879815851132],["retried","trips","",15,1577879805797229],["retried","trips","",3,1577879810823902],["retried","trips","",6,1577879815851132],["tour","database","",1936,1577879810823902],["tour","database","",4132,1577879815851132],["tour","host","",523,1577879810823902],["tour","host","",726,1577879815851132],["tour","lua","",77,1577879810823902],["tour","lua","",192,1577879815851132],["tour","trips","",52,1577879810823902],["tour","trips","",70,1577879815851132],["trip","database","",7825,1577879810823902],["trip","host","",191,1577879810823902],["trip","lua","",233,1577879810823902],["trip","messages","",1,1577879810823902],["trip","trips","",38,1577879810823902],["visit","database","",18070,1577879810823902],["visit","database","",328,1577879815851132],["visit","host","",329,1577879810823902],["visit","host","",118,1577879815851132],["visit","lua","",23,1577879810823902],["visit","lua","",24,1577879815851132],["visit","trips","",34,1577879810823902],["visit","trips","",14,1577879815851132],["watched","database","",2695,1577879810823902],["watched","host","",250,1577879810823902],["watched","lua","",105,1577879810823902],["watched","trips","",30,1577879810823902]]');
CREATE TABLE MOONTIDE_COMMAND_DIGESTS (
    id         TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL,
    created_at TEXT NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_COMMAND_DIGESTS VALUES('00000000-0000-4000-8000-0000000000c1','ZCnbOgJWjJg0cMVM4BI62sCC','2020-01-01T11:46:41.037337Z');
CREATE TABLE MOONTIDE_CLOSED_STREAMS (
    global_position INTEGER NOT NULL PRIMARY KEY,
    aggregate_type  TEXT NOT NULL,
    aggregate_id    TEXT NOT NULL,
    closed_at       TEXT NOT NULL,
    archive_id      TEXT,
    CONSTRAINT uq_MOONTIDE_CLOSED_STREAMS_id UNIQUE (aggregate_type, aggregate_id)
) STRICT;
INSERT INTO MOONTIDE_CLOSED_STREAMS VALUES(88,'till','T-2','2020-01-01T11:46:50.167034Z',NULL);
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
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2f874-6be5-7c0f-87f4-8b1a5b06783c',1);
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2f874-6be5-7c0f-8806-4a4b5ca0dde2',1);
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2f874-71c4-7c1e-9170-cd59106b6c05',1);
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2f874-71c4-7c1e-923e-009af3d891cc',1);
CREATE TABLE MOONTIDE_SAGA_ROUNDS (
    message_id    TEXT NOT NULL PRIMARY KEY,
    instance_id   TEXT NOT NULL,
    step_name     TEXT NOT NULL CHECK (length(step_name) <= 255),
    version       INTEGER NOT NULL DEFAULT 0,
    state         TEXT NOT NULL DEFAULT 'closed' CHECK (length(state) <= 16),
    unanswered    INTEGER NOT NULL DEFAULT 0,
    snoozed       INTEGER NOT NULL DEFAULT 0,
    undoes        TEXT,
    message_json  TEXT,
    metadata_json TEXT,
    outcome       TEXT CHECK (length(outcome) <= 16),
    result_json   TEXT,
    problem       TEXT CHECK (length(problem) <= 32),
    raised_at     TEXT,
    resolved_at   TEXT,
    note          TEXT CHECK (length(note) <= 1000)
) STRICT;
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('8a8a65d8-1ecb-5cb5-822e-63f7f96cef6d','01a2f874-85ef-7c0e-a2c4-aa740a3ece78','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f6055-76d9-7c33-a021-f884a772ce10","causation_id":"016f6055-76d9-7c33-a021-f884a772ce10","saga_id":"mail-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('ffffee57-15fc-5b62-8ba6-5dd08a9ce413','01a2f874-85ef-7c0e-a466-f0998e1dbc42','pay',2,'waiting',2,0,NULL,'{"results":{},"sale":"pay-down.early"}','{"correlation_id":"016f6055-76d9-7c33-a19d-24c1382109c1","causation_id":"016f6055-76d9-7c33-a19d-24c1382109c1","saga_id":"pay-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('9c8ae3dc-23cc-5f9d-a48b-d3a58a95f499','01a2f874-85ef-7c0e-a67d-793cb2663fc3','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f6055-76d9-7c33-a2d0-4a52e79c8260","causation_id":"016f6055-76d9-7c33-a2d0-4a52e79c8260","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('6d78a32a-dfed-53b3-9751-5abfefa46506','01a2f874-85ef-7c0e-a871-858fe7acb576','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f6055-76d9-7c33-a371-f2bfff9412fc","causation_id":"016f6055-76d9-7c33-a371-f2bfff9412fc","saga_id":"ship-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('5c90ccbe-7d54-5811-ac00-aedab07a5a73','01a2f874-85ef-7c0e-a871-858fe7acb576','ship',2,'waiting',2,0,NULL,'{"results":{"pay":{"receipt":"pay"}},"sale":"ship-down.early"}','{"correlation_id":"016f6055-76d9-7c33-a371-f2bfff9412fc","causation_id":"01a2f874-85ef-7c0e-af51-5abfefa46506","saga_id":"ship-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('200e07ac-050e-517e-8017-c1b1c2e85e1e','01a2f874-85ef-7c0e-a2c4-aa740a3ece78','ship',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f6055-76d9-7c33-a021-f884a772ce10","causation_id":"01a2f874-85ef-7c0e-b02e-63f7f96cef6d","saga_id":"mail-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}','success','{"receipt":"ship"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('37c1269f-c2ff-5e1a-a487-5f42589fff89','01a2f874-85ef-7c0e-a67d-793cb2663fc3','ship',3,'closed',0,0,NULL,NULL,'{"correlation_id":"016f6055-76d9-7c33-a2d0-4a52e79c8260","causation_id":"01a2f874-85ef-7c0e-b18b-d3a58a95f499","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}','rejection','"declined"',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('11a61885-26a0-5b45-b7bf-d697346db31b','01a2f874-85ef-7c0e-a67d-793cb2663fc3','pay',2,'waiting',2,0,'9c8ae3dc-23cc-5f9d-a48b-d3a58a95f499','{"results":{"pay":{"receipt":"pay"}},"sale":"ship-declined.refund-down.early"}','{"correlation_id":"016f6055-76d9-7c33-a2d0-4a52e79c8260","causation_id":"01a2f874-85ef-7c0e-b987-5f42589fff89","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"pay","kind":"compensation","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('de1f53d8-6926-5c36-929e-bad26ea19676','01a2f874-85ef-7c0e-a2c4-aa740a3ece78','mail',2,'waiting',2,0,NULL,'{"results":{"pay":{"receipt":"pay"},"ship":{"receipt":"ship"}},"sale":"mail-down.early"}','{"correlation_id":"016f6055-76d9-7c33-a021-f884a772ce10","causation_id":"01a2f874-85ef-7c0e-bc17-c1b1c2e85e1e","saga_id":"mail-down.early","saga_type":"sale","step":"mail","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('51bafa9b-8527-5591-9851-bafa9beb527c','01a2f874-a021-7c1c-ac60-ef325343d10a','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('60faf935-c820-580a-a960-faf9355c1c84','01a2f874-a021-7c1c-b077-1f7e3534319e','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('ac1eff75-ce9c-50e2-bbac-1eff755116c8','01a2f874-a021-7c1c-a63c-893714d44779','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,'second_success','2020-01-01T11:46:46.006959Z',NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('aaf323b2-79af-5266-aa5f-7c79011a0a04','01a2f874-b3ee-7c3c-845e-806706a4bc2f','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-f92e-7c05-beb6-190555cf540e","causation_id":"016f60ed-f92e-7c05-beb6-190555cf540e","saga_id":"done","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('4907454e-cdc8-5884-a689-40b89de2d450','01a2f874-b3ee-7c3c-868d-b3f1a31f786a','pay',2,'waiting',1,1,NULL,'{"results":{},"sale":"pay-busy"}','{"correlation_id":"016f60ed-f92e-7c05-bf74-871184e57402","causation_id":"016f60ed-f92e-7c05-bf74-871184e57402","saga_id":"pay-busy","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('e1167f84-4239-50ee-a228-43c8e3251332','01a2f874-b3ee-7c3c-886e-f0250e6a2e59','pay',3,'closed',0,0,NULL,NULL,'{"correlation_id":"016f60ed-f92e-7c06-8027-5efa3953bb11","causation_id":"016f60ed-f92e-7c06-8027-5efa3953bb11","saga_id":"pay-declined","saga_type":"sale","step":"pay","kind":"command","round":1}','rejection','"declined"',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('a78216a8-97c7-5b3f-86e1-2c8bfb15aeb0','01a2f874-b3ee-7c3c-8a0b-9455184da0b1','pay',1,'waiting',1,0,NULL,'{"results":{},"sale":"pay-down"}','{"correlation_id":"016f60ed-f92e-7c06-8196-f1f6295a285b","causation_id":"016f60ed-f92e-7c06-8196-f1f6295a285b","saga_id":"pay-down","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('6f1b2922-97d7-50a6-9a66-780fe855c681','01a2f874-b3ee-7c3c-8c5c-57f02ee11aef','pay',2,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-f92e-7c06-82d6-c5646b5b8f8c","causation_id":"016f60ed-f92e-7c06-82d6-c5646b5b8f8c","saga_id":"pay-down.fresh","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('d0242ed3-e9a3-5e2e-938f-4a565b4ad89e','01a2f874-b3ee-7c3c-8eef-3d722d49cc10','pay',2,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-f92e-7c06-83be-d30a9f751639","causation_id":"016f60ed-f92e-7c06-83be-d30a9f751639","saga_id":"pay-down.stopped","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('d81748e7-ecb6-5aaf-b5d9-b0308b2e2255','01a2f874-b3ee-7c3c-9062-6f3a2d72e398','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-f92e-7c06-84bd-ea10d5a8c66c","causation_id":"016f60ed-f92e-7c06-84bd-ea10d5a8c66c","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('ef4937dd-670b-5af1-9e5a-ecf306b09f07','01a2f874-b3ee-7c3c-926a-1ff53504a72e','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-f92e-7c06-85a5-91336395bfbe","causation_id":"016f60ed-f92e-7c06-85a5-91336395bfbe","saga_id":"ship-down","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('034677e0-cac6-51dd-b5d5-67f744fce332','01a2f874-b3ee-7c3c-845e-806706a4bc2f','ship',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-f92e-7c05-beb6-190555cf540e","causation_id":"01a2f874-b3ee-7c3c-9f5f-7c79011a0a04","saga_id":"done","saga_type":"sale","step":"ship","kind":"command","round":1}','success','{"receipt":"ship"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('e1b675dd-b8b7-5a08-932a-7ace29c55ad3','01a2f874-b3ee-7c3c-9062-6f3a2d72e398','ship',3,'closed',0,0,NULL,NULL,'{"correlation_id":"016f60ed-f92e-7c06-84bd-ea10d5a8c66c","causation_id":"01a2f874-b3ee-7c3c-a0d9-b0308b2e2255","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"ship","kind":"command","round":1}','rejection','"declined"',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('3a5660ce-ea6f-5a7e-8026-ae55fe5afcb8','01a2f874-b3ee-7c3c-926a-1ff53504a72e','ship',1,'waiting',1,0,NULL,'{"results":{"pay":{"receipt":"pay"}},"sale":"ship-down"}','{"correlation_id":"016f60ed-f92e-7c06-85a5-91336395bfbe","causation_id":"01a2f874-b3ee-7c3c-a25a-ecf306b09f07","saga_id":"ship-down","saga_type":"sale","step":"ship","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('9f6a6f4b-32da-5e37-9e0a-603eaead77f0','01a2f874-b3ee-7c3c-845e-806706a4bc2f','mail',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-f92e-7c05-beb6-190555cf540e","causation_id":"01a2f874-b3ee-7c3c-abd5-67f744fce332","saga_id":"done","saga_type":"sale","step":"mail","kind":"command","round":1}','success','{"receipt":"mail"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('9aa76112-b837-5a49-8c6a-a96598bf0329','01a2f874-b3ee-7c3c-9062-6f3a2d72e398','pay',1,'waiting',1,0,'d81748e7-ecb6-5aaf-b5d9-b0308b2e2255','{"results":{"pay":{"receipt":"pay"}},"sale":"ship-declined.refund-down"}','{"correlation_id":"016f60ed-f92e-7c06-84bd-ea10d5a8c66c","causation_id":"01a2f874-b3ee-7c3c-ac2a-7ace29c55ad3","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"pay","kind":"compensation","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('7a308dc1-b1a8-5391-8e94-591eedcc89a0','01a2f874-b3ee-7c3c-8eef-3d722d49cc10','pay',3,'closed',1,0,'d0242ed3-e9a3-5e2e-938f-4a565b4ad89e',NULL,'{"correlation_id":"016f60ed-f92e-7c06-83be-d30a9f751639","causation_id":"016f60ed-fd2a-7c33-b6bb-b50e2d7ca9d3","saga_id":"pay-down.stopped","saga_type":"sale","step":"pay","kind":"compensation","round":1}','success','{"receipt":"refund"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('84427992-d0a4-5751-af0c-7129aab2a984','01a2f874-b3ee-7c3c-8c5c-57f02ee11aef','pay',1,'waiting',1,0,NULL,'{"results":{},"sale":"pay-down.fresh"}','{"correlation_id":"016f60ed-f92e-7c06-82d6-c5646b5b8f8c","causation_id":"016f60ed-f92e-7c06-82d6-c5646b5b8f8c","saga_id":"pay-down.fresh","saga_type":"sale","step":"pay","kind":"command","round":2}',NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO typed_fee_due VALUES('00000000-0000-4000-8000-0000000000c1','2020-01-01T11:47:03.598635Z',NULL,7,NULL,'2020-01-01T11:47:03.598348Z',0,1);
CREATE TABLE IF NOT EXISTS "typed_task_due" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "n" TEXT,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_task_due VALUES('016f60ee-2bdc-7c33-8af6-2fa5e02acf4b','2020-01-01T11:46:59.165094Z',NULL,13,NULL,'2020-01-01T11:46:59.164939Z',0,'plain');
INSERT INTO typed_task_due VALUES('016f60ee-2c99-7c37-8141-b406a9db1de6','2020-01-01T11:46:59.353389Z',NULL,12,NULL,'2020-01-01T11:46:59.353207Z',0,'fail');
INSERT INTO typed_task_due VALUES('016f60ee-2d59-7c24-b51b-1a050b2f3e64','2020-01-01T11:46:59.545250Z',NULL,14,NULL,'2020-01-01T11:46:59.545080Z',0,'refuse');
INSERT INTO typed_task_due VALUES('016f60ee-2ed4-7c1c-876f-e98ba3c310f8','2020-01-01T11:46:59.925192Z',NULL,13,NULL,'2020-01-01T11:46:59.924952Z',0,'mimic');
INSERT INTO typed_task_due VALUES('016f60ee-303e-7c2e-8d7b-e4de2d2d66f7','2020-01-01T11:47:00.286947Z',NULL,13,NULL,'2020-01-01T11:47:00.286768Z',0,'token');
INSERT INTO typed_task_due VALUES('016f60ee-319b-7c16-b371-0f5ce15df5fb','2020-01-01T11:47:00.635507Z',NULL,14,NULL,'2020-01-01T11:47:00.635311Z',0,'snooze');
INSERT INTO typed_task_due VALUES('016f60ee-376d-7c00-a99c-d0350ce15b4a','2020-01-01T11:47:02.125837Z',NULL,12,NULL,'2020-01-01T11:47:02.125633Z',0,'kept');
INSERT INTO typed_task_due VALUES('016f60ee-3891-7c35-a195-7fee315a9e21','2020-01-01T11:47:02.417230Z',NULL,17,NULL,'2020-01-01T11:47:02.417004Z',0,'withdrawn');
INSERT INTO typed_task_due VALUES('016f60ee-39c6-7c31-9ed5-59974ffb9de0','2020-01-01T11:47:02.727074Z',NULL,14,NULL,'2020-01-01T11:47:02.726931Z',0,'urgent');
INSERT INTO typed_task_due VALUES('016f60f7-47dc-7c32-918b-3c001fc6bcf0','2020-01-01T11:56:56.156723Z',NULL,12,NULL,'2020-01-01T11:56:56.156529Z',0,'lock');
CREATE TABLE IF NOT EXISTS "typed_task_ordered" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "n" TEXT,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_task_ordered VALUES('016f60ee-349c-7c24-8777-92764f375297','2020-01-01T11:47:01.404828Z','O-1',12,NULL,'2020-01-01T11:47:01.404631Z',0,'fail');
INSERT INTO typed_task_ordered VALUES('016f60ee-3633-7c07-af7c-fd914dfdac92','2020-01-01T11:47:01.811293Z','O-1',13,NULL,'2020-01-01T11:47:01.811073Z',0,'plain');
CREATE TABLE IF NOT EXISTS "typed_task_orphaned" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "n" TEXT,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_task_orphaned VALUES('016f6055-5707-7c3c-8342-1729c4c013cc','2020-01-01T09:00:03.207486Z',NULL,13,NULL,'2020-01-01T09:00:03.207269Z',0,'plain');
CREATE TABLE IF NOT EXISTS "typed_task_paused" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "n" TEXT,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_task_paused VALUES('016f60ee-3a8f-7c3f-a32e-aeb5d0aa4192','2020-01-01T11:47:02.927815Z',NULL,13,NULL,'2020-01-01T11:47:02.927686Z',0,'plain');
INSERT INTO typed_task_paused VALUES('016f60ee-3b76-7c06-9955-a5b38d700d43','2020-01-01T11:47:03.159082Z',NULL,13,NULL,'2020-01-01T11:47:03.158944Z',0,'first');
CREATE TABLE IF NOT EXISTS "typed_task_retried" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "n" TEXT,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_task_retried VALUES('016f6055-80ce-7c0d-800c-6671d0718c53','2020-01-01T09:00:13.902870Z',NULL,12,NULL,'2020-01-01T09:00:13.902728Z',0,'fail');
INSERT INTO typed_task_retried VALUES('016f60ee-3c7a-7c03-a5ae-da5429a3eaef','2020-01-01T11:47:03.418866Z',NULL,13,NULL,'2020-01-01T11:47:03.418733Z',0,'token');
INSERT INTO typed_task_retried VALUES('016f60f7-0cc2-7c3f-a8e2-d58c03facb96','2020-01-01T11:56:41.026730Z',NULL,12,NULL,'2020-01-01T11:56:41.026583Z',0,'hang');
CREATE TABLE IF NOT EXISTS "typed_task_urgent" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "n" TEXT,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_task_urgent VALUES('016f6055-82a2-7c3a-8bc4-24c0ab9bafc6','2020-01-01T09:00:14.370851Z',NULL,13,NULL,'2020-01-01T09:00:14.370710Z',0,'plain');
INSERT INTO typed_task_urgent VALUES('016f60f3-ff6e-7c37-b6bc-84f854b31810','2020-01-01T11:53:21.007075Z',NULL,12,NULL,'2020-01-01T11:53:21.006907Z',0,'spin');
CREATE TABLE IF NOT EXISTS "typed_task_watched" (
    "event_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("event_id") = 36),
    "event_stored" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("event_stored") = 27),
    "event_key" TEXT,
    "event_size" INTEGER NOT NULL,
    "event_metadata" TEXT,
    "occurred_at" TEXT NOT NULL CONSTRAINT is_timestamp CHECK (length("occurred_at") = 27),
    "occurred_at_nanos" INTEGER NOT NULL,
    "n" TEXT,
    PRIMARY KEY ("event_id")
) STRICT;
INSERT INTO typed_task_watched VALUES('016f60ee-3269-7c22-b11a-92d9071353fd','2020-01-01T11:47:00.842265Z',NULL,12,NULL,'2020-01-01T11:47:00.841040Z',0,'fail');
INSERT INTO typed_task_watched VALUES('016f60ee-3343-7c09-b64a-79c8307db08a','2020-01-01T11:47:01.059440Z',NULL,14,NULL,'2020-01-01T11:47:01.059300Z',0,'refuse');
INSERT INTO typed_task_watched VALUES('016f60f4-034b-7c32-9095-fe63f43d8707','2020-01-01T11:53:22.003476Z',NULL,12,NULL,'2020-01-01T11:53:21.995522Z',0,'hang');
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
INSERT INTO typed_welcome_due VALUES('01a2f874-c445-7c35-a72d-d397f6f02e43','2020-01-01T11:46:50.822075Z','C-1',142,'{"causation_id":"016f60ee-094d-7c27-a23c-748f7bedba3c","correlation_id":"016f60ee-094d-7c27-a23c-748f7bedba3c"}','2020-01-01T11:46:50.821995Z',0,'ada@example.com');
INSERT INTO typed_welcome_due VALUES('01a2f874-c445-7c35-a893-d9c0590874c6','2020-01-01T11:46:50.822076Z','C-2',144,'{"causation_id":"016f60ee-094d-7c27-a39a-66c6ca0544b8","correlation_id":"016f60ee-094d-7c27-a39a-66c6ca0544b8"}','2020-01-01T11:46:50.822037Z',0,'grace@example.com');
CREATE TABLE IF NOT EXISTS "recoded" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO recoded VALUES('N-1','01a2f874-60f7-7c18-8e0d-72497d1dfe8c','{"n":1}');
INSERT INTO recoded VALUES('N-2','01a2f874-6be5-7c0f-835b-abbe6b5c00fa','{"n":2}');
INSERT INTO recoded VALUES('N-3','01a2f874-71c4-7c1e-8df4-7a2f25fa3da6','{"n":2}');
CREATE TABLE IF NOT EXISTS "rebuilt" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO rebuilt VALUES('1','01a2f874-7c3f-7c0f-a20b-e264c32d48bd','{"n":1}');
INSERT INTO rebuilt VALUES('2','01a2f874-7c3f-7c0f-a3ad-082542c028c4','{"n":1}');
INSERT INTO rebuilt VALUES('3','01a2f874-7c3f-7c0f-a4dc-b5bacdda0f8d','{"n":1}');
CREATE TABLE IF NOT EXISTS "rebuilt_recoded" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO rebuilt_recoded VALUES('1','01a2f874-6be5-7c0f-853c-a1c9b3e6eb84','{"n":1}');
INSERT INTO rebuilt_recoded VALUES('2','01a2f874-6be5-7c0f-8bc8-8f2dc93ea213','{"n":1}');
INSERT INTO rebuilt_recoded VALUES('3','01a2f874-71c4-7c1e-8f03-4cd1c1c7484b','{"n":2}');
CREATE TABLE IF NOT EXISTS "new_name" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO new_name VALUES('N-1','01a2f874-60f7-7c18-910a-1aa4cb6baec2','{"n":1}');
INSERT INTO new_name VALUES('N-2','01a2f874-6be5-7c0f-86ec-350ab36002bb','{"n":1}');
INSERT INTO new_name VALUES('N-3','01a2f874-71c4-7c1e-90ff-0a0982fe1860','{"n":1}');
CREATE TABLE IF NOT EXISTS "dropped" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO dropped VALUES('N-1','01a2f874-60f7-7c18-9268-97cfdc885c0c','{"n":1}');
CREATE TABLE IF NOT EXISTS "shapes" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    "n" INTEGER,
    PRIMARY KEY ("read_model_id")
) STRICT;
CREATE TABLE tallies (name VARCHAR(20) PRIMARY KEY, n BIGINT);
INSERT INTO tallies VALUES('locked',1);
CREATE INDEX idx_EVENT_STORE_partition
    ON EVENT_STORE (partition_key, global_position);
CREATE INDEX idx_kiosk_events_partition
    ON kiosk_events (partition_key, global_position);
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
CREATE INDEX idx_toll_sagas_completed_at
    ON toll_sagas (completed_at)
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
CREATE INDEX idx_MOONTIDE_SAGA_ROUNDS_saga
    ON MOONTIDE_SAGA_ROUNDS (instance_id);
CREATE INDEX idx_MOONTIDE_SAGA_ROUNDS_open
    ON MOONTIDE_SAGA_ROUNDS (problem, instance_id)
 WHERE problem IS NOT NULL AND resolved_at IS NULL;
CREATE INDEX "idx_typed_fee_due_event_stored" ON "typed_fee_due" ("event_stored");
CREATE INDEX "idx_typed_task_due_event_stored" ON "typed_task_due" ("event_stored");
CREATE INDEX "idx_typed_task_ordered_event_stored" ON "typed_task_ordered" ("event_stored");
CREATE INDEX "idx_typed_task_orphaned_event_stored" ON "typed_task_orphaned" ("event_stored");
CREATE INDEX "idx_typed_task_paused_event_stored" ON "typed_task_paused" ("event_stored");
CREATE INDEX "idx_typed_task_retried_event_stored" ON "typed_task_retried" ("event_stored");
CREATE INDEX "idx_typed_task_urgent_event_stored" ON "typed_task_urgent" ("event_stored");
CREATE INDEX "idx_typed_task_watched_event_stored" ON "typed_task_watched" ("event_stored");
CREATE INDEX "idx_typed_welcome_due_event_stored" ON "typed_welcome_due" ("event_stored");
CREATE INDEX "idx_shapes_n" ON "shapes" ("n");
CREATE INDEX "idx_EVENT_CAPTURE_RECORDS_type" ON "EVENT_CAPTURE_RECORDS" ("event_type");
COMMIT;
