PRAGMA journal_mode = WAL;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE MOONTIDE_SCHEMA (
    id           INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    version      INTEGER NOT NULL,
    installed_at TEXT    NOT NULL,
    upgraded_at  TEXT
) STRICT;
INSERT INTO MOONTIDE_SCHEMA VALUES(1,1,'2027-01-03T14:41:59.535300Z',NULL);
CREATE TABLE PARTITION_METADATA (
    id         INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    partitions INTEGER NOT NULL CHECK (partitions > 0)
) STRICT;
INSERT INTO PARTITION_METADATA VALUES(1,2);
CREATE TABLE EVENT_STORE_GLOBAL_POSITION (
    id  INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    val INTEGER NOT NULL
) STRICT;
INSERT INTO EVENT_STORE_GLOBAL_POSITION VALUES(1,102);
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
INSERT INTO EVENT_STORE VALUES('016f6055-4dee-7c2b-89a7-ca4eebd5ebc2','declined-late','trip',0,'trip.Booked',0,'{"trip":"declined-late","receipt":"R-1"}',NULL,'2020-01-01T09:00:00.878863Z',0,1);
INSERT INTO EVENT_STORE VALUES('016f6055-4dee-7c2b-8a0a-643d35881a54','overdue','trip',0,'trip.Booked',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T09:00:00.878863Z',1,2);
INSERT INTO EVENT_STORE VALUES('016f6055-4dee-7c2b-8b06-d4a12afc982f','timed-out','trip',0,'trip.Booked',0,'{"trip":"timed-out","receipt":"R-1"}',NULL,'2020-01-01T09:00:00.878863Z',1,3);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0ada-7c0f-8f81-df75a12b5773','declined-late','seat',0,'seat.Held',0,'{}','{"causation_id":"016f6055-4dee-7c2b-89a7-ca4eebd5ebc2","correlation_id":"016f6055-4dee-7c2b-89a7-ca4eebd5ebc2","kind":"command","round":1,"saga_id":"declined-late","saga_type":"trip","step":"seat"}','2020-01-01T09:00:01.057830Z',0,4);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0ada-7c0f-9370-7fc9f2ab658a','overdue','seat',0,'seat.Held',0,'{}','{"causation_id":"016f6055-4dee-7c2b-8a0a-643d35881a54","correlation_id":"016f6055-4dee-7c2b-8a0a-643d35881a54","kind":"command","round":1,"saga_id":"overdue","saga_type":"trip","step":"seat"}','2020-01-01T09:00:01.058069Z',1,5);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0ada-7c0f-97c3-2f4e490b14b2','timed-out','seat',0,'seat.Held',0,'{}','{"causation_id":"016f6055-4dee-7c2b-8b06-d4a12afc982f","correlation_id":"016f6055-4dee-7c2b-8b06-d4a12afc982f","kind":"command","round":1,"saga_id":"timed-out","saga_type":"trip","step":"seat"}','2020-01-01T09:00:01.058176Z',1,6);
INSERT INTO EVENT_STORE VALUES('016f6055-501e-7c0b-9998-ee3f43ac966b','declined-late','trip',1,'pay.Done',0,'{"trip":"declined-late","receipt":"R-1"}',NULL,'2020-01-01T09:00:01.438371Z',0,7);
INSERT INTO EVENT_STORE VALUES('016f6055-501e-7c0b-9a02-df11325f8ca3','overdue','trip',1,'pay.Done',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T09:00:01.438371Z',1,8);
INSERT INTO EVENT_STORE VALUES('016f6055-501e-7c0b-9b96-511c7955b3ae','overdue','trip',2,'pack.Done',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T09:00:01.438371Z',1,9);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-889e-3535c3b0bd58','bounced','trip',0,'trip.Booked',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',1,10);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-894d-d5ba4996512c','cancelled','trip',0,'trip.Booked',0,'{"trip":"cancelled","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',0,11);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-8a7a-0c49fe02ecd1','confirmed','trip',0,'trip.Booked',0,'{"trip":"confirmed","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',0,12);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-8b9e-f2df14ac9eda','cut','trip',0,'trip.Booked',0,'{"trip":"cut","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',1,13);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-8cbe-8c97df68fa82','doubled','trip',0,'trip.Booked',0,'{"trip":"doubled","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',0,14);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-8d0a-74f030e81aa4','rejected','trip',0,'trip.Booked',0,'{"trip":"rejected","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',1,15);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-8ec8-c1674a2eb839','replaced','trip',0,'trip.Booked',0,'{"trip":"replaced","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',1,16);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-8f37-6046a672d906','replaced-declined','trip',0,'trip.Booked',0,'{"trip":"replaced-declined","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',0,17);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-9093-8f8896ecec37','replaced-undo','trip',0,'trip.Booked',0,'{"trip":"replaced-undo","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',0,18);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-9163-c0489eeaec5b','stopped','trip',0,'trip.Booked',0,'{"trip":"stopped","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',0,19);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-928c-3b15ff78603e','to-cancel','trip',0,'trip.Booked',0,'{"trip":"to-cancel","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',1,20);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-9301-acb47827f33a','to-confirm','trip',0,'trip.Booked',0,'{"trip":"to-confirm","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',1,21);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-9477-42d0cb1849cb','to-replace','trip',0,'trip.Booked',0,'{"trip":"to-replace","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',1,22);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-95b1-2a599066c161','to-retry','trip',0,'trip.Booked',0,'{"trip":"to-retry","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',1,23);
INSERT INTO EVENT_STORE VALUES('016f60f5-8503-7c14-963d-98499125e001','to-supply','trip',0,'trip.Booked',0,'{"trip":"to-supply","receipt":"R-1"}',NULL,'2020-01-01T11:55:00.739001Z',0,24);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c13-9cc3-cd7f6e3c257b','bounced','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-889e-3535c3b0bd58","correlation_id":"016f60f5-8503-7c14-889e-3535c3b0bd58","kind":"command","round":1,"saga_id":"bounced","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.897365Z',1,25);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c13-a0f5-89c1f6433996','cancelled','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-894d-d5ba4996512c","correlation_id":"016f60f5-8503-7c14-894d-d5ba4996512c","kind":"command","round":1,"saga_id":"cancelled","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.897580Z',0,26);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c13-a4e7-d1242f0c9e6e','confirmed','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-8a7a-0c49fe02ecd1","correlation_id":"016f60f5-8503-7c14-8a7a-0c49fe02ecd1","kind":"command","round":1,"saga_id":"confirmed","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.897661Z',0,27);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c13-a86a-bf77755a71a1','cut','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-8b9e-f2df14ac9eda","correlation_id":"016f60f5-8503-7c14-8b9e-f2df14ac9eda","kind":"command","round":1,"saga_id":"cut","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.897754Z',1,28);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c13-aca1-748f10e6fd91','doubled','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-8cbe-8c97df68fa82","correlation_id":"016f60f5-8503-7c14-8cbe-8c97df68fa82","kind":"command","round":1,"saga_id":"doubled","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.897828Z',0,29);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c13-b2b1-2d157266e2b1','replaced','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-8ec8-c1674a2eb839","correlation_id":"016f60f5-8503-7c14-8ec8-c1674a2eb839","kind":"command","round":1,"saga_id":"replaced","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.897998Z',1,30);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c13-b64d-5f0799cc5433','replaced-declined','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-8f37-6046a672d906","correlation_id":"016f60f5-8503-7c14-8f37-6046a672d906","kind":"command","round":1,"saga_id":"replaced-declined","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.898089Z',0,31);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c13-ba76-b152f6864e97','replaced-undo','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-9093-8f8896ecec37","correlation_id":"016f60f5-8503-7c14-9093-8f8896ecec37","kind":"command","round":1,"saga_id":"replaced-undo","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.898185Z',0,32);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c13-beb0-bea1c4c48397','stopped','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-9163-c0489eeaec5b","correlation_id":"016f60f5-8503-7c14-9163-c0489eeaec5b","kind":"command","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.903948Z',0,33);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c14-820d-bbe4b8eccf27','to-cancel','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-928c-3b15ff78603e","correlation_id":"016f60f5-8503-7c14-928c-3b15ff78603e","kind":"command","round":1,"saga_id":"to-cancel","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.904061Z',1,34);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c14-86da-79a822b7e6ea','to-confirm','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-9301-acb47827f33a","correlation_id":"016f60f5-8503-7c14-9301-acb47827f33a","kind":"command","round":1,"saga_id":"to-confirm","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.904131Z',1,35);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c14-8a77-f007d21f5fee','to-replace','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-9477-42d0cb1849cb","correlation_id":"016f60f5-8503-7c14-9477-42d0cb1849cb","kind":"command","round":1,"saga_id":"to-replace","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.904202Z',1,36);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c14-8e91-1b2ec6e909c3','to-retry','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-95b1-2a599066c161","correlation_id":"016f60f5-8503-7c14-95b1-2a599066c161","kind":"command","round":1,"saga_id":"to-retry","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.904272Z',1,37);
INSERT INTO EVENT_STORE VALUES('01a2dc00-0e18-7c14-92d4-2028a161c10c','to-supply','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f5-8503-7c14-963d-98499125e001","correlation_id":"016f60f5-8503-7c14-963d-98499125e001","kind":"command","round":1,"saga_id":"to-supply","saga_type":"trip","step":"seat"}','2020-01-01T11:55:00.904344Z',0,38);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3c-b96d-78360a70d7ff','bounced','trip',1,'pay.Done',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',1,39);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3c-ba6c-00eadc8258ef','bounced','trip',2,'pack.Done',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',1,40);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3c-bb8d-d346cb818d76','bounced','trip',3,'ship.Done',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',1,41);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3c-bcee-775bd5c4c452','bounced','trip',4,'mail.Refused',0,'{"trip":"bounced","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',1,42);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3c-bd0e-8b128f518c84','cancelled','trip',1,'trip.Cancelled',0,'{"trip":"cancelled","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',0,43);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3c-beda-e7687b122de0','cut','trip',1,'pay.Refused',0,'{"trip":"cut","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',1,44);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3c-bfc4-eb13eb39ddd0','declined-late','trip',2,'pack.Refused',0,'{"trip":"declined-late","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',0,45);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3d-803b-44224501883f','overdue','trip',3,'trip.Cancelled',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',1,46);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3d-8110-f256d16e92c4','overdue','trip',4,'trip.Booked',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',1,47);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3d-8280-9466d54dd892','overdue','trip',5,'mail.Done',0,'{"trip":"overdue","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',1,48);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3d-838c-759beebcf516','replaced-undo','trip',1,'pay.Done',0,'{"trip":"replaced-undo","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',0,49);
INSERT INTO EVENT_STORE VALUES('016f60f5-8680-7c3d-8466-aca4ca3a50a6','replaced-undo','trip',2,'pack.Refused',0,'{"trip":"replaced-undo","receipt":"R-1"}',NULL,'2020-01-01T11:55:01.120799Z',0,50);
INSERT INTO EVENT_STORE VALUES('016f60f5-8c85-7c29-8f04-29c67a1e884b','doubled','trip',1,'pay.Done',0,'{"trip":"doubled","receipt":"R-1"}','{"command_id":"87ed2147-3efb-5b0a-8987-ed2147d70842"}','2020-01-01T11:55:02.661151Z',0,51);
INSERT INTO EVENT_STORE VALUES('016f60f5-8c85-7c29-90e3-5b29ace7860f','doubled','trip',2,'pay.Done',0,'{"trip":"doubled","receipt":"R-1"}','{"command_id":"c9b21bc9-cd2b-5e7f-8bc9-b21bc99fbae1"}','2020-01-01T11:55:02.661151Z',0,52);
INSERT INTO EVENT_STORE VALUES('016f60f5-8c85-7c29-915e-27f72a089070','replaced-declined','trip',1,'pay.Refused',0,'{"trip":"replaced-declined","receipt":"R-1"}','{"command_id":"abfb8d82-fadf-5ef4-8cab-fb8d82703607"}','2020-01-01T11:55:02.661151Z',0,53);
INSERT INTO EVENT_STORE VALUES('01a2dc00-15ec-7c0a-91d6-08874ce96fe9','stopped','seat',1,'seat.Released',0,'{}','{"causation_id":"016f60f5-8bf0-7c2d-a052-51595e6fc8b7","correlation_id":"016f60f5-8503-7c14-9163-c0489eeaec5b","kind":"compensation","round":1,"saga_id":"stopped","saga_type":"trip","step":"seat"}','2020-01-01T11:55:02.938573Z',0,54);
INSERT INTO EVENT_STORE VALUES('016f60f5-8fe3-7c13-a33c-bbcb96e14155','order1','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:55:03.523884Z',0,55);
INSERT INTO EVENT_STORE VALUES('016f60f5-8fe3-7c13-a4cf-9652795c2951','order1','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:55:03.523884Z',0,56);
INSERT INTO EVENT_STORE VALUES('016f60f5-8fe3-7c13-a571-86cfc1e2e286','order1','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:55:03.523884Z',0,57);
INSERT INTO EVENT_STORE VALUES('016f60f5-8fe3-7c13-a605-894c1d05ce57','invoice1','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:55:03.523884Z',1,58);
INSERT INTO EVENT_STORE VALUES('016f60f5-8fe3-7c13-a7b2-7ba4add88ebe','cart1','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:55:03.523884Z',0,59);
INSERT INTO EVENT_STORE VALUES('016f60f5-931e-7c22-9d33-cc923c74606f','order2','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:55:04.350665Z',1,60);
INSERT INTO EVENT_STORE VALUES('016f60f5-931e-7c22-9e35-01b8520c637c','order2','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:55:04.350665Z',1,61);
INSERT INTO EVENT_STORE VALUES('016f60f5-931e-7c22-9fae-eb1415680098','order2','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:55:04.350665Z',1,62);
INSERT INTO EVENT_STORE VALUES('016f60f5-931e-7c22-a0e9-333bac8f36c3','invoice2','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:55:04.350665Z',0,63);
INSERT INTO EVENT_STORE VALUES('016f60f5-931e-7c22-a193-44dead21d959','cart2','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:55:04.350665Z',1,64);
INSERT INTO EVENT_STORE VALUES('016f60f5-96a7-7c2c-96a7-e1cf12f31c90','order3','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:55:05.255227Z',0,65);
INSERT INTO EVENT_STORE VALUES('016f60f5-96a7-7c2c-978e-f0e5f352733a','order3','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:55:05.255227Z',0,66);
INSERT INTO EVENT_STORE VALUES('016f60f5-96a7-7c2c-980c-a8e6c70b21e8','order3','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:55:05.255227Z',0,67);
INSERT INTO EVENT_STORE VALUES('016f60f5-96a7-7c2c-9914-3745332ee048','invoice3','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:55:05.255227Z',1,68);
INSERT INTO EVENT_STORE VALUES('016f60f5-96a7-7c2c-9a59-08124fba2e1d','cart3','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:55:05.255227Z',0,69);
INSERT INTO EVENT_STORE VALUES('016f60f5-96eb-7c08-98f3-1f524ba26bd5','K-1','card',0,'card.Frozen',0,'{}',NULL,'2020-01-01T11:55:05.323953Z',0,70);
INSERT INTO EVENT_STORE VALUES('016f60f5-974e-7c3c-8f3e-ae33792ce674','V-1','visit',0,'visit.Begun',0,'{"visit":"V-1","receipt":"R-1"}',NULL,'2020-01-01T11:55:05.422252Z',1,71);
INSERT INTO EVENT_STORE VALUES('016f60f5-97ab-7c18-8016-ae0792e98d1c','T-1','tour',0,'tour.Begun',0,'{"tour":"T-1","receipt":"R-1"}',NULL,'2020-01-01T11:55:05.515550Z',1,72);
INSERT INTO EVENT_STORE VALUES('016f60f5-9a31-7c04-8715-61bbd57b4974','order4','order',0,'order.Placed',0,'{}',NULL,'2020-01-01T11:55:06.161551Z',1,73);
INSERT INTO EVENT_STORE VALUES('016f60f5-9a31-7c04-886b-d4c55f0e84c4','order4','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01T11:55:06.161551Z',1,74);
INSERT INTO EVENT_STORE VALUES('016f60f5-9a31-7c04-89cf-57ccf112bc5f','order4','order',2,'order.Closed',0,'{}',NULL,'2020-01-01T11:55:06.161551Z',1,75);
INSERT INTO EVENT_STORE VALUES('016f60f5-9a31-7c04-8a12-102171db2318','invoice4','invoice',0,'Counted',0,'{}',NULL,'2020-01-01T11:55:06.161551Z',0,76);
INSERT INTO EVENT_STORE VALUES('016f60f5-9a31-7c04-8bd3-a0d2bd876a15','cart4','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01T11:55:06.161551Z',1,77);
INSERT INTO EVENT_STORE VALUES('016f60f5-9a90-7c3d-a709-57af5c6fbb3f','V-1','visit',1,'greet.Done',0,'{"visit":"V-1","receipt":"R-1"}',NULL,'2020-01-01T11:55:06.256297Z',1,78);
INSERT INTO EVENT_STORE VALUES('016f60f5-9ae8-7c29-be82-9c7f585d406b','T-1','tour',1,'stay.Done',0,'{"tour":"T-1","receipt":"R-1"}',NULL,'2020-01-01T11:55:06.344738Z',1,79);
INSERT INTO EVENT_STORE VALUES('016f60f8-4609-7c23-ae28-ef57f156e7bc','B-1','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01T11:58:01.225813Z',1,80);
INSERT INTO EVENT_STORE VALUES('016f60f8-4609-7c23-afa6-3a8467070995','rejected','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01T11:58:01.225813Z',1,81);
INSERT INTO EVENT_STORE VALUES('016f60f8-461f-7c14-af6a-9d91f1225ea5','B-1','seat',0,'seat.Held',0,'{}','{"causation_id":"016f60f8-4609-7c23-ae28-ef57f156e7bc","correlation_id":"016f60f8-4609-7c23-ae28-ef57f156e7bc"}','2020-01-01T11:58:01.247964Z',1,82);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0d-bcbd-8099a42d84af','B-1','bill',1,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,83);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0d-bd37-ecf8a2edc736','B-1','bill',2,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,84);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0d-be10-e8dc6464b164','B-1','bill',3,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,85);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0d-bf47-4610e03768f0','B-1','bill',4,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,86);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-80fc-c0cf1209abf9','B-1','bill',5,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,87);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-815e-58f3388af3b8','B-1','bill',6,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,88);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-82b7-afe6f752cd86','B-1','bill',7,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,89);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-837b-3a33994a1938','B-1','bill',8,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,90);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-84b6-1623ca79cc14','B-1','bill',9,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,91);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-85a6-a1aaf035fcff','B-1','bill',10,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,92);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-864a-aaf439bf8768','B-1','bill',11,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,93);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-8719-d36633375d62','B-1','bill',12,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,94);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-881d-7a742dc9c083','B-1','bill',13,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,95);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-890f-401badd0e2bf','B-1','bill',14,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,96);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-8a04-bccc24f6ecad','B-1','bill',15,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,97);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-8b12-2d35682085f0','B-1','bill',16,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,98);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-8ccd-eb7db9b9d0ae','B-1','bill',17,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,99);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-8d62-aa0334f18aa7','B-1','bill',18,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,100);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-8ec0-bd97de6de416','B-1','bill',19,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,101);
INSERT INTO EVENT_STORE VALUES('016f60f8-4691-7c0e-8fe2-fc2737806a9b','B-1','bill',20,'bill.Late',0,'{"bill":"B-1","receipt":"R-1"}',NULL,'2020-01-01T11:58:01.361394Z',1,102);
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
INSERT INTO EVENT_CAPTURE_GLOBAL_POSITION VALUES(1,24);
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
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-0e18-7c14-b1ca-05cd9885aa94',1,1,'trip.Ended',0,'{"value":"rejected Cancelled"}','{"causation_id":"016f60f5-8503-7c14-8d0a-74f030e81aa4","correlation_id":"016f60f5-8503-7c14-8d0a-74f030e81aa4","saga_id":"rejected","saga_type":"trip"}','2020-01-01T11:55:00.907438Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-15ec-7c0a-925d-d391a700779c',2,0,'trip.Ended',0,'{"value":"stopped Cancelled"}','{"causation_id":"016f60f5-8bf0-7c2d-a052-51595e6fc8b7","correlation_id":"016f60f5-8503-7c14-9163-c0489eeaec5b","saga_id":"stopped","saga_type":"trip"}','2020-01-01T11:55:02.942855Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-196d-7c08-a843-205d65dbb385',3,0,'mails.Handled',0,'{"value":"order1"}','{"causation_id":"016f60f5-8fe3-7c13-a33c-bbcb96e14155","correlation_id":"016f60f5-8fe3-7c13-a33c-bbcb96e14155"}','2020-01-01T11:55:03.810896Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-196d-7c08-a9c0-25faa3d5e6d6',4,1,'mails.Handled',0,'{"value":"order1"}','{"causation_id":"016f60f5-8fe3-7c13-a4cf-9652795c2951","correlation_id":"016f60f5-8fe3-7c13-a4cf-9652795c2951"}','2020-01-01T11:55:03.810896Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-196d-7c08-aacb-1902dbdf8537',5,0,'audit.Handled',0,'{"value":"order1"}','{"causation_id":"016f60f5-8fe3-7c13-a33c-bbcb96e14155","correlation_id":"016f60f5-8fe3-7c13-a33c-bbcb96e14155"}','2020-01-01T11:55:03.824166Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-196d-7c08-ab3f-32646bfc404f',6,0,'audit.Handled',0,'{"value":"order1"}','{"causation_id":"016f60f5-8fe3-7c13-a4cf-9652795c2951","correlation_id":"016f60f5-8fe3-7c13-a4cf-9652795c2951"}','2020-01-01T11:55:03.824166Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-196d-7c08-ac26-54db2aa70b16',7,1,'ledger.Handled',0,'{"value":"invoice1"}','{"causation_id":"016f60f5-8fe3-7c13-a605-894c1d05ce57","correlation_id":"016f60f5-8fe3-7c13-a605-894c1d05ce57"}','2020-01-01T11:55:03.827991Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-196d-7c08-aded-18d9906bf670',8,0,'books.Handled',0,'{"value":"invoice1"}','{"causation_id":"016f60f5-8fe3-7c13-a605-894c1d05ce57","correlation_id":"016f60f5-8fe3-7c13-a605-894c1d05ce57"}','2020-01-01T11:55:03.832171Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-196d-7c08-ae00-8c2695ee635f',9,1,'archive.Handled',0,'{"value":"cart1"}','{"causation_id":"016f60f5-8fe3-7c13-a7b2-7ba4add88ebe","correlation_id":"016f60f5-8fe3-7c13-a7b2-7ba4add88ebe"}','2020-01-01T11:55:03.836154Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-196d-7c08-af3e-4aab98ec3625',10,0,'office.Handled',0,'{"value":"order1"}','{"causation_id":"016f60f5-8fe3-7c13-a33c-bbcb96e14155","correlation_id":"016f60f5-8fe3-7c13-a33c-bbcb96e14155"}','2020-01-01T11:55:03.840130Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-196d-7c08-b091-8c7094189d2d',11,1,'files.Handled',0,'{"value":"order1"}','{"causation_id":"016f60f5-8fe3-7c13-a571-86cfc1e2e286","correlation_id":"016f60f5-8fe3-7c13-a571-86cfc1e2e286"}','2020-01-01T11:55:03.844054Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-1cbf-7c19-906d-588f4e6f32bf',12,0,'mails.Handled',0,'{"value":"order2"}','{"causation_id":"016f60f5-931e-7c22-9d33-cc923c74606f","correlation_id":"016f60f5-931e-7c22-9d33-cc923c74606f"}','2020-01-01T11:55:04.661887Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-1cbf-7c19-91af-4a357da07488',13,1,'audit.Handled',0,'{"value":"order2"}','{"causation_id":"016f60f5-931e-7c22-9d33-cc923c74606f","correlation_id":"016f60f5-931e-7c22-9d33-cc923c74606f"}','2020-01-01T11:55:04.668078Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-1cbf-7c19-926c-7dba1da46acf',14,0,'office.Handled',0,'{"value":"order2"}','{"causation_id":"016f60f5-931e-7c22-9d33-cc923c74606f","correlation_id":"016f60f5-931e-7c22-9d33-cc923c74606f"}','2020-01-01T11:55:04.673004Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-1cbf-7c19-93f8-4fb9e51b724c',15,0,'office.Handled',0,'{"value":"order2"}','{"causation_id":"016f60f5-931e-7c22-9fae-eb1415680098","correlation_id":"016f60f5-931e-7c22-9fae-eb1415680098"}','2020-01-01T11:55:04.673004Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-20e6-7c29-ad85-c3e31b436aa0',16,0,'mails.Handled',0,'{"value":"order3"}','{"causation_id":"016f60f5-96a7-7c2c-96a7-e1cf12f31c90","correlation_id":"016f60f5-96a7-7c2c-96a7-e1cf12f31c90"}','2020-01-01T11:55:05.719106Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-20e6-7c29-aefb-14cf3870962f',17,1,'mails.Handled',0,'{"value":"order3"}','{"causation_id":"016f60f5-96a7-7c2c-978e-f0e5f352733a","correlation_id":"016f60f5-96a7-7c2c-978e-f0e5f352733a"}','2020-01-01T11:55:05.719106Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-20e6-7c29-afba-e00167995d72',18,1,'ledger.Handled',0,'{"value":"invoice3"}','{"causation_id":"016f60f5-96a7-7c2c-9914-3745332ee048","correlation_id":"016f60f5-96a7-7c2c-9914-3745332ee048"}','2020-01-01T11:55:05.728270Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-20e6-7c29-b0e3-8348cb771c96',19,1,'books.Handled',0,'{"value":"invoice3"}','{"causation_id":"016f60f5-96a7-7c2c-9914-3745332ee048","correlation_id":"016f60f5-96a7-7c2c-9914-3745332ee048"}','2020-01-01T11:55:05.732105Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-20e6-7c29-b1f6-e60444120665',20,0,'archive.Handled',0,'{"value":"cart3"}','{"causation_id":"016f60f5-96a7-7c2c-9a59-08124fba2e1d","correlation_id":"016f60f5-96a7-7c2c-9a59-08124fba2e1d"}','2020-01-01T11:55:05.736080Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-20e6-7c29-b2bd-4e16e9440a09',21,0,'files.Handled',0,'{"value":"order3"}','{"causation_id":"016f60f5-96a7-7c2c-980c-a8e6c70b21e8","correlation_id":"016f60f5-96a7-7c2c-980c-a8e6c70b21e8"}','2020-01-01T11:55:05.740006Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('01a2dc00-2476-7c34-b4d6-af18ffd12413',22,1,'mails.Handled',0,'{"value":"order4"}','{"causation_id":"016f60f5-9a31-7c04-8715-61bbd57b4974","correlation_id":"016f60f5-9a31-7c04-8715-61bbd57b4974"}','2020-01-01T11:55:06.635383Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('016f60f8-462c-7c1b-a3b7-9dd5d934797f',23,0,'bill.Sent',0,'{"held":true}','{"causation_id":"016f60f8-4609-7c23-ae28-ef57f156e7bc","correlation_id":"016f60f8-4609-7c23-ae28-ef57f156e7bc"}','2020-01-01T11:58:01.260907Z',NULL);
INSERT INTO EVENT_CAPTURE_RECORDS VALUES('016f60f8-462c-7c1b-a44d-8319ee897058',24,1,'bill.Sent',0,'{}','{"causation_id":"016f60f8-4609-7c23-afa6-3a8467070995","correlation_id":"016f60f8-4609-7c23-afa6-3a8467070995"}','2020-01-01T11:58:01.260907Z',NULL);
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
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-capture',24,NULL,NULL,0,NULL,NULL);
INSERT INTO HIGH_WATER_MARK_STORE VALUES('event-store',102,NULL,NULL,0,NULL,NULL);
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
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-abc8-b2cfd95c1616','listener','charges',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.617702Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-ac75-7d19111ced85','listener','bills',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.631376Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-add9-33c0fd1889e3','listener','reminders',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.641987Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-ae4e-e591606430cb','listener','mails',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.658969Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-afc2-3fb80c63892b','listener','audit','PAUSED',NULL,NULL,NULL,'2020-01-01T11:55:04.862767Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-b0b2-46866974aa8a','listener','ledger',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.690521Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-b1ed-ed41e0ab6543','listener','books',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.699416Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-b212-4011d801d307','listener','archive',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.711362Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-b353-3a177685d177','listener','office','PAUSED',NULL,NULL,NULL,'2020-01-01T11:55:05.181277Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-b427-3e0e00906e86','saga','visit',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.739483Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-b54c-0b8dde44e61d','saga','tour',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.743467Z');
INSERT INTO CONSUMERS VALUES('01a2dc00-0940-7c31-b632-88db70cab107','saga','trip',NULL,NULL,NULL,NULL,'2020-01-01T09:00:00.755599Z');
INSERT INTO CONSUMERS VALUES('016f60f5-8f26-7c3b-a6e4-5d48c7059f59','listener','files',NULL,NULL,NULL,NULL,'2020-01-01T11:55:03.394687Z');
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
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60f5-8f26-7c3b-a6e4-5d48c7059f59','event-store',0,72,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('016f60f5-8f26-7c3b-a6e4-5d48c7059f59','event-store',1,72,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-abc8-b2cfd95c1616','event-capture',0,24,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-abc8-b2cfd95c1616','event-capture',1,24,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-ac75-7d19111ced85','event-store',0,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-ac75-7d19111ced85','event-store',1,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-add9-33c0fd1889e3','event-store',0,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-add9-33c0fd1889e3','event-store',1,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-ae4e-e591606430cb','event-store',0,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-ae4e-e591606430cb','event-store',1,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-afc2-3fb80c63892b','event-store',0,64,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-afc2-3fb80c63892b','event-store',1,64,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b0b2-46866974aa8a','event-store',0,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b0b2-46866974aa8a','event-store',1,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b1ed-ed41e0ab6543','event-store',0,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b1ed-ed41e0ab6543','event-store',1,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b212-4011d801d307','event-store',0,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b212-4011d801d307','event-store',1,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b353-3a177685d177','event-store',0,64,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b353-3a177685d177','event-store',1,72,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b427-3e0e00906e86','event-store',0,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b427-3e0e00906e86','event-store',1,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b54c-0b8dde44e61d','event-store',0,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b54c-0b8dde44e61d','event-store',1,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b632-88db70cab107','event-store',0,102,NULL,NULL,NULL);
INSERT INTO CONSUMER_CHECKPOINTS VALUES('01a2dc00-0940-7c31-b632-88db70cab107','event-store',1,102,NULL,NULL,NULL);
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
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2dc00-1e5a-7c39-b107-562fa01bc5b0','01a2dc00-0940-7c31-ae4e-e591606430cb','event-store','p61',8703537341732427518,61,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order','2020-01-01T11:55:05.059409Z',0,'{"position":61,"id":"016f60f5-931e-7c22-9e35-01b8520c637c","key":"order2","partition":1,"type":"order.Refunded","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:55:04.350665Z","aggregate_type":"order","aggregate_id":"order2","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2dc00-1e5a-7c39-b2ae-34dc98f51127','01a2dc00-0940-7c31-b0b2-46866974aa8a','event-store','invoice2',7084048663668551078,63,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order','2020-01-01T11:55:05.063667Z',0,'{"position":63,"id":"016f60f5-931e-7c22-a0e9-333bac8f36c3","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:55:04.350665Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2dc00-1e5a-7c39-b3d6-f319dcffdcaa','01a2dc00-0940-7c31-b1ed-ed41e0ab6543','event-store','invoice2',7084048663668551078,63,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order','2020-01-01T11:55:05.067645Z',0,'{"position":63,"id":"016f60f5-931e-7c22-a0e9-333bac8f36c3","key":"invoice2","partition":0,"type":"Counted","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:55:04.350665Z","aggregate_type":"invoice","aggregate_id":"invoice2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2dc00-1e5a-7c39-b481-11c596dd0006','01a2dc00-0940-7c31-b212-4011d801d307','event-store','cart2',-5776872321677172441,64,1,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order','2020-01-01T11:55:05.071644Z',0,'{"position":64,"id":"016f60f5-931e-7c22-a193-44dead21d959","key":"cart2","partition":1,"type":"cart.Emptied","revision":0,"payload":"{}","occurred_at":"2020-01-01T11:55:04.350665Z","aggregate_type":"cart","aggregate_id":"cart2","sequence":0}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('01a2dc00-2476-7c34-b5eb-ba445a3bccca','01a2dc00-0940-7c31-b54c-0b8dde44e61d','event-store','T-1',7795635408622770401,79,1,'FAILED',0,'2020-01-01T11:58:31.756015Z','held: the saga would skip the step ''fly'', which was moved before ''stay''; restore the order of these steps, or cancel the saga','2020-01-01T11:55:06.650326Z',0,'{"position":79,"id":"016f60f5-9ae8-7c29-be82-9c7f585d406b","key":"T-1","partition":1,"type":"stay.Done","revision":0,"payload":"{\"tour\":\"T-1\",\"receipt\":\"R-1\"}","occurred_at":"2020-01-01T11:55:06.344738Z","aggregate_type":"tour","aggregate_id":"T-1","sequence":1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('016f60f8-463e-7c25-9291-3d6168dfc70c','01a2dc00-0940-7c31-abc8-b2cfd95c1616','event-capture','016f60f8-462c-7c1b-a3b7-9dd5d934797f',1581807734691726306,23,0,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid edcf7b1c-e2a6-85bd-98d7-cd8aa1743a20','2020-01-01T11:58:01.278608Z',0,'{"position":23,"id":"016f60f8-462c-7c1b-a3b7-9dd5d934797f","partition":0,"type":"bill.Sent","revision":0,"payload":"{\"held\":true}","metadata":"{\"causation_id\":\"016f60f8-4609-7c23-ae28-ef57f156e7bc\",\"correlation_id\":\"016f60f8-4609-7c23-ae28-ef57f156e7bc\"}","occurred_at":"2020-01-01T11:58:01.260907Z","sequence":-1}');
INSERT INTO CONSUMER_UNDELIVERED_MESSAGES VALUES('016f60f8-463e-7c25-9336-fd5032d43830','01a2dc00-0940-7c31-abc8-b2cfd95c1616','event-capture','016f60f8-462c-7c1b-a44d-8319ee897058',7822354714284966295,24,1,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 044cddc2-de1c-8399-90b3-a7f6d642c473','2020-01-01T11:58:01.278608Z',0,'{"position":24,"id":"016f60f8-462c-7c1b-a44d-8319ee897058","partition":1,"type":"bill.Sent","revision":0,"payload":"{}","metadata":"{\"causation_id\":\"016f60f8-4609-7c23-afa6-3a8467070995\",\"correlation_id\":\"016f60f8-4609-7c23-afa6-3a8467070995\"}","occurred_at":"2020-01-01T11:58:01.260907Z","sequence":-1}');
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
INSERT INTO CONSUMER_SKIPPED_MESSAGES VALUES('0d74c2c0-1f35-8752-ba9f-8dc685b1124e','01a2dc00-0940-7c31-b353-3a177685d177','event-store',0,67,'',1);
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
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','archive',0,NULL,28);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','archive',1,NULL,28);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','audit',0,NULL,24);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','audit',1,NULL,24);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','bills',0,NULL,17);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','bills',1,NULL,17);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','books',0,NULL,24);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','books',1,NULL,24);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','charges',0,NULL,17);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','charges',1,NULL,17);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','files',0,NULL,9);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','files',1,NULL,9);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','ledger',0,NULL,24);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','ledger',1,NULL,24);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','mails',0,NULL,24);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','mails',1,NULL,24);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','office',0,NULL,27);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','office',1,NULL,27);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reminders',0,NULL,17);
INSERT INTO PARTITION_OWNERSHIP VALUES('listener','reminders',1,NULL,17);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','tour',0,NULL,21);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','tour',1,NULL,21);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','trip',0,NULL,17);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','trip',1,NULL,17);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','visit',0,NULL,24);
INSERT INTO PARTITION_OWNERSHIP VALUES('saga','visit',1,NULL,24);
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
CREATE TABLE SAGA_INSTANCES (
    id           TEXT    NOT NULL PRIMARY KEY,
    saga_type    TEXT    NOT NULL CHECK (length(saga_type) <= 255),
    saga_id      TEXT    NOT NULL CHECK (length(saga_id) <= 255),
    state_json   TEXT    NOT NULL,
    version      INTEGER NOT NULL,
    completed_at TEXT,
    CONSTRAINT uq_SAGA_INSTANCES UNIQUE (saga_type, saga_id)
) STRICT;
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0ada-7c0f-8d2a-7aa753409fe5','trip','declined-late','{"receipt":"R-1"}',948705530589781992,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0ada-7c0f-91e5-0c572580a425','trip','overdue','{"receipt":"R-1"}',1289450436742390824,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0ada-7c0f-95ea-9bbd60e82657','trip','timed-out','{}',1579245857023731290,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-9acf-44e75cd0e302','trip','bounced','{"receipt":"R-1"}',1931838525650559747,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-9e98-12bed2d68138','trip','cancelled','{}',2204532628388217145,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-a2ce-530e88b9738b','trip','confirmed','{"receipt":"R-2"}',2508033364380447629,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-a64f-5786ad1a586b','trip','cut','{}',2760521332542822514,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-aa05-8cf265a04411','trip','doubled','{"receipt":"R-1"}',3027981297191502868,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-ae2d-0d594d658b32','trip','rejected','{}',3327330376898415410,'2020-01-01T11:55:00.904382Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-b024-4507880ef7ed','trip','replaced','{}',3468973511631894511,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-b498-74653d9e2592','trip','replaced-declined','{}',3789907064606565781,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-b814-3ad0d8bd4ffc','trip','replaced-undo','{"receipt":"R-1"}',4040919434322071551,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c13-bc07-5decc85be56e','trip','stopped','{}',4325529238667781489,'2020-01-01T11:55:02.942336Z');
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c14-8035-bcfec14589e7','trip','to-cancel','{}',15125976115939817,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c14-840d-35a781d81fac','trip','to-confirm','{}',291948544403185580,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c14-8886-36f81787949f','trip','to-replace','{}',614238838357202080,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c14-8c0a-b545535d0ae9','trip','to-retry','{}',867705187578219241,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-0e18-7c14-90f2-3b9968813edc','trip','to-supply','{}',1221103979040161501,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-20e6-7c29-b3a9-357a35700077','visit','V-1','{}',3722565365997240439,NULL);
INSERT INTO SAGA_INSTANCES VALUES('01a2dc00-20e6-7c29-b886-c30b772a63a6','tour','T-1','{}',4073157367014515622,NULL);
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
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-0fa8-7c33-b946-17b101c1a4da','trip','bounced','moontide:step','01a2dc00-0e18-7c13-9acf-44e75cd0e302','2020-01-01T13:55:01.292517Z','{"step":"mail","round":1,"state":"SENT"}','{"correlation_id":"016f60f5-8503-7c14-889e-3535c3b0bd58","causation_id":"016f60f5-8680-7c3c-bb8d-d346cb818d76","saga_id":"bounced","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T13:55:01.292517Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-0fa8-7c33-ba24-a502d86f7973','trip','cancelled','moontide:step','01a2dc00-0e18-7c13-9e98-12bed2d68138','2020-01-01T13:55:01.292616Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f60f5-8680-7c3c-bd0e-8b128f518c84","causation_id":"016f60f5-8680-7c3c-bd0e-8b128f518c84","saga_id":"cancelled","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:55:01.292616Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-13c7-7c18-ad26-4a3d5a3335f3','trip','confirmed','moontide:step','01a2dc00-0e18-7c13-a2ce-530e88b9738b','2020-01-01T13:55:32.353127Z','{"step":"pack","round":1,"state":"SENT"}','{"correlation_id":"016f60f5-8503-7c14-8a7a-0c49fe02ecd1","causation_id":"016f60f5-8a76-7c3f-96eb-8c85bd7d3113","saga_id":"confirmed","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:55:32.353127Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-15ec-7c0a-8c51-d1fb71632107','trip','doubled','moontide:step','01a2dc00-0e18-7c13-aa05-8cf265a04411','2020-01-01T13:55:32.911420Z','{"step":"pack","round":1,"state":"SENT"}','{"correlation_id":"016f60f5-8503-7c14-8cbe-8c97df68fa82","causation_id":"016f60f5-8c85-7c29-8f04-29c67a1e884b","saga_id":"doubled","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:55:32.911420Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-13c7-7c18-a86e-c52bacf59c21','trip','replaced','moontide:step','01a2dc00-0e18-7c13-b024-4507880ef7ed','2020-01-01T13:55:02.352366Z','{"step":"pay","round":2,"state":"SENT"}','{"correlation_id":"016f60f5-8503-7c14-8ec8-c1674a2eb839","causation_id":"016f60f5-8503-7c14-8ec8-c1674a2eb839","saga_id":"replaced","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T13:55:02.352366Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-13c7-7c18-a950-2b1c5c260a9b','trip','replaced-declined','moontide:step','01a2dc00-0e18-7c13-b498-74653d9e2592','2020-01-01T13:55:02.352557Z','{"step":"pay","round":2,"state":"SENT"}','{"correlation_id":"016f60f5-8503-7c14-8f37-6046a672d906","causation_id":"016f60f5-8503-7c14-8f37-6046a672d906","saga_id":"replaced-declined","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:55:02.352557Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-13c7-7c18-aacd-0824591d3a41','trip','replaced-undo','moontide:step','01a2dc00-0e18-7c13-b814-3ad0d8bd4ffc','2020-01-01T13:55:02.352766Z','{"step":"pay","round":2,"state":"COMPENSATING"}','{"correlation_id":"016f60f5-8503-7c14-9093-8f8896ecec37","causation_id":"016f60f5-8680-7c3d-8466-aca4ca3a50a6","saga_id":"replaced-undo","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:55:02.352766Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60f8-bc94-7c15-b04c-d6913b261001','trip','to-confirm','moontide:step','01a2dc00-0e18-7c14-840d-35a781d81fac','2020-01-01T11:58:31.572860Z','{"operator":"confirm","step":"pay"}','{"correlation_id":"016f60f5-8503-7c14-9301-acb47827f33a","causation_id":"016f60f5-8503-7c14-9301-acb47827f33a","saga_id":"to-confirm","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T11:58:31.572860Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-0e18-7c14-8b5b-a4356f2a680e','trip','to-replace','moontide:step','01a2dc00-0e18-7c14-8886-36f81787949f','2020-01-01T13:55:00.904239Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60f5-8503-7c14-9477-42d0cb1849cb","causation_id":"016f60f5-8503-7c14-9477-42d0cb1849cb","saga_id":"to-replace","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T13:55:00.904239Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60f8-bc1b-7c3c-bae3-21a72b4017af','trip','to-retry','moontide:step','01a2dc00-0e18-7c14-8c0a-b545535d0ae9','2020-01-01T11:58:31.451713Z','{"operator":"retry","step":"pay"}','{"correlation_id":"016f60f5-8503-7c14-95b1-2a599066c161","causation_id":"016f60f5-8503-7c14-95b1-2a599066c161","saga_id":"to-retry","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T11:58:31.451713Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-0e18-7c14-9367-d4e3651752be','trip','to-supply','moontide:step','01a2dc00-0e18-7c14-90f2-3b9968813edc','2020-01-01T13:55:00.904379Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60f5-8503-7c14-963d-98499125e001","causation_id":"016f60f5-8503-7c14-963d-98499125e001","saga_id":"to-supply","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T13:55:00.904379Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-0e18-7c15-8132-815787dd5e45','trip','overdue','moontide:step','01a2dc00-0ada-7c0f-91e5-0c572580a425','2020-01-01T13:55:00.929880Z','{"step":"ship","round":1,"state":"OVERDUE"}','{"correlation_id":"016f6055-4dee-7c2b-8a0a-643d35881a54","causation_id":"01a2dc00-0ceb-7c29-b1d2-3c9142373ea2","saga_id":"overdue","saga_type":"trip","built_from":"016f6055-501e-7c0b-9b96-511c7955b3ae"}',1,'PENDING',0,'2020-01-01T13:55:00.929880Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-0e18-7c15-8236-83b475b82108','trip','declined-late','moontide:step','01a2dc00-0ada-7c0f-8d2a-7aa753409fe5','2020-01-01T13:55:30.929930Z','{"step":"pack","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f6055-4dee-7c2b-89a7-ca4eebd5ebc2","causation_id":"01a2dc00-0ceb-7c29-af49-4d8f09d47ec2","saga_id":"declined-late","saga_type":"trip","built_from":""}',0,'PENDING',0,'2020-01-01T13:55:30.929930Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-13c7-7c18-a4f9-f23b5bb830d6','trip','timed-out','moontide:step','01a2dc00-0ada-7c0f-95ea-9bbd60e82657','2020-01-01T13:55:02.349772Z','{"step":"pay","round":1,"state":"COMPENSATING"}','{"correlation_id":"016f6055-4dee-7c2b-8b06-d4a12afc982f","causation_id":"016f60f5-87bc-7c22-ae15-9b00fd12d848","saga_id":"timed-out","saga_type":"trip","built_from":""}',1,'PENDING',0,'2020-01-01T13:55:02.349772Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-13c7-7c18-a79e-f0dfc4bb4f69','trip','to-cancel','moontide:step','01a2dc00-0e18-7c14-8035-bcfec14589e7','2020-01-01T13:55:02.351604Z','{"step":"pay","round":1,"state":"SENT"}','{"correlation_id":"016f60f5-8503-7c14-928c-3b15ff78603e","causation_id":"016f60f5-888c-7c2c-81d0-aba51177dabf","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60f5-8503-7c14-928c-3b15ff78603e"}',1,'PENDING',0,'2020-01-01T13:55:02.351604Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-20e6-7c29-b44e-aa243fa3ea1f','visit','V-1','remind','01a2dc00-20e6-7c29-b3a9-357a35700077','2020-01-01T11:56:05.744280Z',NULL,'{"causation_id":"016f60f5-974e-7c3c-8f3e-ae33792ce674","correlation_id":"016f60f5-974e-7c3c-8f3e-ae33792ce674","saga_id":"V-1","saga_type":"visit"}',1,'PENDING',0,'2020-01-01T11:58:36.080656Z','rollback: only later scripts handle this deadline; deploy them again');
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-20e6-7c29-b59a-1409f2d827c3','visit','V-1','moontide:step','01a2dc00-20e6-7c29-b3a9-357a35700077','2020-01-31T11:55:05.744356Z','{"step":"greet","round":1,"state":"SENT"}','{"correlation_id":"016f60f5-974e-7c3c-8f3e-ae33792ce674","causation_id":"016f60f5-974e-7c3c-8f3e-ae33792ce674","saga_id":"V-1","saga_type":"visit"}',1,'PENDING',0,'2020-01-31T11:55:05.744356Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('01a2dc00-20e6-7c29-b914-1637368bb3eb','tour','T-1','moontide:step','01a2dc00-20e6-7c29-b886-c30b772a63a6','2020-01-31T11:55:05.752180Z','{"step":"stay","round":1,"state":"SENT"}','{"correlation_id":"016f60f5-97ab-7c18-8016-ae0792e98d1c","causation_id":"016f60f5-97ab-7c18-8016-ae0792e98d1c","saga_id":"T-1","saga_type":"tour"}',1,'PENDING',0,'2020-01-31T11:55:05.752180Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60f8-a28d-7c21-9ff3-4730ab81e4e8','trip','cut','moontide:step','01a2dc00-0e18-7c13-a64f-5786ad1a586b','2020-01-01T11:58:51.643071Z','{"step":"seat","round":1,"state":"STUCK"}','{"correlation_id":"016f60f5-8503-7c14-8b9e-f2df14ac9eda","causation_id":"016f60f8-66fc-7c32-9f4f-ef9d8ec00fe8","saga_id":"cut","saga_type":"trip","built_from":"016f60f5-8680-7c3c-beda-e7687b122de0"}',1,'PENDING',0,'2020-01-01T11:58:51.643071Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60f8-bbcc-7c26-b6ea-ffd6e6faf353','trip','to-cancel','moontide:cancel','01a2dc00-0e18-7c14-8035-bcfec14589e7','2020-01-01T11:58:31.372412Z','{"operator":"cancel","step":"pay","message_id":"3b24dc4c-3a15-5e88-8c3b-24dc4c1fa51d"}','{"correlation_id":"016f60f5-8503-7c14-928c-3b15ff78603e","causation_id":"016f60f5-888c-7c2c-81d0-aba51177dabf","saga_id":"to-cancel","saga_type":"trip","built_from":"016f60f5-8503-7c14-928c-3b15ff78603e"}',1,'PENDING',0,'2020-01-01T11:58:31.372412Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60f8-bcfb-7c04-8483-62263f989939','trip','to-replace','moontide:repair','01a2dc00-0e18-7c14-8886-36f81787949f','2020-01-01T11:58:31.675258Z','{"operator":"retry","step":"pay","message_id":"89b15a07-1bc2-594f-b789-b15a07d38058"}','{"correlation_id":"016f60f5-8503-7c14-9477-42d0cb1849cb","causation_id":"016f60f5-8503-7c14-9477-42d0cb1849cb","saga_id":"to-replace","saga_type":"trip"}',1,'PENDING',0,'2020-01-01T11:58:31.675258Z',NULL);
INSERT INTO SAGA_DEADLINES VALUES('016f60f8-bd69-7c0d-b1f6-490430ba57ac','trip','to-supply','moontide:repair','01a2dc00-0e18-7c14-90f2-3b9968813edc','2020-01-01T11:58:31.785022Z','{"operator":"confirm","step":"pay","message_id":"faf5a621-28b1-55db-bafa-f5a6212256db","payload":{"receipt":"R-3"}}','{"correlation_id":"016f60f5-8503-7c14-963d-98499125e001","causation_id":"016f60f5-8503-7c14-963d-98499125e001","saga_id":"to-supply","saga_type":"trip"}',0,'PENDING',0,'2020-01-01T11:58:31.785022Z',NULL);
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
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0ada-7c0f-99b0-18c7bbced53f','01a2dc00-0ada-7c0f-8d2a-7aa753409fe5','trip','declined-late',1,'seat',1,'SUCCEEDED','5bf6b726-65c0-5378-ba5b-f6b7264340c1',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T09:00:01.056449Z]','2020-01-01T09:00:01.056449Z','2020-01-01T09:00:01.056449Z',NULL,NULL,'2020-01-01T09:00:01.058272Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0ada-7c0f-9afb-630c934b8066','01a2dc00-0ada-7c0f-8d2a-7aa753409fe5','trip','declined-late',2,'pay',1,'SUCCEEDED','48453591-34c8-50bd-ac48-453591a1eb0d',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:01.056449Z','2020-01-01T09:00:01.595090Z',NULL,NULL,'2020-01-01T09:00:01.595272Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0ada-7c0f-9b8b-e614e4f8c7ed','01a2dc00-0ada-7c0f-91e5-0c572580a425','trip','overdue',1,'seat',1,'SUCCEEDED','6220803e-693f-5d09-ab62-20803ea8023d',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T09:00:01.058027Z]','2020-01-01T09:00:01.058027Z','2020-01-01T09:00:01.058027Z',NULL,NULL,'2020-01-01T09:00:01.058272Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0ada-7c0f-9c99-937e8816bdbf','01a2dc00-0ada-7c0f-91e5-0c572580a425','trip','overdue',2,'pay',1,'SUCCEEDED','35b6a1cb-e92e-5329-a835-b6a1cb9390e7',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:01.058027Z','2020-01-01T09:00:01.595217Z',NULL,NULL,'2020-01-01T09:00:01.595272Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0ada-7c0f-9d3a-851a74143f11','01a2dc00-0ada-7c0f-95ea-9bbd60e82657','trip','timed-out',1,'seat',1,'SUCCEEDED','f8ace72c-3b3d-5092-b5f8-ace72c5d06b4',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T09:00:01.058143Z]','2020-01-01T09:00:01.058143Z','2020-01-01T09:00:01.058143Z',NULL,NULL,'2020-01-01T09:00:01.058272Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0ada-7c0f-9e7a-a3a1ee687988','01a2dc00-0ada-7c0f-95ea-9bbd60e82657','trip','timed-out',2,'pay',1,'COMPENSATING','4e59d100-bb57-5302-bd4e-59d100acc16f','53dbc465-7793-55b8-b653-dbc465cd8167',2,2,'{"trip":"timed-out"}','2020-01-01T13:55:02.349772Z','[operator: retry 2020-01-01T09:00:01.366371Z, retry compensation 2020-01-01T11:55:02.349700Z] no answer within 120 min','2020-01-01T09:00:01.058143Z',NULL,'2020-01-01T11:55:00.929746Z',NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0ceb-7c29-b240-8dbb02e77925','01a2dc00-0ada-7c0f-8d2a-7aa753409fe5','trip','declined-late',3,'pack',1,'COMPENSATING','c7864dc5-ce8e-5c1a-b3c7-864dc5d0d330','8025b9f7-2229-5336-b080-25b9f70ad5eb',1,1,'{"trip":"declined-late"}','2020-01-01T13:55:30.929930Z','no answer within 7230 s; declined later','2020-01-01T09:00:01.595090Z',NULL,'2020-01-01T11:55:00.929896Z',NULL,'2020-01-01T11:55:01.294232Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0ceb-7c29-b3b6-389e866446ac','01a2dc00-0ada-7c0f-91e5-0c572580a425','trip','overdue',3,'pack',1,'SUCCEEDED','5c94768f-c2c9-5b5e-945c-94768f0907e8',NULL,1,0,NULL,NULL,NULL,'2020-01-01T09:00:01.595217Z','2020-01-01T09:00:01.595250Z',NULL,NULL,'2020-01-01T09:00:01.595272Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0ceb-7c29-b41a-196c6ae19525','01a2dc00-0ada-7c0f-91e5-0c572580a425','trip','overdue',4,'ship',1,'OVERDUE','4fb7e0fa-5ab2-5724-be4f-b7e0fa80b769',NULL,2,0,'{"trip":"overdue"}','2020-01-01T13:55:00.929880Z',NULL,'2020-01-01T09:00:01.595250Z',NULL,NULL,NULL,'2020-01-01T11:55:00.929934Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-94d2-132f4a406915','01a2dc00-0e18-7c13-9acf-44e75cd0e302','trip','bounced',1,'seat',1,'SUCCEEDED','e967858d-3620-5220-aee9-67858d90f39a',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.896173Z]','2020-01-01T11:55:00.896173Z','2020-01-01T11:55:00.896173Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-9501-7ca8f4b4a6a7','01a2dc00-0e18-7c13-9acf-44e75cd0e302','trip','bounced',2,'pay',1,'SUCCEEDED','c5acd0a0-03fc-5773-85c5-acd0a062887c',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:55:00.896173Z','2020-01-01T11:55:01.292312Z',NULL,NULL,'2020-01-01T11:55:01.294232Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-9698-3102502e1575','01a2dc00-0e18-7c13-9e98-12bed2d68138','trip','cancelled',1,'seat',1,'SUCCEEDED','a4fc99f8-35fa-57fa-bca4-fc99f861a3ca',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.897547Z]','2020-01-01T11:55:00.897547Z','2020-01-01T11:55:00.897547Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-97ec-e5673abcfe5a','01a2dc00-0e18-7c13-9e98-12bed2d68138','trip','cancelled',2,'pay',1,'COMPENSATING','c32e1e46-bdf7-5a7f-a0c3-2e1e4617e56b','f6687c20-6f81-5257-b7f6-687c20753246',1,1,'{"trip":"cancelled"}','2020-01-01T13:55:01.292616Z','cancelled by trip.Cancelled','2020-01-01T11:55:00.897547Z',NULL,'2020-01-01T11:55:01.292538Z',NULL,'2020-01-01T11:55:01.294232Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-98bb-48f9dcccf807','01a2dc00-0e18-7c13-a2ce-530e88b9738b','trip','confirmed',1,'seat',1,'SUCCEEDED','8b17d166-d84e-57b7-8a8b-17d166afdea8',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.897637Z]','2020-01-01T11:55:00.897637Z','2020-01-01T11:55:00.897637Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-990b-5cebd0523be1','01a2dc00-0e18-7c13-a2ce-530e88b9738b','trip','confirmed',2,'pay',1,'SUCCEEDED','1ee6cb7d-ef54-5ec9-961e-e6cb7dca1b06',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.353045Z]','2020-01-01T11:55:00.897637Z','2020-01-01T11:55:02.353045Z',NULL,NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-9aea-dde03cf27d69','01a2dc00-0e18-7c13-a64f-5786ad1a586b','trip','cut',1,'seat',1,'STUCK','857e1133-edef-5bda-ab85-7e11331c7d83','9f37b360-f229-5624-8d9f-37b3609dac5c',1,7,'{"args":{"trip":"cut"},"id":"cut"}','2020-01-01T11:58:51.643071Z','[operator: confirm 2020-01-01T11:55:00.897729Z, retry compensation 2020-01-01T11:55:02.349790Z] éééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé...','2020-01-01T11:55:00.897729Z','2020-01-01T11:55:00.897729Z','2020-01-01T11:55:01.292622Z',NULL,'2020-01-01T11:58:24.909725Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-9ba1-74444209e9f8','01a2dc00-0e18-7c13-a64f-5786ad1a586b','trip','cut',2,'pay',1,'FAILED','b944152b-a443-5db2-9ab9-44152bba1893',NULL,1,0,NULL,NULL,'pay.Refused','2020-01-01T11:55:00.897729Z','2020-01-01T11:55:01.292622Z',NULL,NULL,'2020-01-01T11:55:01.294232Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-9ceb-76f2740c9b41','01a2dc00-0e18-7c13-aa05-8cf265a04411','trip','doubled',1,'seat',1,'SUCCEEDED','8e19258c-616d-5733-9e8e-19258cdcf725',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.897804Z]','2020-01-01T11:55:00.897804Z','2020-01-01T11:55:00.897804Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-9d8f-6fe5ec63d12f','01a2dc00-0e18-7c13-aa05-8cf265a04411','trip','doubled',2,'pay',1,'SKIPPED','c9b21bc9-cd2b-5e7f-8bc9-b21bc99fbae1',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:55:02.352783Z] replaced by round 2','2020-01-01T11:55:00.897804Z',NULL,NULL,NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-9e5c-bfd60a938165','01a2dc00-0e18-7c13-ae2d-0d594d658b32','trip','rejected',1,'seat',1,'FAILED','5e6bbb56-0007-5861-915e-6bbb56b03aa6',NULL,1,0,NULL,NULL,'[full] no seat for "Zoë", \ 茶; sorry','2020-01-01T11:55:00.897881Z','2020-01-01T11:55:00.897881Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-9f41-772734027364','01a2dc00-0e18-7c13-b024-4507880ef7ed','trip','replaced',1,'seat',1,'SUCCEEDED','d7505f60-3d35-5991-abd7-505f60f8e48e',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.897975Z]','2020-01-01T11:55:00.897975Z','2020-01-01T11:55:00.897975Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a0b7-a7ee9b986992','01a2dc00-0e18-7c13-b024-4507880ef7ed','trip','replaced',2,'pay',1,'SKIPPED','9c132ad2-1150-5706-a49c-132ad2c58040',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:55:02.351618Z] replaced by round 2','2020-01-01T11:55:00.897975Z',NULL,NULL,NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a114-4ba60f4e84ab','01a2dc00-0e18-7c13-b498-74653d9e2592','trip','replaced-declined',1,'seat',1,'SUCCEEDED','9250aeb4-ea84-5e52-9492-50aeb403eb21',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.898054Z]','2020-01-01T11:55:00.898054Z','2020-01-01T11:55:00.898054Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a281-3d84f3d836e9','01a2dc00-0e18-7c13-b498-74653d9e2592','trip','replaced-declined',2,'pay',1,'SKIPPED','abfb8d82-fadf-5ef4-8cab-fb8d82703607',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:55:02.352393Z] replaced by round 2; declined later','2020-01-01T11:55:00.898054Z',NULL,NULL,NULL,'2020-01-01T11:55:02.911539Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a324-3cb786f9e624','01a2dc00-0e18-7c13-b814-3ad0d8bd4ffc','trip','replaced-undo',1,'seat',1,'SUCCEEDED','5fb7ea01-9c5a-5cbf-ad5f-b7ea01f5cafd',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.898147Z]','2020-01-01T11:55:00.898147Z','2020-01-01T11:55:00.898147Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a486-267bee121e2c','01a2dc00-0e18-7c13-b814-3ad0d8bd4ffc','trip','replaced-undo',2,'pay',1,'SKIPPED','d9fca9aa-658c-5b5b-9fd9-fca9aace4294','108e42c4-e2ba-5674-a210-8e42c4f908d0',1,1,NULL,NULL,'[operator: fresh compensation 2020-01-01T11:55:02.352574Z] replaced by round 2','2020-01-01T11:55:00.898147Z','2020-01-01T11:55:01.294106Z','2020-01-01T11:55:01.294156Z',NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a577-68e9c9e01596','01a2dc00-0e18-7c13-bc07-5decc85be56e','trip','stopped',1,'seat',1,'COMPENSATED','a96e3bd4-30c7-5e1e-83a9-6e3bd40887c4','920ae838-24e7-539e-8c92-0ae838ae1849',1,1,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.903847Z, confirm compensation 2020-01-01T11:55:02.938357Z]','2020-01-01T11:55:00.903847Z','2020-01-01T11:55:00.903847Z','2020-01-01T11:55:02.938357Z','2020-01-01T11:55:02.938357Z','2020-01-01T11:55:02.942392Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a60b-c217492ef208','01a2dc00-0e18-7c13-bc07-5decc85be56e','trip','stopped',2,'pay',1,'COMPENSATED','75ac2a08-a29b-5c4a-9675-ac2a0824466b','093291e9-d705-590e-a109-3291e9e2b736',1,1,NULL,NULL,'[operator: cancel 2020-01-01T11:55:02.352953Z, confirm compensation 2020-01-01T11:55:02.938357Z] cancelled by an operator','2020-01-01T11:55:00.903847Z',NULL,'2020-01-01T11:55:02.352953Z','2020-01-01T11:55:02.938357Z','2020-01-01T11:55:02.942392Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a79e-6f743b38d1df','01a2dc00-0e18-7c14-8035-bcfec14589e7','trip','to-cancel',1,'seat',1,'SUCCEEDED','7bfc83e1-2a72-5d81-837b-fc83e1eaf384',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.904034Z]','2020-01-01T11:55:00.904034Z','2020-01-01T11:55:00.904034Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a828-f89ceddc6d23','01a2dc00-0e18-7c14-8035-bcfec14589e7','trip','to-cancel',2,'pay',1,'SENT','3b24dc4c-3a15-5e88-8c3b-24dc4c1fa51d',NULL,2,0,'{"cause":"trip.Booked"}','2020-01-01T13:55:02.351604Z','[operator: retry 2020-01-01T11:55:02.351579Z] cancellation requested','2020-01-01T11:55:00.904034Z',NULL,NULL,NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-a98c-9a7f156c7cee','01a2dc00-0e18-7c14-840d-35a781d81fac','trip','to-confirm',1,'seat',1,'SUCCEEDED','6ca9ffb9-d130-548d-af6c-a9ffb9c1c720',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.904106Z]','2020-01-01T11:55:00.904106Z','2020-01-01T11:55:00.904106Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-aa54-33b9406cf804','01a2dc00-0e18-7c14-840d-35a781d81fac','trip','to-confirm',2,'pay',1,'SENT','26113f10-383f-59ae-8e26-113f109db1c2',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:55:00.904169Z',NULL,'2020-01-01T11:55:00.904106Z',NULL,NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-ab82-df1321763ccd','01a2dc00-0e18-7c14-8886-36f81787949f','trip','to-replace',1,'seat',1,'SUCCEEDED','622c786c-4339-504d-a762-2c786c942b0b',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.904178Z]','2020-01-01T11:55:00.904178Z','2020-01-01T11:55:00.904178Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-ac06-7bbfe34ba2ef','01a2dc00-0e18-7c14-8886-36f81787949f','trip','to-replace',2,'pay',1,'SENT','89b15a07-1bc2-594f-b789-b15a07d38058',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:55:00.904239Z',NULL,'2020-01-01T11:55:00.904178Z',NULL,NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-ad91-6ad8111b60b5','01a2dc00-0e18-7c14-8c0a-b545535d0ae9','trip','to-retry',1,'seat',1,'SUCCEEDED','51e23dbe-57fe-537d-9951-e23dbee88a29',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.904247Z]','2020-01-01T11:55:00.904247Z','2020-01-01T11:55:00.904247Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-ae9c-0831c12660c8','01a2dc00-0e18-7c14-8c0a-b545535d0ae9','trip','to-retry',2,'pay',1,'SENT','f563048d-f3b1-5553-88f5-63048d4b9057',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:55:00.904308Z',NULL,'2020-01-01T11:55:00.904247Z',NULL,NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-aff8-ae01f358c4b0','01a2dc00-0e18-7c14-90f2-3b9968813edc','trip','to-supply',1,'seat',1,'SUCCEEDED','53d25b86-f0d4-5ef9-8153-d25b86bdfe70',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:00.904321Z]','2020-01-01T11:55:00.904321Z','2020-01-01T11:55:00.904321Z',NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0e18-7c14-b0f7-cec7437489e4','01a2dc00-0e18-7c14-90f2-3b9968813edc','trip','to-supply',2,'pay',1,'SENT','faf5a621-28b1-55db-bafa-f5a6212256db',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:55:00.904379Z',NULL,'2020-01-01T11:55:00.904321Z',NULL,NULL,NULL,'2020-01-01T11:55:00.904450Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0fa8-7c33-bf8c-2b9608252fa4','01a2dc00-0e18-7c13-9acf-44e75cd0e302','trip','bounced',3,'pack',1,'SUCCEEDED','7ac5137a-6d96-56f2-a47a-c5137ad5ad94',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:55:01.292312Z','2020-01-01T11:55:01.292435Z',NULL,NULL,'2020-01-01T11:55:01.294232Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0fa8-7c34-80e0-18c9f0943e30','01a2dc00-0e18-7c13-9acf-44e75cd0e302','trip','bounced',4,'ship',1,'SUCCEEDED','dd43a393-b86a-5e83-aadd-43a393b8f39d',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:55:01.292435Z','2020-01-01T11:55:01.292472Z',NULL,NULL,'2020-01-01T11:55:01.294232Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0fa8-7c34-8144-8af9249687b2','01a2dc00-0e18-7c13-9acf-44e75cd0e302','trip','bounced',5,'mail',1,'OVERDUE','860627c3-c164-5de8-b286-0627c3e6b121',NULL,1,0,'{"trip":"bounced"}','2020-01-01T13:55:01.292517Z','mail.Refused','2020-01-01T11:55:01.292472Z',NULL,NULL,NULL,'2020-01-01T11:55:01.294232Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-0fa8-7c34-8249-3cb5175df027','01a2dc00-0e18-7c13-b814-3ad0d8bd4ffc','trip','replaced-undo',3,'pack',1,'FAILED','f7aabcd0-0e76-5ae1-9df7-aabcd0921159',NULL,1,0,NULL,NULL,'pack.Refused','2020-01-01T11:55:01.294106Z','2020-01-01T11:55:01.294156Z',NULL,NULL,'2020-01-01T11:55:01.294232Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-13c7-7c18-ae01-f2f59d1f864f','01a2dc00-0e18-7c13-b024-4507880ef7ed','trip','replaced',2,'pay',2,'SENT','4aab5591-1ded-51c8-b34a-ab559107ed37',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:55:02.352366Z',NULL,'2020-01-01T11:55:02.351618Z',NULL,NULL,NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-13c7-7c18-afb1-4098dda2deff','01a2dc00-0e18-7c13-b498-74653d9e2592','trip','replaced-declined',2,'pay',2,'SENT','82260fef-bfd8-54e0-b082-260fef498356',NULL,1,0,'{"cause":"trip.Booked"}','2020-01-01T13:55:02.352557Z',NULL,'2020-01-01T11:55:02.352393Z',NULL,NULL,NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-13c7-7c18-b072-b58154cb1648','01a2dc00-0e18-7c13-b814-3ad0d8bd4ffc','trip','replaced-undo',2,'pay',2,'COMPENSATING','d9fca9aa-658c-5b5b-9fd9-fca9aace4294','122d7a77-ec4a-596c-b612-2d7a775efd1f',1,1,'{"trip":"replaced-undo"}','2020-01-01T13:55:02.352766Z',NULL,'2020-01-01T11:55:00.898147Z','2020-01-01T11:55:01.294106Z','2020-01-01T11:55:02.352574Z',NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-13c7-7c18-b1ee-199da0f0172e','01a2dc00-0e18-7c13-aa05-8cf265a04411','trip','doubled',2,'pay',2,'SUCCEEDED','87ed2147-3efb-5b0a-8987-ed2147d70842',NULL,1,0,NULL,NULL,NULL,'2020-01-01T11:55:02.352783Z','2020-01-01T11:55:02.911288Z',NULL,NULL,'2020-01-01T11:55:02.911539Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-13c7-7c18-b235-663125ba3a6a','01a2dc00-0e18-7c13-a2ce-530e88b9738b','trip','confirmed',3,'pack',1,'SENT','d166967b-82eb-5532-9dd1-66967b44e9aa',NULL,1,0,'{"receipt":"R-2"}','2020-01-01T13:55:32.353127Z',NULL,'2020-01-01T11:55:02.353045Z',NULL,NULL,NULL,'2020-01-01T11:55:02.353269Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-15ec-7c0a-8d06-878f0dd8736d','01a2dc00-0e18-7c13-aa05-8cf265a04411','trip','doubled',3,'pack',1,'SENT','14ca45d1-719d-57a7-b514-ca45d124d43f',NULL,1,0,'{"receipt":"R-1"}','2020-01-01T13:55:32.911420Z',NULL,'2020-01-01T11:55:02.911288Z',NULL,NULL,NULL,'2020-01-01T11:55:02.911539Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-15ec-7c0a-8edb-e791495bd875','01a2dc00-0e18-7c13-aa05-8cf265a04411','trip','doubled',2,'pay',3,'SUCCEEDED','c9b21bc9-cd2b-5e7f-8bc9-b21bc99fbae1',NULL,0,0,NULL,NULL,NULL,'2020-01-01T11:55:00.897804Z','2020-01-01T11:55:02.911452Z',NULL,NULL,'2020-01-01T11:55:02.911539Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-20e6-7c29-b60a-186f65c21fda','01a2dc00-20e6-7c29-b3a9-357a35700077','visit','V-1',1,'greet',1,'SENT','d763de60-df2d-594c-bcc9-3bba151a2d79',NULL,1,0,'{"visit":"V-1"}','2020-01-31T11:55:05.744356Z',NULL,'2020-01-01T11:55:05.744163Z',NULL,NULL,NULL,'2020-01-01T11:55:05.744362Z');
INSERT INTO SAGA_STEPS VALUES('01a2dc00-20e6-7c29-ba8c-fb7fed359976','01a2dc00-20e6-7c29-b886-c30b772a63a6','tour','T-1',1,'stay',1,'SENT','1c19fd2c-22a1-51a6-9772-cacf1f7abe00',NULL,1,0,'{"tour":"T-1"}','2020-01-31T11:55:05.752180Z',NULL,'2020-01-01T11:55:05.752058Z',NULL,NULL,NULL,'2020-01-01T11:55:05.752208Z');
CREATE TABLE COMMAND_RESULTS (
    id             TEXT NOT NULL PRIMARY KEY,
    aggregate_type TEXT NOT NULL CHECK (length(aggregate_type) <= 255),
    aggregate_id   TEXT NOT NULL CHECK (length(aggregate_id) <= 255),
    name           TEXT NOT NULL CHECK (length(name) <= 255),
    outcome        TEXT NOT NULL,
    created_at     TEXT NOT NULL
) STRICT;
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
INSERT INTO OUTBOX VALUES('01a2dc00-0ada-7c0f-9fc8-b1da22a70b67','partner','48453591-34c8-50bd-ac48-453591a1eb0d','pay.Do',NULL,NULL,'016f6055-4dee-7c2b-89a7-ca4eebd5ebc2','016f6055-4dee-7c2b-89a7-ca4eebd5ebc2','2020-01-01T09:00:01.057979Z','{"cause":"trip.Booked"}','pending','2020-01-01T09:00:01.065152Z',NULL,NULL,NULL,0,'2020-01-01T09:00:01.065152Z','declined-late',NULL,NULL,NULL,NULL,'{"saga_id":"declined-late","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0ada-7c0f-a05e-d68e1356fadd','partner','35b6a1cb-e92e-5329-a835-b6a1cb9390e7','pay.Do',NULL,NULL,'016f6055-4dee-7c2b-8a0a-643d35881a54','016f6055-4dee-7c2b-8a0a-643d35881a54','2020-01-01T09:00:01.058126Z','{"cause":"trip.Booked"}','pending','2020-01-01T09:00:01.065152Z',NULL,NULL,NULL,0,'2020-01-01T09:00:01.065152Z','overdue',NULL,NULL,NULL,NULL,'{"saga_id":"overdue","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0ada-7c0f-a15a-a1ed2016a27c','partner','4e59d100-bb57-5302-bd4e-59d100acc16f','pay.Do',NULL,NULL,'016f6055-4dee-7c2b-8b06-d4a12afc982f','016f6055-4dee-7c2b-8b06-d4a12afc982f','2020-01-01T09:00:01.058225Z','{"cause":"trip.Booked"}','pending','2020-01-01T09:00:01.065152Z',NULL,NULL,NULL,0,'2020-01-01T09:00:01.065152Z','timed-out',NULL,NULL,NULL,NULL,'{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0ceb-7c29-b540-fc6dfc0af736','partner','c7864dc5-ce8e-5c1a-b3c7-864dc5d0d330','pack.Do',NULL,NULL,'016f6055-4dee-7c2b-89a7-ca4eebd5ebc2','016f6055-501e-7c0b-9998-ee3f43ac966b','2020-01-01T09:00:01.595174Z','{"receipt":"R-1"}','pending','2020-01-01T09:00:01.595713Z',NULL,NULL,NULL,0,'2020-01-01T09:00:01.595713Z','declined-late',NULL,NULL,NULL,NULL,'{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0ceb-7c29-b68d-47bdc1d5176f','partner','5c94768f-c2c9-5b5e-945c-94768f0907e8','pack.Do',NULL,NULL,'016f6055-4dee-7c2b-8a0a-643d35881a54','016f6055-501e-7c0b-9a02-df11325f8ca3','2020-01-01T09:00:01.595232Z','{"receipt":"R-1"}','pending','2020-01-01T09:00:01.595713Z',NULL,NULL,NULL,0,'2020-01-01T09:00:01.595713Z','overdue',NULL,NULL,NULL,NULL,'{"saga_id":"overdue","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0ceb-7c29-b788-483d6c01ac42','partner','4fb7e0fa-5ab2-5724-be4f-b7e0fa80b769','ship.Do',NULL,NULL,'016f6055-4dee-7c2b-8a0a-643d35881a54','016f6055-501e-7c0b-9b96-511c7955b3ae','2020-01-01T09:00:01.595262Z','{"trip":"overdue"}','pending','2020-01-01T09:00:01.595713Z',NULL,NULL,NULL,0,'2020-01-01T09:00:01.595713Z','overdue',NULL,NULL,NULL,NULL,'{"saga_id":"overdue","saga_type":"trip","step":"ship","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-b295-d204d52b60f1','partner','c5acd0a0-03fc-5773-85c5-acd0a062887c','pay.Do',NULL,NULL,'016f60f5-8503-7c14-889e-3535c3b0bd58','016f60f5-8503-7c14-889e-3535c3b0bd58','2020-01-01T11:55:00.897496Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','bounced',NULL,NULL,NULL,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-b3b6-8009b5635ac0','partner','c32e1e46-bdf7-5a7f-a0c3-2e1e4617e56b','pay.Do',NULL,NULL,'016f60f5-8503-7c14-894d-d5ba4996512c','016f60f5-8503-7c14-894d-d5ba4996512c','2020-01-01T11:55:00.897624Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','cancelled',NULL,NULL,NULL,NULL,'{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-b408-1f7dba40d2a8','partner','1ee6cb7d-ef54-5ec9-961e-e6cb7dca1b06','pay.Do',NULL,NULL,'016f60f5-8503-7c14-8a7a-0c49fe02ecd1','016f60f5-8503-7c14-8a7a-0c49fe02ecd1','2020-01-01T11:55:00.897695Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','confirmed',NULL,NULL,NULL,NULL,'{"saga_id":"confirmed","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-b5dd-4c383286d114','partner','b944152b-a443-5db2-9ab9-44152bba1893','pay.Do',NULL,NULL,'016f60f5-8503-7c14-8b9e-f2df14ac9eda','016f60f5-8503-7c14-8b9e-f2df14ac9eda','2020-01-01T11:55:00.897792Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','cut',NULL,NULL,NULL,NULL,'{"saga_id":"cut","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-b6db-d690551023d8','partner','c9b21bc9-cd2b-5e7f-8bc9-b21bc99fbae1','pay.Do',NULL,NULL,'016f60f5-8503-7c14-8cbe-8c97df68fa82','016f60f5-8503-7c14-8cbe-8c97df68fa82','2020-01-01T11:55:00.897859Z','{"cause":"trip.Booked"}','cancelled','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','doubled',NULL,NULL,NULL,NULL,'{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-b729-53a87c770390','partner','9c132ad2-1150-5706-a49c-132ad2c58040','pay.Do',NULL,NULL,'016f60f5-8503-7c14-8ec8-c1674a2eb839','016f60f5-8503-7c14-8ec8-c1674a2eb839','2020-01-01T11:55:00.898042Z','{"cause":"trip.Booked"}','cancelled','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','replaced',NULL,NULL,NULL,NULL,'{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-b827-ceb0aaf79c93','partner','abfb8d82-fadf-5ef4-8cab-fb8d82703607','pay.Do',NULL,NULL,'016f60f5-8503-7c14-8f37-6046a672d906','016f60f5-8503-7c14-8f37-6046a672d906','2020-01-01T11:55:00.898124Z','{"cause":"trip.Booked"}','cancelled','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','replaced-declined',NULL,NULL,NULL,NULL,'{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-b970-46418ae64125','partner','d9fca9aa-658c-5b5b-9fd9-fca9aace4294','pay.Do',NULL,NULL,'016f60f5-8503-7c14-9093-8f8896ecec37','016f60f5-8503-7c14-9093-8f8896ecec37','2020-01-01T11:55:00.903799Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','replaced-undo',NULL,NULL,NULL,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-ba02-8b69df142c79','partner','75ac2a08-a29b-5c4a-9675-ac2a0824466b','pay.Do',NULL,NULL,'016f60f5-8503-7c14-9163-c0489eeaec5b','016f60f5-8503-7c14-9163-c0489eeaec5b','2020-01-01T11:55:00.904015Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','stopped',NULL,NULL,NULL,NULL,'{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-bb75-33a0026515cf','partner','3b24dc4c-3a15-5e88-8c3b-24dc4c1fa51d','pay.Do',NULL,NULL,'016f60f5-8503-7c14-928c-3b15ff78603e','016f60f5-8503-7c14-928c-3b15ff78603e','2020-01-01T11:55:00.904093Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','to-cancel',NULL,NULL,NULL,NULL,'{"saga_id":"to-cancel","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-bcf9-268046449576','partner','26113f10-383f-59ae-8e26-113f109db1c2','pay.Do',NULL,NULL,'016f60f5-8503-7c14-9301-acb47827f33a','016f60f5-8503-7c14-9301-acb47827f33a','2020-01-01T11:55:00.904165Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','to-confirm',NULL,NULL,NULL,NULL,'{"saga_id":"to-confirm","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-bdaf-68dee3fc3fd2','partner','89b15a07-1bc2-594f-b789-b15a07d38058','pay.Do',NULL,NULL,'016f60f5-8503-7c14-9477-42d0cb1849cb','016f60f5-8503-7c14-9477-42d0cb1849cb','2020-01-01T11:55:00.904235Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','to-replace',NULL,NULL,NULL,NULL,'{"saga_id":"to-replace","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-bede-4a00f9531bd5','partner','f563048d-f3b1-5553-88f5-63048d4b9057','pay.Do',NULL,NULL,'016f60f5-8503-7c14-95b1-2a599066c161','016f60f5-8503-7c14-95b1-2a599066c161','2020-01-01T11:55:00.904305Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','to-retry',NULL,NULL,NULL,NULL,'{"saga_id":"to-retry","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c14-bf90-2e7ffc1e9abe','partner','faf5a621-28b1-55db-bafa-f5a6212256db','pay.Do',NULL,NULL,'016f60f5-8503-7c14-963d-98499125e001','016f60f5-8503-7c14-963d-98499125e001','2020-01-01T11:55:00.904376Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:00.909179Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.909179Z','to-supply',NULL,NULL,NULL,NULL,'{"saga_id":"to-supply","saga_type":"trip","step":"pay","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c15-83f0-c5e73d213192','partner','53dbc465-7793-55b8-b653-dbc465cd8167','pay.Undo',NULL,NULL,'016f6055-4dee-7c2b-8b06-d4a12afc982f','01a2dc00-0c0e-7c3b-a3dd-6b59a1cc2355','2020-01-01T11:55:00.929837Z','{"trip":"timed-out"}','pending','2020-01-01T11:55:00.930265Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.930265Z','timed-out',NULL,NULL,NULL,NULL,'{"saga_id":"timed-out","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0e18-7c15-84ac-a26b867c1f36','partner','8025b9f7-2229-5336-b080-25b9f70ad5eb','pack.Undo',NULL,NULL,'016f6055-4dee-7c2b-89a7-ca4eebd5ebc2','01a2dc00-0ceb-7c29-af49-4d8f09d47ec2','2020-01-01T11:55:00.929920Z','{"trip":"declined-late"}','pending','2020-01-01T11:55:00.930265Z',NULL,NULL,NULL,0,'2020-01-01T11:55:00.930265Z','declined-late',NULL,NULL,NULL,NULL,'{"saga_id":"declined-late","saga_type":"trip","step":"pack","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0fa8-7c34-83ba-ea181716797a','partner','7ac5137a-6d96-56f2-a47a-c5137ad5ad94','pack.Do',NULL,NULL,'016f60f5-8503-7c14-889e-3535c3b0bd58','016f60f5-8680-7c3c-b96d-78360a70d7ff','2020-01-01T11:55:01.292374Z','{"receipt":"R-1"}','pending','2020-01-01T11:55:01.294935Z',NULL,NULL,NULL,0,'2020-01-01T11:55:01.294935Z','bounced',NULL,NULL,NULL,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0fa8-7c34-84a2-37301f2d81d6','partner','dd43a393-b86a-5e83-aadd-43a393b8f39d','ship.Do',NULL,NULL,'016f60f5-8503-7c14-889e-3535c3b0bd58','016f60f5-8680-7c3c-ba6c-00eadc8258ef','2020-01-01T11:55:01.292453Z','{"trip":"bounced"}','pending','2020-01-01T11:55:01.294935Z',NULL,NULL,NULL,0,'2020-01-01T11:55:01.294935Z','bounced',NULL,NULL,NULL,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"ship","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0fa8-7c34-857e-7c58aab0a1e3','partner','860627c3-c164-5de8-b286-0627c3e6b121','mail.Do',NULL,NULL,'016f60f5-8503-7c14-889e-3535c3b0bd58','016f60f5-8680-7c3c-bb8d-d346cb818d76','2020-01-01T11:55:01.292499Z','{"trip":"bounced"}','pending','2020-01-01T11:55:01.294935Z',NULL,NULL,NULL,0,'2020-01-01T11:55:01.294935Z','bounced',NULL,NULL,NULL,NULL,'{"saga_id":"bounced","saga_type":"trip","step":"mail","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0fa8-7c34-8631-fe7887ccedd3','partner','f6687c20-6f81-5257-b7f6-687c20753246','pay.Undo',NULL,NULL,'016f60f5-8680-7c3c-bd0e-8b128f518c84','016f60f5-8680-7c3c-bd0e-8b128f518c84','2020-01-01T11:55:01.292608Z','{"trip":"cancelled"}','pending','2020-01-01T11:55:01.294935Z',NULL,NULL,NULL,0,'2020-01-01T11:55:01.294935Z','cancelled',NULL,NULL,NULL,NULL,'{"saga_id":"cancelled","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0fa8-7c34-87c2-41bbdfc707a6','partner','f7aabcd0-0e76-5ae1-9df7-aabcd0921159','pack.Do',NULL,NULL,'016f60f5-8503-7c14-9093-8f8896ecec37','016f60f5-8680-7c3d-838c-759beebcf516','2020-01-01T11:55:01.294131Z','{"receipt":"R-1"}','pending','2020-01-01T11:55:01.294935Z',NULL,NULL,NULL,0,'2020-01-01T11:55:01.294935Z','replaced-undo',NULL,NULL,NULL,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-0fa8-7c34-8803-78695bc8332b','partner','108e42c4-e2ba-5674-a210-8e42c4f908d0','pay.Undo',NULL,NULL,'016f60f5-8503-7c14-9093-8f8896ecec37','016f60f5-8680-7c3d-8466-aca4ca3a50a6','2020-01-01T11:55:01.294172Z','{"trip":"replaced-undo"}','cancelled','2020-01-01T11:55:01.294935Z',NULL,NULL,NULL,0,'2020-01-01T11:55:01.294935Z','replaced-undo',NULL,NULL,NULL,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-13c7-7c18-b313-8bf4b934e17a','partner','4aab5591-1ded-51c8-b34a-ab559107ed37','pay.Do',NULL,NULL,'016f60f5-8503-7c14-8ec8-c1674a2eb839','016f60f5-8503-7c14-8ec8-c1674a2eb839','2020-01-01T11:55:02.352343Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:02.354987Z',NULL,NULL,NULL,0,'2020-01-01T11:55:02.354987Z','replaced',NULL,NULL,NULL,NULL,'{"saga_id":"replaced","saga_type":"trip","step":"pay","kind":"command","round":2}');
INSERT INTO OUTBOX VALUES('01a2dc00-13c7-7c18-b4da-23a66f3b3af3','partner','82260fef-bfd8-54e0-b082-260fef498356','pay.Do',NULL,NULL,'016f60f5-8503-7c14-8f37-6046a672d906','016f60f5-8503-7c14-8f37-6046a672d906','2020-01-01T11:55:02.352542Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:02.354987Z',NULL,NULL,NULL,0,'2020-01-01T11:55:02.354987Z','replaced-declined',NULL,NULL,NULL,NULL,'{"saga_id":"replaced-declined","saga_type":"trip","step":"pay","kind":"command","round":2}');
INSERT INTO OUTBOX VALUES('01a2dc00-13c7-7c18-b5e1-5c77f273ff03','partner','122d7a77-ec4a-596c-b612-2d7a775efd1f','pay.Undo',NULL,NULL,'016f60f5-8503-7c14-9093-8f8896ecec37','016f60f5-8680-7c3d-8466-aca4ca3a50a6','2020-01-01T11:55:02.352752Z','{"trip":"replaced-undo"}','pending','2020-01-01T11:55:02.354987Z',NULL,NULL,NULL,0,'2020-01-01T11:55:02.354987Z','replaced-undo',NULL,NULL,NULL,NULL,'{"saga_id":"replaced-undo","saga_type":"trip","step":"pay","kind":"compensation","round":2}');
INSERT INTO OUTBOX VALUES('01a2dc00-13c7-7c18-b683-c3dcb28324bb','partner','87ed2147-3efb-5b0a-8987-ed2147d70842','pay.Do',NULL,NULL,'016f60f5-8503-7c14-8cbe-8c97df68fa82','016f60f5-8503-7c14-8cbe-8c97df68fa82','2020-01-01T11:55:02.352905Z','{"cause":"trip.Booked"}','pending','2020-01-01T11:55:02.354987Z',NULL,NULL,NULL,0,'2020-01-01T11:55:02.354987Z','doubled',NULL,NULL,NULL,NULL,'{"saga_id":"doubled","saga_type":"trip","step":"pay","kind":"command","round":2}');
INSERT INTO OUTBOX VALUES('01a2dc00-13c7-7c18-b71e-d1d6e6852ac7','partner','093291e9-d705-590e-a109-3291e9e2b736','pay.Undo',NULL,NULL,'016f60f5-8503-7c14-9163-c0489eeaec5b','016f60f5-8a2e-7c21-8fa6-b728e47bcca9','2020-01-01T11:55:02.353001Z','{"trip":"stopped"}','pending','2020-01-01T11:55:02.354987Z',NULL,NULL,NULL,0,'2020-01-01T11:55:02.354987Z','stopped',NULL,NULL,NULL,NULL,'{"saga_id":"stopped","saga_type":"trip","step":"pay","kind":"compensation","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-13c7-7c18-b83b-47b96785197f','partner','d166967b-82eb-5532-9dd1-66967b44e9aa','pack.Do',NULL,NULL,'016f60f5-8503-7c14-8a7a-0c49fe02ecd1','016f60f5-8a76-7c3f-96eb-8c85bd7d3113','2020-01-01T11:55:02.353100Z','{"receipt":"R-2"}','pending','2020-01-01T11:55:02.354987Z',NULL,NULL,NULL,0,'2020-01-01T11:55:02.354987Z','confirmed',NULL,NULL,NULL,NULL,'{"saga_id":"confirmed","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-15ec-7c0a-8f0e-86bf93b31b76','partner','14ca45d1-719d-57a7-b514-ca45d124d43f','pack.Do',NULL,NULL,'016f60f5-8503-7c14-8cbe-8c97df68fa82','016f60f5-8c85-7c29-8f04-29c67a1e884b','2020-01-01T11:55:02.911366Z','{"receipt":"R-1"}','pending','2020-01-01T11:55:02.913126Z',NULL,NULL,NULL,0,'2020-01-01T11:55:02.913126Z','doubled',NULL,NULL,NULL,NULL,'{"saga_id":"doubled","saga_type":"trip","step":"pack","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-20e6-7c29-b73d-866d9d596554','partner','d763de60-df2d-594c-bcc9-3bba151a2d79','greet.Do',NULL,NULL,'016f60f5-974e-7c3c-8f3e-ae33792ce674','016f60f5-974e-7c3c-8f3e-ae33792ce674','2020-01-01T11:55:05.744327Z','{"visit":"V-1"}','pending','2020-01-01T11:55:05.744985Z',NULL,NULL,NULL,0,'2020-01-01T11:55:05.744985Z','V-1',NULL,NULL,NULL,NULL,'{"saga_id":"V-1","saga_type":"visit","step":"greet","kind":"command","round":1}');
INSERT INTO OUTBOX VALUES('01a2dc00-20e6-7c29-bb55-d0c098ca95c9','partner','1c19fd2c-22a1-51a6-9772-cacf1f7abe00','stay.Do',NULL,NULL,'016f60f5-97ab-7c18-8016-ae0792e98d1c','016f60f5-97ab-7c18-8016-ae0792e98d1c','2020-01-01T11:55:05.752151Z','{"tour":"T-1"}','pending','2020-01-01T11:55:05.752342Z',NULL,NULL,NULL,0,'2020-01-01T11:55:05.752342Z','T-1',NULL,NULL,NULL,NULL,'{"saga_id":"T-1","saga_type":"tour","step":"stay","kind":"command","round":1}');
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
INSERT INTO SCRIPT_VERSIONS VALUES('016f60f5-8f26-7c3b-a6e4-5d48c7059f59','016f60f5-8f26-7c3b-a6e4-5d48c7059f59','','RkZ_hfoLHg6gmJ4GhGql9nB~','OWNER','2027-01-03T14:42:06.019000Z',NULL,'files',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('016f60f8-4591-7c38-ab25-230c1bf77830','01a2dc00-265f-7c1f-8e81-ae477de9e9b2','old-host','YEYL4xFzQ_st1G_9Vm6K_Qzq','LIVE','2027-01-03T14:42:07.105618Z',NULL,'handlers/bills.lua added, handlers/desk.lua added, handlers/lib/desk.lua added, handlers/trips.lua added; listener ''charges'' added, listener ''bills'' added, listener ''reminders'' added, listener ''mails'' added, listener ''audit'' added, listener ''ledger'' added, listener ''books'' added, listener ''archive'' added, listener ''office'' added, saga ''visit'' added, saga ''tour'' added, saga ''trip'' added',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-abc8-b2cfd95c1616','01a2dc00-0940-7c31-abc8-b2cfd95c1616','','RkZ_hk53CgNsTK61-3J0qGDd','OWNER','2027-01-03T14:41:59.617000Z',NULL,'charges',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-ac75-7d19111ced85','01a2dc00-0940-7c31-ac75-7d19111ced85','','RkZ_hGlagEGFTK61-3J0qGDd','OWNER','2027-01-03T14:41:59.631000Z',NULL,'bills',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-add9-33c0fd1889e3','01a2dc00-0940-7c31-add9-33c0fd1889e3','','RkZ_hDBlma7fTK61-3J0qGDd','OWNER','2027-01-03T14:41:59.642000Z',NULL,'reminders',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-ae4e-e591606430cb','01a2dc00-0940-7c31-ae4e-e591606430cb','','YD3-xpzfYcYXGJK1prZ8KDcs','OWNER','2027-01-03T14:42:06.012000Z',NULL,'mails',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-afc2-3fb80c63892b','01a2dc00-0940-7c31-afc2-3fb80c63892b','','RkZ_h9ZSAColGJK1prZ8KDcs','OWNER','2027-01-03T14:42:06.012000Z',NULL,'audit',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-b0b2-46866974aa8a','01a2dc00-0940-7c31-b0b2-46866974aa8a','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-03T14:42:06.012000Z',NULL,'ledger',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-b1ed-ed41e0ab6543','01a2dc00-0940-7c31-b1ed-ed41e0ab6543','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-03T14:42:06.012000Z',NULL,'books',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-b212-4011d801d307','01a2dc00-0940-7c31-b212-4011d801d307','','RkZ_h3Wj2CtLGJK1prZ8KDcs','OWNER','2027-01-03T14:42:06.012000Z',NULL,'archive',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-b353-3a177685d177','01a2dc00-0940-7c31-b353-3a177685d177','','RkZ_hUuBavkPGJK1prZ8KDcs','OWNER','2027-01-03T14:42:06.019000Z',NULL,'office',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-b427-3e0e00906e86','01a2dc00-0940-7c31-b427-3e0e00906e86','','zl0IYXmbFwFaGJK1prZ8KDcs','OWNER','2027-01-03T14:42:06.012000Z',NULL,'visit',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-b54c-0b8dde44e61d','01a2dc00-0940-7c31-b54c-0b8dde44e61d','','iOjvJ6oMEOECGJK1prZ8KDcs','OWNER','2027-01-03T14:42:06.013000Z',NULL,'tour',NULL);
INSERT INTO SCRIPT_VERSIONS VALUES('01a2dc00-0940-7c31-b632-88db70cab107','01a2dc00-0940-7c31-b632-88db70cab107','','fMFTiUeDFHwF0tzpzptaDHJa','OWNER','2027-01-03T14:41:59.755000Z',NULL,'trip',NULL);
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
INSERT INTO MOONTIDE_JOBS VALUES('016f60f8-473b-7c2c-b0b2-4dd50cbbbf60','fees','fee.Due','00000000-0000-4000-8000-0000000000c1',7,NULL,'2020-01-01T11:58:01.531251Z','failed','2020-01-01T11:58:01.567731Z',1,NULL,'error: handlers/bills.lua:5: unpaid fa86d40c-4d4e-5d40-83cb-13e8e668220e','2020-01-01T11:58:01.566206Z',NULL);
CREATE TABLE MOONTIDE_JOB_LISTENERS (
    listener  TEXT NOT NULL PRIMARY KEY,
    rate_at   TEXT,
    paused_at TEXT
) STRICT;
INSERT INTO MOONTIDE_JOB_LISTENERS VALUES('fees',NULL,NULL);
CREATE TABLE MOONTIDE_TYPED_TYPES (
    event_type TEXT NOT NULL PRIMARY KEY,
    digest     TEXT NOT NULL
) STRICT;
INSERT INTO MOONTIDE_TYPED_TYPES VALUES('fee.Due','MeJ5zJlkYFm0xMXyb2aYzHm8');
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
INSERT INTO MOONTIDE_JOB_DETAILS VALUES('016f60f8-473b-7c2c-b0b2-4dd50cbbbf60',NULL,NULL,NULL,NULL,replace('{"attempt":1,"at":"2020-01-01T11:58:01.567840Z","error":"error: handlers/bills.lua:5: unpaid fa86d40c-4d4e-5d40-83cb-13e8e668220e"}\n','\n',char(10)));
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
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(-1,'016f60f8-473b-7c2c-b0b2-4dd50cbbbf60','',0,0,-4619838219381920570,'handlers/bills.lua:5');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(23,'01a2dc00-0940-7c31-abc8-b2cfd95c1616','event-capture',0,1581807734691726306,-4619838219381920570,'handlers/bills.lua:5');
INSERT INTO MOONTIDE_FAILURE_TRACES VALUES(24,'01a2dc00-0940-7c31-abc8-b2cfd95c1616','event-capture',1,7822354714284966295,-4619838219381920570,'handlers/bills.lua:5');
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
INSERT INTO MOONTIDE_STATE VALUES('installation','moontide:causes','00000000','0 ');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','charges','listener','0 01a2dc00-0940-7c31-abc8-b2cfd95c1616');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2dc00-0940-7c31-abc8-b2cfd95c1616','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','bills','listener','0 01a2dc00-0940-7c31-ac75-7d19111ced85');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2dc00-0940-7c31-ac75-7d19111ced85','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','reminders','listener','0 01a2dc00-0940-7c31-add9-33c0fd1889e3');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2dc00-0940-7c31-add9-33c0fd1889e3','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','mails','listener','0 01a2dc00-0940-7c31-ae4e-e591606430cb');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2dc00-0940-7c31-ae4e-e591606430cb','','true');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','audit','listener','0 01a2dc00-0940-7c31-afc2-3fb80c63892b');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2dc00-0940-7c31-afc2-3fb80c63892b','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','ledger','listener','0 01a2dc00-0940-7c31-b0b2-46866974aa8a');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2dc00-0940-7c31-b0b2-46866974aa8a','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','books','listener','0 01a2dc00-0940-7c31-b1ed-ed41e0ab6543');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2dc00-0940-7c31-b1ed-ed41e0ab6543','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','archive','listener','0 01a2dc00-0940-7c31-b212-4011d801d307');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2dc00-0940-7c31-b212-4011d801d307','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','office','listener','0 01a2dc00-0940-7c31-b353-3a177685d177');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','01a2dc00-0940-7c31-b353-3a177685d177','','false');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','visit','saga','0 01a2dc00-0940-7c31-b427-3e0e00906e86');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','tour','saga','0 01a2dc00-0940-7c31-b54c-0b8dde44e61d');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','trip','saga','0 01a2dc00-0940-7c31-b632-88db70cab107');
INSERT INTO MOONTIDE_STATE VALUES('release','YEYL4xFzQ_st1G_9Vm6K_Qzq','','1 1');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','card','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','seat','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','fees','release','3+');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','facts','["RkZ_hk53CgNsTK61-3J0qGDd","3","false","","acG_LuvvkRzt79R5j-mZUFbq","","bill.Sent"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','facts','["RkZ_hGlagEGFTK61-3J0qGDd","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Due"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','facts','["RkZ_hDBlma7fTK61-3J0qGDd","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","bill.Late"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','mails','facts','["YD3-xpzfYcYXGJK1prZ8KDcs","1","true","4bc402dca60318b609e1e5fab4c90843","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','audit','facts','["RkZ_h9ZSAColGJK1prZ8KDcs","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','ledger','facts','["RkZ_h52Zqg-TGJK1prZ8KDcs","1","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','books','facts','["RkZ_h52Zqg-TGJK1prZ8KDcs","1","false","","BusKzWfS8T1gpX-ms_64UoIK","","Counted"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','archive','facts','["RkZ_h3Wj2CtLGJK1prZ8KDcs","1","false","","6ZA84hZH10_5xMJRL9h2kqK3","","Counted"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','office','facts','["RkZ_hUuBavkPGJK1prZ8KDcs","1","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed","order.Placed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','step-order','["greet","book"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','facts','["zl0IYXmbFwFaGJK1prZ8KDcs","1","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","book.Done","visit.Begun"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','step-order','["stay","fly","fly","stay"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','facts','["iOjvJ6oMEOECGJK1prZ8KDcs","1","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","fly.Done","stay.Done","tour.Begun"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step-order','["seat","pay","seat","pack","seat","ship","seat","mail","pay","pack","pay","ship","pay","mail","pack","ship","pack","mail","ship","mail"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','facts','["fMFTiUeDFHwF0tzpzptaDHJa","3","true","","RWHO1OgQXwxyLTuk_dxIsxpQ","","mail.Done","mail.Refused","pack.Done","pack.Refused","pack.Undone","pay.Done","pay.Refused","pay.Undone","ship.Done","ship.Refused","trip.Booked","trip.Cancelled"]');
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
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','step RsdeqQliazEYLb4aplvO--E_','removable step["stay.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','replies','["fly","fly.Done","stay","stay.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','version','fMFTiUeDFHwF0tzpzptaDHJa');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','key-core','["fMFTiUeDFHwF0tzpzptaDHJa","",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','script','handlers/trips.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','scope','["fMFTiUeDFHwF0tzpzptaDHJa","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','start','beginning');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','deadlines','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step qOcopJctc21ubhSiYT0D6G0I','required step[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step BrZE2Nk1iQmG6w_NXL7tV04C','required step["pay.Done","pay.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step nC9GiZLZCBkJ24cVDALo_vId','required step["pack.Done","pack.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step tfRAAgAsSZyK9Z63CFi7dxBx','required step["ship.Done","ship.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','step PhW90BWece2w_4xMBg6LOWVS','removable step["mail.Done","mail.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','replies','["pay","pay.Done","pay","pay.Refused","pay","pay.Undone","pack","pack.Done","pack","pack.Refused","pack","pack.Undone","ship","ship.Done","ship","ship.Refused","mail","mail.Done","mail","mail.Refused"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','charges','read revisions','["bill.Sent","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','bills','read revisions','["bill.Due","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','reminders','read revisions','["bill.Late","0"]');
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
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','read revisions','["fly.Done","0","stay.Done","0","tour.Begun","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','state','["state","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','steps','["fly","fly.Do","stay","stay.Do"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','confirmations','[]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','tour','id members','["fly.Do","tour","stay.Do","tour"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','read revisions','["mail.Done","0","mail.Refused","0","pack.Done","0","pack.Refused","0","pack.Undone","0","pay.Done","0","pay.Refused","0","pay.Undone","0","ship.Done","0","ship.Refused","0","trip.Booked","0","trip.Cancelled","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','state','["state","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','steps','["seat","hold","pay","pay.Do","pack","pack.Do","ship","ship.Do","mail","mail.Do"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','confirmations','["pay.Undone","pay","pack.Undone","pack"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','trip','id members','["hold","trip","release","trip","pay.Undo","trip","pack.Undo","trip","ship.Do","trip","mail.Do","trip"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','card','applied revisions','["card.Used","0"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','seat','applied revisions','["seat.Held","0","seat.Released","0"]');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','card','card.Used','');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','seat','seat.Held','');
INSERT INTO MOONTIDE_STATE VALUES('applied-type','seat','seat.Released','');
INSERT INTO MOONTIDE_STATE VALUES('job-route','','','marks');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','fees','YEYL4xFzQ_st1G_9Vm6K_Qzq','20821');
INSERT INTO MOONTIDE_STATE VALUES('figures','notes','lock','');
INSERT INTO MOONTIDE_STATE VALUES('figures','notes','','[["bills","dispatch_rejected","seat.hold",1,1577879881269905],["trip","cancel_refused","trip.Cancelled",1,1577879701310590],["trip","reply_ignored","mail.Done",1,1577879701310590],["trip","start_ignored","trip.Booked",1,1577879701310590],["trip","step_timed_out","pack",1,1577879700932434],["trip","step_timed_out","pay",1,1577879700932434],["trip","step_timed_out","ship",1,1577879700932434]]');
INSERT INTO MOONTIDE_STATE VALUES('delivery-generation','files','listener','0 016f60f5-8f26-7c3b-a6e4-5d48c7059f59');
INSERT INTO MOONTIDE_STATE VALUES('delivery-keyed','016f60f5-8f26-7c3b-a6e4-5d48c7059f59','','false');
INSERT INTO MOONTIDE_STATE VALUES('release','OsdsLfk5bTxtKGPJP0wST-Ji','','3 2');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','release','3');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','facts','["RkZ_hfoLHg6gmJ4GhGql9nB-","3","false","","RWHO1OgQXwxyLTuk_dxIsxpQ","","order.Closed"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','version','RkZ_hfoLHg6gmJ4GhGql9nB-');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','key','');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','strict','false');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','script','handlers/lib/desk.lua');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','scope','["RkZ_hfoLHg6gmJ4GhGql9nB-","false","event-store",""]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','start','now');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','step -KZiHfXfNL0cVVtg7HINFdx6','suspended step["greet.Done"]');
INSERT INTO MOONTIDE_STATE VALUES('manifest','files','read revisions','["order.Closed","0"]');
INSERT INTO MOONTIDE_STATE VALUES('job-listener','fees','OsdsLfk5bTxtKGPJP0wST-Ji','20821');
INSERT INTO MOONTIDE_STATE VALUES('lost-type','card','card.Frozen','69');
INSERT INTO MOONTIDE_STATE VALUES('manifest','visit','suspended-deadlines','["remind"]');
INSERT INTO MOONTIDE_STATE VALUES('missed-events','01a2dc00-0940-7c31-afc2-3fb80c63892b 0 event-store','01a2dc00-1e5a-7c39-acdd-c464cb7deb72','59 64 0 2 59 59 0 2 64 64 14:order.Refunded');
INSERT INTO MOONTIDE_STATE VALUES('rollback','3','begun','');
INSERT INTO MOONTIDE_STATE VALUES('rollback','3','','1');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2dc00-0940-7c31-b212-4011d801d307 0 event-store','*','72 9223372036854775807 0 2 72 72 0 0 1:* 7:Counted 12:order.Closed');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2dc00-0940-7c31-afc2-3fb80c63892b 0 event-store','order.Refunded','64 9223372036854775807 0 2 64 64 0 0 14:order.Refunded');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2dc00-0940-7c31-b1ed-ed41e0ab6543 0 event-store','01a2dc00-222f-7c02-acd2-33bc361601f4','72 9223372036854775807 0 2 72 72 0 0 7:Counted= 7:invoice');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2dc00-0940-7c31-b0b2-46866974aa8a 0 event-store','01a2dc00-222f-7c02-ad4a-25560608159a','72 9223372036854775807 0 2 72 72 0 0 7:Counted^ 5:order');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2dc00-0940-7c31-ae4e-e591606430cb 0 event-store','order.Refunded','72 9223372036854775807 737710529943895637 2 72 72 0 0 14:order.Refunded');
INSERT INTO MOONTIDE_STATE VALUES('passed-type','01a2dc00-0940-7c31-b427-3e0e00906e86 0 event-store','greet.Done','72 9223372036854775807 3908611040562091079 2 72 72 0 0 10:greet.Done');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2dc00-0940-7c31-b212-4011d801d307','*','["","event-store","72 72 72","aggregate","cart","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2dc00-0940-7c31-afc2-3fb80c63892b','order.Refunded','["","event-store","64 64 64","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','016f60f5-8f26-7c3b-a6e4-5d48c7059f59','order.Closed','["office","heir","office"]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2dc00-0940-7c31-ae4e-e591606430cb','order.Refunded','["","event-store","72 72 72","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2dc00-0940-7c31-b427-3e0e00906e86','greet.Done','["","event-store","72 72 72","heir",""]');
INSERT INTO MOONTIDE_STATE VALUES('left-type','01a2dc00-0940-7c31-b212-4011d801d307','order.Closed','["office","event-store","72 72 72","aggregate","cart","heir","office"]');
INSERT INTO MOONTIDE_STATE VALUES('job-route','fee.Due','fees',replace('YEYL4xFzQ_st1G_9Vm6K_Qzq\n+','\n',char(10)));
INSERT INTO MOONTIDE_STATE VALUES('figures','activity','lock','');
INSERT INTO MOONTIDE_STATE VALUES('figures','activity','','[["bills","database","",21001,1577879911162871],["bills","host","",876,1577879911162871],["bills","lua","",2123,1577879911162871],["bills","messages","",2,1577879911162871],["bills","trips","",26,1577879911162871],["charges","database","",9659,1577879911162871],["charges","host","",373,1577879911162871],["charges","lua","",266,1577879911162871],["charges","messages","",2,1577879911162871],["charges","trips","",21,1577879911162871],["fees","database","",4969,1577879911162871],["fees","host","",172,1577879911162871],["fees","lua","",93,1577879911162871],["fees","trips","",13,1577879911162871],["mails","database","",541,1577879911162871],["mails","host","",104,1577879911162871],["mails","locks","",6847,1577879911162871],["mails","trips","",10,1577879911162871],["reminders","database","",1671,1577879911162871],["reminders","host","",138,1577879911162871],["reminders","key","1 104 102 event-store",20,1577879911162871],["reminders","lua","",98,1577879911162871],["reminders","messages","",20,1577879911162871],["reminders","trips","",13,1577879911162871],["tour","database","",107090,1577879911162871],["tour","host","",6940,1577879911162871],["tour","lua","",1356,1577879911162871],["tour","trips","",410,1577879911162871],["trip","database","",20579,1577879911162871],["trip","host","",1075,1577879911162871],["trip","lua","",999,1577879911162871],["trip","messages","",3,1577879911162871],["trip","trips","",67,1577879911162871],["visit","database","",33083,1577879911162871],["visit","host","",1575,1577879911162871],["visit","lua","",235,1577879911162871],["visit","trips","",111,1577879911162871]]');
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
INSERT INTO typed_fee_due VALUES('00000000-0000-4000-8000-0000000000c1','2020-01-01T11:58:01.531251Z',NULL,7,NULL,'2020-01-01T11:58:01.530641Z',0,1);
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
COMMIT;
