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
INSERT INTO MOONTIDE_SCHEMA VALUES(1,2,'2027-01-09T03:05:16.011812Z',NULL);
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
INSERT INTO EVENT_STORE VALUES('016f6055-5013-7c35-99c0-472c6f97817d','N-1','note',0,'note.Written',0,'{"euros":1,"note":"N-1"}',NULL,'2020-01-01T09:00:01.427619Z',1,1);
INSERT INTO EVENT_STORE VALUES('016f6055-5378-7c37-ba74-127bc5dae731','N-2','note',0,'note.Written',0,'{"euros":2,"note":"N-2"}',NULL,'2020-01-01T09:00:02.296382Z',0,2);
INSERT INTO EVENT_STORE VALUES('016f6055-5529-7c39-885e-47b3926c8463','N-3','note',0,'note.Written',0,'{"euros":3,"note":"N-3"}',NULL,'2020-01-01T09:00:02.729282Z',1,3);
INSERT INTO EVENT_STORE VALUES('016f6055-5784-7c07-8628-6de7da0fa91d','declined-late','trip',0,'trip.Booked',0,'{"trip":"declined-late","receipt":"R-1"}',NULL,'2020-01-01T09:00:03.332476Z',0,4);
INSERT INTO EVENT_STORE VALUES('016f6055-5784-7c07-872c-485baf01a001','overdue','trip',0,'trip.Booked',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T09:00:03.332476Z',1,5);
INSERT INTO EVENT_STORE VALUES('016f6055-5784-7c07-886a-3b9411ce7594','timed-out','trip',0,'trip.Booked',0,'{"trip":"timed-out","receipt":"R-1"}',NULL,'2020-01-01T09:00:03.332476Z',1,6);
INSERT INTO EVENT_STORE VALUES('01a2f868-5b6f-7c23-928a-36a3d6c385f0','declined-late','seat',0,'seat.Held',0,'{}','{"causation_id":"016f6055-5784-7c07-8628-6de7da0fa91d","correlation_id":"016f6055-5784-7c07-8628-6de7da0fa91d","kind":"command","round":1,"saga_id":"declined-late","saga_type":"trip","step":"seat"}','2020-01-01T09:00:03.485575Z',0,7);
INSERT INTO EVENT_STORE VALUES('01a2f868-5b6f-7c23-96ec-8be97687229a','overdue','seat',0,'seat.Held',0,'{}','{"causation_id":"016f6055-5784-7c07-872c-485baf01a001","correlation_id":"016f6055-5784-7c07-872c-485baf01a001","kind":"command","round":1,"saga_id":"overdue","saga_type":"trip","step":"seat"}','2020-01-01T09:00:03.485751Z',1,8);
INSERT INTO EVENT_STORE VALUES('01a2f868-5b6f-7c23-9a46-c14067722e6e','timed-out','seat',0,'seat.Held',0,'{}','{"causation_id":"016f6055-5784-7c07-886a-3b9411ce7594","correlation_id":"016f6055-5784-7c07-886a-3b9411ce7594","kind":"command","round":1,"saga_id":"timed-out","saga_type":"trip","step":"seat"}','2020-01-01T09:00:03.485820Z',1,9);
INSERT INTO EVENT_STORE VALUES('016f6055-5970-7c1c-b714-12870420f8d3','declined-late','trip',1,'pay.Done',0,'{"trip":"declined-late","receipt":"R-1"}',NULL,'2020-01-01T09:00:03.824174Z',0,10);
INSERT INTO EVENT_STORE VALUES('016f6055-5970-7c1c-b807-6574be43db65','overdue','trip',1,'pay.Done',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T09:00:03.824174Z',1,11);
INSERT INTO EVENT_STORE VALUES('016f6055-5970-7c1c-b9f3-4487c4260d48','overdue','trip',2,'pack.Done',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T09:00:03.824174Z',1,12);
INSERT INTO EVENT_STORE VALUES('016f6055-5b02-7c0c-aad7-79c9d9b2a4a3','mail-down.early','sale',0,'sale.Begun',0,'{"sale":"mail-down.early","receipt":"R-1"}',NULL,'2020-01-01T09:00:04.226881Z',0,13);
INSERT INTO EVENT_STORE VALUES('016f6055-5b02-7c0c-ab3e-1287bb152bdb','pay-down.early','sale',0,'sale.Begun',0,'{"sale":"pay-down.early","receipt":"R-1"}',NULL,'2020-01-01T09:00:04.226881Z',1,14);
INSERT INTO EVENT_STORE VALUES('016f6055-5b02-7c0c-acac-59bf852b8a0f','ship-declined.refund-down.early','sale',0,'sale.Begun',0,'{"sale":"ship-declined.refund-down.early","receipt":"R-1"}',NULL,'2020-01-01T09:00:04.226881Z',0,15);
INSERT INTO EVENT_STORE VALUES('016f6055-5b02-7c0c-ad05-79683656cc58','ship-down.early','sale',0,'sale.Begun',0,'{"sale":"ship-down.early","receipt":"R-1"}',NULL,'2020-01-01T09:00:04.226881Z',1,16);
INSERT INTO EVENT_STORE VALUES('016f6055-5c8c-7c0f-8de6-c2eab6ca99c8','failed','alarm',0,'alarm.Set',0,'{"alarm":"failed","receipt":"R-1"}',NULL,'2020-01-01T09:00:04.620801Z',0,17);
INSERT INTO EVENT_STORE VALUES('016f6055-5c8c-7c0f-8eb4-cf1a00b77098','held','alarm',0,'alarm.Set',0,'{"alarm":"held","receipt":"R-1"}',NULL,'2020-01-01T09:00:04.620801Z',0,18);
INSERT INTO EVENT_STORE VALUES('016f6055-5c8c-7c0f-8f7d-6600edc301e7','pending','alarm',0,'alarm.Set',0,'{"alarm":"pending","receipt":"R-1"}',NULL,'2020-01-01T09:00:04.620801Z',0,19);
INSERT INTO EVENT_STORE VALUES('016f6055-5e34-7c22-805f-b182eca6d8cb','absent','alarm',0,'alarm.Touched',0,'{"alarm":"absent","receipt":"R-1"}',NULL,'2020-01-01T09:00:05.044796Z',0,20);
INSERT INTO EVENT_STORE VALUES('016f6055-5e34-7c22-8194-b62256b016c7','held','alarm',1,'alarm.Touched',0,'{"alarm":"held","receipt":"R-1"}',NULL,'2020-01-01T09:00:05.044796Z',0,21);
INSERT INTO EVENT_STORE VALUES('016f6055-5e34-7c22-82fd-419abfa60a34','held','alarm',2,'alarm.Touched',0,'{"alarm":"held","receipt":"R-1"}',NULL,'2020-01-01T09:00:05.044796Z',0,22);
INSERT INTO EVENT_STORE VALUES('f941e0ea-d88c-575b-980c-62a6a20ad580','L-1','letter',0,'letter.Received',0,'{"n":1}','{"inbox":"letters","message_id":"m-1"}','2020-01-01T11:45:00.986157Z',1,23);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-931f-40f2df00042a','bounced','trip',0,'trip.Booked',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',1,24);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-9494-accf891c2757','cancelled','trip',0,'trip.Booked',0,'{"trip":"cancelled","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',0,25);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-954d-55343bbcadec','confirmed','trip',0,'trip.Booked',0,'{"trip":"confirmed","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',0,26);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-9685-4f0c5959d428','cut','trip',0,'trip.Booked',0,'{"trip":"cut","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',1,27);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-9722-8ceb6e4d351a','doubled','trip',0,'trip.Booked',0,'{"trip":"doubled","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',0,28);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-98e6-8a88831297a9','rejected','trip',0,'trip.Booked',0,'{"trip":"rejected","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',1,29);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-99b8-58d265a73566','replaced','trip',0,'trip.Booked',0,'{"trip":"replaced","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',1,30);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-9ac6-ca9f2bf93bcb','replaced-declined','trip',0,'trip.Booked',0,'{"trip":"replaced-declined","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',0,31);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-9b49-800303589e57','replaced-undo','trip',0,'trip.Booked',0,'{"trip":"replaced-undo","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',0,32);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-9ced-f0f841b0fa65','stopped','trip',0,'trip.Booked',0,'{"trip":"stopped","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',0,33);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-9da5-bd45fd588cc7','to-cancel','trip',0,'trip.Booked',0,'{"trip":"to-cancel","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',1,34);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-9e06-f05db81bb139','to-confirm','trip',0,'trip.Booked',0,'{"trip":"to-confirm","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',1,35);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-9f64-e131cb274110','to-replace','trip',0,'trip.Booked',0,'{"trip":"to-replace","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',1,36);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-a095-0a3842c1e95f','to-retry','trip',0,'trip.Booked',0,'{"trip":"to-retry","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',1,37);
INSERT INTO EVENT_STORE VALUES('016f60ed-e231-7c33-a1b1-0c54c1f1b36b','to-supply','trip',0,'trip.Booked',0,'{"trip":"to-supply","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.305979Z',0,38);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-8353-3dbe1e6b6cf8','bounced','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-931f-40f2df00042a","correlation_id":"016f60ed-e231-7c33-931f-40f2df00042a","kind":"command","round":1,"saga_id":"bounced","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.709511Z',1,39);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-878a-05c36b34b4f1','cancelled','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-9494-accf891c2757","correlation_id":"016f60ed-e231-7c33-9494-accf891c2757","kind":"command","round":1,"saga_id":"cancelled","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.710024Z',0,40);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-8b8d-598120228eb6','confirmed','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-954d-55343bbcadec","correlation_id":"016f60ed-e231-7c33-954d-55343bbcadec","kind":"command","round":1,"saga_id":"confirmed","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.710152Z',0,41);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-8f4b-b84d879496b1','cut','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-9685-4f0c5959d428","correlation_id":"016f60ed-e231-7c33-9685-4f0c5959d428","kind":"command","round":1,"saga_id":"cut","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.710255Z',1,42);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-9373-33658e3ce2d1','doubled','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-9722-8ceb6e4d351a","correlation_id":"016f60ed-e231-7c33-9722-8ceb6e4d351a","kind":"command","round":1,"saga_id":"doubled","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.710361Z',0,43);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-995f-549edbaed69c','replaced','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-99b8-58d265a73566","correlation_id":"016f60ed-e231-7c33-99b8-58d265a73566","kind":"command","round":1,"saga_id":"replaced","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.710648Z',1,44);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-9d2f-bec545b62d92','replaced-declined','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-9ac6-ca9f2bf93bcb","correlation_id":"016f60ed-e231-7c33-9ac6-ca9f2bf93bcb","kind":"command","round":1,"saga_id":"replaced-declined","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.710756Z',0,45);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-a18f-bb56d18f5efb','replaced-undo','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-9b49-800303589e57","correlation_id":"016f60ed-e231-7c33-9b49-800303589e57","kind":"command","round":1,"saga_id":"replaced-undo","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.710877Z',0,46);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-a5de-141248cf6379','stopped','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-9ced-f0f841b0fa65","correlation_id":"016f60ed-e231-7c33-9ced-f0f841b0fa65","kind":"command","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.710980Z',0,47);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-a91e-0a807682e442','to-cancel','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-9da5-bd45fd588cc7","correlation_id":"016f60ed-e231-7c33-9da5-bd45fd588cc7","kind":"command","round":1,"saga_id":"to-cancel","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.711059Z',1,48);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-ad7c-0d7a7357a3d5','to-confirm','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-9e06-f05db81bb139","correlation_id":"016f60ed-e231-7c33-9e06-f05db81bb139","kind":"command","round":1,"saga_id":"to-confirm","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.711142Z',1,49);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-b15d-4fcbdb046853','to-replace','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-9f64-e131cb274110","correlation_id":"016f60ed-e231-7c33-9f64-e131cb274110","kind":"command","round":1,"saga_id":"to-replace","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.711230Z',1,50);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-b501-1ff998e5304f','to-retry','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-a095-0a3842c1e95f","correlation_id":"016f60ed-e231-7c33-a095-0a3842c1e95f","kind":"command","round":1,"saga_id":"to-retry","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.711329Z',1,51);
INSERT INTO EVENT_STORE VALUES('01a2f868-6b9d-7c1f-b917-f7a5ceb6c0bc','to-supply','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ed-e231-7c33-a1b1-0c54c1f1b36b","correlation_id":"016f60ed-e231-7c33-a1b1-0c54c1f1b36b","kind":"command","round":1,"saga_id":"to-supply","saga_type":"trip","step":"seat"}','2020-01-01T11:46:40.711424Z',0,52);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-adfd-a0ecf652657e','bounced','trip',1,'pay.Done',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',1,53);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-ae39-bc5243099b8b','bounced','trip',2,'pack.Done',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',1,54);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-af8b-c8242365c7d2','bounced','trip',3,'ship.Done',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',1,55);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-b070-f0b76d6fbaf6','bounced','trip',4,'mail.Refused',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',1,56);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-b1a4-68a800fc162e','cancelled','trip',1,'trip.Cancelled',0,'{"trip":"cancelled","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',0,57);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-b251-0b811e302c10','cut','trip',1,'pay.Refused',0,'{"trip":"cut","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',1,58);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-b37c-dc4031e644cd','declined-late','trip',2,'pack.Refused',0,'{"trip":"declined-late","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',0,59);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-b4e9-9b95eef97a47','overdue','trip',3,'trip.Cancelled',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',1,60);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-b576-b5d9fae6d111','overdue','trip',4,'trip.Booked',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',1,61);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-b660-b97fbb4160c1','overdue','trip',5,'mail.Done',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',1,62);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-b796-b2c13dbda383','replaced-undo','trip',1,'pay.Done',0,'{"trip":"replaced-undo","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',0,63);
INSERT INTO EVENT_STORE VALUES('016f60ed-e454-7c32-b802-a38785bc6838','replaced-undo','trip',2,'pack.Refused',0,'{"trip":"replaced-undo","receipt":"R-1"}',NULL,'2020-01-01T11:46:40.852644Z',0,64);
INSERT INTO EVENT_STORE VALUES('016f60ed-ea34-7c38-86d0-634d23e77e5e','doubled','trip',1,'pay.Done',0,'{"trip":"doubled","receipt":"R-1"}','{"command_id":"660a863c-b78e-5fae-9e66-0a863c26ff94"}','2020-01-01T11:46:42.356955Z',0,65);
INSERT INTO EVENT_STORE VALUES('016f60ed-ea34-7c38-875d-138e9028825e','doubled','trip',2,'pay.Done',0,'{"trip":"doubled","receipt":"R-1"}','{"command_id":"1b9c4c21-91b8-553f-b11b-9c4c217a7aa0"}','2020-01-01T11:46:42.356955Z',0,66);
INSERT INTO EVENT_STORE VALUES('016f60ed-ea34-7c38-8814-bf2c0057607e','replaced-declined','trip',1,'pay.Refused',0,'{"trip":"replaced-declined","receipt":"R-1"}','{"command_id":"0b2da989-7c08-54a6-bb0b-2da989690e0e"}','2020-01-01T11:46:42.356955Z',0,67);
INSERT INTO EVENT_STORE VALUES('01a2f868-7362-7c34-a763-14f738873a12','stopped','seat',1,'seat.Released',0,'{}','{"causation_id":"016f60ed-e9af-7c05-9506-e2b8fe0cc756","correlation_id":"016f60ed-e231-7c33-9ced-f0f841b0fa65","kind":"compensation","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}','2020-01-01T11:46:42.656564Z',0,68);
INSERT INTO EVENT_STORE VALUES('016f60ed-ebbe-7c38-8c3e-17c5df206451','done','sale',0,'sale.Begun',0,'{"sale":"done","receipt":"R-1"}',NULL,'2020-01-01T11:46:42.750567Z',1,69);
INSERT INTO EVENT_STORE VALUES('016f60ed-ebbe-7c38-8ddb-b86e5d35a35d','pay-busy','sale',0,'sale.Begun',0,'{"sale":"pay-busy","receipt":"R-1"}',NULL,'2020-01-01T11:46:42.750567Z',1,70);
INSERT INTO EVENT_STORE VALUES('016f60ed-ebbe-7c38-8e72-54f83a23f379','pay-declined','sale',0,'sale.Begun',0,'{"sale":"pay-declined","receipt":"R-1"}',NULL,'2020-01-01T11:46:42.750567Z',0,71);
INSERT INTO EVENT_STORE VALUES('016f60ed-ebbe-7c38-8fc6-7b2cfb249f95','pay-down','sale',0,'sale.Begun',0,'{"sale":"pay-down","receipt":"R-1"}',NULL,'2020-01-01T11:46:42.750567Z',0,72);
INSERT INTO EVENT_STORE VALUES('016f60ed-ebbe-7c38-90cb-9a3b9dd9fd3d','pay-down.fresh','sale',0,'sale.Begun',0,'{"sale":"pay-down.fresh","receipt":"R-1"}',NULL,'2020-01-01T11:46:42.750567Z',0,73);
INSERT INTO EVENT_STORE VALUES('016f60ed-ebbe-7c38-910c-3bec979adabe','pay-down.stopped','sale',0,'sale.Begun',0,'{"sale":"pay-down.stopped","receipt":"R-1"}',NULL,'2020-01-01T11:46:42.750567Z',1,74);
INSERT INTO EVENT_STORE VALUES('016f60ed-ebbe-7c38-9201-dc76a47585ce','ship-declined.refund-down','sale',0,'sale.Begun',0,'{"sale":"ship-declined.refund-down","receipt":"R-1"}',NULL,'2020-01-01T11:46:42.750567Z',1,75);
INSERT INTO EVENT_STORE VALUES('016f60ed-ebbe-7c38-9374-0d4d056b9be5','ship-down','sale',0,'sale.Begun',0,'{"sale":"ship-down","receipt":"R-1"}',NULL,'2020-01-01T11:46:42.750567Z',0,76);
INSERT INTO EVENT_STORE VALUES('016f60ed-eeb7-7c2c-97e2-006fdc2a0ca4','pay-down.stopped','sale',1,'sale.Stopped',0,'{"sale":"pay-down.stopped","receipt":"R-1"}',NULL,'2020-01-01T11:46:43.511473Z',1,77);
INSERT INTO EVENT_STORE VALUES('016f60ed-f119-7c36-9ff2-00cd72926e66','T-1','till',0,'till.Sold',0,'{"cents":1}','{"causation_id":"016f60ed-f119-7c36-9e19-bbb6484ab383","correlation_id":"016f60ed-f119-7c36-9e19-bbb6484ab383"}','2020-01-01T11:46:44.121334Z',1,78);
INSERT INTO EVENT_STORE VALUES('016f60ed-f198-7c3f-a3a8-faee6100acaf','T-1','till',1,'till.Sold',0,'{"before":1,"cents":2}','{"causation_id":"016f60ed-f198-7c3f-a2ca-ce81f9f072c9","correlation_id":"016f60ed-f198-7c3f-a2ca-ce81f9f072c9"}','2020-01-01T11:46:44.248614Z',1,79);
INSERT INTO EVENT_STORE VALUES('016f60ed-f1f7-7c06-9f13-f031f593aa66','T-1','till',2,'till.Sold',0,'{"before":3,"cents":3}','{"causation_id":"016f60ed-f1f7-7c06-9ef2-7bdc831c46a9","correlation_id":"016f60ed-f1f7-7c06-9ef2-7bdc831c46a9"}','2020-01-01T11:46:44.343270Z',1,80);
INSERT INTO EVENT_STORE VALUES('016f60ed-f246-7c2e-b496-fa266424b1d8','T-2','till',0,'till.Sold',0,'{"cents":1}','{"causation_id":"016f60ed-f246-7c2e-b3ea-71f45440137c","correlation_id":"016f60ed-f246-7c2e-b3ea-71f45440137c"}','2020-01-01T11:46:44.422527Z',0,81);
INSERT INTO EVENT_STORE VALUES('016f60ed-f2b1-7c3f-afbe-4087cbab6865','T-2','till',1,'till.Sold',0,'{"before":1,"cents":2}','{"causation_id":"016f60ed-f2b1-7c3f-ae1c-d7770c8ea788","correlation_id":"016f60ed-f2b1-7c3f-ae1c-d7770c8ea788"}','2020-01-01T11:46:44.529657Z',0,82);
INSERT INTO EVENT_STORE VALUES('016f60ed-f304-7c38-afdd-b6f3c8f7123d','T-2','till',2,'till.Sold',0,'{"before":3,"cents":3}','{"causation_id":"016f60ed-f304-7c38-aee1-d32b6f6ba86a","correlation_id":"016f60ed-f304-7c38-aee1-d32b6f6ba86a"}','2020-01-01T11:46:44.612575Z',0,83);
INSERT INTO EVENT_STORE VALUES('016f60ed-e4a2-7c07-ac95-439998050873','T-1','till',3,'till.Sold',0,'{"before":6,"cents":100}','{"causation_id":"00000000-0000-4000-8000-0000000000c1","correlation_id":"00000000-0000-4000-8000-0000000000c1"}','2020-01-01T11:46:40.930750Z',1,87);
INSERT INTO EVENT_STORE VALUES('016f60ee-0be6-7c2c-ab5b-d49ff1a70d09','T-2','till',3,'stream.Closed',0,'{}',NULL,'2020-01-01T11:46:50.982950Z',0,88);
INSERT INTO EVENT_STORE VALUES('016f60ee-0c2a-7c30-b0ca-cb0ce2f89fdc','C-1','customer',0,'customer.Joined',0,'{"customer":"C-1","email":"ada@example.com"}',NULL,'2020-01-01T11:46:51.050036Z',0,89);
INSERT INTO EVENT_STORE VALUES('016f60ee-0c2a-7c30-b18d-1bd7fd92345e','C-2','customer',0,'customer.Joined',0,'{"customer":"C-2","email":null}',NULL,'2020-01-01T11:46:51.050036Z',1,90);
INSERT INTO EVENT_STORE VALUES('016f60ee-0dab-7c2e-be05-246006dd6499','C-2','moontide.subject',0,'subject.Forgotten',0,'{"subject":"C-2","tag":"customer","customer":"C-2"}',NULL,'2020-01-01T11:46:51.435427Z',1,91);
INSERT INTO EVENT_STORE VALUES('016f60ee-100a-7c0b-ad86-55553ed7dbd5','order1','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:46:52.042683Z',0,92);
INSERT INTO EVENT_STORE VALUES('016f60ee-100a-7c0b-ae20-14a86b0e1e4f','order1','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:46:52.042683Z',0,93);
INSERT INTO EVENT_STORE VALUES('016f60ee-100a-7c0b-afd6-146d25780d55','order1','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:46:52.042683Z',0,94);
INSERT INTO EVENT_STORE VALUES('016f60ee-100a-7c0b-b065-9fc5e3ce8852','invoice1','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:46:52.042683Z',1,95);
INSERT INTO EVENT_STORE VALUES('016f60ee-100a-7c0b-b1cc-11793c5661bb','cart1','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:46:52.042683Z',0,96);
INSERT INTO EVENT_STORE VALUES('016f60ee-11fa-7c3f-bae5-36ffb84096c8','order2','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:46:52.538870Z',1,97);
INSERT INTO EVENT_STORE VALUES('016f60ee-11fa-7c3f-bbca-bca90e8e8486','order2','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:46:52.538870Z',1,98);
INSERT INTO EVENT_STORE VALUES('016f60ee-11fa-7c3f-bc86-f847141b88db','order2','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:46:52.538870Z',1,99);
INSERT INTO EVENT_STORE VALUES('016f60ee-11fa-7c3f-bda1-8747ee6e922a','invoice2','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:46:52.538870Z',0,100);
INSERT INTO EVENT_STORE VALUES('016f60ee-11fa-7c3f-be28-1fe31d06742d','cart2','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:46:52.538870Z',1,101);
INSERT INTO EVENT_STORE VALUES('016f60ee-1481-7c38-828e-64cd11fa65b4','order3','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:46:53.185075Z',0,102);
INSERT INTO EVENT_STORE VALUES('016f60ee-1481-7c38-8338-f8f09990f5ca','order3','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:46:53.185075Z',0,103);
INSERT INTO EVENT_STORE VALUES('016f60ee-1481-7c38-84ec-32c96438e2b3','order3','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:46:53.185075Z',0,104);
INSERT INTO EVENT_STORE VALUES('016f60ee-1481-7c38-85d8-7dbbc3907d6d','invoice3','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:46:53.185075Z',1,105);
INSERT INTO EVENT_STORE VALUES('016f60ee-1481-7c38-8646-88586bf260f3','cart3','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:46:53.185075Z',0,106);
INSERT INTO EVENT_STORE VALUES('016f60ee-14b1-7c39-9761-e6e449dc4022','K-1','card',0,'card.Frozen',0,'{}',NULL,'2020-01-01T11:46:53.233736Z',0,107);
INSERT INTO EVENT_STORE VALUES('016f60ee-14ed-7c2c-95a7-1a42d4f1f382','V-1','visit',0,'visit.Begun',0,'{"visit":"V-1","receipt":"R-1"}',NULL,'2020-01-01T11:46:53.293592Z',1,108);
INSERT INTO EVENT_STORE VALUES('016f60ee-1530-7c36-844a-cc1870f746cb','T-1','tour',0,'tour.Begun',0,'{"tour":"T-1","receipt":"R-1"}',NULL,'2020-01-01T11:46:53.360352Z',1,109);
INSERT INTO EVENT_STORE VALUES('016f60ee-16e5-7c18-8f04-cc0b7dfc75d5','order4','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:46:53.797720Z',1,110);
INSERT INTO EVENT_STORE VALUES('016f60ee-16e5-7c18-9019-d067a1a99523','order4','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:46:53.797720Z',1,111);
INSERT INTO EVENT_STORE VALUES('016f60ee-16e5-7c18-91ed-5a56777e7633','order4','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:46:53.797720Z',1,112);
INSERT INTO EVENT_STORE VALUES('016f60ee-16e5-7c18-92fc-f0b33d0d4c46','invoice4','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:46:53.797720Z',0,113);
INSERT INTO EVENT_STORE VALUES('016f60ee-16e5-7c18-93dd-aeb2e0dd0eb4','cart4','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:46:53.797720Z',1,114);
INSERT INTO EVENT_STORE VALUES('016f60ee-1756-7c09-8285-f9a733b1d8cf','V-1','visit',1,'greet.Done',0,'{"visit":"V-1","receipt":"R-1"}',NULL,'2020-01-01T11:46:53.910504Z',1,115);
INSERT INTO EVENT_STORE VALUES('016f60ee-17ae-7c35-ad01-5da5b5bdb08e','T-1','tour',1,'stay.Done',0,'{"tour":"T-1","receipt":"R-1"}',NULL,'2020-01-01T11:46:53.998106Z',1,116);
INSERT INTO EVENT_STORE VALUES('016f60ee-1ea0-7c2f-9464-86558772d992','withdrawn','task',0,'task.Withdrawn',0,'{}',NULL,'2020-01-01T11:46:55.776450Z',1,117);
INSERT INTO EVENT_STORE VALUES('016f60ee-1ea0-7c2f-95b6-768e0ec5b275','P-1','post',0,'post.Wanted',0,'{"n":"plain"}',NULL,'2020-01-01T11:46:55.776450Z',1,118);
INSERT INTO EVENT_STORE VALUES('016f60ee-1ea0-7c2f-9636-09e294e395cc','P-2','post',0,'post.Wanted',0,'{"n":"refused"}',NULL,'2020-01-01T11:46:55.776450Z',0,119);
INSERT INTO EVENT_STORE VALUES('016f60ee-1ea0-7c2f-9756-6a9b1aba9d48','P-2','post',1,'post.Wanted',0,'{"n":"plain"}',NULL,'2020-01-01T11:46:55.776450Z',0,120);
INSERT INTO EVENT_STORE VALUES('016f60ee-1ea0-7c2f-9855-c20f2afa9322','P-3','post',0,'post.Wanted',0,'{"after":"3h","n":"plain"}',NULL,'2020-01-01T11:46:55.776450Z',1,121);
INSERT INTO EVENT_STORE VALUES('016f60ee-1faf-7c1b-8d27-336b5f97462c','error','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:46:56.047601Z',1,122);
INSERT INTO EVENT_STORE VALUES('016f60ee-1fe7-7c36-9629-6c9f851d8794','error','fault',1,'fault.Raised',0,'{}',NULL,'2020-01-01T11:46:56.103359Z',1,123);
INSERT INTO EVENT_STORE VALUES('016f60ee-2045-7c07-a54d-f720656736b8','permanent','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:46:56.197482Z',1,124);
INSERT INTO EVENT_STORE VALUES('016f60ee-209c-7c1f-8f74-f62c7399133d','long','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:46:56.284770Z',1,125);
INSERT INTO EVENT_STORE VALUES('016f60ee-20ed-7c1c-a5c0-e68c1e54381f','sql','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:46:56.365837Z',1,126);
INSERT INTO EVENT_STORE VALUES('016f60ee-213e-7c00-923e-5d48aed75b8b','unique','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:46:56.446763Z',0,127);
INSERT INTO EVENT_STORE VALUES('016f60ee-2177-7c19-94d0-86124ad3a09c','limit','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01T11:46:56.503628Z',0,128);
INSERT INTO EVENT_STORE VALUES('016f60ee-21af-7c20-b12b-62851ab5906c','upcast','fault',0,'fault.Typed',0,'{"n":1}',NULL,'2020-01-01T11:46:56.559476Z',1,129);
INSERT INTO EVENT_STORE VALUES('016f60ee-21af-7c20-b2a4-7d89c2b95bc6','revision','fault',0,'fault.Typed',2,'{"n":1}',NULL,'2020-01-01T11:46:56.559476Z',0,130);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-ae18-dde20c1c2906','error','fault',2,'fault.Passing',0,'{}',NULL,'2020-01-01T11:46:56.623741Z',1,131);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-af1b-799a3b94e9d1','error','fault',3,'fault.Fatal',0,'{}',NULL,'2020-01-01T11:46:56.623741Z',1,132);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b051-d27ade17bd20','C-1','fault',0,'fault.Called',0,'{}',NULL,'2020-01-01T11:46:56.623741Z',0,133);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b1ba-fb9e27aa6c12','key','fault',0,'fault.Shaped',0,'{"key":true}',NULL,'2020-01-01T11:46:56.623741Z',0,134);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b265-5159e08473dd','state','fault',0,'fault.Shaped',0,'{"key":"state","n":"text"}',NULL,'2020-01-01T11:46:56.623741Z',0,135);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b34e-b28e5424d459','B-1','box',0,'box.Ordered',0,'{"shipping":"B-1"}',NULL,'2020-01-01T11:46:56.623741Z',1,136);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b4aa-33bd4fbf4248','B-2','box',0,'box.Ordered',0,'{"shipping":"B-2"}',NULL,'2020-01-01T11:46:56.623741Z',0,137);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b545-3f7f0ac288be','B-1','box',1,'box.Packed',0,'{"parcel":"P-1","shipping":"B-1"}',NULL,'2020-01-01T11:46:56.623741Z',1,138);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b69d-bd5c7d8646a2','P-1','parcel',0,'parcel.Scanned',0,'{"n":1,"parcel":"P-1"}',NULL,'2020-01-01T11:46:56.623741Z',1,139);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b776-66902d624cec','P-2','parcel',0,'parcel.Scanned',0,'{"n":2,"parcel":"P-2"}',NULL,'2020-01-01T11:46:56.623741Z',0,140);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b84a-f97b1a63d5bf','P-2','parcel',1,'parcel.Scanned',0,'{"n":3,"parcel":"P-2"}',NULL,'2020-01-01T11:46:56.623741Z',0,141);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-b9f5-266ddab36664','B-1','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01T11:46:56.623741Z',1,142);
INSERT INTO EVENT_STORE VALUES('016f60ee-21ef-7c13-ba14-8f3281373c62','rejected','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01T11:46:56.623741Z',1,143);
INSERT INTO EVENT_STORE VALUES('01a2f868-9348-7c1b-83fc-543bba93adac','B-1','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60ee-21ef-7c13-b9f5-266ddab36664","correlation_id":"016f60ee-21ef-7c13-b9f5-266ddab36664"}','2020-01-01T11:46:56.792274Z',1,144);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-a436-5d9d8ef11206','B-1','bill',1,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,145);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-a5f9-5bc25b99fc48','B-1','bill',2,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,146);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-a6f5-41db29fc65df','B-1','bill',3,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,147);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-a7ed-9a969c972c88','B-1','bill',4,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,148);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-a855-f53007b6a96c','B-1','bill',5,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,149);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-a94f-c6d9e5037ae8','B-1','bill',6,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,150);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-aa97-688fb0d18de4','B-1','bill',7,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,151);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-ab5a-bc530fe328ef','B-1','bill',8,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,152);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-ac5c-9f1fce298cb2','B-1','bill',9,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,153);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-adcd-f4b0be83f83e','B-1','bill',10,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,154);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-aede-f3b2d0ada069','B-1','bill',11,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,155);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-af60-74c439ff777e','B-1','bill',12,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,156);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-b040-5abe779ca275','B-1','bill',13,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,157);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-b1c3-4e7fa9414da9','B-1','bill',14,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,158);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-b297-48cb54923c8f','B-1','bill',15,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,159);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-b370-9b31430bb4f3','B-1','bill',16,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,160);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-b4df-1b1a08cc95ff','B-1','bill',17,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,161);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-b580-2efb34a72916','B-1','bill',18,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,162);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-b6b0-0e07367897fb','B-1','bill',19,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,163);
INSERT INTO EVENT_STORE VALUES('016f60f7-32a0-7c32-b70f-23f5147cff4a','B-1','bill',20,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:56:50.720978Z',1,164);
INSERT INTO EVENT_STORE VALUES('016f60fa-1a08-7c1b-bde9-f40ee0a34797','unprocessed','sale',0,'sale.Begun',0,'{"sale":"unprocessed","receipt":"R-1"}',NULL,'2020-01-01T12:00:01.032830Z',0,165);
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
INSERT INTO kiosk_events VALUES('016f60ed-f375-7c03-89a1-9d43597d3025','K-1','kiosk',0,'till.Sold',0,'{"cents":1}','{"causation_id":"016f60ed-f374-7c2a-b49b-8a3edb6b89f8","correlation_id":"016f60ed-f374-7c2a-b49b-8a3edb6b89f8"}','2020-01-01T11:46:44.725004Z',0,84);
INSERT INTO kiosk_events VALUES('016f60ed-f3b9-7c37-a0c4-e4d002567402','K-1','kiosk',1,'till.Sold',0,'{"before":1,"cents":2}','{"causation_id":"016f60ed-f3b9-7c37-9fa9-0b60aa4fdc70","correlation_id":"016f60ed-f3b9-7c37-9fa9-0b60aa4fdc70"}','2020-01-01T11:46:44.793057Z',0,85);
INSERT INTO kiosk_events VALUES('016f60ed-f401-7c11-9371-3698acf259b7','K-1','kiosk',2,'till.Sold',0,'{"before":3,"cents":3}','{"causation_id":"016f60ed-f401-7c11-928a-b088f58148b5","correlation_id":"016f60ed-f401-7c11-928a-b088f58148b5"}','2020-01-01T11:46:44.865688Z',0,86);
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
INSERT INTO AGGREGATE_SNAPSHOTS VALUES('c6324068-f304-8c38-9045-7f263870464e','T-2','till',1,1,'{"cents":3}','2020-01-01T11:46:44.612575Z');
INSERT INTO AGGREGATE_SNAPSHOTS VALUES('c6324068-e4a2-8c07-9d49-22642d70464e','T-1','till',2,-1,'{"cents":6}','2020-01-01T11:46:40.930750Z');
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
INSERT INTO kiosk_snapshots VALUES('c6324068-f401-8c11-94c9-ccf34870464e','K-1','kiosk',1,1,'{"cents":3}','2020-01-01T11:46:44.865688Z');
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
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-547a-7c19-b734-255c28a60720',1,1,'note.Copied',0,'{"value":"0f6ba765-88e0-8166-9160-6c69ebe3f78b"}','{"causation_id":"016f6055-5013-7c35-99c0-472c6f97817d","correlation_id":"016f6055-5013-7c35-99c0-472c6f97817d"}','2020-01-01T09:00:01.745339Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-57d1-7c2f-bce4-fb057bda40a9',2,1,'note.Copied',0,'{"value":"a3891373-1cb7-818d-b0e2-c0ecca9639ee"}','{"causation_id":"016f6055-5378-7c37-ba74-127bc5dae731","correlation_id":"016f6055-5378-7c37-ba74-127bc5dae731"}','2020-01-01T09:00:02.601797Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-5973-7c14-a8cb-377663a1400c',3,1,'note.Copied',0,'{"value":"09fb6287-e824-8944-bc56-446a8aaaa8e4"}','{"causation_id":"016f6055-5529-7c39-885e-47b3926c8463","correlation_id":"016f6055-5529-7c39-885e-47b3926c8463"}','2020-01-01T09:00:03.015197Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('5e09aa12-5107-51a8-b553-cbaa755fef5d',4,0,'clock.Struck',0,'{}','{"schedule":"hourly"}','2020-01-01T10:00:00.000000Z','hourly');
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('e760b635-1587-553b-94d5-386a018526e3',5,0,'clock.Struck',0,'{}','{"schedule":"hourly"}','2020-01-01T11:00:00.000000Z','hourly');
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-6b9d-7c20-98c8-c12a8569e142',6,1,'trip.Ended',0,'{"value":"rejected Cancelled"}','{"causation_id":"016f60ed-e231-7c33-98e6-8a88831297a9","correlation_id":"016f60ed-e231-7c33-98e6-8a88831297a9","saga_id":"rejected","saga_type":"trip"}','2020-01-01T11:46:40.717915Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-7362-7c34-a8fd-83aa7b211bdf',7,1,'trip.Ended',0,'{"value":"stopped Cancelled"}','{"causation_id":"016f60ed-e9af-7c05-9506-e2b8fe0cc756","correlation_id":"016f60ed-e231-7c33-9ced-f0f841b0fa65","saga_id":"stopped","saga_type":"trip"}','2020-01-01T11:46:42.658625Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-751a-7c14-918a-bd562d30a15d',8,0,'sale.Ended',0,'{"value":"pay-declined Cancelled"}','{"causation_id":"01a2f868-751a-7c14-8a74-09aa9237f39c","correlation_id":"016f60ed-ebbe-7c38-8e72-54f83a23f379","saga_id":"pay-declined","saga_type":"sale"}','2020-01-01T11:46:43.180293Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-751a-7c14-9d45-b905f2ac8714',9,0,'sale.Ended',0,'{"value":"done Completed"}','{"causation_id":"01a2f868-751a-7c14-9cdc-ccb26523b83f","correlation_id":"016f60ed-ebbe-7c38-8c3e-17c5df206451","saga_id":"done","saga_type":"sale"}','2020-01-01T11:46:43.217314Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-7869-7c2b-8601-50c75da248b4',10,1,'sale.Ended',0,'{"value":"pay-down.stopped Cancelled"}','{"causation_id":"01a2f868-7869-7c2b-85dc-7b4008949480","correlation_id":"016f60ed-ebbe-7c38-910c-3bec979adabe","saga_id":"pay-down.stopped","saga_type":"sale"}','2020-01-01T11:46:44.017187Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8197-7c3d-b0aa-69e84b16c594',11,1,'mails.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-100a-7c0b-ad86-55553ed7dbd5","correlation_id":"016f60ee-100a-7c0b-ad86-55553ed7dbd5"}','2020-01-01T11:46:52.276952Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8197-7c3d-b11a-87c074500503',12,0,'mails.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-100a-7c0b-ae20-14a86b0e1e4f","correlation_id":"016f60ee-100a-7c0b-ae20-14a86b0e1e4f"}','2020-01-01T11:46:52.276952Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8197-7c3d-b2fc-79018ee765d3',13,0,'audit.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-100a-7c0b-ad86-55553ed7dbd5","correlation_id":"016f60ee-100a-7c0b-ad86-55553ed7dbd5"}','2020-01-01T11:46:52.278908Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8197-7c3d-b3b8-3952e3d55e19',14,0,'audit.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-100a-7c0b-ae20-14a86b0e1e4f","correlation_id":"016f60ee-100a-7c0b-ae20-14a86b0e1e4f"}','2020-01-01T11:46:52.278908Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8197-7c3d-b4d7-bd3509244783',15,1,'ledger.Handled',0,'{"value":"invoice1"}','{"causation_id":"016f60ee-100a-7c0b-b065-9fc5e3ce8852","correlation_id":"016f60ee-100a-7c0b-b065-9fc5e3ce8852"}','2020-01-01T11:46:52.279320Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8197-7c3d-b537-fab21b08aa8b',16,0,'books.Handled',0,'{"value":"invoice1"}','{"causation_id":"016f60ee-100a-7c0b-b065-9fc5e3ce8852","correlation_id":"016f60ee-100a-7c0b-b065-9fc5e3ce8852"}','2020-01-01T11:46:52.279845Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8197-7c3d-b643-9acbd64cfcbf',17,1,'archive.Handled',0,'{"value":"cart1"}','{"causation_id":"016f60ee-100a-7c0b-b1cc-11793c5661bb","correlation_id":"016f60ee-100a-7c0b-b1cc-11793c5661bb"}','2020-01-01T11:46:52.280278Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8197-7c3d-b7b0-b863b1cd0e4a',18,1,'office.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-100a-7c0b-ad86-55553ed7dbd5","correlation_id":"016f60ee-100a-7c0b-ad86-55553ed7dbd5"}','2020-01-01T11:46:52.280695Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8197-7c3d-b872-4cc2a8773631',19,0,'files.Handled',0,'{"value":"order1"}','{"causation_id":"016f60ee-100a-7c0b-afd6-146d25780d55","correlation_id":"016f60ee-100a-7c0b-afd6-146d25780d55"}','2020-01-01T11:46:52.281095Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-838d-7c17-bc9a-0840df214d8c',20,1,'mails.Handled',0,'{"value":"order2"}','{"causation_id":"016f60ee-11fa-7c3f-bae5-36ffb84096c8","correlation_id":"016f60ee-11fa-7c3f-bae5-36ffb84096c8"}','2020-01-01T11:46:52.750569Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-838d-7c17-bd10-4461219a2f7b',21,0,'audit.Handled',0,'{"value":"order2"}','{"causation_id":"016f60ee-11fa-7c3f-bae5-36ffb84096c8","correlation_id":"016f60ee-11fa-7c3f-bae5-36ffb84096c8"}','2020-01-01T11:46:52.752470Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-838d-7c17-bedc-5c158d68d5cf',22,0,'office.Handled',0,'{"value":"order2"}','{"causation_id":"016f60ee-11fa-7c3f-bae5-36ffb84096c8","correlation_id":"016f60ee-11fa-7c3f-bae5-36ffb84096c8"}','2020-01-01T11:46:52.753349Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-838d-7c17-bfed-9662c13fa2b6',23,0,'office.Handled',0,'{"value":"order2"}','{"causation_id":"016f60ee-11fa-7c3f-bc86-f847141b88db","correlation_id":"016f60ee-11fa-7c3f-bc86-f847141b88db"}','2020-01-01T11:46:52.753349Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8684-7c16-b939-81dc62b1c9ef',24,1,'mails.Handled',0,'{"value":"order3"}','{"causation_id":"016f60ee-1481-7c38-828e-64cd11fa65b4","correlation_id":"016f60ee-1481-7c38-828e-64cd11fa65b4"}','2020-01-01T11:46:53.510114Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8684-7c16-ba3f-22d961e6535a',25,1,'mails.Handled',0,'{"value":"order3"}','{"causation_id":"016f60ee-1481-7c38-8338-f8f09990f5ca","correlation_id":"016f60ee-1481-7c38-8338-f8f09990f5ca"}','2020-01-01T11:46:53.510114Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8684-7c16-bb8c-80ffbbfb5cef',26,0,'ledger.Handled',0,'{"value":"invoice3"}','{"causation_id":"016f60ee-1481-7c38-85d8-7dbbc3907d6d","correlation_id":"016f60ee-1481-7c38-85d8-7dbbc3907d6d"}','2020-01-01T11:46:53.512198Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8684-7c16-bc7f-173e0191b2d6',27,1,'books.Handled',0,'{"value":"invoice3"}','{"causation_id":"016f60ee-1481-7c38-85d8-7dbbc3907d6d","correlation_id":"016f60ee-1481-7c38-85d8-7dbbc3907d6d"}','2020-01-01T11:46:53.512827Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8684-7c16-bd8f-20dd98ff9b99',28,0,'archive.Handled',0,'{"value":"cart3"}','{"causation_id":"016f60ee-1481-7c38-8646-88586bf260f3","correlation_id":"016f60ee-1481-7c38-8646-88586bf260f3"}','2020-01-01T11:46:53.513312Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8684-7c16-be85-8b46b7562ac2',29,0,'files.Handled',0,'{"value":"order3"}','{"causation_id":"016f60ee-1481-7c38-84ec-32c96438e2b3","correlation_id":"016f60ee-1481-7c38-84ec-32c96438e2b3"}','2020-01-01T11:46:53.513747Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-893c-7c31-b786-8e66ee8d2e45',30,0,'mails.Handled',0,'{"value":"order4"}','{"causation_id":"016f60ee-16e5-7c18-8f04-cc0b7dfc75d5","correlation_id":"016f60ee-16e5-7c18-8f04-cc0b7dfc75d5"}','2020-01-01T11:46:54.219280Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8ffd-7c1b-844f-a8948e0d207d',31,0,'task.Done',0,'{"value":"task.Due plain 1c4e6255-17fe-538c-8dca-df6f98197f74"}','{"causation_id":"016f60ee-199b-7c2e-9959-4f748db7e9d8","correlation_id":"016f60ee-199b-7c2e-9959-4f748db7e9d8"}','2020-01-01T11:46:55.942326Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8ffd-7c1b-8dbf-2b5ac8f714c4',32,0,'task.Abandoned',0,'{"value":"fail error"}','{"causation_id":"016f60ee-1b68-7c25-94a2-a2d0727ee3cf","correlation_id":"016f60ee-1b68-7c25-94a2-a2d0727ee3cf"}','2020-01-01T11:46:55.964389Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-8ffd-7c1b-8fa1-524b92938233',33,0,'task.Abandoned',0,'{"value":"plain expired"}','{"causation_id":"016f6055-615c-7c11-9f06-36db03d50487","correlation_id":"016f6055-615c-7c11-9f06-36db03d50487"}','2020-01-01T11:46:55.964840Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-9348-7c1b-85de-49436ca26214',34,1,'bill.Sent',0,'{"held":true}','{"causation_id":"016f60ee-21ef-7c13-b9f5-266ddab36664","correlation_id":"016f60ee-21ef-7c13-b9f5-266ddab36664"}','2020-01-01T11:46:56.794900Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-9348-7c1b-866f-395ed9048cf0',35,0,'bill.Sent',0,'{}','{"causation_id":"016f60ee-21ef-7c13-ba14-8f3281373c62","correlation_id":"016f60ee-21ef-7c13-ba14-8f3281373c62"}','2020-01-01T11:46:56.794900Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-9348-7c1b-9643-45864b694aaa',36,1,'box.Tracked',0,'{"value":"B-1 1"}','{"causation_id":"016f60ee-21ef-7c13-b69d-bd5c7d8646a2","correlation_id":"016f60ee-21ef-7c13-b69d-bd5c7d8646a2","saga_id":"B-1","saga_type":"shipping"}','2020-01-01T11:46:57.610124Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-9348-7c1b-9cc7-16b57d355472',37,1,'fault.Handled',0,'{"value":"C-1 c09a952d-79df-8ba9-991d-8c0a17fca488"}','{"causation_id":"74bd6742-46a2-59b1-bb76-8f40952d9410","correlation_id":"74bd6742-46a2-59b1-bb76-8f40952d9410"}','2020-01-01T11:46:57.623478Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2f868-9348-7c1b-9d0e-9b76e58f1c71',38,0,'fault.Handled',0,'{"value":"C-1 98aea702-c11b-8cf4-aede-3c9d06137b2e"}','{"causation_id":"a40d7fdd-9d85-5f25-9141-30b06e76b29e","correlation_id":"a40d7fdd-9d85-5f25-9141-30b06e76b29e"}','2020-01-01T11:46:57.623478Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('016f60f7-3202-7c24-a405-a8d24f7515ab',39,0,'task.Abandoned',0,'{"value":"hang crash"}','{"causation_id":"016f60f4-0039-7c0d-aaba-697b4e017074","correlation_id":"016f60f4-0039-7c0d-aaba-697b4e017074"}','2020-01-01T11:56:50.562304Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('016f60f7-46ca-7c25-a2dd-7d7a885610aa',40,0,'task.Done',0,'{"value":"task.Due lock 8098f397-a897-513b-ab45-3b0e9bbfd038"}','{"causation_id":"016f60f7-46bd-7c0c-b5b2-4093fec72b84","correlation_id":"016f60f7-46bd-7c0c-b5b2-4093fec72b84"}','2020-01-01T11:56:55.882397Z',NULL);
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
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-capture',40,NULL,NULL,0,'01a2f868-9a56-8c2f-9969-a20bb71c8915','2027-01-09T03:05:51.894000Z');
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-store',164,NULL,NULL,0,'01a2f868-9a56-8c2f-9969-a20bb71c8915','2027-01-09T03:05:46.728000Z');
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
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-abb8-c8d57a3fe9ed','listener','charges',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.130190Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-aca1-08172b46fb25','listener','bills',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.131340Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-ad03-6443823309e1','listener','reminders',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.132002Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-ae6f-6575309acf56','projection','recoded',NULL,NULL,NULL,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,9RZkN2zUNroHhuNG-d7CLS91,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2','2020-01-01T09:00:01.132639Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-afc5-0d1be0ede71a','projection','rebuilt',NULL,NULL,2,'6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.6eLR6cLIlLRL5x4YI9YJQ5sV;6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.HM_aihrh4u1yOYGsEBQbPiXx','2020-01-01T09:00:03.137193Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-b0e4-444bc912a82d','projection','rebuilt-recoded',NULL,NULL,1,'6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,n6qnRAfKywBFSz59IUxp1Fcu,1.HM_aihrh4u1yOYGsEBQbPiXx;6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,n6qnRAfKywBFSz59IUxp1Fcu,+4','2020-01-01T09:00:02.195726Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-b351-97634d355f5f','saga','fine',NULL,NULL,0,'SAGA_INSTANCES (its states have revisions, which need Moontide 0.5.0)','2020-01-01T09:00:01.134352Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-b403-d007bb3bb500','saga','toll',NULL,NULL,1,'toll_sagas (its states have revisions, which need Moontide 0.5.0)','2020-01-01T09:00:01.134976Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-b5cb-61a238133aa2','listener','copyist',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.135788Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-b7c8-a9442079b7e3','listener','mails',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.136967Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-b80d-700df770c3e7','listener','audit','PAUSED',NULL,NULL,NULL,'2020-01-01T11:46:52.829609Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-b951-6250a905c65b','listener','ledger',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.138308Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-ba30-c48fcd1fd877','listener','books',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.138920Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-bb98-d4693c1b2e7a','listener','archive',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.139488Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-bcbd-8421abdc41cc','listener','office','PAUSED',NULL,NULL,NULL,'2020-01-01T11:46:53.129908Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-bd58-aede25f561d2','saga','visit',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.140850Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-becf-b65c197b1118','saga','tour',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.141379Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c09-bfd8-dbda063c1b74','listener','faults',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.144298Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-8045-6ed09957a064','listener','patient',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.144897Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-817c-5713fa4cbef1','listener','halting','HALTED','APPLY_ERROR',NULL,NULL,'2020-01-01T11:56:50.109539Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-82f5-1df466d64038','projection','shapes',NULL,NULL,NULL,'8RTbOm6Qb61gJRokuSg9Q0QD,gXGR-JL_aEl6jBFo7iN0lwct,2a4AYD_5HNF8FI9TRBE6cp1P,1.BqYCt7tCL-HKa3b6vGGBTqud','2020-01-01T09:00:01.146077Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-833a-ed901c665b13','listener','callers',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.146331Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-84fa-ebccbf995314','listener','sales',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.150498Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-85bd-a7d033885fad','saga','sale',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.151208Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-8618-e258dcd45f07','saga','shipping',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.151815Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-8702-f16bbf768a10','saga','alarm',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.156651Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-8853-6e2a01f67630','listener','reception',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.157151Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-8987-aa3fb3e6e511','listener','counter',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.157756Z');
INSERT INTO CONSUMERS VALUES('01a2f868-5260-7c0a-8a2b-05a94566b94e','saga','trip',NULL,NULL,NULL,NULL,'2020-01-01T09:00:01.158379Z');
INSERT INTO CONSUMERS VALUES('016f6055-544a-7c3b-ba50-813d79916c9e','projection','new-name',NULL,NULL,NULL,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,8GJpkf5S7pCCzESm9zuuqmZj,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2','2020-01-01T09:00:01.133559Z');
INSERT INTO CONSUMERS VALUES('016f60ee-0f91-7c26-923b-1410630f4486','listener','files',NULL,NULL,NULL,NULL,'2020-01-01T11:46:51.960722Z');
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
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f6055-544a-7c3b-ba50-813d79916c9e','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f6055-544a-7c3b-ba50-813d79916c9e','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60ee-0f91-7c26-923b-1410630f4486','event-store',0,109,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60ee-0f91-7c26-923b-1410630f4486','event-store',1,109,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-abb8-c8d57a3fe9ed','event-capture',0,38,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-abb8-c8d57a3fe9ed','event-capture',1,38,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-aca1-08172b46fb25','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-aca1-08172b46fb25','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-ad03-6443823309e1','event-store',0,164,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-ad03-6443823309e1','event-store',1,164,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-ae6f-6575309acf56','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-ae6f-6575309acf56','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-afc5-0d1be0ede71a','event-store',0,144,NULL,NULL,2);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-afc5-0d1be0ede71a','event-store',1,144,NULL,NULL,2);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b0e4-444bc912a82d','event-store',0,144,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b0e4-444bc912a82d','event-store',1,144,NULL,NULL,1);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b351-97634d355f5f','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b351-97634d355f5f','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b403-d007bb3bb500','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b403-d007bb3bb500','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b5cb-61a238133aa2','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b5cb-61a238133aa2','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b7c8-a9442079b7e3','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b7c8-a9442079b7e3','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b80d-700df770c3e7','event-store',0,101,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b80d-700df770c3e7','event-store',1,101,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b951-6250a905c65b','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-b951-6250a905c65b','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-ba30-c48fcd1fd877','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-ba30-c48fcd1fd877','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-bb98-d4693c1b2e7a','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-bb98-d4693c1b2e7a','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-bcbd-8421abdc41cc','event-store',0,101,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-bcbd-8421abdc41cc','event-store',1,109,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-bd58-aede25f561d2','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-bd58-aede25f561d2','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-becf-b65c197b1118','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-becf-b65c197b1118','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8045-6ed09957a064','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8045-6ed09957a064','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-817c-5713fa4cbef1','event-store',0,143,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-817c-5713fa4cbef1','event-store',1,143,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-82f5-1df466d64038','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-82f5-1df466d64038','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-833a-ed901c665b13','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-833a-ed901c665b13','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-84fa-ebccbf995314','table:shop',0,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-84fa-ebccbf995314','table:shop',1,3,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-85bd-a7d033885fad','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-85bd-a7d033885fad','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8618-e258dcd45f07','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8618-e258dcd45f07','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8702-f16bbf768a10','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8702-f16bbf768a10','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8853-6e2a01f67630','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8853-6e2a01f67630','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8987-aa3fb3e6e511','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8987-aa3fb3e6e511','event-store',1,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8a2b-05a94566b94e','event-store',0,144,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2f868-5260-7c0a-8a2b-05a94566b94e','event-store',1,144,NULL,NULL,NULL);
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
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-62bb-7c30-9987-1a986a5a39f5','01a2f868-5260-7c0a-8702-f16bbf768a10','event-store','absent',-6642563417970592104,20,0,'DEAD_LETTER',1,NULL,'unknown: handlers/sagas.lua:43: there is no saga ''absent'' for alarm.Touched, and this type does not start one (unknown = "dead_letter")','2020-01-01T09:00:05.432505Z',0,'{"position":20,"id":"016f6055-5e34-7c22-805f-b182eca6d8cb","key":"absent","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"absent\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:05.044796Z","aggregate_type":"alarm","aggregate_id":"absent","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-62bb-7c30-9a2f-bc72e2e4ee9b','01a2f868-5260-7c0a-8702-f16bbf768a10','event-store','held',763646887640320190,21,0,'DEAD_LETTER_KEY',1,NULL,'error: handlers/sagas.lua:46: too early','2020-01-01T09:00:05.432505Z',0,'{"position":21,"id":"016f6055-5e34-7c22-8194-b62256b016c7","key":"held","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"held\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:05.044796Z","aggregate_type":"alarm","aggregate_id":"held","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-62bb-7c30-9bec-c62242abb3b5','01a2f868-5260-7c0a-8702-f16bbf768a10','event-store','held',763646887640320190,22,0,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01T09:00:05.432505Z',0,'{"position":22,"id":"016f6055-5e34-7c22-82fd-419abfa60a34","key":"held","partition":0,"type":"alarm.Touched","revision":0,"payload":"{\"alarm\":\"held\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T09:00:05.044796Z","aggregate_type":"alarm","aggregate_id":"held","sequence":2}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-84a8-7c14-b0c0-3e66a9334b62','01a2f868-5260-7c09-b7c8-a9442079b7e3','event-store','p98',8700712696360121134,98,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01T11:46:53.053294Z',0,'{"position":98,"id":"016f60ee-11fa-7c3f-bbca-bca90e8e8486","key":"order2","partition":1,"type":"order.Refunded","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:52.538870Z","aggregate_type":"order","aggregate_id":"order2","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-84a8-7c14-b1e1-a6758753265a','01a2f868-5260-7c09-b951-6250a905c65b','event-store','invoice2',7084048663668551078,100,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01T11:46:53.053741Z',0,'{"position":100,"id":"016f60ee-11fa-7c3f-bda1-8747ee6e922a","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:52.538870Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-84a8-7c14-b23e-a52011c66012','01a2f868-5260-7c09-ba30-c48fcd1fd877','event-store','invoice2',7084048663668551078,100,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01T11:46:53.054058Z',0,'{"position":100,"id":"016f60ee-11fa-7c3f-bda1-8747ee6e922a","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:52.538870Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-84a8-7c14-b323-bc7ddd595b0e','01a2f868-5260-7c09-bb98-d4693c1b2e7a','event-store','cart2',-5776872321677172441,101,1,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01T11:46:53.054351Z',0,'{"position":101,"id":"016f60ee-11fa-7c3f-be28-1fe31d06742d","key":"cart2","partition":1,"type":"cart.Emptied","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:52.538870Z","aggregate_type":"cart","aggregate_id":"cart2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-893c-7c31-b8a5-85c1773ecdd5','01a2f868-5260-7c09-becf-b65c197b1118','event-store','T-1',7795635408622770401,116,1,'FAILED',0,'2020-01-01T11:56:56.966917Z','held: the saga would skip the step ''fly'', which was moved before ''stay''; restore the order of these steps, or cancel the saga','2020-01-01T11:46:54.226644Z',0,'{"position":116,"id":"016f60ee-17ae-7c35-ad01-5da5b5bdb08e","key":"T-1","partition":1,"type":"stay.Done","revision":0,"payload":"{\"tour\":\"T-1\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T11:46:53.998106Z","aggregate_type":"tour","aggregate_id":"T-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-8763-db73e1dbeb6f','01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store','error',-6956844413262410447,122,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: 0842d6af-7b3c-8df6-9e16-f6d6ae8a71b3','2020-01-01T11:46:57.604500Z',0,'{"position":122,"id":"016f60ee-1faf-7c1b-8d27-336b5f97462c","key":"error","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.047601Z","aggregate_type":"fault","aggregate_id":"error","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-888c-c3923d45fa3f','01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store','error',-6956844413262410447,123,1,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01T11:46:57.604500Z',0,'{"position":123,"id":"016f60ee-1fe7-7c36-9629-6c9f851d8794","key":"error","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.103359Z","aggregate_type":"fault","aggregate_id":"error","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-8985-f51a29fb4412','01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store','permanent',1260639052295524485,124,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:10: held: only resembles a class','2020-01-01T11:46:57.604500Z',0,'{"position":124,"id":"016f60ee-2045-7c07-a54d-f720656736b8","key":"permanent","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.197482Z","aggregate_type":"fault","aggregate_id":"permanent","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-8a43-7c88cd965980','01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store','long',-3609413354578155725,125,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: éééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé','2020-01-01T11:46:57.604500Z',0,'{"position":125,"id":"016f60ee-209c-7c1f-8f74-f62c7399133d","key":"long","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.284770Z","aggregate_type":"fault","aggregate_id":"long","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-8ba4-a4617c51c914','01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store','sql',-9050969604196334177,126,1,'DEAD_LETTER_KEY',1,NULL,'sql: handlers/faults.lua:12: no such table: absent in: SELECT n FROM absent','2020-01-01T11:46:57.604500Z',0,'{"position":126,"id":"016f60ee-20ed-7c1c-a5c0-e68c1e54381f","key":"sql","partition":1,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.365837Z","aggregate_type":"fault","aggregate_id":"sql","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-8c87-b0a9097e5cd8','01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store','unique',-1964936607306054778,127,0,'DEAD_LETTER_KEY',1,NULL,'unique: handlers/faults.lua:13: UNIQUE constraint failed: tallies.name','2020-01-01T11:46:57.604500Z',0,'{"position":127,"id":"016f60ee-213e-7c00-923e-5d48aed75b8b","key":"unique","partition":0,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.446763Z","aggregate_type":"fault","aggregate_id":"unique","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-8d98-7f6f710a273f','01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store','limit',8506593440268130132,128,0,'DEAD_LETTER_KEY',1,NULL,'memory: handlers/faults.lua:20: handler needed more than limits.memory = 256MiB','2020-01-01T11:46:57.604500Z',0,'{"position":128,"id":"016f60ee-2177-7c19-94d0-86124ad3a09c","key":"limit","partition":0,"type":"fault.Raised","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.503628Z","aggregate_type":"fault","aggregate_id":"limit","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-8e45-8e26b08c84c7','01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store','upcast',4945551810424718543,129,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: no upcast','2020-01-01T11:46:57.604500Z',0,'{"position":129,"id":"016f60ee-21af-7c20-b12b-62851ab5906c","key":"upcast","partition":1,"type":"fault.Typed","revision":0,"payload":"{\"n\":1}","occurred_at":"2020-01-01T11:46:56.559476Z","aggregate_type":"fault","aggregate_id":"upcast","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-8f55-7d8a607577db','01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store','revision',-2980015416731072936,130,0,'FAILED',0,'2020-01-01T11:56:56.669771Z','revision: newer revision: fault.Typed is stored with revision 2, and this script knows up to 1 (handlers/faults.lua:26); it waits for a script that knows it: update the scripts','2020-01-01T11:46:57.604500Z',0,'{"position":130,"id":"016f60ee-21af-7c20-b2a4-7d89c2b95bc6","key":"revision","partition":0,"type":"fault.Typed","revision":2,"payload":"{\"n\":1}","occurred_at":"2020-01-01T11:46:56.559476Z","aggregate_type":"fault","aggregate_id":"revision","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-903d-6a3f0d0ac3c5','01a2f868-5260-7c0a-8045-6ed09957a064','event-store','error',-6956844413262410447,131,1,'FAILED',1,'2020-01-01T12:39:58.097096Z','error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: ceb3d215-5530-80ef-b43b-418d86187f9d','2020-01-01T11:46:57.605418Z',0,'{"position":131,"id":"016f60ee-21ef-7c13-ae18-dde20c1c2906","key":"error","partition":1,"type":"fault.Passing","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.623741Z","aggregate_type":"fault","aggregate_id":"error","sequence":2}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-915a-10421d9f0df8','01a2f868-5260-7c0a-817c-5713fa4cbef1','event-store','error',-6956844413262410447,132,1,'HALTED',1,NULL,'error: handlers/faults.lua:6: no luck for "Zoë", \ 茶: d68a754e-8692-882b-9da8-6702ab7f581e','2020-01-01T11:46:57.605864Z',0,'{"position":132,"id":"016f60ee-21ef-7c13-af1b-799a3b94e9d1","key":"error","partition":1,"type":"fault.Fatal","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.623741Z","aggregate_type":"fault","aggregate_id":"error","sequence":3}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-92f7-421fa9049995','01a2f868-5260-7c0a-82f5-1df466d64038','event-store','',-3750763034362895579,134,0,'DEAD_LETTER',1,NULL,'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer','2020-01-01T11:46:57.606281Z',1,'{"position":134,"id":"016f60ee-21ef-7c13-b1ba-fb9e27aa6c12","key":"key","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":true}","occurred_at":"2020-01-01T11:46:56.623741Z","aggregate_type":"fault","aggregate_id":"key","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-939b-8fe1b4c8ce6e','01a2f868-5260-7c0a-82f5-1df466d64038','event-store','',-3750763034362895579,134,1,'DEAD_LETTER',1,NULL,'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer','2020-01-01T11:46:57.606281Z',1,'{"position":134,"id":"016f60ee-21ef-7c13-b1ba-fb9e27aa6c12","key":"key","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":true}","occurred_at":"2020-01-01T11:46:56.623741Z","aggregate_type":"fault","aggregate_id":"key","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-9754-81e02a38bfcd','01a2f868-5260-7c0a-8618-e258dcd45f07','event-store','association:parcel=P-2',8794233443579812361,140,1,'DEAD_LETTER_KEY',1,NULL,'association: no saga is associated with parcel=P-2 yet; the event is delivered as soon as a saga is','2020-01-01T11:46:57.610178Z',0,'{"position":140,"id":"016f60ee-21ef-7c13-b776-66902d624cec","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":2,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T11:46:56.623741Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-988a-5530b0a30151','01a2f868-5260-7c0a-8618-e258dcd45f07','event-store','association:parcel=P-2',8794233443579812361,141,1,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01T11:46:57.610178Z',0,'{"position":141,"id":"016f60ee-21ef-7c13-b84a-f97b1a63d5bf","key":"P-2","partition":0,"type":"parcel.Scanned","revision":0,"payload":"{\"n\":3,\"parcel\":\"P-2\"}","occurred_at":"2020-01-01T11:46:56.623741Z","aggregate_type":"parcel","aggregate_id":"P-2","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-9947-c9f41535b5fa','01a2f868-5260-7c09-abb8-c8d57a3fe9ed','event-capture','01a2f868-9348-7c1b-85de-49436ca26214',2098930328207508187,34,1,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 09ec41b6-d35f-8614-8559-9e3e38002515','2020-01-01T11:46:57.619983Z',0,'{"position":34,"id":"01a2f868-9348-7c1b-85de-49436ca26214","partition":1,"type":"bill.Sent","revision":0,"payload":"{\"held\":true}","metadata":"{\"causation_id\":\"016f60ee-21ef-7c13-b9f5-266ddab36664\",\"correlation_id\":\"016f60ee-21ef-7c13-b9f5-266ddab36664\"}","occurred_at":"2020-01-01T11:46:56.794900Z","sequence":-1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-9a8a-52d6f364a58e','01a2f868-5260-7c09-abb8-c8d57a3fe9ed','event-capture','01a2f868-9348-7c1b-866f-395ed9048cf0',5474334996511036232,35,0,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 72f3f680-672a-86d1-a943-4f917b16fced','2020-01-01T11:46:57.619983Z',0,'{"position":35,"id":"01a2f868-9348-7c1b-866f-395ed9048cf0","partition":0,"type":"bill.Sent","revision":0,"payload":"{}","metadata":"{\"causation_id\":\"016f60ee-21ef-7c13-ba14-8f3281373c62\",\"correlation_id\":\"016f60ee-21ef-7c13-ba14-8f3281373c62\"}","occurred_at":"2020-01-01T11:46:56.794900Z","sequence":-1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-9b3f-6fed1bce2e36','01a2f868-5260-7c0a-82f5-1df466d64038','event-store','state',-1268983008813010666,135,0,'DEAD_LETTER',1,NULL,'state: handlers/faults.lua:35: field n: expected an integer, got "text" (a string)','2020-01-01T11:46:57.622119Z',0,'{"position":135,"id":"016f60ee-21ef-7c13-b265-5159e08473dd","key":"state","partition":0,"type":"fault.Shaped","revision":0,"payload":"{\"key\":\"state\",\"n\":\"text\"}","occurred_at":"2020-01-01T11:46:56.623741Z","aggregate_type":"fault","aggregate_id":"state","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-9e04-13d5ca0a499d','01a2f868-5260-7c0a-84fa-ebccbf995314','table:shop','C-1',931798831395837748,2,0,'DEAD_LETTER',1,NULL,'row: the row''s payload is not JSON (expected a value at byte 0)','2020-01-01T11:46:57.623530Z',0,'{"position":2,"id":"d321eb48-196d-544f-baca-a242c7d009ea","key":"C-1","partition":0,"type":"Sold","revision":0,"payload":"\"no JSON\"","occurred_at":"1970-01-01T00:00:00.000000Z","sequence":-1,"flaw":"the row''s payload is not JSON (expected a value at byte 0)"}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2f868-9348-7c1b-9f15-5db235dc6014','01a2f868-5260-7c0a-833a-ed901c665b13','event-store','C-1',931798831395837748,133,0,'DEAD_LETTER',1,NULL,'error: handlers/faults.lua:40: ctx:http: POST to service.invalid:80 returned status 503','2020-01-01T11:46:57.626001Z',0,'{"position":133,"id":"016f60ee-21ef-7c13-b051-d27ade17bd20","key":"C-1","partition":0,"type":"fault.Called","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:46:56.623741Z","aggregate_type":"fault","aggregate_id":"C-1","sequence":0}');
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
INSERT INTO CONSUMER_SKIPPED_MESSAGES VALUES('0226eeba-fdf4-8ca6-827e-88235e8cb6fd','01a2f868-5260-7c09-bcbd-8421abdc41cc','event-store',0,104,'',1);
CREATE TABLE PARTITION_INSTANCES (
    instance_id    TEXT NOT NULL PRIMARY KEY
        CHECK (length(instance_id) <= 255),
    host_name      TEXT CHECK (length(host_name) <= 255),
    started_at     TEXT NOT NULL,
    last_heartbeat TEXT NOT NULL,
    expires_at     TEXT NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO PARTITION_INSTANCES VALUES('01a2f868-99e1-8c07-aa2e-5101db04acd8','old-host','2027-01-09T03:05:34.549000Z','2027-01-09T03:05:48.609000Z','2027-01-09T03:05:58.609000Z');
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
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','archive',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',44);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','archive',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',44);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','audit',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','audit',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','bills',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','bills',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','books',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','books',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','callers',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','callers',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','charges',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','charges',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','copyist',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','copyist',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','counter',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','counter',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','faults',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','faults',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','files',0,NULL,9);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','files',1,NULL,9);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','halting',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','halting',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','ledger',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','ledger',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','mails',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','mails',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','office',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',43);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','office',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',43);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','patient',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','patient',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reception',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reception',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reminders',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reminders',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','sales',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','sales',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','new-name',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','new-name',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rebuilt',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',34);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rebuilt',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',34);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rebuilt-recoded',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',34);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','rebuilt-recoded',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',34);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','recoded',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','recoded',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','shapes',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('projection','shapes',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','partner',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','partner',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','post',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('publisher','post',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',32);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','alarm',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','alarm',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','fine',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','fine',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','sale',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','sale',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','shipping',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','shipping',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','toll',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','toll',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',35);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','tour',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',37);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','tour',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',37);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','trip',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','trip',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',33);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','visit',0,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','visit',1,'01a2f868-99e1-8c07-aa2e-5101db04acd8',40);
CREATE TABLE PARTITION_MEMBERS (
    consumer_type TEXT NOT NULL CHECK (length(consumer_type) <= 32),
    consumer_name TEXT NOT NULL CHECK (length(consumer_name) <= 255),
    instance_id   TEXT NOT NULL CHECK (length(instance_id) <= 255),
    PRIMARY KEY (consumer_type, consumer_name, instance_id)
) STRICT, WITHOUT ROWID;
INSERT INTO PARTITION_MEMBERS VALUES('listener','archive','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','audit','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','bills','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','books','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','callers','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','charges','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','copyist','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','counter','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','faults','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','halting','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','ledger','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','mails','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','office','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','patient','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','reception','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','reminders','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('listener','sales','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('projection','new-name','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('projection','rebuilt','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('projection','rebuilt-recoded','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('projection','recoded','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('projection','shapes','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('publisher','partner','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('publisher','post','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('saga','alarm','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('saga','fine','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('saga','sale','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('saga','shipping','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('saga','toll','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('saga','tour','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('saga','trip','01a2f868-99e1-8c07-aa2e-5101db04acd8');
INSERT INTO PARTITION_MEMBERS VALUES('saga','visit','01a2f868-99e1-8c07-aa2e-5101db04acd8');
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
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-547a-7c19-b5c0-05ceb6bed298','fine','N-1','{"euros":1}',3873102064925987480,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-57d1-7c2f-ba1f-e5655562de9e','fine','N-2','{"cents":200}',4188318401864851102,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-5973-7c14-a6eb-bf7f3f998406','fine','N-3','{"cents":300}',2804545746217042950,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-5b6f-7c23-90f6-05a6155ee750','trip','declined-late','{"receipt":"R-1"}',1222170559758919507,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-5b6f-7c23-94eb-6af83c571f91','trip','overdue','{"receipt":"R-1"}',1507416114682339220,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-5b6f-7c23-982b-506285d7010d','trip','timed-out','{}',1741574064991306000,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-5f48-7c27-a252-44513f527c90','sale','mail-down.early','{}',2473114261125233810,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-5f48-7c27-a41f-eea29357946c','sale','pay-down.early','{}',2603061491667539052,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-5f48-7c27-a651-4d072f0592c6','sale','ship-declined.refund-down.early','{}',2761072739803828936,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-5f48-7c27-a83e-a72c39708f99','sale','ship-down.early','{}',2899939018457255834,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-60db-7c29-b6af-77f21238959e','alarm','failed','{}',3940500080543962526,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-60db-7c29-b878-fc759b091e15','alarm','held','{}',4069279845371682325,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-60db-7c29-ba6c-357600dbf0f0','alarm','pending','{}',4209798532621398256,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-8161-ec6cd8f86bd8','trip','bounced','{"receipt":"R-1"}',99620619019643865,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-85a1-0ef1e723361d','trip','cancelled','{}',405621873567807006,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-89ae-db2d78b7e749','trip','confirmed','{"receipt":"R-2"}',697735980634335051,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-8da3-e1196c4ff41f','trip','cut','{}',982876643004511270,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-9118-2a556161bf13','trip','doubled','{"receipt":"R-1"}',1231781044280213270,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-95bd-0ea4befa7d5f','trip','rejected','{}',1566424346136313183,'2020-01-01T11:46:40.711496Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-9724-9e566e871a1a','trip','replaced','{}',1667631856092650012,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-9be7-0e18369d0ded','trip','replaced-declined','{}',2010591255802482160,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-9fb6-12a584ac7c88','trip','replaced-undo','{"receipt":"R-1"}',2285034363041905803,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-a314-1e50a01f4b7a','trip','stopped','{}',2527678622494313341,'2020-01-01T11:46:42.658398Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-a7fa-ae6c01dbdecb','trip','to-cancel','{}',2880806690567741133,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-abdc-3915a39ba7e6','trip','to-confirm','{}',3160463803609229286,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-af33-b726f8c75008','trip','to-replace','{}',3401263521605308425,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-b38c-d22406c0775f','trip','to-retry','{}',3714574844847748959,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-6b9d-7c1f-b74d-d1b75810ef7f','trip','to-supply','{}',3985071830679482240,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-751a-7c13-ae86-dc0b1fedc3b9','sale','done','{}',3352608912962339772,'2020-01-01T11:46:43.217200Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-751a-7c13-b0bb-0bddde8643bb','sale','pay-busy','{}',3511413382014452667,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-751a-7c13-b24f-b9c2f53e828e','sale','pay-declined','{}',3625320472045847183,'2020-01-01T11:46:43.175303Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-751a-7c13-b4de-91f659f46b16','sale','pay-down','{}',3809642822059191062,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-751a-7c13-b631-2792e92a8555','sale','pay-down.fresh','{}',3904945863837517143,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-751a-7c13-b8e9-8f29ca96ff03','sale','pay-down.stopped','{}',4100966345352871685,'2020-01-01T11:46:44.016887Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-751a-7c13-ba27-a89b5930efc3','sale','ship-declined.refund-down','{}',4190503363461312453,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-751a-7c13-bcdf-3f93206de151','sale','ship-down','{}',4386294463218966866,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-8684-7c16-bfb5-73091980cdc4','visit','V-1','{}',4590701878093860292,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-8684-7c17-8442-50960737ca57','tour','T-1','{}',306896329911028311,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-9348-7c1b-9473-438c1d176f6e','shipping','B-1','{"scans":"1"}',1473595772142841710,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2f868-9348-7c1b-9554-9ec002030677','shipping','B-2','{"scans":""}',1537027920344843895,NULL);
CREATE TABLE toll_sagas (
    id           TEXT    NOT NULL PRIMARY KEY,
    saga_type    TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id      TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    state_json   TEXT    NOT NULL,
    version      INTEGER NOT NULL,
    completed_at TEXT,
    CONSTRAINT uq_toll_sagas UNIQUE (saga_type, saga_id)
) STRICT;
INSERT INTO toll_sagas VALUES('01a2f868-547a-7c19-b6b3-e06fb3cf53ea','toll','N-1','{"euros":1}',3941740869242016746,NULL);
INSERT INTO toll_sagas VALUES('01a2f868-57d1-7c2f-bb93-1fbe6c61c5ca','toll','N-2','{"cents":200}',4292809772536808906,NULL);
INSERT INTO toll_sagas VALUES('01a2f868-5973-7c14-a7c4-d2fbd1533675','toll','N-3','{"cents":300}',2865647241904993909,NULL);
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
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-5f48-7c27-bc2e-ba2e06f4bb88','sale','mail-down.early','moontide:step','01a2f868-5f48-7c27-a252-44513f527c90','2020-01-02T09:00:04.530574Z','{"step":"mail","round":1,"state":"SENT"}','{"correlation_id":"016f6055-5b02-7c0c-aad7-79c9d9b2a4a3","causation_id":"01a2f868-5f48-7c27-ba79-b0f5d46769d9","saga_id":"mail-down.early","saga_type":"sale","built_from":""}',0,'PENDING',0,'2020-01-02T09:00:04.530574Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-5f48-7c27-a543-09268e82d44c','sale','pay-down.early','moontide:step','01a2f868-5f48-7c27-a41f-eea29357946c','2020-01-02T09:00:04.499173Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f6055-5b02-7c0c-ab3e-1287bb152bdb","causation_id":"016f6055-5b02-7c0c-ab3e-1287bb152bdb","saga_id":"pay-down.early","saga_type":"sale"}',1,'PENDING',0,'2020-01-02T09:00:04.499173Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-5f48-7c27-bb64-e143108ace49','sale','ship-declined.refund-down.early','moontide:step','01a2f868-5f48-7c27-a651-4d072f0592c6','2020-01-02T09:00:04.530517Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f6055-5b02-7c0c-acac-59bf852b8a0f","causation_id":"01a2f868-5f48-7c27-b90f-a93aa0955749","saga_id":"ship-declined.refund-down.early","saga_type":"sale","built_from":""}',0,'PENDING',0,'2020-01-02T09:00:04.530517Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-5f48-7c27-b209-47ebfc950b9a','sale','ship-down.early','moontide:step','01a2f868-5f48-7c27-a83e-a72c39708f99','2020-01-02T09:00:04.524466Z','{"step":"ship","round":1,"state":"SENT"}','{"correlation_id":"016f6055-5b02-7c0c-ad05-79683656cc58","causation_id":"01a2f868-5f48-7c27-af61-248bd617aa5c","saga_id":"ship-down.early","saga_type":"sale","built_from":""}',1,'PENDING',0,'2020-01-02T09:00:04.524466Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-60db-7c29-b79b-148c1b578780','alarm','failed','ring','01a2f868-60db-7c29-b6af-77f21238959e','2020-01-01T09:01:04.916456Z','{"n":1}','{"causation_id":"016f6055-5c8c-7c0f-8de6-c2eab6ca99c8","correlation_id":"016f6055-5c8c-7c0f-8de6-c2eab6ca99c8","saga_id":"failed","saga_type":"alarm"}',0,'DEAD_LETTER',1,NULL,'error: handlers/sagas.lua:49: no bell');
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-60db-7c29-b986-1fb5a0c2300c','alarm','held','ring','01a2f868-60db-7c29-b878-fc759b091e15','2020-01-01T09:01:04.916524Z','{"n":1}','{"causation_id":"016f6055-5c8c-7c0f-8eb4-cf1a00b77098","correlation_id":"016f6055-5c8c-7c0f-8eb4-cf1a00b77098","saga_id":"held","saga_type":"alarm"}',0,'PENDING',0,'2020-01-01T11:57:00.120456Z','held: waiting for a dead letter of its saga to be retried or deleted');
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-60db-7c29-bbf4-225493bbb1d5','alarm','pending','ring','01a2f868-60db-7c29-ba6c-357600dbf0f0','2020-01-02T09:00:04.916552Z','{"n":1}','{"causation_id":"016f6055-5c8c-7c0f-8f7d-6600edc301e7","correlation_id":"016f6055-5c8c-7c0f-8f7d-6600edc301e7","saga_id":"pending","saga_type":"alarm"}',0,'PENDING',0,'2020-01-02T09:00:04.916552Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-68fd-7c22-96b2-84ae445f594c','trip','overdue','moontide:step','01a2f868-5b6f-7c23-94eb-6af83c571f91','2020-01-01T13:45:01.123498Z','{"step":"ship","round":1,"state":"OVERDUE"}','{"correlation_id":"016f6055-5784-7c07-872c-485baf01a001","causation_id":"01a2f868-5d9b-7c2f-b93d-ff580a342eca","saga_id":"overdue","saga_type":"trip","built_from":"016f6055-5970-7c1c-b9f3-4487c4260d48"}',1,'PENDING',0,'2020-01-01T13:45:01.123498Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-68fd-7c22-9750-d30e4f5cbea1','trip','declined-late','moontide:step','01a2f868-5b6f-7c23-90f6-05a6155ee750','2020-01-01T13:45:31.123522Z','{"step":"pack","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f6055-5784-7c07-8628-6de7da0fa91d","causation_id":"01a2f868-5d9b-7c2f-b785-dfdd0631099f","saga_id":"declined-late","saga_type":"trip","built_from":""}',0,'PENDING',0,'2020-01-01T13:45:31.123522Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-6d52-7c13-a307-90c2a7d3a2ac','trip','bounced','moontide:step','01a2f868-6b9d-7c1f-8161-ec6cd8f86bd8','2020-01-01T13:46:41.082738Z','{"step":"mail","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e231-7c33-931f-40f2df00042a","causation_id":"016f60ed-e454-7c32-af8b-c8242365c7d2","saga_id":"bounced","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T13:46:41.082738Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-6d52-7c13-a464-f9a3d023cd94','trip','cancelled','moontide:step','01a2f868-6b9d-7c1f-85a1-0ef1e723361d','2020-01-01T13:46:41.082813Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f60ed-e231-7c33-9494-accf891c2757","causation_id":"016f60ed-e454-7c32-b1a4-68a800fc162e","saga_id":"cancelled","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:46:41.082813Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-713e-7c06-aebf-564707ffa331','trip','confirmed','moontide:step','01a2f868-6b9d-7c1f-89ae-db2d78b7e749','2020-01-01T13:47:12.122589Z','{"step":"pack","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e231-7c33-954d-55343bbcadec","causation_id":"016f60ed-e847-7c0e-ab07-304e97a2590e","saga_id":"confirmed","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:47:12.122589Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-7362-7c34-a20a-4e5e57585c6f','trip','doubled','moontide:step','01a2f868-6b9d-7c1f-9118-2a556161bf13','2020-01-01T13:47:12.638261Z','{"step":"pack","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e231-7c33-9722-8ceb6e4d351a","causation_id":"016f60ed-ea34-7c38-86d0-634d23e77e5e","saga_id":"doubled","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:47:12.638261Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-713e-7c06-a905-1f3bd92bb088','trip','replaced','moontide:step','01a2f868-6b9d-7c1f-9724-9e566e871a1a','2020-01-01T13:46:42.122318Z','{"step":"pay","round":2,"state":"SENT"}','{"correlation_id":"016f60ed-e231-7c33-99b8-58d265a73566","causation_id":"016f60ed-e231-7c33-99b8-58d265a73566","saga_id":"replaced","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T13:46:42.122318Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-713e-7c06-aa06-5072efab7fe0','trip','replaced-declined','moontide:step','01a2f868-6b9d-7c1f-9be7-0e18369d0ded','2020-01-01T13:46:42.122382Z','{"step":"pay","round":2,"state":"SENT"}','{"correlation_id":"016f60ed-e231-7c33-9ac6-ca9f2bf93bcb","causation_id":"016f60ed-e231-7c33-9ac6-ca9f2bf93bcb","saga_id":"replaced-declined","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:46:42.122382Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-713e-7c06-ab28-57a4fd22aa34','trip','replaced-undo','moontide:step','01a2f868-6b9d-7c1f-9fb6-12a584ac7c88','2020-01-01T13:46:42.122475Z','{"step":"pay","round":2,"state":"COMPENSATING"}','{"correlation_id":"016f60ed-e231-7c33-9b49-800303589e57","causation_id":"016f60ed-e454-7c32-b802-a38785bc6838","saga_id":"replaced-undo","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:46:42.122475Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-1803-7c0b-8cc0-04f029232357','trip','to-confirm','moontide:step','01a2f868-6b9d-7c1f-abdc-3915a39ba7e6','2020-01-01T12:00:00.515322Z','{"operator":"confirm","step":"pay"}','{"correlation_id":"016f60ed-e231-7c33-9e06-f05db81bb139","causation_id":"016f60ed-e231-7c33-9e06-f05db81bb139","saga_id":"to-confirm","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T12:00:00.515322Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-6b9d-7c1f-b237-8f84a9a831c4','trip','to-replace','moontide:step','01a2f868-6b9d-7c1f-af33-b726f8c75008','2020-01-01T13:46:40.711270Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e231-7c33-9f64-e131cb274110","causation_id":"016f60ed-e231-7c33-9f64-e131cb274110","saga_id":"to-replace","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T13:46:40.711270Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-1787-7c1a-9d87-b16e2e5fc6b0','trip','to-retry','moontide:step','01a2f868-6b9d-7c1f-b38c-d22406c0775f','2020-01-01T12:00:00.391508Z','{"operator":"retry","step":"pay"}','{"correlation_id":"016f60ed-e231-7c33-a095-0a3842c1e95f","causation_id":"016f60ed-e231-7c33-a095-0a3842c1e95f","saga_id":"to-retry","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T12:00:00.391508Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-6b9d-7c1f-ba20-bdd2dda294b4','trip','to-supply','moontide:step','01a2f868-6b9d-7c1f-b74d-d1b75810ef7f','2020-01-01T13:46:40.711493Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e231-7c33-a1b1-0c54c1f1b36b","causation_id":"016f60ed-e231-7c33-a1b1-0c54c1f1b36b","saga_id":"to-supply","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:46:40.711493Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-713e-7c06-a5b1-4b9583bc3f12','trip','timed-out','moontide:step','01a2f868-5b6f-7c23-982b-506285d7010d','2020-01-01T13:46:42.121158Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f6055-5784-7c07-886a-3b9411ce7594","causation_id":"016f60ed-e592-7c29-894e-6304c31d6c98","saga_id":"timed-out","saga_type":"trip","built_from":""}',1,'PENDING',0,'2020-01-01T13:46:42.121158Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-713e-7c06-a8d2-64e8496cd638','trip','to-cancel','moontide:step','01a2f868-6b9d-7c1f-a7fa-ae6c01dbdecb','2020-01-01T13:46:42.121964Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-e231-7c33-9da5-bd45fd588cc7","causation_id":"016f60ed-e64e-7c17-9372-4dbaaaeaa4a0","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60ed-e231-7c33-9da5-bd45fd588cc7"}',1,'PENDING',0,'2020-01-01T13:46:42.121964Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-751a-7c13-b199-0b259e13390b','sale','pay-busy','moontide:step','01a2f868-751a-7c13-b0bb-0bddde8643bb','2020-01-02T11:46:43.121220Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-ebbe-7c38-8ddb-b86e5d35a35d","causation_id":"016f60ed-ebbe-7c38-8ddb-b86e5d35a35d","saga_id":"pay-busy","saga_type":"sale"}',1,'PENDING',0,'2020-01-02T11:46:43.121220Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-751a-7c13-b5b3-243b2fc6b9ca','sale','pay-down','moontide:step','01a2f868-751a-7c13-b4de-91f659f46b16','2020-01-02T11:46:43.121322Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-ebbe-7c38-8fc6-7b2cfb249f95","causation_id":"016f60ed-ebbe-7c38-8fc6-7b2cfb249f95","saga_id":"pay-down","saga_type":"sale"}',0,'PENDING',0,'2020-01-02T11:46:43.121322Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-7869-7c2b-8266-42f2e67089b9','sale','pay-down.fresh','moontide:step','01a2f868-751a-7c13-b631-2792e92a8555','2020-01-02T11:46:44.005844Z','{"step":"pay","round":2,"state":"SENT"}','{"correlation_id":"016f60ed-ebbe-7c38-90cb-9a3b9dd9fd3d","causation_id":"016f60ed-ebbe-7c38-90cb-9a3b9dd9fd3d","saga_id":"pay-down.fresh","saga_type":"sale"}',0,'PENDING',0,'2020-01-02T11:46:44.005844Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-751a-7c14-9795-23f5dc6fa400','sale','ship-declined.refund-down','moontide:step','01a2f868-751a-7c13-ba27-a89b5930efc3','2020-01-02T11:46:43.205969Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f60ed-ebbe-7c38-9201-dc76a47585ce","causation_id":"01a2f868-751a-7c14-95d3-e904cbd849cc","saga_id":"ship-declined.refund-down","saga_type":"sale","built_from":""}',1,'PENDING',0,'2020-01-02T11:46:43.205969Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-751a-7c14-8b16-06107b5d6d83','sale','ship-down','moontide:step','01a2f868-751a-7c13-bcdf-3f93206de151','2020-01-02T11:46:43.174976Z','{"step":"ship","round":1,"state":"SENT"}','{"correlation_id":"016f60ed-ebbe-7c38-9374-0d4d056b9be5","causation_id":"01a2f868-751a-7c14-870e-f79b5dd7d03d","saga_id":"ship-down","saga_type":"sale","built_from":""}',0,'PENDING',0,'2020-01-02T11:46:43.174976Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-8684-7c17-8044-8554f9d45ccb','visit','V-1','remind','01a2f868-8684-7c16-bfb5-73091980cdc4','2020-01-01T11:47:53.514288Z',NULL,'{"causation_id":"016f60ee-14ed-7c2c-95a7-1a42d4f1f382","correlation_id":"016f60ee-14ed-7c2c-95a7-1a42d4f1f382","saga_id":"V-1","saga_type":"visit"}',1,'PENDING',0,'2020-01-01T11:57:00.105144Z','rollback: only later scripts handle this deadline; deploy them again');
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-8684-7c17-81ab-bf40a3f276bf','visit','V-1','moontide:step','01a2f868-8684-7c16-bfb5-73091980cdc4','2020-01-31T11:46:53.514328Z','{"step":"greet","round":1,"state":"SENT"}','{"correlation_id":"016f60ee-14ed-7c2c-95a7-1a42d4f1f382","causation_id":"016f60ee-14ed-7c2c-95a7-1a42d4f1f382","saga_id":"V-1","saga_type":"visit"}',1,'PENDING',0,'2020-01-31T11:46:53.514328Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2f868-8684-7c17-8581-623abbd0107e','tour','T-1','moontide:step','01a2f868-8684-7c17-8442-50960737ca57','2020-01-31T11:46:53.515435Z','{"step":"stay","round":1,"state":"SENT"}','{"correlation_id":"016f60ee-1530-7c36-844a-cc1870f746cb","causation_id":"016f60ee-1530-7c36-844a-cc1870f746cb","saga_id":"T-1","saga_type":"tour"}',1,'PENDING',0,'2020-01-31T11:46:53.515435Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60f7-3049-7c04-9880-d5afd0f1bf47','trip','cut','moontide:step','01a2f868-6b9d-7c1f-8da3-e1196c4ff41f','2020-01-01T11:57:22.433081Z','{"step":"seat","round":1,"state":"STUCK"}','{"correlation_id":"016f60ed-e231-7c33-9685-4f0c5959d428","causation_id":"016f60f3-ffc1-7c3d-a693-f3bc2bb43328","saga_id":"cut","saga_type":"trip","built_from":"016f60ed-e454-7c32-b251-0b811e302c10"}',1,'PENDING',0,'2020-01-01T11:57:22.433081Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-16e6-7c15-bf67-8d38503cdec9','trip','to-cancel','moontide:cancel','01a2f868-6b9d-7c1f-a7fa-ae6c01dbdecb','2020-01-01T12:00:00.230863Z','{"operator":"cancel","step":"pay","message_id":"54f0b292-80bc-5b5c-9b54-f0b292d934d1"}','{"correlation_id":"016f60ed-e231-7c33-9da5-bd45fd588cc7","causation_id":"016f60ed-e64e-7c17-9372-4dbaaaeaa4a0","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60ed-e231-7c33-9da5-bd45fd588cc7"}',1,'PENDING',0,'2020-01-01T12:00:00.230863Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-189e-7c04-8309-53530afbe412','trip','to-replace','moontide:repair','01a2f868-6b9d-7c1f-af33-b726f8c75008','2020-01-01T12:00:00.670093Z','{"operator":"retry","step":"pay","message_id":"ce5f543e-138e-5a7a-a1ce-5f543ef3b3f6"}','{"correlation_id":"016f60ed-e231-7c33-9f64-e131cb274110","causation_id":"016f60ed-e231-7c33-9f64-e131cb274110","saga_id":"to-replace","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T12:00:00.670093Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60fa-194f-7c0e-82a3-3c558ed48d6c','trip','to-supply','moontide:repair','01a2f868-6b9d-7c1f-b74d-d1b75810ef7f','2020-01-01T12:00:00.847063Z','{"operator":"confirm","step":"pay","message_id":"3863baec-972f-57f3-8838-63baecee3cc9","payload":{"receipt":"R-3"}}','{"correlation_id":"016f60ed-e231-7c33-a1b1-0c54c1f1b36b","causation_id":"016f60ed-e231-7c33-a1b1-0c54c1f1b36b","saga_id":"to-supply","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T12:00:00.847063Z',NULL);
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
INSERT INTO SAGA_STEPS VALUES('01a2f868-5b6f-7c23-9c6e-1f756c9e5dea','01a2f868-5b6f-7c23-90f6-05a6155ee750','trip','declined-late',1,'seat',1,'SUCCEEDED','1033a704-bd2a-5c02-9310-33a70490e3ee',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:03.484846Z','2020-01-01T09:00:03.484846Z',NULL,NULL,'2020-01-01T09:00:03.485856Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5b6f-7c23-9d49-99435ce0ac6f','01a2f868-5b6f-7c23-90f6-05a6155ee750','trip','declined-late',2,'pay',1,'SUCCEEDED','af6c0363-7d0a-58f2-93af-6c036369cea6',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:03.484846Z','2020-01-01T09:00:04.109221Z',NULL,NULL,'2020-01-01T09:00:04.109450Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5b6f-7c23-9e4b-d6f7a237613f','01a2f868-5b6f-7c23-94eb-6af83c571f91','trip','overdue',1,'seat',1,'SUCCEEDED','1247541c-4ba9-5a48-be12-47541c6324b0',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:03.485705Z','2020-01-01T09:00:03.485705Z',NULL,NULL,'2020-01-01T09:00:03.485856Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5b6f-7c23-9f5f-958a3e586242','01a2f868-5b6f-7c23-94eb-6af83c571f91','trip','overdue',2,'pay',1,'SUCCEEDED','37a7f71c-d13b-5926-ae37-a7f71c36e2ae',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:03.485705Z','2020-01-01T09:00:04.109337Z',NULL,NULL,'2020-01-01T09:00:04.109450Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5b6f-7c23-a0a7-b5471f08243d','01a2f868-5b6f-7c23-982b-506285d7010d','trip','timed-out',1,'seat',1,'SUCCEEDED','e7ad7494-1df9-5fdd-b4e7-ad7494a3dcff',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:03.485799Z','2020-01-01T09:00:03.485799Z',NULL,NULL,'2020-01-01T09:00:03.485856Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5b6f-7c23-a1cf-57cbd692e992','01a2f868-5b6f-7c23-982b-506285d7010d','trip','timed-out',2,'pay',1,'COMPENSATING','35c350f6-712c-5d2e-8b35-c350f66ca85e','5c1aacac-c14b-5822-bb5c-1aacacb273af',2,2,'{"trip":"timed-out"}','2020-01-01T13:46:42.121158Z','[operator: retry 2020-01-01T09:00:03.736115Z, retry compensation 2020-01-01T11:46:42.121128Z] no answer within 120 min','2020-01-01T09:00:03.485799Z',NULL,'2020-01-01T11:45:01.123404Z',NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5d9b-7c2f-ba6a-2b445641c612','01a2f868-5b6f-7c23-90f6-05a6155ee750','trip','declined-late',3,'pack',1,'COMPENSATING','6b9d0b3b-0afe-5ce3-a26b-9d0b3b9fbd31','c2334a85-cf62-5d57-aec2-334a85c1b429',1,1,'{"trip":"declined-late"}','2020-01-01T13:45:31.123522Z','no answer within 7230 s; declined later','2020-01-01T09:00:04.109221Z',NULL,'2020-01-01T11:45:01.123502Z',NULL,'2020-01-01T11:46:41.083650Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5d9b-7c2f-bb32-bca89c4989c5','01a2f868-5b6f-7c23-94eb-6af83c571f91','trip','overdue',3,'pack',1,'SUCCEEDED','60987b8e-60a4-566c-8260-987b8e8dfe21',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:04.109337Z','2020-01-01T09:00:04.109411Z',NULL,NULL,'2020-01-01T09:00:04.109450Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5d9b-7c2f-bca8-ef58a41945fd','01a2f868-5b6f-7c23-94eb-6af83c571f91','trip','overdue',4,'ship',1,'OVERDUE','3e051edc-b1a5-5086-893e-051edcefcaac',NULL,2,0,'{"trip":"overdue"}','2020-01-01T13:45:01.123498Z',NULL,'2020-01-01T09:00:04.109411Z',NULL,NULL,NULL,'2020-01-01T11:45:01.123525Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5f48-7c27-aa1c-79753b115bff','01a2f868-5f48-7c27-a252-44513f527c90','sale','mail-down.early',1,'pay',1,'SUCCEEDED','5f04d1da-f06f-5519-8e87-d19f71648319',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:04.498996Z','2020-01-01T09:00:04.524554Z',NULL,NULL,'2020-01-01T09:00:04.524595Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5f48-7c27-ab6b-92f13005daa8','01a2f868-5f48-7c27-a41f-eea29357946c','sale','pay-down.early',1,'pay',1,'SENT','b7bd5caa-402e-5cb6-ae59-b4fdf5aa2a46',NULL,1,0,NULL,'2020-01-02T09:00:04.499173Z',NULL,'2020-01-01T09:00:04.499142Z',NULL,NULL,NULL,'2020-01-01T09:00:04.499266Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5f48-7c27-ac1b-60e725be01e1','01a2f868-5f48-7c27-a651-4d072f0592c6','sale','ship-declined.refund-down.early',1,'pay',1,'COMPENSATING','59a66ff4-01a4-5f7d-a1b7-d87dd8f4ed9d','76881ad0-fefc-5772-9b98-40dd14e7b7cc',1,1,NULL,'2020-01-02T09:00:04.530517Z',NULL,'2020-01-01T09:00:04.499183Z','2020-01-01T09:00:04.524501Z','2020-01-01T09:00:04.530422Z',NULL,'2020-01-01T09:00:04.530587Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5f48-7c27-add8-41e443d1f2c9','01a2f868-5f48-7c27-a83e-a72c39708f99','sale','ship-down.early',1,'pay',1,'SUCCEEDED','42d02ee7-af15-57c3-9561-248bd617aa5c',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:04.499225Z','2020-01-01T09:00:04.524384Z',NULL,NULL,'2020-01-01T09:00:04.524595Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5f48-7c27-b557-ce0b06231a4c','01a2f868-5f48-7c27-a83e-a72c39708f99','sale','ship-down.early',2,'ship',1,'SENT','32227077-0e6e-5a52-9463-772f3adb1211',NULL,1,0,NULL,'2020-01-02T09:00:04.524466Z',NULL,'2020-01-01T09:00:04.524384Z',NULL,NULL,NULL,'2020-01-01T09:00:04.524595Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5f48-7c27-b683-1cafc9ce7fd6','01a2f868-5f48-7c27-a651-4d072f0592c6','sale','ship-declined.refund-down.early',2,'ship',1,'FAILED','1a3f39b3-dfbe-5752-a90f-a93aa0955749',NULL,1,0,NULL,NULL,'declined','2020-01-01T09:00:04.524501Z','2020-01-01T09:00:04.530422Z',NULL,NULL,'2020-01-01T09:00:04.530587Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5f48-7c27-b735-fc400b9b5864','01a2f868-5f48-7c27-a252-44513f527c90','sale','mail-down.early',2,'ship',1,'SUCCEEDED','856f88a4-600d-5d86-a679-b0f5d46769d9',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:04.524554Z','2020-01-01T09:00:04.530528Z',NULL,NULL,'2020-01-01T09:00:04.530587Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-5f48-7c27-bd9b-a8c5fa1bd27f','01a2f868-5f48-7c27-a252-44513f527c90','sale','mail-down.early',3,'mail',1,'SENT','fdd52009-4f5e-59c6-9e54-1f9ed7af4bc2',NULL,1,0,NULL,'2020-01-02T09:00:04.530574Z',NULL,'2020-01-01T09:00:04.530528Z',NULL,NULL,NULL,'2020-01-01T09:00:04.530587Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c1f-bb08-80a3a368bfbc','01a2f868-6b9d-7c1f-8161-ec6cd8f86bd8','trip','bounced',1,'seat',1,'SUCCEEDED','f856d507-3b36-59d0-89f8-56d5078f1b06',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.708311Z','2020-01-01T11:46:40.708311Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c1f-bce3-3ffef9fa4809','01a2f868-6b9d-7c1f-8161-ec6cd8f86bd8','trip','bounced',2,'pay',1,'SUCCEEDED','bd1ba40d-4432-5b4e-91bd-1ba40dc78cb0',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.708311Z','2020-01-01T11:46:41.082609Z',NULL,NULL,'2020-01-01T11:46:41.083650Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c1f-bdd4-bbdb292d3f38','01a2f868-6b9d-7c1f-85a1-0ef1e723361d','trip','cancelled',1,'seat',1,'SUCCEEDED','118b98d3-4786-5dd5-9c11-8b98d303c71b',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.709896Z','2020-01-01T11:46:40.709896Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c1f-beee-9a35d4acc443','01a2f868-6b9d-7c1f-85a1-0ef1e723361d','trip','cancelled',2,'pay',1,'COMPENSATING','20b5ff73-215e-5b39-b220-b5ff73de519c','13495ed0-5edc-54a6-9113-495ed0df9862',1,1,'{"trip":"cancelled"}','2020-01-01T13:46:41.082813Z','cancelled by trip.Cancelled','2020-01-01T11:46:40.709896Z',NULL,'2020-01-01T11:46:41.082752Z',NULL,'2020-01-01T11:46:41.083650Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c1f-bfac-692072a53825','01a2f868-6b9d-7c1f-89ae-db2d78b7e749','trip','confirmed',1,'seat',1,'SUCCEEDED','34218020-6203-5abb-9f34-21802073e452',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.710099Z','2020-01-01T11:46:40.710099Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-80ff-561d3a8bd6ff','01a2f868-6b9d-7c1f-89ae-db2d78b7e749','trip','confirmed',2,'pay',1,'SUCCEEDED','088543d6-f875-54db-8208-8543d6522552',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:46:42.122564Z]','2020-01-01T11:46:40.710099Z','2020-01-01T11:46:42.122564Z',NULL,NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-814d-e90620403130','01a2f868-6b9d-7c1f-8da3-e1196c4ff41f','trip','cut',1,'seat',1,'STUCK','e84c90ae-6839-530a-8fe8-4c90ae91b1d3','d470a7e9-1588-581c-a0d4-70a7e964c85c',1,7,'{"args":{"trip":"cut"},"id":"cut"}','2020-01-01T11:57:22.433081Z','[operator: retry compensation 2020-01-01T11:46:42.121167Z] ééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé','2020-01-01T11:46:40.710211Z','2020-01-01T11:46:40.710211Z','2020-01-01T11:46:41.082816Z',NULL,'2020-01-01T11:56:50.121803Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-827d-b6fc90f1ee0f','01a2f868-6b9d-7c1f-8da3-e1196c4ff41f','trip','cut',2,'pay',1,'FAILED','cf0a8d2a-c42a-5de0-b4cf-0a8d2a6aa123',NULL,1,0,NULL,NULL,'pay.Refused','2020-01-01T11:46:40.710211Z','2020-01-01T11:46:41.082816Z',NULL,NULL,'2020-01-01T11:46:41.083650Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-8337-cd591661e9b9','01a2f868-6b9d-7c1f-9118-2a556161bf13','trip','doubled',1,'seat',1,'SUCCEEDED','b73aa780-1178-56c8-8ab7-3aa780ff0b57',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.710313Z','2020-01-01T11:46:40.710313Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-84d3-14c4bfcad8dd','01a2f868-6b9d-7c1f-9118-2a556161bf13','trip','doubled',2,'pay',1,'SKIPPED','1b9c4c21-91b8-553f-b11b-9c4c217a7aa0',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:42.122484Z] replaced by round 2','2020-01-01T11:46:40.710313Z',NULL,NULL,NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-8517-b692165e6dc3','01a2f868-6b9d-7c1f-95bd-0ea4befa7d5f','trip','rejected',1,'seat',1,'FAILED','2c7f6bdf-31ba-5424-a52c-7f6bdf37eb15',NULL,1,0,NULL,NULL,'[full] no seat for "Zoë", \ 茶; sorry','2020-01-01T11:46:40.710422Z','2020-01-01T11:46:40.710422Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-86a6-b0760736a3e9','01a2f868-6b9d-7c1f-9724-9e566e871a1a','trip','replaced',1,'seat',1,'SUCCEEDED','7c62a970-d792-5dd0-977c-62a97096c14a',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.710598Z','2020-01-01T11:46:40.710598Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-879b-06d2eced7bda','01a2f868-6b9d-7c1f-9724-9e566e871a1a','trip','replaced',2,'pay',1,'SKIPPED','6b8c730f-3f8a-5d08-8e6b-8c730fd6196e',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:42.121969Z] replaced by round 2','2020-01-01T11:46:40.710598Z',NULL,NULL,NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-88e5-5d0f159b5d32','01a2f868-6b9d-7c1f-9be7-0e18369d0ded','trip','replaced-declined',1,'seat',1,'SUCCEEDED','b2dc2d41-4f0b-567c-9bb2-dc2d41e17f9a',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.710708Z','2020-01-01T11:46:40.710708Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-8988-82b7940f93f0','01a2f868-6b9d-7c1f-9be7-0e18369d0ded','trip','replaced-declined',2,'pay',1,'SKIPPED','0b2da989-7c08-54a6-bb0b-2da989690e0e',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:42.122325Z] replaced by round 2; declined later','2020-01-01T11:46:40.710708Z',NULL,NULL,NULL,'2020-01-01T11:46:42.638324Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-8a44-4067e719de0f','01a2f868-6b9d-7c1f-9fb6-12a584ac7c88','trip','replaced-undo',1,'seat',1,'SUCCEEDED','a9558bd7-1403-5067-b9a9-558bd7cee386',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.710824Z','2020-01-01T11:46:40.710824Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-8ba3-9955b742f127','01a2f868-6b9d-7c1f-9fb6-12a584ac7c88','trip','replaced-undo',2,'pay',1,'SKIPPED','ae9b0437-46e7-55ec-a6ae-9b043789ebf9','e16c368a-bd68-58b7-b9e1-6c368a4b6104',1,1,NULL,NULL,'[operator: fresh compensation 2020-01-01T11:46:42.122387Z] replaced by round 2','2020-01-01T11:46:40.710824Z','2020-01-01T11:46:41.083574Z','2020-01-01T11:46:41.083600Z',NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-8cd2-d0801e5d5fb2','01a2f868-6b9d-7c1f-a314-1e50a01f4b7a','trip','stopped',1,'seat',1,'COMPENSATED','9eb3bcb1-b42a-5eb6-889e-b3bcb16e47df','07f6b578-66e6-56ca-8207-f6b5785362ec',1,1,NULL,NULL,NULL,'2020-01-01T11:46:40.710949Z','2020-01-01T11:46:40.710949Z','2020-01-01T11:46:42.656346Z','2020-01-01T11:46:42.656346Z','2020-01-01T11:46:42.658438Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-8da9-a155b237b273','01a2f868-6b9d-7c1f-a314-1e50a01f4b7a','trip','stopped',2,'pay',1,'COMPENSATED','f79a6052-7c25-50b9-85f7-9a6052059c8f','2090ebdc-cc26-59f3-b420-90ebdca16b80',1,1,NULL,NULL,'[operator: cancel 2020-01-01T11:46:42.122543Z, confirm compensation 2020-01-01T11:46:42.656346Z] cancelled by an operator','2020-01-01T11:46:40.710949Z',NULL,'2020-01-01T11:46:42.122543Z','2020-01-01T11:46:42.656346Z','2020-01-01T11:46:42.658438Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-8e6f-6762f8154d35','01a2f868-6b9d-7c1f-a7fa-ae6c01dbdecb','trip','to-cancel',1,'seat',1,'SUCCEEDED','838de4d7-f883-5737-ad83-8de4d740998b',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.711030Z','2020-01-01T11:46:40.711030Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-8f4d-f89fe6a06f73','01a2f868-6b9d-7c1f-a7fa-ae6c01dbdecb','trip','to-cancel',2,'pay',1,'SENT','54f0b292-80bc-5b5c-9b54-f0b292d934d1',NULL,2,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:42.121964Z','[operator: retry 2020-01-01T11:46:42.121955Z] cancellation requested','2020-01-01T11:46:40.711030Z',NULL,NULL,NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-9060-ecb451109638','01a2f868-6b9d-7c1f-abdc-3915a39ba7e6','trip','to-confirm',1,'seat',1,'SUCCEEDED','46059e4f-68d7-5ef1-8746-059e4f7e5dd9',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.711106Z','2020-01-01T11:46:40.711106Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-91cf-60c18bfc85e8','01a2f868-6b9d-7c1f-abdc-3915a39ba7e6','trip','to-confirm',2,'pay',1,'SENT','ed77910e-8b0d-58a8-a5ed-77910eb2c5a5',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:40.711189Z',NULL,'2020-01-01T11:46:40.711106Z',NULL,NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-9286-116274476ce5','01a2f868-6b9d-7c1f-af33-b726f8c75008','trip','to-replace',1,'seat',1,'SUCCEEDED','0b99f7a6-9929-5251-a30b-99f7a6ed3740',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.711200Z','2020-01-01T11:46:40.711200Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-937a-7df61bcea61e','01a2f868-6b9d-7c1f-af33-b726f8c75008','trip','to-replace',2,'pay',1,'SENT','ce5f543e-138e-5a7a-a1ce-5f543ef3b3f6',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:40.711270Z',NULL,'2020-01-01T11:46:40.711200Z',NULL,NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-94df-031c9f85f1f9','01a2f868-6b9d-7c1f-b38c-d22406c0775f','trip','to-retry',1,'seat',1,'SUCCEEDED','da5f2aec-0a88-5c92-bdda-5f2aec454b0a',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.711282Z','2020-01-01T11:46:40.711282Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-9545-8e5e0d0a41f8','01a2f868-6b9d-7c1f-b38c-d22406c0775f','trip','to-retry',2,'pay',1,'SENT','62cb1b46-4eb5-55a6-be62-cb1b46f94b67',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:40.711374Z',NULL,'2020-01-01T11:46:40.711282Z',NULL,NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-96d9-fcff9c49ea9d','01a2f868-6b9d-7c1f-b74d-d1b75810ef7f','trip','to-supply',1,'seat',1,'SUCCEEDED','f79766dd-cbf9-5f35-84f7-9766dd7c744a',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:40.711386Z','2020-01-01T11:46:40.711386Z',NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6b9d-7c20-97fb-60016c86a462','01a2f868-6b9d-7c1f-b74d-d1b75810ef7f','trip','to-supply',2,'pay',1,'SENT','3863baec-972f-57f3-8838-63baecee3cc9',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:40.711493Z',NULL,'2020-01-01T11:46:40.711386Z',NULL,NULL,NULL,'2020-01-01T11:46:40.711508Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6d52-7c13-a94b-4d8656120128','01a2f868-6b9d-7c1f-8161-ec6cd8f86bd8','trip','bounced',3,'pack',1,'SUCCEEDED','bc5bee2c-0373-5170-b3bc-5bee2c612d4d',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.082609Z','2020-01-01T11:46:41.082689Z',NULL,NULL,'2020-01-01T11:46:41.083650Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6d52-7c13-aaeb-b5a2f155883e','01a2f868-6b9d-7c1f-8161-ec6cd8f86bd8','trip','bounced',4,'ship',1,'SUCCEEDED','4f1a5e57-e73c-5ff4-8c4f-1a5e57449db7',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:41.082689Z','2020-01-01T11:46:41.082712Z',NULL,NULL,'2020-01-01T11:46:41.083650Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6d52-7c13-ab75-229f484be9d5','01a2f868-6b9d-7c1f-8161-ec6cd8f86bd8','trip','bounced',5,'mail',1,'OVERDUE','348abe86-7367-58bf-9e34-8abe86ef5e12',NULL,1,0,'{"trip":"bounced"}','2020-01-01T13:46:41.082738Z','mail.Refused','2020-01-01T11:46:41.082712Z',NULL,NULL,NULL,'2020-01-01T11:46:41.083650Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-6d52-7c13-acf6-22370123235a','01a2f868-6b9d-7c1f-9fb6-12a584ac7c88','trip','replaced-undo',3,'pack',1,'FAILED','26d80101-18db-566a-9826-d80101be4c3b',NULL,1,0,NULL,NULL,'pack.Refused','2020-01-01T11:46:41.083574Z','2020-01-01T11:46:41.083600Z',NULL,NULL,'2020-01-01T11:46:41.083650Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-713e-7c06-afc3-0a0fc054c93d','01a2f868-6b9d-7c1f-9724-9e566e871a1a','trip','replaced',2,'pay',2,'SENT','95d6eca2-d63c-5e51-be95-d6eca22c077c',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:42.122318Z',NULL,'2020-01-01T11:46:42.121969Z',NULL,NULL,NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-713e-7c06-b052-a8387c60a2a1','01a2f868-6b9d-7c1f-9be7-0e18369d0ded','trip','replaced-declined',2,'pay',2,'SENT','91fd0591-9a17-5a22-8991-fd05911b0dc2',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:46:42.122382Z',NULL,'2020-01-01T11:46:42.122325Z',NULL,NULL,NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-713e-7c06-b11f-49412b3fdfb0','01a2f868-6b9d-7c1f-9fb6-12a584ac7c88','trip','replaced-undo',2,'pay',2,'COMPENSATING','ae9b0437-46e7-55ec-a6ae-9b043789ebf9','09bc88ff-8696-5057-9809-bc88ff8a62c2',1,1,'{"trip":"replaced-undo"}','2020-01-01T13:46:42.122475Z',NULL,'2020-01-01T11:46:40.710824Z','2020-01-01T11:46:41.083574Z','2020-01-01T11:46:42.122387Z',NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-713e-7c06-b2a2-5aac8e8fa116','01a2f868-6b9d-7c1f-9118-2a556161bf13','trip','doubled',2,'pay',2,'SUCCEEDED','660a863c-b78e-5fae-9e66-0a863c26ff94',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:42.122484Z','2020-01-01T11:46:42.638118Z',NULL,NULL,'2020-01-01T11:46:42.638324Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-713e-7c06-b3ac-f77730c3f9d4','01a2f868-6b9d-7c1f-89ae-db2d78b7e749','trip','confirmed',3,'pack',1,'SENT','4e21d0d7-ae6a-570c-844e-21d0d76c4ebd',NULL,1,0,'{"receipt":"R-2"}','2020-01-01T13:47:12.122589Z',NULL,'2020-01-01T11:46:42.122564Z',NULL,NULL,NULL,'2020-01-01T11:46:42.122648Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-7362-7c34-a309-39a56f6453dd','01a2f868-6b9d-7c1f-9118-2a556161bf13','trip','doubled',3,'pack',1,'SENT','4c9579cf-7f6e-5737-8c4c-9579cf4a8172',NULL,1,0,'{"receipt":"R-1"}','2020-01-01T13:47:12.638261Z',NULL,'2020-01-01T11:46:42.638118Z',NULL,NULL,NULL,'2020-01-01T11:46:42.638324Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-7362-7c34-a425-159031668306','01a2f868-6b9d-7c1f-9118-2a556161bf13','trip','doubled',2,'pay',3,'SUCCEEDED','1b9c4c21-91b8-553f-b11b-9c4c217a7aa0',NULL,0,0,NULL,NULL,NULL,'2020-01-01T11:46:40.710313Z','2020-01-01T11:46:42.638279Z',NULL,NULL,'2020-01-01T11:46:42.638324Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c13-bed0-88bb100cccb4','01a2f868-751a-7c13-ae86-dc0b1fedc3b9','sale','done',1,'pay',1,'SUCCEEDED','b8af0f95-ed72-5e20-bca7-5c62004e8b4f',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:43.121026Z','2020-01-01T11:46:43.175055Z',NULL,NULL,'2020-01-01T11:46:43.175306Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c13-bf93-1478d363dff6','01a2f868-751a-7c13-b0bb-0bddde8643bb','sale','pay-busy',1,'pay',1,'SENT','43f9497f-ea4d-5ac1-a52b-f52bd656521d',NULL,1,0,NULL,'2020-01-02T11:46:43.121220Z',NULL,'2020-01-01T11:46:43.121177Z',NULL,NULL,NULL,'2020-01-01T11:46:43.121544Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-804a-569ff6275df8','01a2f868-751a-7c13-b24f-b9c2f53e828e','sale','pay-declined',1,'pay',1,'FAILED','dfd3a73d-0408-5404-a774-09aa9237f39c',NULL,1,0,NULL,NULL,'declined','2020-01-01T11:46:43.121232Z','2020-01-01T11:46:43.175108Z',NULL,NULL,'2020-01-01T11:46:43.175306Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-815f-3774d4f34944','01a2f868-751a-7c13-b4de-91f659f46b16','sale','pay-down',1,'pay',1,'SENT','d82b49e9-a342-57f2-b6d1-f90182ca47e2',NULL,1,0,NULL,'2020-01-02T11:46:43.121322Z',NULL,'2020-01-01T11:46:43.121287Z',NULL,NULL,NULL,'2020-01-01T11:46:43.121544Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-82c5-649073f20678','01a2f868-751a-7c13-b631-2792e92a8555','sale','pay-down.fresh',1,'pay',1,'SKIPPED','1e98d7f1-2512-5594-84fa-41fc0543a0e0',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:44.005621Z] replaced by round 2','2020-01-01T11:46:43.121333Z',NULL,NULL,NULL,'2020-01-01T11:46:44.005875Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-8384-b52bf534a713','01a2f868-751a-7c13-b8e9-8f29ca96ff03','sale','pay-down.stopped',1,'pay',1,'COMPENSATED','0dd72efc-f0cb-563e-a95e-09fe9df11e86','868afa66-9c05-5b6c-a4dc-7b4008949480',1,1,NULL,NULL,'cancelled by sale.Stopped','2020-01-01T11:46:43.121376Z',NULL,'2020-01-01T11:46:43.966609Z','2020-01-01T11:46:44.016670Z','2020-01-01T11:46:44.016889Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-8494-f90853fcc48f','01a2f868-751a-7c13-ba27-a89b5930efc3','sale','ship-declined.refund-down',1,'pay',1,'COMPENSATING','7028dce3-4bb0-563c-a2df-2a95efa2b80c','5b2a2313-5e68-59fc-b2a0-56302a65404c',1,1,NULL,'2020-01-02T11:46:43.205969Z',NULL,'2020-01-01T11:46:43.121455Z','2020-01-01T11:46:43.174990Z','2020-01-01T11:46:43.205888Z',NULL,'2020-01-01T11:46:43.206028Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-850d-e76885dc301e','01a2f868-751a-7c13-bcdf-3f93206de151','sale','ship-down',1,'pay',1,'SUCCEEDED','526b2d49-d296-51b8-870e-f79b5dd7d03d',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:43.121506Z','2020-01-01T11:46:43.174879Z',NULL,NULL,'2020-01-01T11:46:43.175306Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-8ea1-e689fccd20d9','01a2f868-751a-7c13-bcdf-3f93206de151','sale','ship-down',2,'ship',1,'SENT','b5d2c9c9-4e92-5820-b64b-512bbdc691b0',NULL,1,0,NULL,'2020-01-02T11:46:43.174976Z',NULL,'2020-01-01T11:46:43.174879Z',NULL,NULL,NULL,'2020-01-01T11:46:43.175306Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-8f83-9306fc83ff89','01a2f868-751a-7c13-ba27-a89b5930efc3','sale','ship-declined.refund-down',2,'ship',1,'FAILED','3b92da4e-d5d6-59ff-bfd3-e904cbd849cc',NULL,1,0,NULL,NULL,'declined','2020-01-01T11:46:43.174990Z','2020-01-01T11:46:43.205888Z',NULL,NULL,'2020-01-01T11:46:43.206028Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-9008-970a57017695','01a2f868-751a-7c13-ae86-dc0b1fedc3b9','sale','done',2,'ship',1,'SUCCEEDED','e1ae631e-c67d-5cfd-bd39-f04d3460d565',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:43.175055Z','2020-01-01T11:46:43.205981Z',NULL,NULL,'2020-01-01T11:46:43.206028Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-751a-7c14-996c-9ab9b6da5c12','01a2f868-751a-7c13-ae86-dc0b1fedc3b9','sale','done',3,'mail',1,'SUCCEEDED','af84a3cf-8908-52ac-a8dc-ccb26523b83f',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:46:43.205981Z','2020-01-01T11:46:43.217106Z',NULL,NULL,'2020-01-01T11:46:43.217202Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-7869-7c2b-8396-6afde5b0240a','01a2f868-751a-7c13-b631-2792e92a8555','sale','pay-down.fresh',1,'pay',2,'SENT','55ac1ca2-f665-553c-a960-504795abb363',NULL,1,0,NULL,'2020-01-02T11:46:44.005844Z',NULL,'2020-01-01T11:46:44.005621Z',NULL,NULL,NULL,'2020-01-01T11:46:44.005875Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-8684-7c17-8278-148deb025649','01a2f868-8684-7c16-bfb5-73091980cdc4','visit','V-1',1,'greet',1,'SENT','fcd5521e-45ca-570c-a403-d2da077192f7',NULL,1,0,'{"visit":"V-1"}','2020-01-31T11:46:53.514328Z',NULL,'2020-01-01T11:46:53.514226Z',NULL,NULL,NULL,'2020-01-01T11:46:53.514334Z');
INSERT INTO SAGA_STEPS VALUES('01a2f868-8684-7c17-868e-184d3f7314b2','01a2f868-8684-7c17-8442-50960737ca57','tour','T-1',1,'stay',1,'SENT','ac98c186-6fd0-588a-8101-c44be6dc16e8',NULL,1,0,'{"tour":"T-1"}','2020-01-31T11:46:53.515435Z',NULL,'2020-01-01T11:46:53.515390Z',NULL,NULL,NULL,'2020-01-01T11:46:53.515440Z');
CREATE TABLE COMMAND_RESULTS (
    id             TEXT NOT NULL PRIMARY KEY,
    aggregate_type TEXT NOT NULL CHECK (length(aggregate_type) <= 255),
    aggregate_id   TEXT NOT NULL CHECK (length(aggregate_id) <= 255),
    name           TEXT NOT NULL CHECK (length(name) <= 255),
    outcome        TEXT NOT NULL,
    created_at     TEXT NOT NULL
) STRICT;
INSERT INTO COMMAND_RESULTS VALUES('016f60ed-f119-7c36-9e19-bbb6484ab383','till','T-1','sell','{"version":0,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":0}}}','2020-01-01T11:46:44.128999Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ed-f198-7c3f-a2ca-ce81f9f072c9','till','T-1','sell','{"version":1,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":1}}}','2020-01-01T11:46:44.252238Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ed-f1f7-7c06-9ef2-7bdc831c46a9','till','T-1','sell','{"version":2,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":2}}}','2020-01-01T11:46:44.346804Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ed-f246-7c2e-b3ea-71f45440137c','till','T-2','sell','{"version":0,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":0}}}','2020-01-01T11:46:44.424769Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ed-f2b1-7c3f-ae1c-d7770c8ea788','till','T-2','sell','{"version":1,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":1}}}','2020-01-01T11:46:44.533058Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ed-f304-7c38-aee1-d32b6f6ba86a','till','T-2','sell','{"version":2,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-2","sequence":2}}}','2020-01-01T11:46:44.615936Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ed-f374-7c2a-b49b-8a3edb6b89f8','kiosk','K-1','sell','{"version":0,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":0}}}','2020-01-01T11:46:44.728538Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ed-f3b9-7c37-9fa9-0b60aa4fdc70','kiosk','K-1','sell','{"version":1,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":1}}}','2020-01-01T11:46:44.798065Z');
INSERT INTO COMMAND_RESULTS VALUES('016f60ed-f401-7c11-928a-b088f58148b5','kiosk','K-1','sell','{"version":2,"events":{"0":{"aggregate_type":"kiosk","aggregate_id":"K-1","sequence":2}}}','2020-01-01T11:46:44.867679Z');
INSERT INTO COMMAND_RESULTS VALUES('00000000-0000-4000-8000-0000000000c1','till','T-1','sell','{"version":3,"events":{"0":{"aggregate_type":"till","aggregate_id":"T-1","sequence":3}}}','2020-01-01T11:46:40.932576Z');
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
INSERT INTO OUTBOX VALUES('01a2f868-5b6f-7c23-a2ca-36a33b206e1e','partner','af6c0363-7d0a-58f2-93af-6c036369cea6','pay.Do',NULL,NULL,'016f6055-5784-7c07-8628-6de7da0fa91d','016f6055-5784-7c07-8628-6de7da0fa91d','2020-01-01T09:00:03.485672Z','{"cause":"trip.Booked"}','pending','2020-01-01T09:00:03.488787Z',NULL,NULL,NULL,0,'2020-01-01T09:00:03.488787Z','declined-late',NULL,NULL,103407236119789569,NULL,'{"saga_id":"declined-late","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-5b6f-7c23-a371-f24e63b30d20','partner','37a7f71c-d13b-5926-ae37-a7f71c36e2ae','pay.Do',NULL,NULL,'016f6055-5784-7c07-872c-485baf01a001','016f6055-5784-7c07-872c-485baf01a001','2020-01-01T09:00:03.485788Z','{"cause":"trip.Booked"}','pending','2020-01-01T09:00:03.488787Z',NULL,NULL,NULL,0,'2020-01-01T09:00:03.488787Z','overdue',NULL,NULL,103407236119789570,NULL,'{"saga_id":"overdue","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-5b6f-7c23-a474-dc511c448993','partner','35c350f6-712c-5d2e-8b35-c350f66ca85e','pay.Do',NULL,NULL,'016f6055-5784-7c07-886a-3b9411ce7594','016f6055-5784-7c07-886a-3b9411ce7594','2020-01-01T09:00:03.485846Z','{"cause":"trip.Booked"}','pending','2020-01-01T09:00:03.488787Z',NULL,NULL,NULL,0,'2020-01-01T09:00:03.488787Z','timed-out',NULL,NULL,103407236119789571,NULL,'{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"command","round":1,"resend":1}');
INSERT INTO OUTBOX VALUES('01a2f868-5d9b-7c2f-bd74-c682b02215c7','partner','6b9d0b3b-0afe-5ce3-a26b-9d0b3b9fbd31','pack.Do',NULL,NULL,'016f6055-5784-7c07-8628-6de7da0fa91d','016f6055-5970-7c1c-b714-12870420f8d3','2020-01-01T09:00:04.109285Z','{"receipt":"R-1"}','pending','2020-01-01T09:00:04.110037Z',NULL,NULL,NULL,0,'2020-01-01T09:00:04.110037Z','declined-late',NULL,NULL,103407236160552961,NULL,'{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-5d9b-7c2f-beff-c85c88bd5ab1','partner','60987b8e-60a4-566c-8260-987b8e8dfe21','pack.Do',NULL,NULL,'016f6055-5784-7c07-872c-485baf01a001','016f6055-5970-7c1c-b807-6574be43db65','2020-01-01T09:00:04.109368Z','{"receipt":"R-1"}','pending','2020-01-01T09:00:04.110037Z',NULL,NULL,NULL,0,'2020-01-01T09:00:04.110037Z','overdue',NULL,NULL,103407236160552962,NULL,'{"saga_id":"overdue","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-5d9b-7c2f-bf52-704c712cb977','partner','3e051edc-b1a5-5086-893e-051edcefcaac','ship.Do',NULL,NULL,'016f6055-5784-7c07-872c-485baf01a001','016f6055-5970-7c1c-b9f3-4487c4260d48','2020-01-01T09:00:04.109431Z','{"trip":"overdue"}','pending','2020-01-01T09:00:04.110037Z',NULL,NULL,NULL,0,'2020-01-01T09:00:04.110037Z','overdue',NULL,NULL,103407236160552963,NULL,'{"saga_id":"overdue","saga_type":"trip","step":"ship","kind":"command","round":1,"resend":1}');
INSERT INTO OUTBOX VALUES('01a2f868-68fd-7c22-9867-02484e925a51','partner','5c1aacac-c14b-5822-bb5c-1aacacb273af','pay.Undo',NULL,NULL,'016f6055-5784-7c07-886a-3b9411ce7594','01a2f868-5c62-7c24-98ba-061961c60dc8','2020-01-01T11:45:01.123466Z','{"trip":"timed-out"}','pending','2020-01-01T11:45:01.123822Z',NULL,NULL,NULL,0,'2020-01-01T11:45:01.123822Z','timed-out',NULL,NULL,103407884771196929,NULL,'{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"compensation","round":1,"resend":1}');
INSERT INTO OUTBOX VALUES('01a2f868-68fd-7c22-99d3-bd2139bb8662','partner','c2334a85-cf62-5d57-aec2-334a85c1b429','pack.Undo',NULL,NULL,'016f6055-5784-7c07-8628-6de7da0fa91d','01a2f868-5d9b-7c2f-b785-dfdd0631099f','2020-01-01T11:45:01.123517Z','{"trip":"declined-late"}','pending','2020-01-01T11:45:01.123822Z',NULL,NULL,NULL,0,'2020-01-01T11:45:01.123822Z','declined-late',NULL,NULL,103407884771196930,NULL,'{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-99fc-4c049071cfb2','partner','bd1ba40d-4432-5b4e-91bd-1ba40dc78cb0','pay.Do',NULL,NULL,'016f60ed-e231-7c33-931f-40f2df00042a','016f60ed-e231-7c33-931f-40f2df00042a','2020-01-01T11:46:40.709842Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','bounced',NULL,NULL,103407891298648065,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-9a6a-0b8158e4eeb9','partner','20b5ff73-215e-5b39-b220-b5ff73de519c','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9494-accf891c2757','016f60ed-e231-7c33-9494-accf891c2757','2020-01-01T11:46:40.710082Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','cancelled',NULL,NULL,103407891298648066,NULL,'{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-9b78-8ed53a21f9be','partner','088543d6-f875-54db-8208-8543d6522552','pay.Do',NULL,NULL,'016f60ed-e231-7c33-954d-55343bbcadec','016f60ed-e231-7c33-954d-55343bbcadec','2020-01-01T11:46:40.710195Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','confirmed',NULL,NULL,103407891298648067,NULL,'{"saga_id":"confirmed","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-9ca6-2a6ab056c599','partner','cf0a8d2a-c42a-5de0-b4cf-0a8d2a6aa123','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9685-4f0c5959d428','016f60ed-e231-7c33-9685-4f0c5959d428','2020-01-01T11:46:40.710298Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','cut',NULL,NULL,103407891298648068,NULL,'{"saga_id":"cut","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-9d62-f6247f8567f4','partner','1b9c4c21-91b8-553f-b11b-9c4c217a7aa0','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9722-8ceb6e4d351a','016f60ed-e231-7c33-9722-8ceb6e4d351a','2020-01-01T11:46:40.710401Z','{"cause":"trip.Booked"}','cancelled','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','doubled',NULL,NULL,103407891298648069,NULL,'{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-9ebf-115a00d616d2','partner','6b8c730f-3f8a-5d08-8e6b-8c730fd6196e','pay.Do',NULL,NULL,'016f60ed-e231-7c33-99b8-58d265a73566','016f60ed-e231-7c33-99b8-58d265a73566','2020-01-01T11:46:40.710692Z','{"cause":"trip.Booked"}','cancelled','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','replaced',NULL,NULL,103407891298648070,NULL,'{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-9fd0-63bf2d383eb5','partner','0b2da989-7c08-54a6-bb0b-2da989690e0e','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9ac6-ca9f2bf93bcb','016f60ed-e231-7c33-9ac6-ca9f2bf93bcb','2020-01-01T11:46:40.710795Z','{"cause":"trip.Booked"}','cancelled','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','replaced-declined',NULL,NULL,103407891298648071,NULL,'{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-a034-e98900363fdf','partner','ae9b0437-46e7-55ec-a6ae-9b043789ebf9','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9b49-800303589e57','016f60ed-e231-7c33-9b49-800303589e57','2020-01-01T11:46:40.710923Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','replaced-undo',NULL,NULL,103407891298648072,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-a16e-d70299caff7e','partner','f79a6052-7c25-50b9-85f7-9a6052059c8f','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9ced-f0f841b0fa65','016f60ed-e231-7c33-9ced-f0f841b0fa65','2020-01-01T11:46:40.711015Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','stopped',NULL,NULL,103407891298648073,NULL,'{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-a28b-cb00bbc63960','partner','54f0b292-80bc-5b5c-9b54-f0b292d934d1','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9da5-bd45fd588cc7','016f60ed-e231-7c33-9da5-bd45fd588cc7','2020-01-01T11:46:40.711092Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','to-cancel',NULL,NULL,103407891298648074,NULL,'{"saga_id":"to-cancel","saga_type":"trip","step":"pay","kind":"command","round":1,"resend":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-a3ca-dad299bd5da6','partner','ed77910e-8b0d-58a8-a5ed-77910eb2c5a5','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9e06-f05db81bb139','016f60ed-e231-7c33-9e06-f05db81bb139','2020-01-01T11:46:40.711185Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','to-confirm',NULL,NULL,103407891298648075,NULL,'{"saga_id":"to-confirm","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-a41c-a195b558d000','partner','ce5f543e-138e-5a7a-a1ce-5f543ef3b3f6','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9f64-e131cb274110','016f60ed-e231-7c33-9f64-e131cb274110','2020-01-01T11:46:40.711267Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','to-replace',NULL,NULL,103407891298648076,NULL,'{"saga_id":"to-replace","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-a51b-91a568a7fa54','partner','62cb1b46-4eb5-55a6-be62-cb1b46f94b67','pay.Do',NULL,NULL,'016f60ed-e231-7c33-a095-0a3842c1e95f','016f60ed-e231-7c33-a095-0a3842c1e95f','2020-01-01T11:46:40.711371Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','to-retry',NULL,NULL,103407891298648077,NULL,'{"saga_id":"to-retry","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6b9d-7c20-a68d-662cefbab6aa','partner','3863baec-972f-57f3-8838-63baecee3cc9','pay.Do',NULL,NULL,'016f60ed-e231-7c33-a1b1-0c54c1f1b36b','016f60ed-e231-7c33-a1b1-0c54c1f1b36b','2020-01-01T11:46:40.711489Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:40.724298Z',NULL,NULL,NULL,0,'2020-01-01T11:46:40.724298Z','to-supply',NULL,NULL,103407891298648078,NULL,'{"saga_id":"to-supply","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6d52-7c13-adc1-cca5ec8dbf76','partner','bc5bee2c-0373-5170-b3bc-5bee2c612d4d','pack.Do',NULL,NULL,'016f60ed-e231-7c33-931f-40f2df00042a','016f60ed-e454-7c32-adfd-a0ecf652657e','2020-01-01T11:46:41.082658Z','{"receipt":"R-1"}','pending','2020-01-01T11:46:41.088241Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.088241Z','bounced',NULL,NULL,103407891322503169,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6d52-7c13-ae1d-3c9751628753','partner','4f1a5e57-e73c-5ff4-8c4f-1a5e57449db7','ship.Do',NULL,NULL,'016f60ed-e231-7c33-931f-40f2df00042a','016f60ed-e454-7c32-ae39-bc5243099b8b','2020-01-01T11:46:41.082700Z','{"trip":"bounced"}','pending','2020-01-01T11:46:41.088241Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.088241Z','bounced',NULL,NULL,103407891322503170,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"ship","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6d52-7c13-af77-7e964623bd0f','partner','348abe86-7367-58bf-9e34-8abe86ef5e12','mail.Do',NULL,NULL,'016f60ed-e231-7c33-931f-40f2df00042a','016f60ed-e454-7c32-af8b-c8242365c7d2','2020-01-01T11:46:41.082731Z','{"trip":"bounced"}','pending','2020-01-01T11:46:41.088241Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.088241Z','bounced',NULL,NULL,103407891322503171,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"mail","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6d52-7c13-b00e-d1e678023f1b','partner','13495ed0-5edc-54a6-9113-495ed0df9862','pay.Undo',NULL,NULL,'016f60ed-e231-7c33-9494-accf891c2757','016f60ed-e454-7c32-b1a4-68a800fc162e','2020-01-01T11:46:41.082808Z','{"trip":"cancelled"}','pending','2020-01-01T11:46:41.088241Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.088241Z','cancelled',NULL,NULL,103407891322503172,NULL,'{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6d52-7c13-b1e9-6806bf9bf7bd','partner','26d80101-18db-566a-9826-d80101be4c3b','pack.Do',NULL,NULL,'016f60ed-e231-7c33-9b49-800303589e57','016f60ed-e454-7c32-b796-b2c13dbda383','2020-01-01T11:46:41.083591Z','{"receipt":"R-1"}','pending','2020-01-01T11:46:41.088241Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.088241Z','replaced-undo',NULL,NULL,103407891322503173,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-6d52-7c13-b255-82c97f377eab','partner','e16c368a-bd68-58b7-b9e1-6c368a4b6104','pay.Undo',NULL,NULL,'016f60ed-e231-7c33-9b49-800303589e57','016f60ed-e454-7c32-b802-a38785bc6838','2020-01-01T11:46:41.083609Z','{"trip":"replaced-undo"}','cancelled','2020-01-01T11:46:41.088241Z',NULL,NULL,NULL,0,'2020-01-01T11:46:41.088241Z','replaced-undo',NULL,NULL,103407891322503174,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-713e-7c06-b437-d788cd78617a','partner','95d6eca2-d63c-5e51-be95-d6eca22c077c','pay.Do',NULL,NULL,'016f60ed-e231-7c33-99b8-58d265a73566','016f60ed-e231-7c33-99b8-58d265a73566','2020-01-01T11:46:42.122312Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:42.123369Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.123369Z','replaced',NULL,NULL,103407891390332929,NULL,'{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":2}');
INSERT INTO OUTBOX VALUES('01a2f868-713e-7c06-b55a-5193e93b5a23','partner','91fd0591-9a17-5a22-8991-fd05911b0dc2','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9ac6-ca9f2bf93bcb','016f60ed-e231-7c33-9ac6-ca9f2bf93bcb','2020-01-01T11:46:42.122372Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:42.123369Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.123369Z','replaced-declined',NULL,NULL,103407891390332930,NULL,'{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":2}');
INSERT INTO OUTBOX VALUES('01a2f868-713e-7c06-b612-d47c5235f0cf','partner','09bc88ff-8696-5057-9809-bc88ff8a62c2','pay.Undo',NULL,NULL,'016f60ed-e231-7c33-9b49-800303589e57','016f60ed-e454-7c32-b802-a38785bc6838','2020-01-01T11:46:42.122467Z','{"trip":"replaced-undo"}','pending','2020-01-01T11:46:42.123369Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.123369Z','replaced-undo',NULL,NULL,103407891390332931,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":2}');
INSERT INTO OUTBOX VALUES('01a2f868-713e-7c06-b73b-b04756cb96ef','partner','660a863c-b78e-5fae-9e66-0a863c26ff94','pay.Do',NULL,NULL,'016f60ed-e231-7c33-9722-8ceb6e4d351a','016f60ed-e231-7c33-9722-8ceb6e4d351a','2020-01-01T11:46:42.122533Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:46:42.123369Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.123369Z','doubled',NULL,NULL,103407891390332932,NULL,'{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":2}');
INSERT INTO OUTBOX VALUES('01a2f868-713e-7c06-b846-a90511f1dd74','partner','2090ebdc-cc26-59f3-b420-90ebdca16b80','pay.Undo',NULL,NULL,'016f60ed-e231-7c33-9ced-f0f841b0fa65','016f60ed-e7fb-7c04-83a5-17b075919e99','2020-01-01T11:46:42.122555Z','{"trip":"stopped"}','pending','2020-01-01T11:46:42.123369Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.123369Z','stopped',NULL,NULL,103407891390332933,NULL,'{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-713e-7c06-b973-564d54e8bc78','partner','4e21d0d7-ae6a-570c-844e-21d0d76c4ebd','pack.Do',NULL,NULL,'016f60ed-e231-7c33-954d-55343bbcadec','016f60ed-e847-7c0e-ab07-304e97a2590e','2020-01-01T11:46:42.122582Z','{"receipt":"R-2"}','pending','2020-01-01T11:46:42.123369Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.123369Z','confirmed',NULL,NULL,103407891390332934,NULL,'{"saga_id":"confirmed","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-7362-7c34-a5f7-2624a24798a7','partner','4c9579cf-7f6e-5737-8c4c-9579cf4a8172','pack.Do',NULL,NULL,'016f60ed-e231-7c33-9722-8ceb6e4d351a','016f60ed-ea34-7c38-86d0-634d23e77e5e','2020-01-01T11:46:42.638233Z','{"receipt":"R-1"}','pending','2020-01-01T11:46:42.638864Z',NULL,NULL,NULL,0,'2020-01-01T11:46:42.638864Z','doubled',NULL,NULL,103407891424083969,NULL,'{"saga_id":"doubled","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-8684-7c17-8314-2d5112a843d4','partner','fcd5521e-45ca-570c-a403-d2da077192f7','greet.Do',NULL,NULL,'016f60ee-14ed-7c2c-95a7-1a42d4f1f382','016f60ee-14ed-7c2c-95a7-1a42d4f1f382','2020-01-01T11:46:53.514317Z','{"visit":"V-1"}','pending','2020-01-01T11:46:53.514636Z',NULL,NULL,NULL,0,'2020-01-01T11:46:53.514636Z','V-1',NULL,NULL,103407892136853505,NULL,'{"saga_id":"V-1","saga_type":"visit","step":"greet","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-8684-7c17-87e3-53f495198dc6','partner','ac98c186-6fd0-588a-8101-c44be6dc16e8','stay.Do',NULL,NULL,'016f60ee-1530-7c36-844a-cc1870f746cb','016f60ee-1530-7c36-844a-cc1870f746cb','2020-01-01T11:46:53.515423Z','{"tour":"T-1"}','pending','2020-01-01T11:46:53.515497Z',NULL,NULL,NULL,0,'2020-01-01T11:46:53.515497Z','T-1',NULL,NULL,103407892136919041,NULL,'{"saga_id":"T-1","saga_type":"tour","step":"stay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2f868-8ffd-7c1a-bf7f-2c629c2ce733','post','8f58d190-1773-5909-905a-099641b14201','post.Send',NULL,NULL,'016f60ee-1ea0-7c2f-95b6-768e0ec5b275','016f60ee-1ea0-7c2f-95b6-768e0ec5b275','2020-01-01T11:46:55.938860Z','{"n":"plain"}','published','2020-01-01T11:46:55.939221Z','2020-01-01T11:46:55.962801Z','2020-01-01T11:46:55.940522Z',NULL,1,'2020-01-01T11:46:55.939221Z','P-1',NULL,NULL,103407892295778305,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2f868-8ffd-7c1b-807c-4fd30def1a51','post','78ee696c-31ac-5680-8b12-cadb16fe8f86','post.Send',NULL,NULL,'016f60ee-1ea0-7c2f-9636-09e294e395cc','016f60ee-1ea0-7c2f-9636-09e294e395cc','2020-01-01T11:46:55.938881Z','{"n":"refused"}','parked','2020-01-01T11:46:55.939221Z',NULL,NULL,'handlers/tasks.lua:35: no such address',1,'2020-01-01T11:46:56.877826Z','P-2',NULL,NULL,103407892295778306,NULL,NULL);
INSERT INTO OUTBOX VALUES('01a2f868-8ffd-7c1b-8196-95dd9daf4381','post','7b3c508e-1fd5-53cc-8aee-c89c6122c9d9','post.Send',NULL,NULL,'016f60ee-1ea0-7c2f-9756-6a9b1aba9d48','016f60ee-1ea0-7c2f-9756-6a9b1aba9d48','2020-01-01T11:46:55.938888Z','{"n":"plain"}','pending','2020-01-01T11:46:55.939221Z',NULL,NULL,NULL,0,'2020-01-01T11:46:55.939221Z','P-2',NULL,NULL,103407892295778307,NULL,NULL);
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
INSERT INTO SCRIPT_VERSIONS VALUES('016f6055-544a-7c3b-ba50-813d79916c9e','016f6055-544a-7c3b-ba50-813d79916c9e','','RkZ_hBXWHXfu2FnnZ3y5KXt4','OWNER','2027-01-09T03:05:18.003000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('016f60ee-0f91-7c26-923b-1410630f4486','016f60ee-0f91-7c26-923b-1410630f4486','','RkZ_hfoLHg6gmJ4GhGql9nB~','OWNER','2027-01-09T03:05:29.698000Z',NULL,'files',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('016f60f3-ffc4-7c17-971e-1ed67a5bac67','01a2f868-9869-7c04-9a9d-4bad44569002','old-host','Cb5GYPrDtl7dYYdMJbMkSMt1','LIVE','2027-01-09T03:05:34.092254Z','2027-01-09T03:05:34.092254Z','handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, projection ''recoded'' added, projection ''rebuilt'' added, projection ''rebuilt-recoded'' added, projection ''new-name'' added, saga ''fine'' added, saga ''toll'' added, listener ''copyist'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, listener ''faults'' added, listener ''patient'' added, listener ''halting'' added, projection ''shapes'' added, listener ''callers'' added, listener ''sales'' added, saga ''sale'' added, saga ''shipping'' added, saga ''alarm'' added, listener ''reception'' added, listener ''counter'' added, saga ''trip'' added, job handler ''fees'' added, job handler ''welcome'' added, job handler ''tasks'' added, job handler ''resting'' added, job handler ''ordered'' added, job handler ''retried'' added, job handler ''watched'' added, job handler ''urgent'' added, job handler ''sale:pay'' added, job handler ''sale:pay:compensation'' added, job handler ''sale:ship'' added, job handler ''sale:mail'' added, aggregate ''card'' added, aggregate ''till'' added, aggregate ''kiosk'' added, aggregate ''seat'' added, event type ''customer.Joined'' added, event type ''fault.Typed'' added, event type ''fee.Due'' added, event type ''task.Due'' added, event type ''task.Ordered'' added, event type ''task.Orphaned'' added, event type ''task.Paused'' added, event type ''task.Retried'' added, event type ''task.Urgent'' added, event type ''task.Watched'' added, event type ''welcome.Due'' added, schedule ''hourly'' added, schedule ''nightly'' added, publisher ''partner'' added, publisher ''post'' added, inbox ''letters'' added, source ''shop'' added',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('016f60f7-0b08-7c16-a7e3-f490804b8095','01a2f868-9a56-7c07-b522-ea014cec6c92','old-host','Cb5GYPrDtl7dYYdMJbMkSMt1','LIVE','2027-01-09T03:05:34.584592Z','2027-01-09T03:05:47.971383Z','handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, projection ''recoded'' added, projection ''rebuilt'' added, projection ''rebuilt-recoded'' added, projection ''new-name'' added, saga ''fine'' added, saga ''toll'' added, listener ''copyist'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, listener ''faults'' added, listener ''patient'' added, listener ''halting'' added, projection ''shapes'' added, listener ''callers'' added, listener ''sales'' added, saga ''sale'' added, saga ''shipping'' added, saga ''alarm'' added, listener ''reception'' added, listener ''counter'' added, saga ''trip'' added, job handler ''fees'' added, job handler ''welcome'' added, job handler ''tasks'' added, job handler ''resting'' added, job handler ''ordered'' added, job handler ''retried'' added, job handler ''watched'' added, job handler ''urgent'' added, job handler ''sale:pay'' added, job handler ''sale:pay:compensation'' added, job handler ''sale:ship'' added, job handler ''sale:mail'' added, aggregate ''card'' added, aggregate ''till'' added, aggregate ''kiosk'' added, aggregate ''seat'' added, event type ''customer.Joined'' added, event type ''fault.Typed'' added, event type ''fee.Due'' added, event type ''task.Due'' added, event type ''task.Ordered'' added, event type ''task.Orphaned'' added, event type ''task.Paused'' added, event type ''task.Retried'' added, event type ''task.Urgent'' added, event type ''task.Watched'' added, event type ''welcome.Due'' added, schedule ''hourly'' added, schedule ''nightly'' added, publisher ''partner'' added, publisher ''post'' added, inbox ''letters'' added, source ''shop'' added',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-abb8-c8d57a3fe9ed','01a2f868-5260-7c09-abb8-c8d57a3fe9ed','','RkZ_hk53CgNsTK61-3J0qGDd','OWNER','2027-01-09T03:05:16.130000Z',NULL,'charges',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-aca1-08172b46fb25','01a2f868-5260-7c09-aca1-08172b46fb25','','RkZ_hGlagEGFTK61-3J0qGDd','OWNER','2027-01-09T03:05:16.131000Z',NULL,'bills',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-ad03-6443823309e1','01a2f868-5260-7c09-ad03-6443823309e1','','RkZ_hDBlma7fTK61-3J0qGDd','OWNER','2027-01-09T03:05:16.132000Z',NULL,'reminders',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-ae6f-6575309acf56','01a2f868-5260-7c09-ae6f-6575309acf56','','RkZ_hPPtaUBs2FnnZ3y5KXt4','OWNER','2027-01-09T03:05:18.002000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-afc5-0d1be0ede71a','01a2f868-5260-7c09-afc5-0d1be0ede71a','','Oo8Jfn62v8902FnnZ3y5KXt4','OWNER','2027-01-09T03:05:18.137000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-b0e4-444bc912a82d','01a2f868-5260-7c09-b0e4-444bc912a82d','','Oo8JfOKbtRLn2FnnZ3y5KXt4','OWNER','2027-01-09T03:05:18.003000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-b351-97634d355f5f','01a2f868-5260-7c09-b351-97634d355f5f','','GqRZj_xDE_mS2FnnZ3y5KXt4','OWNER','2027-01-09T03:05:18.003000Z',NULL,'fine',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-b403-d007bb3bb500','01a2f868-5260-7c09-b403-d007bb3bb500','','GqRZj_xDE_mS2FnnZ3y5KXt4','OWNER','2027-01-09T03:05:18.003000Z',NULL,'toll',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-b5cb-61a238133aa2','01a2f868-5260-7c09-b5cb-61a238133aa2','','RkZ_hNLyMZ3I2FnnZ3y5KXt4','OWNER','2027-01-09T03:05:18.004000Z',NULL,'scribe',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-b7c8-a9442079b7e3','01a2f868-5260-7c09-b7c8-a9442079b7e3','','YD3-xpzfYcYXGJK1prZ8KDcs','OWNER','2027-01-09T03:05:29.696000Z',NULL,'mails',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-b80d-700df770c3e7','01a2f868-5260-7c09-b80d-700df770c3e7','','RkZ_h9ZSAColGJK1prZ8KDcs','OWNER','2027-01-09T03:05:29.696000Z',NULL,'audit',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-b951-6250a905c65b','01a2f868-5260-7c09-b951-6250a905c65b','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-09T03:05:29.696000Z',NULL,'ledger',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-ba30-c48fcd1fd877','01a2f868-5260-7c09-ba30-c48fcd1fd877','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-09T03:05:29.696000Z',NULL,'books',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-bb98-d4693c1b2e7a','01a2f868-5260-7c09-bb98-d4693c1b2e7a','','RkZ_h3Wj2CtLGJK1prZ8KDcs','OWNER','2027-01-09T03:05:29.696000Z',NULL,'archive',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-bcbd-8421abdc41cc','01a2f868-5260-7c09-bcbd-8421abdc41cc','','RkZ_hUuBavkPGJK1prZ8KDcs','OWNER','2027-01-09T03:05:29.698000Z',NULL,'office',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-bd58-aede25f561d2','01a2f868-5260-7c09-bd58-aede25f561d2','','zl0IYXmbFwFaGJK1prZ8KDcs','OWNER','2027-01-09T03:05:29.696000Z',NULL,'visit',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-becf-b65c197b1118','01a2f868-5260-7c09-becf-b65c197b1118','','iOjvJ6oMEOECGJK1prZ8KDcs','OWNER','2027-01-09T03:05:29.697000Z',NULL,'tour',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c09-bfd8-dbda063c1b74','01a2f868-5260-7c09-bfd8-dbda063c1b74','','RkZ_hUu2O6dDvS3tSK2Y2SKo','OWNER','2027-01-09T03:05:16.144000Z',NULL,'faults',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-8045-6ed09957a064','01a2f868-5260-7c0a-8045-6ed09957a064','','RkZ_hMR7JqL8vS3tSK2Y2SKo','OWNER','2027-01-09T03:05:16.144000Z',NULL,'patient',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-817c-5713fa4cbef1','01a2f868-5260-7c0a-817c-5713fa4cbef1','','RkZ_hI-bJCsdvS3tSK2Y2SKo','OWNER','2027-01-09T03:05:16.145000Z',NULL,'halting',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-82f5-1df466d64038','01a2f868-5260-7c0a-82f5-1df466d64038','','gXGR-U-9q1KOvS3tSK2Y2SKo','OWNER','2027-01-09T03:05:16.146000Z',NULL,'',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-833a-ed901c665b13','01a2f868-5260-7c0a-833a-ed901c665b13','','RkZ_hgoDI372vS3tSK2Y2SKo','OWNER','2027-01-09T03:05:16.146000Z',NULL,'callers',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-84fa-ebccbf995314','01a2f868-5260-7c0a-84fa-ebccbf995314','','RkZ_hNvTs-TjvS3tSK2Y2SKo','OWNER','2027-01-09T03:05:16.150000Z',NULL,'sales',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-85bd-a7d033885fad','01a2f868-5260-7c0a-85bd-a7d033885fad','','HFoznA1t2IfFONDQ9xNKIRyF','OWNER','2027-01-09T03:05:16.151000Z',NULL,'sale',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-8618-e258dcd45f07','01a2f868-5260-7c0a-8618-e258dcd45f07','','6GJ41mUEwSFbONDQ9xNKIRyF','OWNER','2027-01-09T03:05:16.155000Z',NULL,'shipping',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-8702-f16bbf768a10','01a2f868-5260-7c0a-8702-f16bbf768a10','','0rDKpK69tGd3ONDQ9xNKIRyF','OWNER','2027-01-09T03:05:16.156000Z',NULL,'alarm',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-8853-6e2a01f67630','01a2f868-5260-7c0a-8853-6e2a01f67630','','RkZ_hLK1BISYIcwvrNcDuc7q','OWNER','2027-01-09T03:05:16.157000Z',NULL,'reception',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-8987-aa3fb3e6e511','01a2f868-5260-7c0a-8987-aa3fb3e6e511','','RkZ_hkBwh87abEsRdK8rMtvu','OWNER','2027-01-09T03:05:16.157000Z',NULL,'counter',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2f868-5260-7c0a-8a2b-05a94566b94e','01a2f868-5260-7c0a-8a2b-05a94566b94e','','fMFTiUeDFHwF0tzpzptaDHJa','OWNER','2027-01-09T03:05:16.158000Z',NULL,'trip',NULL);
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
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-14',103407236119789571);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-16',103407884771196930);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-17',103407891322503174);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-18',103407892295778307);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-24',103407891390332934);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-46',103407236160552963);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-52',103407892136919041);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-54',103407891298648078);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-58',103407891424083969);
INSERT INTO MOONTIDE_HLC_CHECKPOINT VALUES('moontide-62',103407236136042496);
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
INSERT INTO MOONTIDE_INBOX VALUES('f941e0ea-d88c-575b-980c-62a6a20ad580','letters',NULL,'m-1',0,'2020-01-01T11:45:00.986102Z');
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
INSERT INTO MOONTIDE_INBOX_STATE VALUES('letters','2020-01-01T11:45:00.986102Z',NULL,1,0,0,0,1);
INSERT INTO MOONTIDE_INBOX_STATE VALUES('letters#read','2020-01-01T11:45:00.988479Z',NULL,0,0,0,0,0);
CREATE TABLE MOONTIDE_INBOX_LETTERS (
    id          TEXT NOT NULL PRIMARY KEY,
    arrival     TEXT NOT NULL,
    inbox_name  TEXT NOT NULL,
    reason      TEXT NOT NULL,
    body_size   INTEGER NOT NULL,
    received_at TEXT NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_INBOX_LETTERS VALUES('d64068e6-52f5-53d7-bf38-b2406adae48f','01a2f868-68fd-7c22-9433-54acf4e56a69','letters','map failed: handlers/faults.lua:6: unreadable',7,'2020-01-01T11:45:00.986102Z');
CREATE TABLE MOONTIDE_INBOX_PARTS (
    letter_id TEXT NOT NULL,
    part_no   INTEGER NOT NULL,
    kind      TEXT NOT NULL,
    name      BLOB NOT NULL,
    content   BLOB NOT NULL,
    PRIMARY KEY (letter_id, part_no)
) STRICT;
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('d64068e6-52f5-53d7-bf38-b2406adae48f',0,'position',X'',X'313739393436333932313830312d30');
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('d64068e6-52f5-53d7-bf38-b2406adae48f',1,'header',X'776562686f6f6b2d6964',X'6d2d32');
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('d64068e6-52f5-53d7-bf38-b2406adae48f',2,'header',X'6576656e742d74797065',X'6c65747465722e5265636569766564');
INSERT INTO MOONTIDE_INBOX_PARTS VALUES('d64068e6-52f5-53d7-bf38-b2406adae48f',3,'body',X'',X'7b226e223a327d');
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
INSERT INTO MOONTIDE_JOBS VALUES('016f6055-51f5-7c1b-afb9-359f50122113','orphans','task.Orphaned','016f6055-51f5-7c1b-ae81-245b4ac11c8d',13,NULL,'2020-01-01T10:00:01.909686Z','scheduled','2020-01-01T10:00:01.909686Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('5f04d1da-f06f-5519-8e87-d19f71648319','sale:pay','moontide:call','5f04d1da-f06f-5519-8e87-d19f71648319',39,'mail-down.early','2020-01-01T09:00:04.499269Z','done','2020-01-01T09:00:04.522377Z',1,NULL,NULL,'2020-01-01T09:00:04.502958Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('b7bd5caa-402e-5cb6-ae59-b4fdf5aa2a46','sale:pay','moontide:call','b7bd5caa-402e-5cb6-ae59-b4fdf5aa2a46',38,'pay-down.early','2020-01-01T09:00:04.499269Z','delayed','2020-01-01T12:45:00.984606Z',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:45:00.969930Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('59a66ff4-01a4-5f7d-a1b7-d87dd8f4ed9d','sale:pay','moontide:call','59a66ff4-01a4-5f7d-a1b7-d87dd8f4ed9d',55,'ship-declined.refund-down.early','2020-01-01T09:00:04.499269Z','done','2020-01-01T09:00:04.522377Z',1,NULL,NULL,'2020-01-01T09:00:04.502958Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('42d02ee7-af15-57c3-9561-248bd617aa5c','sale:pay','moontide:call','42d02ee7-af15-57c3-9561-248bd617aa5c',39,'ship-down.early','2020-01-01T09:00:04.499269Z','done','2020-01-01T09:00:04.522377Z',1,NULL,NULL,'2020-01-01T09:00:04.502958Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('32227077-0e6e-5a52-9463-772f3adb1211','sale:ship','moontide:call','32227077-0e6e-5a52-9463-772f3adb1211',62,'ship-down.early','2020-01-01T09:00:04.524605Z','delayed','2020-01-01T12:45:00.985131Z',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:45:00.972768Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('1a3f39b3-dfbe-5752-a90f-a93aa0955749','sale:ship','moontide:call','1a3f39b3-dfbe-5752-a90f-a93aa0955749',78,'ship-declined.refund-down.early','2020-01-01T09:00:04.524605Z','done','2020-01-01T09:00:04.529276Z',1,NULL,NULL,'2020-01-01T09:00:04.525559Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('856f88a4-600d-5d86-a679-b0f5d46769d9','sale:ship','moontide:call','856f88a4-600d-5d86-a679-b0f5d46769d9',62,'mail-down.early','2020-01-01T09:00:04.524605Z','done','2020-01-01T09:00:04.529276Z',1,NULL,NULL,'2020-01-01T09:00:04.525559Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('76881ad0-fefc-5772-9b98-40dd14e7b7cc','sale:pay:compensation','moontide:call','76881ad0-fefc-5772-9b98-40dd14e7b7cc',78,'ship-declined.refund-down.early','2020-01-01T09:00:04.530589Z','delayed','2020-01-01T12:45:00.984896Z',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:45:00.971543Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('fdd52009-4f5e-59c6-9e54-1f9ed7af4bc2','sale:mail','moontide:call','fdd52009-4f5e-59c6-9e54-1f9ed7af4bc2',88,'mail-down.early','2020-01-01T09:00:04.530589Z','delayed','2020-01-01T12:45:00.985360Z',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:45:00.973181Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f6055-607d-7c19-b8ae-df77b929a073','retried','task.Retried','016f6055-607d-7c19-b700-47a60c85733b',12,NULL,'2020-01-01T09:00:05.629974Z','delayed','2020-01-01T12:45:00.969562Z',2,NULL,'error: handlers/tasks.lua:8: unlucky b2374925-c226-55b7-8433-cad8bdcb4dd7','2020-01-01T11:45:00.969158Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f6055-615d-7c2f-8ff8-9aafb5dafa51','urgent','task.Urgent','016f6055-615c-7c11-9f06-36db03d50487',13,NULL,'2020-01-01T09:00:05.853076Z','failed','2020-01-01T11:46:55.964653Z',0,NULL,'expired: the job is older than max_age; last error: none',NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('b8af0f95-ed72-5e20-bca7-5c62004e8b4f','sale:pay','moontide:call','b8af0f95-ed72-5e20-bca7-5c62004e8b4f',28,'done','2020-01-01T11:46:43.121576Z','done','2020-01-01T11:46:43.169993Z',1,NULL,NULL,'2020-01-01T11:46:43.127192Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('43f9497f-ea4d-5ac1-a52b-f52bd656521d','sale:pay','moontide:call','43f9497f-ea4d-5ac1-a52b-f52bd656521d',32,'pay-busy','2020-01-01T11:46:43.121576Z','delayed','2020-01-01T12:46:43.172854Z',0,NULL,'snooze: handlers/sagas.lua:13: snoozed for 3600s; requests that had succeeded: 1','2020-01-01T11:46:43.127192Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('dfd3a73d-0408-5404-a774-09aa9237f39c','sale:pay','moontide:call','dfd3a73d-0408-5404-a774-09aa9237f39c',36,'pay-declined','2020-01-01T11:46:43.121576Z','done','2020-01-01T11:46:43.169993Z',1,NULL,NULL,'2020-01-01T11:46:43.127192Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('d82b49e9-a342-57f2-b6d1-f90182ca47e2','sale:pay','moontide:call','d82b49e9-a342-57f2-b6d1-f90182ca47e2',32,'pay-down','2020-01-01T11:46:43.121576Z','delayed','2020-01-01T12:46:43.172854Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:43.127192Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('1e98d7f1-2512-5594-84fa-41fc0543a0e0','sale:pay','moontide:call','1e98d7f1-2512-5594-84fa-41fc0543a0e0',38,'pay-down.fresh','2020-01-01T11:46:43.121576Z','done','2020-01-01T11:46:44.005880Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:43.127192Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('0dd72efc-f0cb-563e-a95e-09fe9df11e86','sale:pay','moontide:call','0dd72efc-f0cb-563e-a95e-09fe9df11e86',40,'pay-down.stopped','2020-01-01T11:46:43.121576Z','done','2020-01-01T11:46:43.966788Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:43.127192Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('7028dce3-4bb0-563c-a2df-2a95efa2b80c','sale:pay','moontide:call','7028dce3-4bb0-563c-a2df-2a95efa2b80c',49,'ship-declined.refund-down','2020-01-01T11:46:43.121576Z','done','2020-01-01T11:46:43.169993Z',1,NULL,NULL,'2020-01-01T11:46:43.127192Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('526b2d49-d296-51b8-870e-f79b5dd7d03d','sale:pay','moontide:call','526b2d49-d296-51b8-870e-f79b5dd7d03d',33,'ship-down','2020-01-01T11:46:43.121576Z','done','2020-01-01T11:46:43.169993Z',1,NULL,NULL,'2020-01-01T11:46:43.127192Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('b5d2c9c9-4e92-5820-b64b-512bbdc691b0','sale:ship','moontide:call','b5d2c9c9-4e92-5820-b64b-512bbdc691b0',56,'ship-down','2020-01-01T11:46:43.175316Z','delayed','2020-01-01T12:46:43.205146Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:43.189221Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('3b92da4e-d5d6-59ff-bfd3-e904cbd849cc','sale:ship','moontide:call','3b92da4e-d5d6-59ff-bfd3-e904cbd849cc',72,'ship-declined.refund-down','2020-01-01T11:46:43.175316Z','done','2020-01-01T11:46:43.204174Z',1,NULL,NULL,'2020-01-01T11:46:43.189221Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('e1ae631e-c67d-5cfd-bd39-f04d3460d565','sale:ship','moontide:call','e1ae631e-c67d-5cfd-bd39-f04d3460d565',51,'done','2020-01-01T11:46:43.175316Z','done','2020-01-01T11:46:43.204174Z',1,NULL,NULL,'2020-01-01T11:46:43.189221Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('5b2a2313-5e68-59fc-b2a0-56302a65404c','sale:pay:compensation','moontide:call','5b2a2313-5e68-59fc-b2a0-56302a65404c',72,'ship-declined.refund-down','2020-01-01T11:46:43.206031Z','delayed','2020-01-01T12:46:43.216163Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:43.206795Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('af84a3cf-8908-52ac-a8dc-ccb26523b83f','sale:mail','moontide:call','af84a3cf-8908-52ac-a8dc-ccb26523b83f',77,'done','2020-01-01T11:46:43.206031Z','done','2020-01-01T11:46:43.216388Z',1,NULL,NULL,'2020-01-01T11:46:43.208029Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('868afa66-9c05-5b6c-a4dc-7b4008949480','sale:pay:compensation','moontide:call','868afa66-9c05-5b6c-a4dc-7b4008949480',40,'pay-down.stopped','2020-01-01T11:46:43.966788Z','done','2020-01-01T11:46:44.013342Z',1,NULL,NULL,'2020-01-01T11:46:43.976297Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('55ac1ca2-f665-553c-a960-504795abb363','sale:pay','moontide:call','55ac1ca2-f665-553c-a960-504795abb363',38,'pay-down.fresh','2020-01-01T11:46:44.005880Z','delayed','2020-01-01T12:46:44.015332Z',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01T11:46:44.007428Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2f868-7da7-7c2b-9b8e-70298ec95be8','welcome','welcome.Due','01a2f868-7da7-7c2b-9989-ddf585234586',142,'C-1','2020-01-01T13:46:51.246156Z','scheduled','2020-01-01T13:46:51.246156Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('01a2f868-7da7-7c2b-9cac-45f9f9328b1d','welcome','welcome.Due','01a2f868-7da7-7c2b-9aad-0d2be6c2082f',144,'C-2','2020-01-01T13:46:51.246156Z','scheduled','2020-01-01T13:46:51.246156Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-199b-7c2e-9acb-c81c4540a000','tasks','task.Due','016f60ee-199b-7c2e-9959-4f748db7e9d8',13,NULL,'2020-01-01T11:46:54.491764Z','done','2020-01-01T11:46:55.942090Z',1,NULL,NULL,'2020-01-01T11:46:55.942033Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-19f4-7c10-96cb-c81c4550371a','tasks','task.Due','016f60ee-19ef-7c3c-90c3-75e44e2a5570',12,NULL,'2020-01-01T11:46:54.580063Z','failed','2020-01-01T11:46:55.963660Z',1,NULL,'error: handlers/tasks.lua:8: unlucky 49d30398-6cb1-59cd-99f5-9ecdabce01f4','2020-01-01T11:46:55.963428Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1a40-7c28-84cb-c81c4505fcbf','tasks','task.Due','016f60ee-1a40-7c28-8312-e25549d29657',14,NULL,'2020-01-01T11:46:54.656199Z','failed','2020-01-01T11:46:55.966156Z',1,NULL,'error: handlers/tasks.lua:9: never','2020-01-01T11:46:55.965979Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1a91-7c2d-96cb-c81c45b8450a','tasks','task.Due','016f60ee-1a91-7c2d-95a2-5be8ff28f2da',13,NULL,'2020-01-01T11:46:54.737250Z','failed','2020-01-01T11:46:55.967052Z',1,NULL,'error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7','2020-01-01T11:46:55.966895Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1ae4-7c1d-90cb-c81c457e2a1e','tasks','task.Due','016f60ee-1ae4-7c1d-8f64-c4b12e40797a',13,NULL,'2020-01-01T11:46:54.820323Z','failed','2020-01-01T11:46:55.974652Z',1,NULL,'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1','2020-01-01T11:46:55.967718Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1b20-7c23-bacb-c81c45498a60','tasks','task.Due','016f60ee-1b20-7c23-b938-d77a6a9453f5',14,NULL,'2020-01-01T11:46:54.880582Z','delayed','2020-01-01T12:46:55.973139Z',0,NULL,'snooze: handlers/tasks.lua:11: snoozed for 3600s','2020-01-01T11:46:55.972948Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1b68-7c25-95e4-7160be4b9031','watched','task.Watched','016f60ee-1b68-7c25-94a2-a2d0727ee3cf',12,NULL,'2020-01-01T11:46:54.952685Z','failed','2020-01-01T11:46:55.964271Z',1,NULL,'error: handlers/tasks.lua:8: unlucky 64a9b9e2-9990-5558-bd5e-496c2c1ff7c1','2020-01-01T11:46:55.949493Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1bbb-7c1b-86e4-7160bec29023','watched','task.Watched','016f60ee-1bbb-7c1b-85bc-7dd45649775a',14,NULL,'2020-01-01T11:46:55.035953Z','failed','2020-01-01T11:46:55.967396Z',1,NULL,'error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology','2020-01-01T11:46:55.966319Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1c0e-7c01-82d0-f50fafd00493','ordered','task.Ordered','016f60ee-1c0e-7c01-819d-ea70eec384d8',12,'O-1','2020-01-01T11:46:55.118871Z','failed','2020-01-01T11:46:55.944427Z',1,NULL,'error: handlers/tasks.lua:8: unlucky db45e086-c4bb-55ec-af69-a0521615b107','2020-01-01T11:46:55.943912Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1c58-7c0a-acd0-f50faf443d04','ordered','task.Ordered','016f60ee-1c58-7c0a-aba1-c2565f0c4aa3',13,'O-1','2020-01-01T11:46:55.192276Z','held','2020-01-01T11:46:55.192276Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1c95-7c2e-86cb-c81c45edca0e','tasks','task.Due','016f60ee-1c95-7c2e-8581-e2548c5a799e',12,NULL,'2020-01-01T13:46:55.253955Z','scheduled','2020-01-01T13:46:55.253955Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1d2f-7c34-91cb-c81c457783c2','tasks','task.Due','016f60ee-1d2f-7c34-90f8-0eba29328208',14,NULL,'2020-01-01T13:46:55.407557Z','scheduled','2020-01-01T13:46:55.407557Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1d79-7c21-9c7a-9edba9426025','resting','task.Paused','016f60ee-1d79-7c21-9b61-63b5374fbe25',13,NULL,'2020-01-01T11:46:55.481469Z','pending','2020-01-01T11:46:55.481469Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1db9-7c19-bd7a-9edba9da84b9','resting','task.Paused','016f60ee-1db9-7c19-bc89-550e5aad7d03',13,NULL,'2020-01-01T11:46:55.545308Z','pending','2019-07-05T11:46:55.545308Z',0,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1dfb-7c27-a4ae-df77b900625d','retried','task.Retried','016f60ee-1dfb-7c27-a354-0d12e6f12acf',13,NULL,'2020-01-01T11:46:55.611438Z','delayed','2020-01-01T12:46:55.974120Z',1,NULL,'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1','2020-01-01T11:46:55.944609Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60ee-1e52-7c1b-a2b2-4dd50cbbbf60','fees','fee.Due','00000000-0000-4000-8000-0000000000c1',7,NULL,'2020-01-01T11:46:55.698864Z','failed','2020-01-01T11:46:55.941758Z',1,NULL,'error: handlers/bills.lua:5: unpaid 15ff12e8-951a-56eb-98e3-67ac8f77a6bc','2020-01-01T11:46:55.941402Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60f3-fe97-7c20-b4f8-9aafb547258a','urgent','task.Urgent','016f60f3-fe97-7c20-b372-be42aaa8a3e4',12,NULL,'2020-01-01T11:53:20.791826Z','running','2020-01-01T11:57:06.051819Z',0,'016f60f7-4773-7c28-a6e7-79d02bd1b822','expired: the job is older than max_age; last error: none',NULL,NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60f4-0039-7c0d-abe4-7160befe0a16','watched','task.Watched','016f60f4-0039-7c0d-aaba-697b4e017074',12,NULL,'2020-01-01T11:53:21.209286Z','failed','2020-01-01T11:56:50.558851Z',1,NULL,'crash: the worker stopped responding during this attempt, and its lease expired','2020-01-01T11:53:21.219107Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60f7-0b5e-7c0e-92ae-df77b92a98e4','retried','task.Retried','016f60f7-0b5e-7c0e-9174-7fe10dd42a79',12,NULL,'2020-01-01T11:56:40.670990Z','running','2020-01-01T11:57:04.012195Z',1,'016f60f7-0b65-7c29-8234-be5541c2129d',NULL,'2020-01-01T11:56:40.677114Z',NULL);
INSERT INTO MOONTIDE_JOBS VALUES('016f60f7-46bd-7c0c-b6cb-c81c459a9704','tasks','task.Due','016f60f7-46bd-7c0c-b5b2-4093fec72b84',12,NULL,'2020-01-01T11:56:55.869894Z','done','2020-01-01T11:56:55.881913Z',1,NULL,NULL,'2020-01-01T11:56:55.877452Z',NULL);
CREATE TABLE MOONTIDE_JOB_LISTENERS (
    listener  TEXT NOT NULL PRIMARY KEY,
    rate_at   TEXT,
    paused_at TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('fees',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('orphans',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('welcome',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('tasks',NULL,NULL);
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('resting',NULL,'2020-01-01T11:46:54.394264Z');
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
INSERT INTO MOONTIDE_INBOX_SOURCES VALUES('letters',NULL,0,'2020-01-01T11:45:01.094555Z');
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
INSERT INTO MOONTIDE_INBOX_MARKS VALUES('letters',0,replace('redis:letters\nredis\nmoontide-letters','\n',char(10)),0,2,2736837673052308396,'1799463921801-0');
CREATE TABLE MOONTIDE_JOB_DETAILS (
    job_id      TEXT NOT NULL PRIMARY KEY,
    priority    INTEGER,
    unique_text TEXT,
    gave_up     TEXT,
    hook_tries  INTEGER,
    errors      TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('b7bd5caa-402e-5cb6-ae59-b4fdf5aa2a46',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:04.523296Z","error":"error: handlers/sagas.lua:14: 503"}\n{"attempt":2,"at":"2020-01-01T11:45:00.984666Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('32227077-0e6e-5a52-9463-772f3adb1211',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:04.529936Z","error":"error: handlers/sagas.lua:14: 503"}\n{"attempt":2,"at":"2020-01-01T11:45:00.985174Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('76881ad0-fefc-5772-9b98-40dd14e7b7cc',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:04.534984Z","error":"error: handlers/sagas.lua:14: 503"}\n{"attempt":2,"at":"2020-01-01T11:45:00.984942Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('fdd52009-4f5e-59c6-9e54-1f9ed7af4bc2',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:04.535362Z","error":"error: handlers/sagas.lua:14: 503"}\n{"attempt":2,"at":"2020-01-01T11:45:00.985404Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f6055-607d-7c19-b8ae-df77b929a073',3,'retried',NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T09:00:06.184581Z","error":"error: handlers/tasks.lua:8: unlucky b2374925-c226-55b7-8433-cad8bdcb4dd7"}\n{"attempt":2,"at":"2020-01-01T11:45:00.969629Z","error":"error: handlers/tasks.lua:8: unlucky b2374925-c226-55b7-8433-cad8bdcb4dd7"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('0dd72efc-f0cb-563e-a95e-09fe9df11e86',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:43.173035Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('1e98d7f1-2512-5594-84fa-41fc0543a0e0',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:43.173035Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('d82b49e9-a342-57f2-b6d1-f90182ca47e2',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:43.173035Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('b5d2c9c9-4e92-5820-b64b-512bbdc691b0',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:43.205225Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('5b2a2313-5e68-59fc-b2a0-56302a65404c',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:43.216238Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('55ac1ca2-f665-553c-a960-504795abb363',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:44.015471Z","error":"error: handlers/sagas.lua:14: 503"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1c95-7c2e-86cb-c81c45edca0e',0,'kept',NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1d2f-7c34-91cb-c81c457783c2',-5,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1db9-7c19-bd7a-9edba9da84b9',-1,'first',NULL,NULL,NULL);
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1e52-7c1b-a2b2-4dd50cbbbf60',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:55.941825Z","error":"error: handlers/bills.lua:5: unpaid 15ff12e8-951a-56eb-98e3-67ac8f77a6bc"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1c0e-7c01-82d0-f50fafd00493',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:55.944476Z","error":"error: handlers/tasks.lua:8: unlucky db45e086-c4bb-55ec-af69-a0521615b107"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1b68-7c25-95e4-7160be4b9031',NULL,NULL,NULL,1,replace('{"attempt":1,"at":"2020-01-01T11:46:55.949837Z","error":"error: handlers/tasks.lua:8: unlucky 64a9b9e2-9990-5558-bd5e-496c2c1ff7c1"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f6055-615d-7c2f-8ff8-9aafb5dafa51',NULL,NULL,NULL,1,replace('{"attempt":0,"at":"2020-01-01T11:46:55.950047Z","error":"expired: the job is older than max_age; last error: none"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-19f4-7c10-96cb-c81c4550371a',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:55.963710Z","error":"error: handlers/tasks.lua:8: unlucky 49d30398-6cb1-59cd-99f5-9ecdabce01f4"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1a40-7c28-84cb-c81c4505fcbf',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:55.966199Z","error":"error: handlers/tasks.lua:9: never"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1bbb-7c1b-86e4-7160bec29023',NULL,NULL,NULL,1,replace('{"attempt":1,"at":"2020-01-01T11:46:55.966540Z","error":"error: handlers/tasks.lua:9: never"}\n{"attempt":1,"at":"2020-01-01T11:46:55.967438Z","error":"error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1a91-7c2d-96cb-c81c45b8450a',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:55.967094Z","error":"error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1dfb-7c27-a4ae-df77b900625d',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:55.974167Z","error":"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60ee-1ae4-7c1d-90cb-c81c457e2a1e',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:46:55.974704Z","error":"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60f4-0039-7c0d-abe4-7160befe0a16',NULL,NULL,NULL,1,replace('{"attempt":1,"at":"2020-01-01T11:56:50.558150Z","error":"crash: the worker stopped responding during this attempt, and its lease expired"}\n','\n',char(10)));
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60f3-fe97-7c20-b4f8-9aafb547258a',NULL,NULL,'expired: the job is older than max_age; last error: none',1,replace('{"attempt":0,"at":"2020-01-01T11:56:56.051435Z","error":"expired: the job is older than max_age; last error: none"}\n','\n',char(10)));
CREATE TABLE MOONTIDE_JOB_UNIQUES (
    unique_text TEXT NOT NULL PRIMARY KEY,
    used_at     TEXT,
    job_ids     TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_UNIQUES VALUES('retried','2020-01-01T09:00:05.629976Z','016f6055-607d-7c19-b8ae-df77b929a07383fac3ea-35cc-5c10-b6e3-e225ab4957ba');
INSERT INTO MOONTIDE_JOB_UNIQUES VALUES('kept','2020-01-01T11:46:55.253956Z','016f60ee-1c95-7c2e-86cb-c81c45edca0e7f79912f-8f97-588b-a29b-12b5591089ef');
INSERT INTO MOONTIDE_JOB_UNIQUES VALUES('first','2020-01-01T11:46:55.545309Z','016f60ee-1db9-7c19-bd7a-9edba9da84b94116bb9a-5fe0-5a6e-bc3f-ec7fdbf20595');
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
INSERT INTO MOONTIDE_OUTBOX_DELAYS VALUES('01a2f868-8ffd-7c1a-be29-13fc27a9e6a3','post','e12f1c59-6ae8-5048-a97a-2d6da09883c7','post.Send',NULL,NULL,'016f60ee-1ea0-7c2f-9855-c20f2afa9322','016f60ee-1ea0-7c2f-9855-c20f2afa9322','2020-01-01T11:46:55.938899Z','{"after":"3h","n":"plain"}','2020-01-01T11:46:55.939221Z','2020-01-01T14:46:55.939221Z','P-3',NULL,NULL);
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
INSERT INTO MOONTIDE_SCHEDULES VALUES('hourly','va5WPlf3jpAXb8_Wu4DowQgN','',NULL,'every 1h','clock.Struck','2020-01-01T12:00:00.000000Z','2020-01-01T11:00:00.000000Z','2027-01-09T03:05:21.973565Z',NULL,NULL,0,NULL);
INSERT INTO MOONTIDE_SCHEDULES VALUES('nightly','47A1mV9lq0ggIN145Pjxrt-B','',NULL,'0 3 * * * Europe/Oslo','clock.Struck','2020-01-02T02:00:00.000000Z',NULL,'2027-01-09T03:05:16.245399Z','2020-01-01T09:00:03.284667Z',NULL,0,NULL);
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
INSERT INTO MOONTIDE_JOB_REQUESTS VALUES(1,'1946caf1-8bcf-4ba3-a1cd-c64d5d20ea8f','task.Unknown','{"n":1}','{"priority":-1}','2027-01-09T03:05:31.708000Z','blocked',0,NULL,'the scripts do not declare this type with store = "typed"');
INSERT INTO MOONTIDE_JOB_REQUESTS VALUES(2,'84dec14c-c6d1-42f7-a335-ed31e80dfe45','task.Due','{"n":2}','{"priority":-1}','2027-01-09T03:05:31.710000Z','failed',0,NULL,'payload.n: expected text, got 2; see event type "task.Due" (handlers/tasks.lua:48)');
INSERT INTO MOONTIDE_JOB_REQUESTS VALUES(3,'4bdee63d-863d-4bf4-a822-b0c1d99e7e5a','fee.Due','{"n":3}','{"priority":-1}','2027-01-09T03:05:50.866000Z','pending',0,NULL,NULL);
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
INSERT INTO MOONTIDE_SAGA_ASSOCIATIONS VALUES('shipping','parcel','P-1','B-1','01a2f868-9348-7c1b-9473-438c1d176f6e',0,'event-store',0);
CREATE TABLE MOONTIDE_EVENT_TAGS (
    tag             TEXT NOT NULL,
    global_position INTEGER NOT NULL,
    PRIMARY KEY (tag, global_position)
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('6ef555cbf168fa8470fc6dd1450d8bb5',89);
INSERT INTO MOONTIDE_EVENT_TAGS VALUES('60f7d2a38325da9ee09d78d929cdeba9',90);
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
INSERT INTO MOONTIDE_TAG_RULES VALUES('','',0,'6a827a73db5577533ac8fe7b874cfc4e','',0,0);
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
INSERT INTO MOONTIDE_ERASURES VALUES('31bffc51-b75a-55d2-a859-faae67bf37be','customer','C-2','partial','2020-01-01T11:46:51.406881Z','2020-01-01T11:46:51.406881Z',replace('value 11 73f ae0bfe8cb74bb109 2\nvalue 5 a0d df2e4be31fda6c7a 1\nvalue 7 2fb 9b55499b9808f1af 1\nvalue 3 7e2 a37537d2d0d01103 1\nevents 01a2f868-7da7-7c2b-9aad-0d2be6c2082f\n','\n',char(10)));
CREATE TABLE MOONTIDE_ERASED_EVENTS (
    event_id   TEXT NOT NULL PRIMARY KEY,
    erasure_id TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_ERASED_EVENTS VALUES('016f60ee-0c2a-7c30-b18d-1bd7fd92345e','31bffc51-b75a-55d2-a859-faae67bf37be');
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
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-3,'d64068e6-52f5-53d7-bf38-b2406adae48f','',0,0,-1269551680429701713,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:51','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-2,'01a2f868-60db-7c29-b79b-148c1b578780','',0,0,-8141773971111521599,'handlers/sagas.lua:49');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f6055-607d-7c19-b8ae-df77b929a073','',0,0,9152332584506790361,replace('handlers/tasks.lua:8\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-19f4-7c10-96cb-c81c4550371a','',0,0,9152332584506790361,replace('handlers/tasks.lua:8\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-1a40-7c28-84cb-c81c4505fcbf','',0,0,9152331484995162150,replace('handlers/tasks.lua:9\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-1a91-7c2d-96cb-c81c45b8450a','',0,0,-7651920776258275254,replace('handlers/tasks.lua:10\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-1ae4-7c1d-90cb-c81c457e2a1e','',0,0,-7651929572351300942,'handlers/tasks.lua:18');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-1b68-7c25-95e4-7160be4b9031','',0,0,9152332584506790361,replace('handlers/tasks.lua:8\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-1bbb-7c1b-86e4-7160bec29023','',0,0,9152331484995162150,replace('handlers/tasks.lua:9\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-1c0e-7c01-82d0-f50fafd00493','',0,0,9152332584506790361,replace('handlers/tasks.lua:8\nhandlers/tasks.lua:17','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-1dfb-7c27-a4ae-df77b900625d','',0,0,-7651929572351300942,'handlers/tasks.lua:18');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60ee-1e52-7c1b-a2b2-4dd50cbbbf60','',0,0,-4619838219381920570,'handlers/bills.lua:5');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'0dd72efc-f0cb-563e-a95e-09fe9df11e86','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'1e98d7f1-2512-5594-84fa-41fc0543a0e0','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'32227077-0e6e-5a52-9463-772f3adb1211','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'55ac1ca2-f665-553c-a960-504795abb363','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'5b2a2313-5e68-59fc-b2a0-56302a65404c','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'76881ad0-fefc-5772-9b98-40dd14e7b7cc','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'b5d2c9c9-4e92-5820-b64b-512bbdc691b0','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'b7bd5caa-402e-5cb6-ae59-b4fdf5aa2a46','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'d82b49e9-a342-57f2-b6d1-f90182ca47e2','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'fdd52009-4f5e-59c6-9e54-1f9ed7af4bc2','',0,0,-8144719562762931193,'handlers/sagas.lua:14');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(21,'01a2f868-5260-7c0a-8702-f16bbf768a10','event-store',0,763646887640320190,-8141781667692919076,'handlers/sagas.lua:46');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(34,'01a2f868-5260-7c09-abb8-c8d57a3fe9ed','event-capture',1,2098930328207508187,-4619838219381920570,'handlers/bills.lua:5');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(35,'01a2f868-5260-7c09-abb8-c8d57a3fe9ed','event-capture',0,5474334996511036232,-4619838219381920570,'handlers/bills.lua:5');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(122,'01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store',1,-6956844413262410447,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(124,'01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store',1,1260639052295524485,1200920825872714725,replace('handlers/faults.lua:10\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(125,'01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store',1,-3609413354578155725,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:11\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(126,'01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store',1,-9050969604196334177,-6560171485704905531,replace('handlers/faults.lua:12\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(129,'01a2f868-5260-7c09-bfd8-dbda063c1b74','event-store',1,4945551810424718543,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:27\nhandlers/faults.lua:30','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(131,'01a2f868-5260-7c0a-8045-6ed09957a064','event-store',1,-6956844413262410447,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(132,'01a2f868-5260-7c0a-817c-5713fa4cbef1','event-store',1,-6956844413262410447,938180946663897886,replace('handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21','\n',char(10)));
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(133,'01a2f868-5260-7c0a-833a-ed901c665b13','event-store',0,931798831395837748,1196137950290943000,'handlers/faults.lua:40');
CREATE TABLE MOONTIDE_CALL_KEYS (
    delivery_id TEXT NOT NULL PRIMARY KEY,
    calls       TEXT NOT NULL,
    saved_at    TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_CALL_KEYS VALUES('42d02ee7-af15-57c3-9561-248bd617aa5c',replace('1 N-ik8Lhpi_E8bG4B8-punHM0 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:04.506190Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('59a66ff4-01a4-5f7d-a1b7-d87dd8f4ed9d',replace('1 eXcaJwwDKW0yYZzAHXqDc54d vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:04.506190Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('5f04d1da-f06f-5519-8e87-d19f71648319',replace('1 okfefC5LT31i4Wv3wkRqOGvG vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:04.506190Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('b7bd5caa-402e-5cb6-ae59-b4fdf5aa2a46',replace('1 mqWCTpe2xazPj-ICzm_Fjaat vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:04.506190Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('1a3f39b3-dfbe-5752-a90f-a93aa0955749',replace('1 3HFzRDqOTTZCKjN3Rc6rkSvH r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:04.526247Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('32227077-0e6e-5a52-9463-772f3adb1211',replace('1 CcRIK3GbRk_ejlUOQzhJm3v_ r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:04.526247Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('856f88a4-600d-5d86-a679-b0f5d46769d9',replace('1 gvpcdxz2vGZcw4-reRfN1aC7 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:04.526247Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('76881ad0-fefc-5772-9b98-40dd14e7b7cc',replace('1 xij1bt9ZzjDFAQQOY_iKz4mW OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:04.531672Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('fdd52009-4f5e-59c6-9e54-1f9ed7af4bc2',replace('1 8p73M4psHihN4NA2UGu78KxV 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T09:00:04.532894Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('0dd72efc-f0cb-563e-a95e-09fe9df11e86',replace('1 Kqjp1R-NU0hL8BKVuoArpsbS vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.137455Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('1e98d7f1-2512-5594-84fa-41fc0543a0e0',replace('1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.137455Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('43f9497f-ea4d-5ac1-a52b-f52bd656521d',replace('1 PBGtHa5EbvrnBoSxYo8Jiyby vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.137455Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('526b2d49-d296-51b8-870e-f79b5dd7d03d',replace('1 5VbZJMjaD4v9tP17q5LQhBB2 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.137455Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('7028dce3-4bb0-563c-a2df-2a95efa2b80c',replace('1 Q8RFkYjf_wV_0EldGQ0bUIlJ vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.137455Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('b8af0f95-ed72-5e20-bca7-5c62004e8b4f',replace('1 wnlSfvwcBQsybKqGVsFYp60l vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.137455Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('d82b49e9-a342-57f2-b6d1-f90182ca47e2',replace('1 fXMGNv6bSw0-HWOAH3HonzDT vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.137455Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('dfd3a73d-0408-5404-a774-09aa9237f39c',replace('1 Ep1nATR24tocvwG0pHl7vvQ6 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.137455Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('3b92da4e-d5d6-59ff-bfd3-e904cbd849cc',replace('1 vsKDahQcgRFM8-_AabET2N-6 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.190053Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('b5d2c9c9-4e92-5820-b64b-512bbdc691b0',replace('1 V6zKs8aUHtjSlAzIySUYZyFc r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.190053Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('e1ae631e-c67d-5cfd-bd39-f04d3460d565',replace('1 AVydeznYfd9O7iuy9dwrR0mo r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.190053Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('5b2a2313-5e68-59fc-b2a0-56302a65404c',replace('1 QeUFcljEZdf63aP1k2ZlpaCh OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.207284Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('af84a3cf-8908-52ac-a8dc-ccb26523b83f',replace('1 19D7j5RDyVEefk7P3PaR6iQx 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.213236Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('868afa66-9c05-5b6c-a4dc-7b4008949480',replace('1 g0z1S6K2Vtc1ZSYu8hOAv_fN OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:43.979187Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('55ac1ca2-f665-553c-a960-504795abb363',replace('1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','\n',char(10)),'2020-01-01T11:46:44.012183Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('c029cf11-4514-5ea0-9499-a6ff47807941',replace('1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE\n2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR\n','\n',char(10)),'2020-01-01T11:46:55.964080Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('837f3d5d-765f-5a7d-862e-29fcd89563fb',replace('1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE\n2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR\n','\n',char(10)),'2020-01-01T11:46:55.973808Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('b83d918d-9eef-8c40-8b61-8270b143c99c',replace('1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj JDgQfTJu_FO-G-91wb0n8c7_\n2 M9R_xVNQbXZnUH-lm038yl4O GvHM4h09IZfqBBcdSELDTjjh b4MdpHKLzCwScg5ft20HSIg1\n','\n',char(10)),'2020-01-01T11:46:57.622486Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('90b4807a-ad2e-5666-a61b-442dfb95e116',replace('1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A\n','\n',char(10)),'2020-01-01T11:53:21.221952Z');
INSERT INTO MOONTIDE_CALL_KEYS VALUES('03f33583-45fa-50e9-be41-c4492d281340',replace('1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A\n','\n',char(10)),'2020-01-01T11:56:40.679657Z');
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
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','charges','listener','0 01a2f868-5260-7c09-abb8-c8d57a3fe9ed');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-abb8-c8d57a3fe9ed','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','bills','listener','0 01a2f868-5260-7c09-aca1-08172b46fb25');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-aca1-08172b46fb25','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','reminders','listener','0 01a2f868-5260-7c09-ad03-6443823309e1');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-ad03-6443823309e1','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','fine','saga','0 01a2f868-5260-7c09-b351-97634d355f5f');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','toll','saga','0 01a2f868-5260-7c09-b403-d007bb3bb500');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','scribe','listener','0 01a2f868-5260-7c09-b5cb-61a238133aa2');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-b5cb-61a238133aa2','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','retired','listener','0 01a2f868-5260-7c09-b663-339d144f4da4');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-b663-339d144f4da4','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','mails','listener','0 01a2f868-5260-7c09-b7c8-a9442079b7e3');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-b7c8-a9442079b7e3','','true');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','audit','listener','0 01a2f868-5260-7c09-b80d-700df770c3e7');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-b80d-700df770c3e7','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','ledger','listener','0 01a2f868-5260-7c09-b951-6250a905c65b');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-b951-6250a905c65b','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','books','listener','0 01a2f868-5260-7c09-ba30-c48fcd1fd877');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-ba30-c48fcd1fd877','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','archive','listener','0 01a2f868-5260-7c09-bb98-d4693c1b2e7a');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-bb98-d4693c1b2e7a','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','office','listener','0 01a2f868-5260-7c09-bcbd-8421abdc41cc');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-bcbd-8421abdc41cc','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','visit','saga','0 01a2f868-5260-7c09-bd58-aede25f561d2');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','tour','saga','0 01a2f868-5260-7c09-becf-b65c197b1118');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','faults','listener','0 01a2f868-5260-7c09-bfd8-dbda063c1b74');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c09-bfd8-dbda063c1b74','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','patient','listener','0 01a2f868-5260-7c0a-8045-6ed09957a064');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c0a-8045-6ed09957a064','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','halting','listener','0 01a2f868-5260-7c0a-817c-5713fa4cbef1');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c0a-817c-5713fa4cbef1','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','callers','listener','0 01a2f868-5260-7c0a-833a-ed901c665b13');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c0a-833a-ed901c665b13','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','sales','listener','0 01a2f868-5260-7c0a-84fa-ebccbf995314');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c0a-84fa-ebccbf995314','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','sale','saga','0 01a2f868-5260-7c0a-85bd-a7d033885fad');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','shipping','saga','0 01a2f868-5260-7c0a-8618-e258dcd45f07');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','alarm','saga','0 01a2f868-5260-7c0a-8702-f16bbf768a10');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','reception','listener','0 01a2f868-5260-7c0a-8853-6e2a01f67630');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c0a-8853-6e2a01f67630','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','counter','listener','0 01a2f868-5260-7c0a-8987-aa3fb3e6e511');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2f868-5260-7c0a-8987-aa3fb3e6e511','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','trip','saga','0 01a2f868-5260-7c0a-8a2b-05a94566b94e');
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
INSERT INTO MOONTIDE_STATE VALUES('job-gap','orphans','088a5eda953d8b21 0','{"since":1577869202588424,"until":0,"recorded":false,"type":"task.Orphaned"}');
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
INSERT INTO MOONTIDE_STATE VALUES('figures','notes','','[["bills","dispatch_rejected","seat.hold",1,1577879217617849],["trip","cancel_refused","trip.Cancelled",1,1577879201098540],["trip","reply_ignored","mail.Done",1,1577879201098540],["trip","start_ignored","trip.Booked",1,1577879201098540],["trip","step_timed_out","pack",1,1577879101124613],["trip","step_timed_out","pay",1,1577879101124613],["trip","step_timed_out","ship",1,1577879101124613]]');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','files','listener','0 016f60ee-0f91-7c26-923b-1410630f4486');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','016f60ee-0f91-7c26-923b-1410630f4486','','false');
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
INSERT INTO MOONTIDE_STATE VALUES('missed-events','01a2f868-5260-7c09-b80d-700df770c3e7 0 event-store','01a2f868-84a8-7c14-ab66-af44d154bfaa','96 101 0 2 96 96 0 2 101 101 14:order.Refunded');
INSERT INTO MOONTIDE_STATE VALUES('rollback','5','begun','');
INSERT INTO MOONTIDE_STATE VALUES('rollback','5','','3');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f868-5260-7c09-bb98-d4693c1b2e7a 0 event-store','*','109 9223372036854775807 0 2 109 109 0 0 1:* 7:Counted 12:order.Closed');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f868-5260-7c09-b80d-700df770c3e7 0 event-store','order.Refunded','101 9223372036854775807 0 2 101 101 0 0 14:order.Refunded');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f868-5260-7c09-ba30-c48fcd1fd877 0 event-store','01a2f868-8741-7c31-918d-b04d3454be32','109 9223372036854775807 0 2 109 109 0 0 7:Counted= 7:invoice');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f868-5260-7c09-b951-6250a905c65b 0 event-store','01a2f868-8741-7c31-92a7-487b04d9a5c1','109 9223372036854775807 0 2 109 109 0 0 7:Counted^ 5:order');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f868-5260-7c09-b7c8-a9442079b7e3 0 event-store','order.Refunded','109 9223372036854775807 737710529943895637 2 109 109 0 0 14:order.Refunded');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2f868-5260-7c09-bd58-aede25f561d2 0 event-store','greet.Done','109 9223372036854775807 3908611040562091079 2 109 109 0 0 10:greet.Done');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f868-5260-7c09-bb98-d4693c1b2e7a','*','["","event-store","109 109 109","aggregate","cart","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f868-5260-7c09-b80d-700df770c3e7','order.Refunded','["","event-store","101 101 101","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','016f60ee-0f91-7c26-923b-1410630f4486','order.Closed','["office","heir","office"]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f868-5260-7c09-b7c8-a9442079b7e3','order.Refunded','["","event-store","109 109 109","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f868-5260-7c09-bd58-aede25f561d2','greet.Done','["","event-store","109 109 109","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2f868-5260-7c09-bb98-d4693c1b2e7a','order.Closed','["office","event-store","109 109 109","aggregate","cart","heir","office"]');
INSERT INTO MOONTIDE_STATE VALUES('source','table:shop','lineage','7347990519673328019');
INSERT INTO MOONTIDE_STATE VALUES('host-release','01a2f868-9869-7c04-9a9d-4bad44569002','','0.7.0');
INSERT INTO MOONTIDE_STATE VALUES('job-route','fee.Due','fees',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Due','tasks',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Ordered','ordered',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Paused','resting',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Retried','retried',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Urgent','urgent',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','task.Watched','watched',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('job-route','welcome.Due','welcome',replace('Cb5GYPrDtl7dYYdMJbMkSMt1\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('host-release','01a2f868-9a56-7c07-b522-ea014cec6c92','','0.7.0');
INSERT INTO MOONTIDE_STATE VALUES('figures','activity','lock','');
INSERT INTO MOONTIDE_STATE VALUES('figures','activity','','[["alarm","database","",8537,1577879810569419],["alarm","database","",525,1577879815588725],["alarm","host","",217,1577879810569419],["alarm","host","",97,1577879815588725],["alarm","lua","",6,1577879810569419],["alarm","lua","",26,1577879815588725],["alarm","trips","",34,1577879810569419],["alarm","trips","",10,1577879815588725],["faults","database","",1766,1577879810569419],["faults","database","",2660,1577879815588725],["faults","host","",199,1577879810569419],["faults","host","",729,1577879815588725],["faults","lua","",15,1577879810569419],["faults","lua","",93,1577879815588725],["faults","trips","",26,1577879810569419],["faults","trips","",55,1577879815588725],["halting","database","",451,1577879810569419],["halting","host","",134,1577879810569419],["halting","lua","",86,1577879810569419],["halting","trips","",22,1577879810569419],["reminders","database","",222,1577879815588725],["reminders","host","",36,1577879815588725],["reminders","key","1 104 164 event-store",20,1577879815588725],["reminders","lua","",43,1577879815588725],["reminders","messages","",20,1577879815588725],["reminders","trips","",4,1577879815588725],["retried","database","",1516,1577879805560986],["retried","database","",160,1577879810569419],["retried","database","",266,1577879815588725],["retried","host","",1541,1577879805560986],["retried","host","",9,1577879810569419],["retried","host","",14,1577879815588725],["retried","lua","",1543,1577879805560986],["retried","services","",4856212,1577879805560986],["retried","services","",5025551,1577879810569419],["retried","services","",5005312,1577879815588725],["retried","trips","",15,1577879805560986],["retried","trips","",3,1577879810569419],["retried","trips","",6,1577879815588725],["tour","database","",1370,1577879810569419],["tour","database","",2613,1577879815588725],["tour","host","",339,1577879810569419],["tour","host","",701,1577879815588725],["tour","lua","",29,1577879810569419],["tour","lua","",186,1577879815588725],["tour","trips","",38,1577879810569419],["tour","trips","",70,1577879815588725],["trip","database","",2605,1577879810569419],["trip","host","",199,1577879810569419],["trip","lua","",233,1577879810569419],["trip","messages","",1,1577879810569419],["trip","trips","",38,1577879810569419],["visit","database","",2712,1577879810569419],["visit","database","",390,1577879815588725],["visit","host","",223,1577879810569419],["visit","host","",170,1577879815588725],["visit","lua","",17,1577879810569419],["visit","lua","",29,1577879815588725],["visit","trips","",34,1577879810569419],["visit","trips","",14,1577879815588725],["watched","database","",4289,1577879810569419],["watched","host","",282,1577879810569419],["watched","lua","",3231,1577879810569419],["watched","trips","",30,1577879810569419]]');
CREATE TABLE MOONTIDE_COMMAND_DIGESTS (
    id         TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL,
    created_at TEXT NOT NULL
) STRICT, WITHOUT ROWID;
INSERT INTO MOONTIDE_COMMAND_DIGESTS VALUES('00000000-0000-4000-8000-0000000000c1','ZCnbOgJWjJg0cMVM4BI62sCC','2020-01-01T11:46:40.932576Z');
CREATE TABLE MOONTIDE_CLOSED_STREAMS (
    global_position INTEGER NOT NULL PRIMARY KEY,
    aggregate_type  TEXT NOT NULL,
    aggregate_id    TEXT NOT NULL,
    closed_at       TEXT NOT NULL,
    archive_id      TEXT,
    CONSTRAINT uq_MOONTIDE_CLOSED_STREAMS_id UNIQUE (aggregate_type, aggregate_id)
) STRICT;
INSERT INTO MOONTIDE_CLOSED_STREAMS VALUES(88,'till','T-2','2020-01-01T11:46:50.982950Z',NULL);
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
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2f868-57d1-7c2f-ba1f-e5655562de9e',1);
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2f868-57d1-7c2f-bb93-1fbe6c61c5ca',1);
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2f868-5973-7c14-a6eb-bf7f3f998406',1);
INSERT INTO MOONTIDE_SAGA_REVISIONS VALUES('01a2f868-5973-7c14-a7c4-d2fbd1533675',1);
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
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('5f04d1da-f06f-5519-8e87-d19f71648319','01a2f868-5f48-7c27-a252-44513f527c90','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f6055-5b02-7c0c-aad7-79c9d9b2a4a3","causation_id":"016f6055-5b02-7c0c-aad7-79c9d9b2a4a3","saga_id":"mail-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('b7bd5caa-402e-5cb6-ae59-b4fdf5aa2a46','01a2f868-5f48-7c27-a41f-eea29357946c','pay',2,'waiting',2,0,NULL,'{"results":{},"sale":"pay-down.early"}','{"correlation_id":"016f6055-5b02-7c0c-ab3e-1287bb152bdb","causation_id":"016f6055-5b02-7c0c-ab3e-1287bb152bdb","saga_id":"pay-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('59a66ff4-01a4-5f7d-a1b7-d87dd8f4ed9d','01a2f868-5f48-7c27-a651-4d072f0592c6','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f6055-5b02-7c0c-acac-59bf852b8a0f","causation_id":"016f6055-5b02-7c0c-acac-59bf852b8a0f","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('42d02ee7-af15-57c3-9561-248bd617aa5c','01a2f868-5f48-7c27-a83e-a72c39708f99','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f6055-5b02-7c0c-ad05-79683656cc58","causation_id":"016f6055-5b02-7c0c-ad05-79683656cc58","saga_id":"ship-down.early","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('32227077-0e6e-5a52-9463-772f3adb1211','01a2f868-5f48-7c27-a83e-a72c39708f99','ship',2,'waiting',2,0,NULL,'{"results":{"pay":{"receipt":"pay"}},"sale":"ship-down.early"}','{"correlation_id":"016f6055-5b02-7c0c-ad05-79683656cc58","causation_id":"01a2f868-5f48-7c27-af61-248bd617aa5c","saga_id":"ship-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('1a3f39b3-dfbe-5752-a90f-a93aa0955749','01a2f868-5f48-7c27-a651-4d072f0592c6','ship',3,'closed',0,0,NULL,NULL,'{"correlation_id":"016f6055-5b02-7c0c-acac-59bf852b8a0f","causation_id":"01a2f868-5f48-7c27-b0b7-d87dd8f4ed9d","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}','rejection','"declined"',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('856f88a4-600d-5d86-a679-b0f5d46769d9','01a2f868-5f48-7c27-a252-44513f527c90','ship',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f6055-5b02-7c0c-aad7-79c9d9b2a4a3","causation_id":"01a2f868-5f48-7c27-b187-d19f71648319","saga_id":"mail-down.early","saga_type":"sale","step":"ship","kind":"command","round":1}','success','{"receipt":"ship"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('76881ad0-fefc-5772-9b98-40dd14e7b7cc','01a2f868-5f48-7c27-a651-4d072f0592c6','pay',2,'waiting',2,0,'59a66ff4-01a4-5f7d-a1b7-d87dd8f4ed9d','{"results":{"pay":{"receipt":"pay"}},"sale":"ship-declined.refund-down.early"}','{"correlation_id":"016f6055-5b02-7c0c-acac-59bf852b8a0f","causation_id":"01a2f868-5f48-7c27-b90f-a93aa0955749","saga_id":"ship-declined.refund-down.early","saga_type":"sale","step":"pay","kind":"compensation","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('fdd52009-4f5e-59c6-9e54-1f9ed7af4bc2','01a2f868-5f48-7c27-a252-44513f527c90','mail',2,'waiting',2,0,NULL,'{"results":{"pay":{"receipt":"pay"},"ship":{"receipt":"ship"}},"sale":"mail-down.early"}','{"correlation_id":"016f6055-5b02-7c0c-aad7-79c9d9b2a4a3","causation_id":"01a2f868-5f48-7c27-ba79-b0f5d46769d9","saga_id":"mail-down.early","saga_type":"sale","step":"mail","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('6b8c730f-3f8a-5d08-8e6b-8c730fd6196e','01a2f868-6b9d-7c1f-9724-9e566e871a1a','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('0b2da989-7c08-54a6-bb0b-2da989690e0e','01a2f868-6b9d-7c1f-9be7-0e18369d0ded','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('1b9c4c21-91b8-553f-b11b-9c4c217a7aa0','01a2f868-6b9d-7c1f-9118-2a556161bf13','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,'second_success','2020-01-01T11:46:42.638328Z',NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('b8af0f95-ed72-5e20-bca7-5c62004e8b4f','01a2f868-751a-7c13-ae86-dc0b1fedc3b9','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-ebbe-7c38-8c3e-17c5df206451","causation_id":"016f60ed-ebbe-7c38-8c3e-17c5df206451","saga_id":"done","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('43f9497f-ea4d-5ac1-a52b-f52bd656521d','01a2f868-751a-7c13-b0bb-0bddde8643bb','pay',2,'waiting',1,1,NULL,'{"results":{},"sale":"pay-busy"}','{"correlation_id":"016f60ed-ebbe-7c38-8ddb-b86e5d35a35d","causation_id":"016f60ed-ebbe-7c38-8ddb-b86e5d35a35d","saga_id":"pay-busy","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('dfd3a73d-0408-5404-a774-09aa9237f39c','01a2f868-751a-7c13-b24f-b9c2f53e828e','pay',3,'closed',0,0,NULL,NULL,'{"correlation_id":"016f60ed-ebbe-7c38-8e72-54f83a23f379","causation_id":"016f60ed-ebbe-7c38-8e72-54f83a23f379","saga_id":"pay-declined","saga_type":"sale","step":"pay","kind":"command","round":1}','rejection','"declined"',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('d82b49e9-a342-57f2-b6d1-f90182ca47e2','01a2f868-751a-7c13-b4de-91f659f46b16','pay',1,'waiting',1,0,NULL,'{"results":{},"sale":"pay-down"}','{"correlation_id":"016f60ed-ebbe-7c38-8fc6-7b2cfb249f95","causation_id":"016f60ed-ebbe-7c38-8fc6-7b2cfb249f95","saga_id":"pay-down","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('1e98d7f1-2512-5594-84fa-41fc0543a0e0','01a2f868-751a-7c13-b631-2792e92a8555','pay',2,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-ebbe-7c38-90cb-9a3b9dd9fd3d","causation_id":"016f60ed-ebbe-7c38-90cb-9a3b9dd9fd3d","saga_id":"pay-down.fresh","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('0dd72efc-f0cb-563e-a95e-09fe9df11e86','01a2f868-751a-7c13-b8e9-8f29ca96ff03','pay',2,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-ebbe-7c38-910c-3bec979adabe","causation_id":"016f60ed-ebbe-7c38-910c-3bec979adabe","saga_id":"pay-down.stopped","saga_type":"sale","step":"pay","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('7028dce3-4bb0-563c-a2df-2a95efa2b80c','01a2f868-751a-7c13-ba27-a89b5930efc3','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-ebbe-7c38-9201-dc76a47585ce","causation_id":"016f60ed-ebbe-7c38-9201-dc76a47585ce","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('526b2d49-d296-51b8-870e-f79b5dd7d03d','01a2f868-751a-7c13-bcdf-3f93206de151','pay',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-ebbe-7c38-9374-0d4d056b9be5","causation_id":"016f60ed-ebbe-7c38-9374-0d4d056b9be5","saga_id":"ship-down","saga_type":"sale","step":"pay","kind":"command","round":1}','success','{"receipt":"pay"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('b5d2c9c9-4e92-5820-b64b-512bbdc691b0','01a2f868-751a-7c13-bcdf-3f93206de151','ship',1,'waiting',1,0,NULL,'{"results":{"pay":{"receipt":"pay"}},"sale":"ship-down"}','{"correlation_id":"016f60ed-ebbe-7c38-9374-0d4d056b9be5","causation_id":"01a2f868-751a-7c14-870e-f79b5dd7d03d","saga_id":"ship-down","saga_type":"sale","step":"ship","kind":"command","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('3b92da4e-d5d6-59ff-bfd3-e904cbd849cc','01a2f868-751a-7c13-ba27-a89b5930efc3','ship',3,'closed',0,0,NULL,NULL,'{"correlation_id":"016f60ed-ebbe-7c38-9201-dc76a47585ce","causation_id":"01a2f868-751a-7c14-88df-2a95efa2b80c","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"ship","kind":"command","round":1}','rejection','"declined"',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('e1ae631e-c67d-5cfd-bd39-f04d3460d565','01a2f868-751a-7c13-ae86-dc0b1fedc3b9','ship',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-ebbe-7c38-8c3e-17c5df206451","causation_id":"01a2f868-751a-7c14-89a7-5c62004e8b4f","saga_id":"done","saga_type":"sale","step":"ship","kind":"command","round":1}','success','{"receipt":"ship"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('5b2a2313-5e68-59fc-b2a0-56302a65404c','01a2f868-751a-7c13-ba27-a89b5930efc3','pay',1,'waiting',1,0,'7028dce3-4bb0-563c-a2df-2a95efa2b80c','{"results":{"pay":{"receipt":"pay"}},"sale":"ship-declined.refund-down"}','{"correlation_id":"016f60ed-ebbe-7c38-9201-dc76a47585ce","causation_id":"01a2f868-751a-7c14-95d3-e904cbd849cc","saga_id":"ship-declined.refund-down","saga_type":"sale","step":"pay","kind":"compensation","round":1}',NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('af84a3cf-8908-52ac-a8dc-ccb26523b83f','01a2f868-751a-7c13-ae86-dc0b1fedc3b9','mail',3,'closed',1,0,NULL,NULL,'{"correlation_id":"016f60ed-ebbe-7c38-8c3e-17c5df206451","causation_id":"01a2f868-751a-7c14-9639-f04d3460d565","saga_id":"done","saga_type":"sale","step":"mail","kind":"command","round":1}','success','{"receipt":"mail"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('868afa66-9c05-5b6c-a4dc-7b4008949480','01a2f868-751a-7c13-b8e9-8f29ca96ff03','pay',3,'closed',1,0,'0dd72efc-f0cb-563e-a95e-09fe9df11e86',NULL,'{"correlation_id":"016f60ed-ebbe-7c38-910c-3bec979adabe","causation_id":"016f60ed-eeb7-7c2c-97e2-006fdc2a0ca4","saga_id":"pay-down.stopped","saga_type":"sale","step":"pay","kind":"compensation","round":1}','success','{"receipt":"refund"}',NULL,NULL,NULL,NULL);
INSERT INTO MOONTIDE_SAGA_ROUNDS VALUES('55ac1ca2-f665-553c-a960-504795abb363','01a2f868-751a-7c13-b631-2792e92a8555','pay',1,'waiting',1,0,NULL,'{"results":{},"sale":"pay-down.fresh"}','{"correlation_id":"016f60ed-ebbe-7c38-90cb-9a3b9dd9fd3d","causation_id":"016f60ed-ebbe-7c38-90cb-9a3b9dd9fd3d","saga_id":"pay-down.fresh","saga_type":"sale","step":"pay","kind":"command","round":2}',NULL,NULL,NULL,NULL,NULL,NULL);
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
INSERT INTO typed_fee_due VALUES('00000000-0000-4000-8000-0000000000c1','2020-01-01T11:46:55.698864Z',NULL,7,NULL,'2020-01-01T11:46:55.698639Z',0,1);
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
INSERT INTO typed_task_due VALUES('016f60ee-199b-7c2e-9959-4f748db7e9d8','2020-01-01T11:46:54.491764Z',NULL,13,NULL,'2020-01-01T11:46:54.491631Z',0,'plain');
INSERT INTO typed_task_due VALUES('016f60ee-19ef-7c3c-90c3-75e44e2a5570','2020-01-01T11:46:54.580063Z',NULL,12,NULL,'2020-01-01T11:46:54.575819Z',0,'fail');
INSERT INTO typed_task_due VALUES('016f60ee-1a40-7c28-8312-e25549d29657','2020-01-01T11:46:54.656199Z',NULL,14,NULL,'2020-01-01T11:46:54.656067Z',0,'refuse');
INSERT INTO typed_task_due VALUES('016f60ee-1a91-7c2d-95a2-5be8ff28f2da','2020-01-01T11:46:54.737250Z',NULL,13,NULL,'2020-01-01T11:46:54.737126Z',0,'mimic');
INSERT INTO typed_task_due VALUES('016f60ee-1ae4-7c1d-8f64-c4b12e40797a','2020-01-01T11:46:54.820323Z',NULL,13,NULL,'2020-01-01T11:46:54.820198Z',0,'token');
INSERT INTO typed_task_due VALUES('016f60ee-1b20-7c23-b938-d77a6a9453f5','2020-01-01T11:46:54.880582Z',NULL,14,NULL,'2020-01-01T11:46:54.880456Z',0,'snooze');
INSERT INTO typed_task_due VALUES('016f60ee-1c95-7c2e-8581-e2548c5a799e','2020-01-01T11:46:55.253955Z',NULL,12,NULL,'2020-01-01T11:46:55.253819Z',0,'kept');
INSERT INTO typed_task_due VALUES('016f60ee-1cde-7c27-88ab-da3cc71fc1c3','2020-01-01T11:46:55.326938Z',NULL,17,NULL,'2020-01-01T11:46:55.326807Z',0,'withdrawn');
INSERT INTO typed_task_due VALUES('016f60ee-1d2f-7c34-90f8-0eba29328208','2020-01-01T11:46:55.407557Z',NULL,14,NULL,'2020-01-01T11:46:55.407424Z',0,'urgent');
INSERT INTO typed_task_due VALUES('016f60f7-46bd-7c0c-b5b2-4093fec72b84','2020-01-01T11:56:55.869894Z',NULL,12,NULL,'2020-01-01T11:56:55.869741Z',0,'lock');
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
INSERT INTO typed_task_ordered VALUES('016f60ee-1c0e-7c01-819d-ea70eec384d8','2020-01-01T11:46:55.118871Z','O-1',12,NULL,'2020-01-01T11:46:55.118745Z',0,'fail');
INSERT INTO typed_task_ordered VALUES('016f60ee-1c58-7c0a-aba1-c2565f0c4aa3','2020-01-01T11:46:55.192276Z','O-1',13,NULL,'2020-01-01T11:46:55.192142Z',0,'plain');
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
INSERT INTO typed_task_orphaned VALUES('016f6055-51f5-7c1b-ae81-245b4ac11c8d','2020-01-01T09:00:01.909686Z',NULL,13,NULL,'2020-01-01T09:00:01.909463Z',0,'plain');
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
INSERT INTO typed_task_paused VALUES('016f60ee-1d79-7c21-9b61-63b5374fbe25','2020-01-01T11:46:55.481469Z',NULL,13,NULL,'2020-01-01T11:46:55.481314Z',0,'plain');
INSERT INTO typed_task_paused VALUES('016f60ee-1db9-7c19-bc89-550e5aad7d03','2020-01-01T11:46:55.545308Z',NULL,13,NULL,'2020-01-01T11:46:55.545174Z',0,'first');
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
INSERT INTO typed_task_retried VALUES('016f6055-607d-7c19-b700-47a60c85733b','2020-01-01T09:00:05.629974Z',NULL,12,NULL,'2020-01-01T09:00:05.629791Z',0,'fail');
INSERT INTO typed_task_retried VALUES('016f60ee-1dfb-7c27-a354-0d12e6f12acf','2020-01-01T11:46:55.611438Z',NULL,13,NULL,'2020-01-01T11:46:55.611286Z',0,'token');
INSERT INTO typed_task_retried VALUES('016f60f7-0b5e-7c0e-9174-7fe10dd42a79','2020-01-01T11:56:40.670990Z',NULL,12,NULL,'2020-01-01T11:56:40.670853Z',0,'hang');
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
INSERT INTO typed_task_urgent VALUES('016f6055-615c-7c11-9f06-36db03d50487','2020-01-01T09:00:05.853076Z',NULL,13,NULL,'2020-01-01T09:00:05.852902Z',0,'plain');
INSERT INTO typed_task_urgent VALUES('016f60f3-fe97-7c20-b372-be42aaa8a3e4','2020-01-01T11:53:20.791826Z',NULL,12,NULL,'2020-01-01T11:53:20.791688Z',0,'spin');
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
INSERT INTO typed_task_watched VALUES('016f60ee-1b68-7c25-94a2-a2d0727ee3cf','2020-01-01T11:46:54.952685Z',NULL,12,NULL,'2020-01-01T11:46:54.952547Z',0,'fail');
INSERT INTO typed_task_watched VALUES('016f60ee-1bbb-7c1b-85bc-7dd45649775a','2020-01-01T11:46:55.035953Z',NULL,14,NULL,'2020-01-01T11:46:55.035784Z',0,'refuse');
INSERT INTO typed_task_watched VALUES('016f60f4-0039-7c0d-aaba-697b4e017074','2020-01-01T11:53:21.209286Z',NULL,12,NULL,'2020-01-01T11:53:21.209153Z',0,'hang');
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
INSERT INTO typed_welcome_due VALUES('01a2f868-7da7-7c2b-9989-ddf585234586','2020-01-01T11:46:51.246156Z','C-1',142,'{"causation_id":"016f60ee-0c2a-7c30-b0ca-cb0ce2f89fdc","correlation_id":"016f60ee-0c2a-7c30-b0ca-cb0ce2f89fdc"}','2020-01-01T11:46:51.246080Z',0,'ada@example.com');
INSERT INTO typed_welcome_due VALUES('01a2f868-7da7-7c2b-9aad-0d2be6c2082f','2020-01-01T11:46:51.246157Z','C-2',144,'{"causation_id":"016f60ee-0c2a-7c30-b18d-1bd7fd92345e","correlation_id":"016f60ee-0c2a-7c30-b18d-1bd7fd92345e"}','2020-01-01T11:46:51.246120Z',0,'grace@example.com');
CREATE TABLE IF NOT EXISTS "recoded" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO recoded VALUES('N-1','01a2f868-547a-7c19-b0ab-a2ce8128f95d','{"n":1}');
INSERT INTO recoded VALUES('N-2','01a2f868-57d1-7c2f-b615-fd2762e01e0a','{"n":2}');
INSERT INTO recoded VALUES('N-3','01a2f868-5973-7c14-a2c5-11f12fb5445e','{"n":2}');
CREATE TABLE IF NOT EXISTS "rebuilt" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO rebuilt VALUES('1','01a2f868-5b6f-7c23-8d2d-22eb0d9f9881','{"n":1}');
INSERT INTO rebuilt VALUES('2','01a2f868-5b6f-7c23-8e2e-1f261040281a','{"n":1}');
INSERT INTO rebuilt VALUES('3','01a2f868-5b6f-7c23-8f46-f7cc6159fb36','{"n":1}');
CREATE TABLE IF NOT EXISTS "rebuilt_recoded" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO rebuilt_recoded VALUES('1','01a2f868-57d1-7c2f-b842-1deab68e7f97','{"n":1}');
INSERT INTO rebuilt_recoded VALUES('2','01a2f868-57d1-7c2f-beae-14c98d80bfae','{"n":1}');
INSERT INTO rebuilt_recoded VALUES('3','01a2f868-5973-7c14-a401-06ce11749e38','{"n":2}');
CREATE TABLE IF NOT EXISTS "new_name" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO new_name VALUES('N-1','01a2f868-547a-7c19-b3dd-9f08025b9355','{"n":1}');
INSERT INTO new_name VALUES('N-2','01a2f868-57d1-7c2f-b938-5c37f683f262','{"n":1}');
INSERT INTO new_name VALUES('N-3','01a2f868-5973-7c14-a50e-cbdacd5e5961','{"n":1}');
CREATE TABLE IF NOT EXISTS "dropped" (
    "read_model_id" TEXT NOT NULL,
    "message_id" TEXT NOT NULL CONSTRAINT is_uuid CHECK (length("message_id") = 36),
    "state" TEXT NOT NULL,
    PRIMARY KEY ("read_model_id")
) STRICT;
INSERT INTO dropped VALUES('N-1','01a2f868-547a-7c19-b47c-d58337b75b4c','{"n":1}');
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
