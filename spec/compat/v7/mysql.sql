SET foreign_key_checks = 0;
CREATE TABLE `AGGREGATE_SNAPSHOTS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `aggregate_id` varchar(255) NOT NULL,
  `aggregate_type` varchar(255) NOT NULL,
  `sequence_no` bigint(20) NOT NULL,
  `snapshot_version` int(11) NOT NULL DEFAULT 1,
  `payload` longtext NOT NULL,
  `created_at` datetime(6) NOT NULL DEFAULT current_timestamp(6),
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_AGGREGATE_SNAPSHOTS_sequence` (`aggregate_type`,`aggregate_id`,`snapshot_version`,`sequence_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `AGGREGATE_SNAPSHOTS` VALUES
('c6324068-50c5-8c26-9018-313c3770464e','T-2','till',1,1,'{\"cents\":3}','2020-01-01 11:47:08.613413'),
('c6324068-e31a-8c16-9baa-2f693770464e','T-1','till',2,-1,'{\"cents\":6}','2020-01-01 11:46:40.538555');
CREATE TABLE `COMMAND_RESULTS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `aggregate_type` varchar(255) NOT NULL,
  `aggregate_id` varchar(255) NOT NULL,
  `name` varchar(255) NOT NULL,
  `outcome` longtext NOT NULL,
  `created_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `idx_COMMAND_RESULTS_created_at` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `COMMAND_RESULTS` VALUES
('00000000-0000-4000-8000-0000000000c1','till','T-1','sell','{\"version\":3,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-1\",\"sequence\":3}}}','2020-01-01 11:46:40.555732'),
('016f60ee-4bc4-7c05-9d62-3efcbc0de6ac','till','T-1','sell','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-1\",\"sequence\":0}}}','2020-01-01 11:47:07.344865'),
('016f60ee-4ccb-7c2f-931a-c59f7b5a5286','till','T-1','sell','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-1\",\"sequence\":1}}}','2020-01-01 11:47:07.615449'),
('016f60ee-4e04-7c0e-a920-00445948ca08','till','T-1','sell','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-1\",\"sequence\":2}}}','2020-01-01 11:47:07.916794'),
('016f60ee-4eb2-7c32-959d-393b81df54fb','till','T-2','sell','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-2\",\"sequence\":0}}}','2020-01-01 11:47:08.094608'),
('016f60ee-4fba-7c01-a117-6f37ac7d45da','till','T-2','sell','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-2\",\"sequence\":1}}}','2020-01-01 11:47:08.364251'),
('016f60ee-50c5-7c25-beba-57ed49970179','till','T-2','sell','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-2\",\"sequence\":2}}}','2020-01-01 11:47:08.628631'),
('016f60ee-5194-7c33-b49c-8d11766fa9d3','kiosk','K-1','sell','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"kiosk\",\"aggregate_id\":\"K-1\",\"sequence\":0}}}','2020-01-01 11:47:08.832376'),
('016f60ee-5249-7c03-a5b0-e2f0d4339d77','kiosk','K-1','sell','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"kiosk\",\"aggregate_id\":\"K-1\",\"sequence\":1}}}','2020-01-01 11:47:09.016281'),
('016f60ee-532d-7c31-a0b1-ac0f0e7f59bb','kiosk','K-1','sell','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"kiosk\",\"aggregate_id\":\"K-1\",\"sequence\":2}}}','2020-01-01 11:47:09.249681');
CREATE TABLE `CONSUMERS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `consumer_type` varchar(32) NOT NULL,
  `consumer_name` varchar(255) NOT NULL,
  `state` varchar(16) DEFAULT NULL,
  `halt_reason` varchar(32) DEFAULT NULL,
  `epoch` bigint(20) DEFAULT NULL,
  `declaration_fingerprint` varchar(255) DEFAULT NULL,
  `state_since` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_CONSUMERS` (`consumer_type`,`consumer_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `CONSUMERS` VALUES
('016f6055-8980-7c20-9f76-807a8d8539bc','projection','new-name',NULL,NULL,NULL,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,8GJpkf5S7pCCzESm9zuuqmZj,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2','2020-01-01 09:00:04.387111'),
('016f60ee-3714-7c11-96a7-65678d0c9acf','listener','files',NULL,NULL,NULL,NULL,'2020-01-01 11:47:03.278155'),
('01a2f874-683b-7c1c-9198-893f545403c5','listener','charges',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.210587'),
('01a2f874-683b-7c1c-923c-350b07e6f3a8','listener','bills',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.265969'),
('01a2f874-683b-7c1c-93b2-e2d17b84d9ec','listener','reminders',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.312176'),
('01a2f874-683b-7c1c-9429-3c3f537b0936','projection','recoded',NULL,NULL,NULL,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,9RZkN2zUNroHhuNG-d7CLS91,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2','2020-01-01 09:00:04.341797'),
('01a2f874-683b-7c1c-9565-6e70d8277243','projection','rebuilt',NULL,NULL,2,'6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.6eLR6cLIlLRL5x4YI9YJQ5sV;6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.HM_aihrh4u1yOYGsEBQbPiXx','2020-01-01 09:00:24.616513'),
('01a2f874-683b-7c1c-96a9-9896a86967f9','projection','rebuilt-recoded',NULL,NULL,1,'6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,n6qnRAfKywBFSz59IUxp1Fcu,1.HM_aihrh4u1yOYGsEBQbPiXx;6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,n6qnRAfKywBFSz59IUxp1Fcu,+4','2020-01-01 09:00:14.320927'),
('01a2f874-683b-7c1c-991d-a77f4a6a3cd3','saga','fine',NULL,NULL,0,'SAGA_INSTANCES (its states have revisions, which need Moontide 0.5.0)','2020-01-01 09:00:04.440306'),
('01a2f874-683b-7c1c-9a44-c95de5bdd8eb','saga','toll',NULL,NULL,1,'toll_sagas (its states have revisions, which need Moontide 0.5.0)','2020-01-01 09:00:04.457061'),
('01a2f874-683b-7c1c-9b78-a1f71d4e4187','listener','copyist',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.481880'),
('01a2f874-683b-7c1c-9da2-385153550f4f','listener','mails',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.585811'),
('01a2f874-683b-7c1c-9e41-238ecb865dae','listener','audit','PAUSED',NULL,NULL,NULL,'2020-01-01 11:47:16.004251'),
('01a2f874-683b-7c1c-9f3e-7b346ef4de07','listener','ledger',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.712318'),
('01a2f874-683b-7c1c-a005-9bfcfe81a70d','listener','books',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.751498'),
('01a2f874-683b-7c1c-a182-ac40b6051cc6','listener','archive',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.792531'),
('01a2f874-683b-7c1c-a225-57123aeeb3fe','listener','office','PAUSED',NULL,NULL,NULL,'2020-01-01 11:47:20.021002'),
('01a2f874-683b-7c1c-a323-a2b008f77922','saga','visit',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.885435'),
('01a2f874-683b-7c1c-a428-95ae197ba160','saga','tour',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.926258'),
('01a2f874-683b-7c1c-a5de-fd1a60852334','listener','faults',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.953961'),
('01a2f874-683b-7c1c-a62f-a648939d7dcc','listener','patient',NULL,NULL,NULL,NULL,'2020-01-01 09:00:04.980367'),
('01a2f874-683b-7c1c-a7dc-02332231c560','listener','halting','HALTED','APPLY_ERROR',NULL,NULL,'2020-01-01 11:56:50.501748'),
('01a2f874-683b-7c1c-a8bd-0a4fc97b0927','projection','shapes',NULL,NULL,NULL,'8RTbOm6Qb61gJRokuSg9Q0QD,gXGR-JL_aEl6jBFo7iN0lwct,2a4AYD_5HNF8FI9TRBE6cp1P,1.BqYCt7tCL-HKa3b6vGGBTqud','2020-01-01 09:00:05.016727'),
('01a2f874-683b-7c1c-a98c-60716fbb3fec','listener','callers',NULL,NULL,NULL,NULL,'2020-01-01 09:00:05.022622'),
('01a2f874-683b-7c1c-aa58-9e8af879f947','listener','sales',NULL,NULL,NULL,NULL,'2020-01-01 09:00:05.080613'),
('01a2f874-683b-7c1c-abb0-f8d1090c8ab4','saga','sale',NULL,NULL,NULL,NULL,'2020-01-01 09:00:05.109008'),
('01a2f874-683b-7c1c-acd7-2715be7c2d32','saga','shipping',NULL,NULL,NULL,NULL,'2020-01-01 09:00:05.146223'),
('01a2f874-683b-7c1c-ad20-9989ea8fe939','saga','alarm',NULL,NULL,NULL,NULL,'2020-01-01 09:00:05.199578'),
('01a2f874-683b-7c1c-ae39-f002cfa512a8','listener','reception',NULL,NULL,NULL,NULL,'2020-01-01 09:00:05.243289'),
('01a2f874-683b-7c1c-af42-03fadc09e1b7','listener','counter',NULL,NULL,NULL,NULL,'2020-01-01 09:00:05.263693'),
('01a2f874-683b-7c1c-b026-12c731e34fac','saga','trip',NULL,NULL,NULL,NULL,'2020-01-01 09:00:05.302391');
CREATE TABLE `CONSUMER_CHECKPOINTS` (
  `consumer_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `source_name` varchar(255) NOT NULL,
  `partition_no` int(11) NOT NULL,
  `position` bigint(20) DEFAULT NULL,
  `incomplete_through` bigint(20) DEFAULT NULL,
  `replay_through` bigint(20) DEFAULT NULL,
  `epoch` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`consumer_id`,`source_name`,`partition_no`),
  CONSTRAINT `fk_CONSUMER_CHECKPOINTS_consumer` FOREIGN KEY (`consumer_id`) REFERENCES `CONSUMERS` (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `CONSUMER_CHECKPOINTS` VALUES
('016f6055-8980-7c20-9f76-807a8d8539bc','event-store',0,144,NULL,NULL,NULL),
('016f6055-8980-7c20-9f76-807a8d8539bc','event-store',1,144,NULL,NULL,NULL),
('016f60ee-3714-7c11-96a7-65678d0c9acf','event-store',0,109,NULL,NULL,NULL),
('016f60ee-3714-7c11-96a7-65678d0c9acf','event-store',1,109,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9198-893f545403c5','event-capture',0,38,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9198-893f545403c5','event-capture',1,38,NULL,NULL,NULL),
('01a2f874-683b-7c1c-923c-350b07e6f3a8','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-923c-350b07e6f3a8','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-93b2-e2d17b84d9ec','event-store',0,164,NULL,NULL,NULL),
('01a2f874-683b-7c1c-93b2-e2d17b84d9ec','event-store',1,164,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9429-3c3f537b0936','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9429-3c3f537b0936','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9565-6e70d8277243','event-store',0,144,NULL,NULL,2),
('01a2f874-683b-7c1c-9565-6e70d8277243','event-store',1,144,NULL,NULL,2),
('01a2f874-683b-7c1c-96a9-9896a86967f9','event-store',0,144,NULL,NULL,1),
('01a2f874-683b-7c1c-96a9-9896a86967f9','event-store',1,144,NULL,NULL,1),
('01a2f874-683b-7c1c-991d-a77f4a6a3cd3','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-991d-a77f4a6a3cd3','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9a44-c95de5bdd8eb','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9a44-c95de5bdd8eb','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9b78-a1f71d4e4187','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9b78-a1f71d4e4187','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9da2-385153550f4f','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9da2-385153550f4f','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9e41-238ecb865dae','event-store',0,101,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9e41-238ecb865dae','event-store',1,101,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9f3e-7b346ef4de07','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-9f3e-7b346ef4de07','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a005-9bfcfe81a70d','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a005-9bfcfe81a70d','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a182-ac40b6051cc6','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a182-ac40b6051cc6','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a225-57123aeeb3fe','event-store',0,101,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a225-57123aeeb3fe','event-store',1,109,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a323-a2b008f77922','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a323-a2b008f77922','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a428-95ae197ba160','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a428-95ae197ba160','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a5de-fd1a60852334','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a5de-fd1a60852334','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a62f-a648939d7dcc','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a62f-a648939d7dcc','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a7dc-02332231c560','event-store',0,143,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a7dc-02332231c560','event-store',1,143,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a8bd-0a4fc97b0927','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a8bd-0a4fc97b0927','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a98c-60716fbb3fec','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-a98c-60716fbb3fec','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-aa58-9e8af879f947','table:shop',0,3,NULL,NULL,NULL),
('01a2f874-683b-7c1c-aa58-9e8af879f947','table:shop',1,3,NULL,NULL,NULL),
('01a2f874-683b-7c1c-abb0-f8d1090c8ab4','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-abb0-f8d1090c8ab4','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-acd7-2715be7c2d32','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-acd7-2715be7c2d32','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-ad20-9989ea8fe939','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-ad20-9989ea8fe939','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-ae39-f002cfa512a8','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-ae39-f002cfa512a8','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-af42-03fadc09e1b7','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-af42-03fadc09e1b7','event-store',1,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-b026-12c731e34fac','event-store',0,144,NULL,NULL,NULL),
('01a2f874-683b-7c1c-b026-12c731e34fac','event-store',1,144,NULL,NULL,NULL);
CREATE TABLE `CONSUMER_SKIPPED_MESSAGES` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `consumer_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `source_name` varchar(255) NOT NULL,
  `partition_no` int(11) NOT NULL,
  `message_position` bigint(20) NOT NULL,
  `resolved_key` varchar(255) NOT NULL,
  `every_key` tinyint(1) NOT NULL CHECK (`every_key` in (0,1)),
  PRIMARY KEY (`id`),
  KEY `idx_CONSUMER_SKIPPED_MESSAGES_position` (`consumer_id`,`source_name`,`message_position`),
  CONSTRAINT `fk_CONSUMER_SKIPPED_MESSAGES_consumer` FOREIGN KEY (`consumer_id`) REFERENCES `CONSUMERS` (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `CONSUMER_SKIPPED_MESSAGES` VALUES
('8a12f068-27ab-85f4-8868-71be8702e688','01a2f874-683b-7c1c-a225-57123aeeb3fe','event-store',0,104,'',1);
CREATE TABLE `CONSUMER_UNDELIVERED_MESSAGES` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `consumer_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `source_name` varchar(255) NOT NULL,
  `resolved_key` varchar(255) NOT NULL,
  `key_hash` bigint(20) NOT NULL,
  `message_position` bigint(20) NOT NULL,
  `partition_no` int(11) NOT NULL,
  `status` varchar(16) NOT NULL,
  `failure_count` int(11) NOT NULL,
  `next_retry_at` datetime(6) DEFAULT NULL,
  `failure_reason` varchar(1000) DEFAULT NULL,
  `recorded_at` datetime(6) NOT NULL,
  `unresolved` tinyint(1) NOT NULL CHECK (`unresolved` in (0,1)),
  `message_copy` longtext DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_CONSUMER_UNDELIVERED_MESSAGES` (`consumer_id`,`source_name`,`message_position`,`partition_no`,`key_hash`),
  CONSTRAINT `fk_CONSUMER_UNDELIVERED_MESSAGES_consumer` FOREIGN KEY (`consumer_id`) REFERENCES `CONSUMERS` (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `CONSUMER_UNDELIVERED_MESSAGES` VALUES
('01a2f875-2a9f-7c2e-ad0e-c923080a0f73','01a2f874-683b-7c1c-ad20-9989ea8fe939','event-store','absent',-6642563417970592104,20,0,'DEAD_LETTER',1,NULL,'unknown: handlers/sagas.lua:43: there is no saga \'absent\' for alarm.Touched, and this type does not start one (unknown = \"dead_letter\")','2020-01-01 09:00:55.700305',0,'{\"position\":20,\"id\":\"016f6056-1805-7c38-86f6-0cb59b73b6cd\",\"key\":\"absent\",\"partition\":0,\"type\":\"alarm.Touched\",\"revision\":0,\"payload\":\"{\\\"alarm\\\":\\\"absent\\\",\\\"receipt\\\":\\\"R-1\\\"}\",\"occurred_at\":\"2020-01-01T09:00:52.613717Z\",\"aggregate_type\":\"alarm\",\"aggregate_id\":\"absent\",\"sequence\":0}'),
('01a2f875-2a9f-7c2e-ae3b-f0e3f2e3f01a','01a2f874-683b-7c1c-ad20-9989ea8fe939','event-store','held',763646887640320190,21,0,'DEAD_LETTER_KEY',1,NULL,'error: handlers/sagas.lua:46: too early','2020-01-01 09:00:55.700305',0,'{\"position\":21,\"id\":\"016f6056-1805-7c38-87d3-6516fa8e473c\",\"key\":\"held\",\"partition\":0,\"type\":\"alarm.Touched\",\"revision\":0,\"payload\":\"{\\\"alarm\\\":\\\"held\\\",\\\"receipt\\\":\\\"R-1\\\"}\",\"occurred_at\":\"2020-01-01T09:00:52.613717Z\",\"aggregate_type\":\"alarm\",\"aggregate_id\":\"held\",\"sequence\":1}'),
('01a2f875-2a9f-7c2e-aff5-840dab991233','01a2f874-683b-7c1c-ad20-9989ea8fe939','event-store','held',763646887640320190,22,0,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01 09:00:55.700305',0,'{\"position\":22,\"id\":\"016f6056-1805-7c38-8880-92f90464ac33\",\"key\":\"held\",\"partition\":0,\"type\":\"alarm.Touched\",\"revision\":0,\"payload\":\"{\\\"alarm\\\":\\\"held\\\",\\\"receipt\\\":\\\"R-1\\\"}\",\"occurred_at\":\"2020-01-01T09:00:52.613717Z\",\"aggregate_type\":\"alarm\",\"aggregate_id\":\"held\",\"sequence\":2}'),
('01a2f876-27bb-7c3a-9613-d634804b8ff4','01a2f874-683b-7c1c-9da2-385153550f4f','event-store','p98',8700712696360121134,98,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01 11:47:19.105845',0,'{\"position\":98,\"id\":\"016f60ee-5ae8-7c37-bbd5-77441105f279\",\"key\":\"order2\",\"partition\":1,\"type\":\"order.Refunded\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:11.208229Z\",\"aggregate_type\":\"order\",\"aggregate_id\":\"order2\",\"sequence\":1}'),
('01a2f876-27bb-7c3a-9754-6899512c5fda','01a2f874-683b-7c1c-9f3e-7b346ef4de07','event-store','invoice2',7084048663668551078,100,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01 11:47:19.124228',0,'{\"position\":100,\"id\":\"016f60ee-5ae8-7c37-bd5e-8f83ce9a2a38\",\"key\":\"invoice2\",\"partition\":0,\"type\":\"Counted\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:11.208229Z\",\"aggregate_type\":\"invoice\",\"aggregate_id\":\"invoice2\",\"sequence\":0}'),
('01a2f876-27bb-7c3a-988d-ca329b6dab99','01a2f874-683b-7c1c-a005-9bfcfe81a70d','event-store','invoice2',7084048663668551078,100,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01 11:47:19.144031',0,'{\"position\":100,\"id\":\"016f60ee-5ae8-7c37-bd5e-8f83ce9a2a38\",\"key\":\"invoice2\",\"partition\":0,\"type\":\"Counted\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:11.208229Z\",\"aggregate_type\":\"invoice\",\"aggregate_id\":\"invoice2\",\"sequence\":0}'),
('01a2f876-27bb-7c3a-99d9-b572740b241a','01a2f874-683b-7c1c-a182-ac40b6051cc6','event-store','cart2',-5776872321677172441,101,1,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01 11:47:19.156253',0,'{\"position\":101,\"id\":\"016f60ee-5ae8-7c37-be44-26d55ed19d53\",\"key\":\"cart2\",\"partition\":1,\"type\":\"cart.Emptied\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:11.208229Z\",\"aggregate_type\":\"cart\",\"aggregate_id\":\"cart2\",\"sequence\":0}'),
('01a2f876-4f6b-7c1b-9bdf-57ecb630c12a','01a2f874-683b-7c1c-a428-95ae197ba160','event-store','T-1',7795635408622770401,116,1,'FAILED',0,'2020-01-01 11:56:54.638475','held: the saga would skip the step \'fly\', which was moved before \'stay\'; restore the order of these steps, or cancel the saga','2020-01-01 11:47:28.699735',0,'{\"position\":116,\"id\":\"016f60ee-9964-7c01-924a-9f90665570be\",\"key\":\"T-1\",\"partition\":1,\"type\":\"stay.Done\",\"revision\":0,\"payload\":\"{\\\"tour\\\":\\\"T-1\\\",\\\"receipt\\\":\\\"R-1\\\"}\",\"occurred_at\":\"2020-01-01T11:47:27.204626Z\",\"aggregate_type\":\"tour\",\"aggregate_id\":\"T-1\",\"sequence\":1}'),
('01a2f876-8dae-7c32-81d8-a515c42786e4','01a2f874-683b-7c1c-a5de-fd1a60852334','event-store','error',-6956844413262410447,122,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: no luck for \"Zoë\", \\ 茶: 3f873140-7e3b-81f7-8970-16e54c469e3b','2020-01-01 11:47:47.365577',0,'{\"position\":122,\"id\":\"016f60ee-cbdd-7c1d-a707-2b34770a6250\",\"key\":\"error\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:40.125329Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"error\",\"sequence\":0}'),
('01a2f876-8dae-7c32-8281-7a02ade21dad','01a2f874-683b-7c1c-a5de-fd1a60852334','event-store','error',-6956844413262410447,123,1,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01 11:47:47.365577',0,'{\"position\":123,\"id\":\"016f60ee-ccf0-7c15-85ac-19136f898a21\",\"key\":\"error\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:40.400503Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"error\",\"sequence\":1}'),
('01a2f876-8dae-7c32-8362-dc787c837103','01a2f874-683b-7c1c-a5de-fd1a60852334','event-store','permanent',1260639052295524485,124,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:10: held: only resembles a class','2020-01-01 11:47:47.365577',0,'{\"position\":124,\"id\":\"016f60ee-cdf4-7c33-854a-f131fa79c0bc\",\"key\":\"permanent\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:40.660189Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"permanent\",\"sequence\":0}'),
('01a2f876-8dae-7c32-84b1-fc40299aa502','01a2f874-683b-7c1c-a5de-fd1a60852334','event-store','long',-3609413354578155725,125,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: éééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé','2020-01-01 11:47:47.365577',0,'{\"position\":125,\"id\":\"016f60ee-cf38-7c28-8fe7-6941216c2114\",\"key\":\"long\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:40.984036Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"long\",\"sequence\":0}'),
('01a2f876-8dae-7c32-8529-98412ceb1e60','01a2f874-683b-7c1c-a5de-fd1a60852334','event-store','sql',-9050969604196334177,126,1,'DEAD_LETTER_KEY',1,NULL,'sql: handlers/faults.lua:12: Table \'spec_dev_shm_tmp_jiGjO4.absent\' doesn\'t exist (1146) in: SELECT n FROM absent','2020-01-01 11:47:47.365577',0,'{\"position\":126,\"id\":\"016f60ee-cffb-7c20-856b-13dc9eb1c3ad\",\"key\":\"sql\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:41.179990Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"sql\",\"sequence\":0}'),
('01a2f876-8dae-7c32-8670-52dcbf679aba','01a2f874-683b-7c1c-a5de-fd1a60852334','event-store','unique',-1964936607306054778,127,0,'DEAD_LETTER_KEY',1,NULL,'unique: handlers/faults.lua:13: Duplicate entry \'locked\' for key \'PRIMARY\'','2020-01-01 11:47:47.365577',0,'{\"position\":127,\"id\":\"016f60ee-d0f7-7c26-8e22-aeb4a4f4a7a8\",\"key\":\"unique\",\"partition\":0,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:41.431617Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"unique\",\"sequence\":0}'),
('01a2f876-8dae-7c32-875d-8199d49889bf','01a2f874-683b-7c1c-a5de-fd1a60852334','event-store','limit',8506593440268130132,128,0,'DEAD_LETTER_KEY',1,NULL,'memory: handlers/faults.lua:20: handler needed more than limits.memory = 256MiB','2020-01-01 11:47:47.365577',0,'{\"position\":128,\"id\":\"016f60ee-d206-7c1b-85e7-5ef8e836394d\",\"key\":\"limit\",\"partition\":0,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:41.702759Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"limit\",\"sequence\":0}'),
('01a2f876-8dae-7c32-88ee-9059c928093e','01a2f874-683b-7c1c-a62f-a648939d7dcc','event-store','error',-6956844413262410447,131,1,'FAILED',1,'2020-01-01 12:37:15.243779','error: handlers/faults.lua:6: no luck for \"Zoë\", \\ 茶: 28ea6829-98bc-8a57-845c-dbfe901d2b9b','2020-01-01 11:47:47.409922',0,'{\"position\":131,\"id\":\"016f60ee-d50b-7c18-ab41-1c6868ebca64\",\"key\":\"error\",\"partition\":1,\"type\":\"fault.Passing\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:42.475700Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"error\",\"sequence\":2}'),
('01a2f876-8dae-7c32-89d7-2e2f688f0652','01a2f874-683b-7c1c-a7dc-02332231c560','event-store','error',-6956844413262410447,132,1,'HALTED',1,NULL,'error: handlers/faults.lua:6: no luck for \"Zoë\", \\ 茶: 9ab01662-f8b5-8661-a0a4-2423d41aa3b3','2020-01-01 11:47:47.425297',0,'{\"position\":132,\"id\":\"016f60ee-d50b-7c18-ac30-494732d2cc8a\",\"key\":\"error\",\"partition\":1,\"type\":\"fault.Fatal\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:42.475700Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"error\",\"sequence\":3}'),
('01a2f876-8dae-7c32-8abf-f7c6e884412e','01a2f874-683b-7c1c-a8bd-0a4fc97b0927','event-store','',-3750763034362895579,134,0,'DEAD_LETTER',1,NULL,'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer','2020-01-01 11:47:47.431767',1,'{\"position\":134,\"id\":\"016f60ee-d50b-7c18-aeb3-be6651b988ce\",\"key\":\"key\",\"partition\":0,\"type\":\"fault.Shaped\",\"revision\":0,\"payload\":\"{\\\"key\\\":true}\",\"occurred_at\":\"2020-01-01T11:47:42.475700Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"key\",\"sequence\":0}'),
('01a2f876-8dae-7c32-8bcf-5a3569c1eb8c','01a2f874-683b-7c1c-a8bd-0a4fc97b0927','event-store','',-3750763034362895579,134,1,'DEAD_LETTER',1,NULL,'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer','2020-01-01 11:47:47.431767',1,'{\"position\":134,\"id\":\"016f60ee-d50b-7c18-aeb3-be6651b988ce\",\"key\":\"key\",\"partition\":0,\"type\":\"fault.Shaped\",\"revision\":0,\"payload\":\"{\\\"key\\\":true}\",\"occurred_at\":\"2020-01-01T11:47:42.475700Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"key\",\"sequence\":0}'),
('01a2f876-8dae-7c32-8f7f-1e1490d55d85','01a2f874-683b-7c1c-acd7-2715be7c2d32','event-store','association:parcel=P-2',8794233443579812361,140,1,'DEAD_LETTER_KEY',1,NULL,'association: no saga is associated with parcel=P-2 yet; the event is delivered as soon as a saga is','2020-01-01 11:47:47.473012',0,'{\"position\":140,\"id\":\"016f60ee-d50b-7c18-b427-3679d0e1f350\",\"key\":\"P-2\",\"partition\":0,\"type\":\"parcel.Scanned\",\"revision\":0,\"payload\":\"{\\\"n\\\":2,\\\"parcel\\\":\\\"P-2\\\"}\",\"occurred_at\":\"2020-01-01T11:47:42.475700Z\",\"aggregate_type\":\"parcel\",\"aggregate_id\":\"P-2\",\"sequence\":0}'),
('01a2f876-8dae-7c32-90d1-54f4a1a6e042','01a2f874-683b-7c1c-acd7-2715be7c2d32','event-store','association:parcel=P-2',8794233443579812361,141,1,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01 11:47:47.473012',0,'{\"position\":141,\"id\":\"016f60ee-d50b-7c18-b5de-430e7ed7f7c8\",\"key\":\"P-2\",\"partition\":0,\"type\":\"parcel.Scanned\",\"revision\":0,\"payload\":\"{\\\"n\\\":3,\\\"parcel\\\":\\\"P-2\\\"}\",\"occurred_at\":\"2020-01-01T11:47:42.475700Z\",\"aggregate_type\":\"parcel\",\"aggregate_id\":\"P-2\",\"sequence\":1}'),
('01a2f876-8dae-7c32-9192-5a141fef120c','01a2f874-683b-7c1c-9198-893f545403c5','event-capture','01a2f876-8dae-7c31-bf49-ec0c006a5f95',-7774775772631866346,34,0,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 126354fc-203f-8825-98db-56e4b5e9d6e9','2020-01-01 11:47:47.621539',0,'{\"position\":34,\"id\":\"01a2f876-8dae-7c31-bf49-ec0c006a5f95\",\"partition\":0,\"type\":\"bill.Sent\",\"revision\":0,\"payload\":\"{\\\"held\\\":true}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60ee-d50b-7c18-b6a1-95e1f3a255f2\\\",\\\"correlation_id\\\":\\\"016f60ee-d50b-7c18-b6a1-95e1f3a255f2\\\"}\",\"occurred_at\":\"2020-01-01T11:47:44.863465Z\",\"sequence\":-1}'),
('01a2f876-8dae-7c32-92dd-d0c5a55efbdb','01a2f874-683b-7c1c-9198-893f545403c5','event-capture','01a2f876-8dae-7c32-806c-fe3bc4d489e5',1949753790166010136,35,0,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 60381697-176c-8674-a3f1-d3bd465e0c27','2020-01-01 11:47:47.621539',0,'{\"position\":35,\"id\":\"01a2f876-8dae-7c32-806c-fe3bc4d489e5\",\"partition\":0,\"type\":\"bill.Sent\",\"revision\":0,\"payload\":\"{}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60ee-d50b-7c18-b7fa-ce2c6be5cdaf\\\",\\\"correlation_id\\\":\\\"016f60ee-d50b-7c18-b7fa-ce2c6be5cdaf\\\"}\",\"occurred_at\":\"2020-01-01T11:47:44.863465Z\",\"sequence\":-1}'),
('01a2f876-8dae-7c32-9312-821bdf6bd9f2','01a2f874-683b-7c1c-a5de-fd1a60852334','event-store','upcast',4945551810424718543,129,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: no upcast','2020-01-01 11:47:47.649426',0,'{\"position\":129,\"id\":\"016f60ee-d377-7c10-8a5e-f6def1e67463\",\"key\":\"upcast\",\"partition\":1,\"type\":\"fault.Typed\",\"revision\":0,\"payload\":\"{\\\"n\\\":1}\",\"occurred_at\":\"2020-01-01T11:47:42.071443Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"upcast\",\"sequence\":0}'),
('01a2f876-8dae-7c32-941c-a8866bf03a07','01a2f874-683b-7c1c-a8bd-0a4fc97b0927','event-store','state',-1268983008813010666,135,0,'DEAD_LETTER',1,NULL,'state: handlers/faults.lua:35: field n: expected an integer, got \"text\" (a string)','2020-01-01 11:47:47.668150',0,'{\"position\":135,\"id\":\"016f60ee-d50b-7c18-af74-9f678e318a6f\",\"key\":\"state\",\"partition\":0,\"type\":\"fault.Shaped\",\"revision\":0,\"payload\":\"{\\\"key\\\":\\\"state\\\",\\\"n\\\":\\\"text\\\"}\",\"occurred_at\":\"2020-01-01T11:47:42.475700Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"state\",\"sequence\":0}'),
('01a2f876-8dae-7c32-95cc-a66c93e939f4','01a2f874-683b-7c1c-a5de-fd1a60852334','event-store','revision',-2980015416731072936,130,0,'FAILED',0,'2020-01-01 11:56:54.437412','revision: newer revision: fault.Typed is stored with revision 2, and this script knows up to 1 (handlers/faults.lua:26); it waits for a script that knows it: update the scripts','2020-01-01 11:47:47.725402',0,'{\"position\":130,\"id\":\"016f60ee-d377-7c10-8bce-2ff9312c096b\",\"key\":\"revision\",\"partition\":0,\"type\":\"fault.Typed\",\"revision\":2,\"payload\":\"{\\\"n\\\":1}\",\"occurred_at\":\"2020-01-01T11:47:42.071443Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"revision\",\"sequence\":0}'),
('01a2f876-8dae-7c32-96a0-66dcc410253f','01a2f874-683b-7c1c-a98c-60716fbb3fec','event-store','C-1',931798831395837748,133,0,'DEAD_LETTER',1,NULL,'error: handlers/faults.lua:40: ctx:http: POST to service.invalid:80 returned status 503','2020-01-01 11:47:47.726308',0,'{\"position\":133,\"id\":\"016f60ee-d50b-7c18-adf4-cdc04e415d99\",\"key\":\"C-1\",\"partition\":0,\"type\":\"fault.Called\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:42.475700Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"C-1\",\"sequence\":0}'),
('01a2f876-8dae-7c32-99b1-cf660e00daa0','01a2f874-683b-7c1c-aa58-9e8af879f947','table:shop','C-1',931798831395837748,2,0,'DEAD_LETTER',1,NULL,'row: the row\'s payload is not JSON (expected a value at byte 0)','2020-01-01 11:47:47.729737',0,'{\"position\":2,\"id\":\"d321eb48-196d-544f-baca-a242c7d009ea\",\"key\":\"C-1\",\"partition\":0,\"type\":\"Sold\",\"revision\":0,\"payload\":\"\\\"no JSON\\\"\",\"occurred_at\":\"1970-01-01T00:00:00.000000Z\",\"sequence\":-1,\"flaw\":\"the row\'s payload is not JSON (expected a value at byte 0)\"}');
CREATE TABLE `EVENT_CAPTURE_GLOBAL_POSITION` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_CAPTURE_GLOBAL_POSITION` VALUES
(1,39);
CREATE TABLE `EVENT_CAPTURE_RECORDS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `global_position` bigint(20) NOT NULL,
  `partition_key` int(11) NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `event_revision` int(11) NOT NULL DEFAULT 0,
  `payload` longtext NOT NULL,
  `metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `message_key` varchar(255) DEFAULT NULL,
  PRIMARY KEY (`global_position`),
  UNIQUE KEY `uq_EVENT_CAPTURE_RECORDS_id` (`id`),
  KEY `idx_EVENT_CAPTURE_RECORDS_partition` (`partition_key`,`global_position`),
  KEY `idx_EVENT_CAPTURE_RECORDS_key` (`message_key`,`global_position`),
  KEY `idx_EVENT_CAPTURE_RECORDS_type` (`event_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_CAPTURE_RECORDS` VALUES
('01a2f874-810d-7c07-b81c-0689e4ebd977',1,0,'note.Copied',0,'{\"value\":\"009277fd-29ac-84a0-bdae-4dc4c4847295\"}','{\"causation_id\":\"016f6055-6c5c-7c22-b0a0-dc410e4717b2\",\"correlation_id\":\"016f6055-6c5c-7c22-b0a0-dc410e4717b2\"}','2020-01-01 09:00:11.504828',NULL),
('01a2f874-9850-7c10-a490-e7f11963693c',2,0,'note.Copied',0,'{\"value\":\"b38aee7d-3f63-8f47-9db3-76c17dffbe87\"}','{\"causation_id\":\"016f6055-83f6-7c28-9f6b-dd5b7933ea42\",\"correlation_id\":\"016f6055-83f6-7c28-9f6b-dd5b7933ea42\"}','2020-01-01 09:00:17.832610',NULL),
('01a2f874-a9c7-7c0e-a05c-12d5e45d7b42',3,1,'note.Copied',0,'{\"value\":\"f9aa3a00-cf13-8953-afdb-bba891220dc0\"}','{\"causation_id\":\"016f6055-94df-7c3f-99f0-a81091fd3d5a\",\"correlation_id\":\"016f6055-94df-7c3f-99f0-a81091fd3d5a\"}','2020-01-01 09:00:22.918638',NULL),
('5e09aa12-5107-51a8-b553-cbaa755fef5d',4,0,'clock.Struck',0,'{}','{\"schedule\":\"hourly\"}','2020-01-01 10:00:00.000000','hourly'),
('e760b635-1587-553b-94d5-386a018526e3',5,0,'clock.Struck',0,'{}','{\"schedule\":\"hourly\"}','2020-01-01 11:00:00.000000','hourly'),
('01a2f875-5079-7c01-a17e-51241ec5fc56',6,1,'trip.Ended',0,'{\"value\":\"rejected Cancelled\"}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a132-0e2f22ae92a9\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a132-0e2f22ae92a9\",\"saga_id\":\"rejected\",\"saga_type\":\"trip\"}','2020-01-01 11:46:43.265675',NULL),
('01a2f875-837e-7c3c-b481-4a6b56036cc4',7,0,'trip.Ended',0,'{\"value\":\"stopped Cancelled\"}','{\"causation_id\":\"016f60ee-1342-7c04-b822-85382d680387\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a558-67b913d71b66\",\"saga_id\":\"stopped\",\"saga_type\":\"trip\"}','2020-01-01 11:46:58.361150',NULL),
('01a2f875-9a86-7c3c-85cc-9c3183601d0f',8,0,'sale.Ended',0,'{\"value\":\"pay-declined Cancelled\"}','{\"causation_id\":\"01a2f875-9a86-7c3b-bbde-828da547faba\",\"correlation_id\":\"016f60ee-2d66-7c01-b2cf-44fa542a2df7\",\"saga_id\":\"pay-declined\",\"saga_type\":\"sale\"}','2020-01-01 11:47:03.097664',NULL),
('01a2f875-9a86-7c3c-8f05-5758a7c26a0d',9,1,'sale.Ended',0,'{\"value\":\"done Completed\"}','{\"causation_id\":\"01a2f875-9a86-7c3c-8ece-473cdaefd602\",\"correlation_id\":\"016f60ee-2d66-7c01-b0fa-5692a383c670\",\"saga_id\":\"done\",\"saga_type\":\"sale\"}','2020-01-01 11:47:03.499239',NULL),
('01a2f875-ae75-7c0e-a286-aaa1ed913e39',10,0,'sale.Ended',0,'{\"value\":\"pay-down.stopped Cancelled\"}','{\"causation_id\":\"01a2f875-ae75-7c0e-a1e3-3d14b1c61f1f\",\"correlation_id\":\"016f60ee-2d66-7c01-b587-9d782a7b47a6\",\"saga_id\":\"pay-down.stopped\",\"saga_type\":\"sale\"}','2020-01-01 11:47:07.012857',NULL),
('01a2f875-faa7-7c02-8f6a-42d1fd691fed',11,1,'mails.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-4305-7c16-b780-30501f748230\",\"correlation_id\":\"016f60ee-4305-7c16-b780-30501f748230\"}','2020-01-01 11:47:07.083614',NULL),
('01a2f875-faa7-7c02-90a4-b5b018e4d1d9',12,1,'mails.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-4305-7c16-b881-bbef67724cc7\",\"correlation_id\":\"016f60ee-4305-7c16-b881-bbef67724cc7\"}','2020-01-01 11:47:07.083614',NULL),
('01a2f875-faa7-7c02-914d-8022b9f5249c',13,0,'audit.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-4305-7c16-b780-30501f748230\",\"correlation_id\":\"016f60ee-4305-7c16-b780-30501f748230\"}','2020-01-01 11:47:07.117179',NULL),
('01a2f875-faa7-7c02-920f-aedb4ce321e9',14,1,'audit.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-4305-7c16-b881-bbef67724cc7\",\"correlation_id\":\"016f60ee-4305-7c16-b881-bbef67724cc7\"}','2020-01-01 11:47:07.117179',NULL),
('01a2f875-faa7-7c02-93fe-4aff3946d225',15,1,'ledger.Handled',0,'{\"value\":\"invoice1\"}','{\"causation_id\":\"016f60ee-4305-7c16-baa4-2a4e42d43383\",\"correlation_id\":\"016f60ee-4305-7c16-baa4-2a4e42d43383\"}','2020-01-01 11:47:07.142642',NULL),
('01a2f875-faa7-7c02-94c5-cfba314f122e',16,1,'books.Handled',0,'{\"value\":\"invoice1\"}','{\"causation_id\":\"016f60ee-4305-7c16-baa4-2a4e42d43383\",\"correlation_id\":\"016f60ee-4305-7c16-baa4-2a4e42d43383\"}','2020-01-01 11:47:07.185574',NULL),
('01a2f875-faa7-7c02-95db-6cf0ba01ff32',17,0,'archive.Handled',0,'{\"value\":\"cart1\"}','{\"causation_id\":\"016f60ee-4305-7c16-bb63-267db4abd47e\",\"correlation_id\":\"016f60ee-4305-7c16-bb63-267db4abd47e\"}','2020-01-01 11:47:07.223277',NULL),
('01a2f875-faa7-7c02-9687-665ef7cf436f',18,1,'office.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-4305-7c16-b780-30501f748230\",\"correlation_id\":\"016f60ee-4305-7c16-b780-30501f748230\"}','2020-01-01 11:47:07.253623',NULL),
('01a2f875-faa7-7c02-9740-e37520d89e8f',19,0,'files.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-4305-7c16-b910-c5b6a26d911d\",\"correlation_id\":\"016f60ee-4305-7c16-b910-c5b6a26d911d\"}','2020-01-01 11:47:07.280817',NULL),
('01a2f876-122d-7c0b-b62b-9f6001198f05',20,0,'mails.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60ee-5ae8-7c37-ba71-22697021f353\",\"correlation_id\":\"016f60ee-5ae8-7c37-ba71-22697021f353\"}','2020-01-01 11:47:13.846717',NULL),
('01a2f876-122d-7c0b-b70e-afe0a6155744',21,0,'audit.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60ee-5ae8-7c37-ba71-22697021f353\",\"correlation_id\":\"016f60ee-5ae8-7c37-ba71-22697021f353\"}','2020-01-01 11:47:14.059725',NULL),
('01a2f876-122d-7c0b-b82f-5a0d208dc739',22,1,'office.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60ee-5ae8-7c37-ba71-22697021f353\",\"correlation_id\":\"016f60ee-5ae8-7c37-ba71-22697021f353\"}','2020-01-01 11:47:14.209883',NULL),
('01a2f876-122d-7c0b-b954-13e6f15760f0',23,1,'office.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60ee-5ae8-7c37-bc0d-0bd0db9639b4\",\"correlation_id\":\"016f60ee-5ae8-7c37-bc0d-0bd0db9639b4\"}','2020-01-01 11:47:14.209883',NULL),
('01a2f876-39da-7c3d-8939-41fb6a47eb6c',24,0,'mails.Handled',0,'{\"value\":\"order3\"}','{\"causation_id\":\"016f60ee-7e3f-7c3c-b7aa-0f4a584d965d\",\"correlation_id\":\"016f60ee-7e3f-7c3c-b7aa-0f4a584d965d\"}','2020-01-01 11:47:23.630967',NULL),
('01a2f876-39da-7c3d-8a4a-0a2a96abd356',25,0,'mails.Handled',0,'{\"value\":\"order3\"}','{\"causation_id\":\"016f60ee-7e3f-7c3c-b859-10cefd97d42f\",\"correlation_id\":\"016f60ee-7e3f-7c3c-b859-10cefd97d42f\"}','2020-01-01 11:47:23.630967',NULL),
('01a2f876-39da-7c3d-8b00-32a69f182b24',26,0,'ledger.Handled',0,'{\"value\":\"invoice3\"}','{\"causation_id\":\"016f60ee-7e3f-7c3c-bad4-6b82abad9f72\",\"correlation_id\":\"016f60ee-7e3f-7c3c-bad4-6b82abad9f72\"}','2020-01-01 11:47:23.670954',NULL),
('01a2f876-39da-7c3d-8cdb-6d6eedd39936',27,1,'books.Handled',0,'{\"value\":\"invoice3\"}','{\"causation_id\":\"016f60ee-7e3f-7c3c-bad4-6b82abad9f72\",\"correlation_id\":\"016f60ee-7e3f-7c3c-bad4-6b82abad9f72\"}','2020-01-01 11:47:23.703983',NULL),
('01a2f876-39da-7c3d-8dff-56adfaa401f5',28,0,'archive.Handled',0,'{\"value\":\"cart3\"}','{\"causation_id\":\"016f60ee-7e3f-7c3c-bbb7-9c537056ef78\",\"correlation_id\":\"016f60ee-7e3f-7c3c-bbb7-9c537056ef78\"}','2020-01-01 11:47:23.731428',NULL),
('01a2f876-39da-7c3d-8e4e-e3596c962cb9',29,0,'files.Handled',0,'{\"value\":\"order3\"}','{\"causation_id\":\"016f60ee-7e3f-7c3c-b9b0-ec3f040cfe0d\",\"correlation_id\":\"016f60ee-7e3f-7c3c-b9b0-ec3f040cfe0d\"}','2020-01-01 11:47:23.748557',NULL),
('01a2f876-4f6b-7c1b-9a23-8af4251b4312',30,1,'mails.Handled',0,'{\"value\":\"order4\"}','{\"causation_id\":\"016f60ee-9816-7c24-90c1-7a279f9b3999\",\"correlation_id\":\"016f60ee-9816-7c24-90c1-7a279f9b3999\"}','2020-01-01 11:47:28.630550',NULL),
('01a2f876-7374-7c34-b62b-4e69a19b7a89',31,0,'task.Done',0,'{\"value\":\"task.Due plain f824c03b-859a-5e61-bfca-23e9d35b6558\"}','{\"causation_id\":\"016f60ee-a2f3-7c34-9291-38675c9cf0fc\",\"correlation_id\":\"016f60ee-a2f3-7c34-9291-38675c9cf0fc\"}','2020-01-01 11:47:39.268932',NULL),
('01a2f876-7374-7c34-bfba-8f0425424821',32,1,'task.Abandoned',0,'{\"value\":\"fail error\"}','{\"causation_id\":\"016f60ee-a931-7c3d-be22-e447b4b6dca5\",\"correlation_id\":\"016f60ee-a931-7c3d-be22-e447b4b6dca5\"}','2020-01-01 11:47:39.448710',NULL),
('01a2f876-7374-7c35-8171-f4cd2e0111f5',33,0,'task.Abandoned',0,'{\"value\":\"plain expired\"}','{\"causation_id\":\"016f6056-28eb-7c0a-9512-9cfb4b7c0c3d\",\"correlation_id\":\"016f6056-28eb-7c0a-9512-9cfb4b7c0c3d\"}','2020-01-01 11:47:39.456436',NULL),
('01a2f876-8dae-7c31-bf49-ec0c006a5f95',34,0,'bill.Sent',0,'{\"held\":true}','{\"causation_id\":\"016f60ee-d50b-7c18-b6a1-95e1f3a255f2\",\"correlation_id\":\"016f60ee-d50b-7c18-b6a1-95e1f3a255f2\"}','2020-01-01 11:47:44.863465',NULL),
('01a2f876-8dae-7c32-806c-fe3bc4d489e5',35,0,'bill.Sent',0,'{}','{\"causation_id\":\"016f60ee-d50b-7c18-b7fa-ce2c6be5cdaf\",\"correlation_id\":\"016f60ee-d50b-7c18-b7fa-ce2c6be5cdaf\"}','2020-01-01 11:47:44.863465',NULL),
('01a2f876-8dae-7c32-8e1d-c38fb4c47df2',36,1,'box.Tracked',0,'{\"value\":\"B-1 1\"}','{\"causation_id\":\"016f60ee-d50b-7c18-b380-5b8f2eecc791\",\"correlation_id\":\"016f60ee-d50b-7c18-b380-5b8f2eecc791\",\"saga_id\":\"B-1\",\"saga_type\":\"shipping\"}','2020-01-01 11:47:47.472770',NULL),
('01a2f876-8dae-7c32-97fe-371b771e41b0',37,0,'fault.Handled',0,'{\"value\":\"C-1 c09a952d-79df-8ba9-991d-8c0a17fca488\"}','{\"causation_id\":\"74bd6742-46a2-59b1-bb76-8f40952d9410\",\"correlation_id\":\"74bd6742-46a2-59b1-bb76-8f40952d9410\"}','2020-01-01 11:47:47.729474',NULL),
('01a2f876-8dae-7c32-989e-6e6f0844de75',38,0,'fault.Handled',0,'{\"value\":\"C-1 98aea702-c11b-8cf4-aede-3c9d06137b2e\"}','{\"causation_id\":\"a40d7fdd-9d85-5f25-9141-30b06e76b29e\",\"correlation_id\":\"a40d7fdd-9d85-5f25-9141-30b06e76b29e\"}','2020-01-01 11:47:47.729474',NULL),
('016f60f7-372a-7c14-af69-8a7e5a696dff',39,1,'task.Abandoned',0,'{\"value\":\"hang crash\"}','{\"causation_id\":\"016f60f4-0606-7c3e-8c6b-ce0843573a2e\",\"correlation_id\":\"016f60f4-0606-7c3e-8c6b-ce0843573a2e\"}','2020-01-01 11:56:51.882614',NULL);
CREATE TABLE `EVENT_STORE` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `aggregate_id` varchar(255) NOT NULL,
  `aggregate_type` varchar(255) NOT NULL,
  `sequence_no` bigint(20) NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `event_revision` int(11) NOT NULL DEFAULT 0,
  `payload` longtext NOT NULL,
  `metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL DEFAULT current_timestamp(6),
  `partition_key` int(11) NOT NULL,
  `global_position` bigint(20) NOT NULL,
  PRIMARY KEY (`global_position`),
  UNIQUE KEY `uq_EVENT_STORE_id` (`id`),
  UNIQUE KEY `uq_EVENT_STORE_sequence` (`aggregate_type`,`aggregate_id`,`sequence_no`),
  KEY `idx_EVENT_STORE_partition` (`partition_key`,`global_position`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_STORE` VALUES
('016f6055-6c5c-7c22-b0a0-dc410e4717b2','N-1','note',0,'note.Written',0,'{\"euros\":1,\"note\":\"N-1\"}',NULL,'2020-01-01 09:00:08.668877',1,1),
('016f6055-83f6-7c28-9f6b-dd5b7933ea42','N-2','note',0,'note.Written',0,'{\"euros\":2,\"note\":\"N-2\"}',NULL,'2020-01-01 09:00:14.710975',0,2),
('016f6055-94df-7c3f-99f0-a81091fd3d5a','N-3','note',0,'note.Written',0,'{\"euros\":3,\"note\":\"N-3\"}',NULL,'2020-01-01 09:00:19.039801',1,3),
('016f6055-aff2-7c26-a754-c462ac874cc3','declined-late','trip',0,'trip.Booked',0,'{\"trip\":\"declined-late\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:25.970190',0,4),
('016f6055-aff2-7c26-a845-816fbeddf832','overdue','trip',0,'trip.Booked',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:25.970190',1,5),
('016f6055-aff2-7c26-a90c-f367b9742c7d','timed-out','trip',0,'trip.Booked',0,'{\"trip\":\"timed-out\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:25.970190',1,6),
('01a2f874-c780-7c06-85be-2c2b9e6787d1','declined-late','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f6055-aff2-7c26-a754-c462ac874cc3\",\"correlation_id\":\"016f6055-aff2-7c26-a754-c462ac874cc3\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 09:00:31.166276',0,7),
('01a2f874-c780-7c06-894e-6768c7757a42','overdue','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f6055-aff2-7c26-a845-816fbeddf832\",\"correlation_id\":\"016f6055-aff2-7c26-a845-816fbeddf832\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 09:00:31.169156',1,8),
('01a2f874-c780-7c06-8d17-f7ea24ff8d33','timed-out','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f6055-aff2-7c26-a90c-f367b9742c7d\",\"correlation_id\":\"016f6055-aff2-7c26-a90c-f367b9742c7d\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 09:00:31.169381',1,9),
('016f6055-de64-7c29-96f3-498f2c9509c3','declined-late','trip',1,'pay.Done',0,'{\"trip\":\"declined-late\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:37.860225',0,10),
('016f6055-de64-7c29-979b-003381aaac67','overdue','trip',1,'pay.Done',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:37.860225',1,11),
('016f6055-de64-7c29-980c-39545b080f29','overdue','trip',2,'pack.Done',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:37.860225',1,12),
('016f6055-f109-7c1b-a888-4e77e0f1d6d0','mail-down.early','sale',0,'sale.Begun',0,'{\"sale\":\"mail-down.early\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:42.633109',0,13),
('016f6055-f109-7c1b-a972-03b1bbc8c947','pay-down.early','sale',0,'sale.Begun',0,'{\"sale\":\"pay-down.early\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:42.633109',1,14),
('016f6055-f109-7c1b-aa82-eab46f03b246','ship-declined.refund-down.early','sale',0,'sale.Begun',0,'{\"sale\":\"ship-declined.refund-down.early\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:42.633109',0,15),
('016f6055-f109-7c1b-ab8e-48330a946eab','ship-down.early','sale',0,'sale.Begun',0,'{\"sale\":\"ship-down.early\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:42.633109',1,16),
('016f6056-095d-7c3d-954e-123b82f0d8f0','failed','alarm',0,'alarm.Set',0,'{\"alarm\":\"failed\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:48.861855',0,17),
('016f6056-095d-7c3d-96dc-df5d4ccfd88f','held','alarm',0,'alarm.Set',0,'{\"alarm\":\"held\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:48.861855',0,18),
('016f6056-095d-7c3d-9762-c411c4603db3','pending','alarm',0,'alarm.Set',0,'{\"alarm\":\"pending\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:48.861855',0,19),
('016f6056-1805-7c38-86f6-0cb59b73b6cd','absent','alarm',0,'alarm.Touched',0,'{\"alarm\":\"absent\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:52.613717',0,20),
('016f6056-1805-7c38-87d3-6516fa8e473c','held','alarm',1,'alarm.Touched',0,'{\"alarm\":\"held\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:52.613717',0,21),
('016f6056-1805-7c38-8880-92f90464ac33','held','alarm',2,'alarm.Touched',0,'{\"alarm\":\"held\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:52.613717',0,22),
('f941e0ea-d88c-575b-980c-62a6a20ad580','L-1','letter',0,'letter.Received',0,'{\"n\":1}','{\"inbox\":\"letters\",\"message_id\":\"m-1\"}','2020-01-01 11:45:02.755987',1,23),
('016f60ed-e2ae-7c3d-9c91-69c39c6d2486','bounced','trip',0,'trip.Booked',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',1,24),
('016f60ed-e2ae-7c3d-9d56-f5ff0dcf7aaf','cancelled','trip',0,'trip.Booked',0,'{\"trip\":\"cancelled\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',0,25),
('016f60ed-e2ae-7c3d-9e27-fff48e255faf','confirmed','trip',0,'trip.Booked',0,'{\"trip\":\"confirmed\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',0,26),
('016f60ed-e2ae-7c3d-9f27-f2353167bb2d','cut','trip',0,'trip.Booked',0,'{\"trip\":\"cut\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',1,27),
('016f60ed-e2ae-7c3d-a058-c965b3ee6e91','doubled','trip',0,'trip.Booked',0,'{\"trip\":\"doubled\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',0,28),
('016f60ed-e2ae-7c3d-a132-0e2f22ae92a9','rejected','trip',0,'trip.Booked',0,'{\"trip\":\"rejected\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',1,29),
('016f60ed-e2ae-7c3d-a22c-954d89950420','replaced','trip',0,'trip.Booked',0,'{\"trip\":\"replaced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',1,30),
('016f60ed-e2ae-7c3d-a37e-47f3bce5f524','replaced-declined','trip',0,'trip.Booked',0,'{\"trip\":\"replaced-declined\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',0,31),
('016f60ed-e2ae-7c3d-a48a-db0f00b05755','replaced-undo','trip',0,'trip.Booked',0,'{\"trip\":\"replaced-undo\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',0,32),
('016f60ed-e2ae-7c3d-a558-67b913d71b66','stopped','trip',0,'trip.Booked',0,'{\"trip\":\"stopped\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',0,33),
('016f60ed-e2ae-7c3d-a68b-01ec643de970','to-cancel','trip',0,'trip.Booked',0,'{\"trip\":\"to-cancel\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',1,34),
('016f60ed-e2ae-7c3d-a7af-15cb7e038e28','to-confirm','trip',0,'trip.Booked',0,'{\"trip\":\"to-confirm\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',1,35),
('016f60ed-e2ae-7c3d-a887-9b2e7df49f01','to-replace','trip',0,'trip.Booked',0,'{\"trip\":\"to-replace\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',1,36),
('016f60ed-e2ae-7c3d-a922-9e1a34200df4','to-retry','trip',0,'trip.Booked',0,'{\"trip\":\"to-retry\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',1,37),
('016f60ed-e2ae-7c3d-aa11-48604a47efeb','to-supply','trip',0,'trip.Booked',0,'{\"trip\":\"to-supply\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.430543',0,38),
('01a2f875-5079-7c00-8c1d-c06d58036846','bounced','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-9c91-69c39c6d2486\",\"correlation_id\":\"016f60ed-e2ae-7c3d-9c91-69c39c6d2486\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.207024',1,39),
('01a2f875-5079-7c00-9062-9e331939bfee','cancelled','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-9d56-f5ff0dcf7aaf\",\"correlation_id\":\"016f60ed-e2ae-7c3d-9d56-f5ff0dcf7aaf\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"cancelled\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.226025',0,40),
('01a2f875-5079-7c00-947b-59c577407a41','confirmed','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-9e27-fff48e255faf\",\"correlation_id\":\"016f60ed-e2ae-7c3d-9e27-fff48e255faf\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"confirmed\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.226306',0,41),
('01a2f875-5079-7c00-9815-34ca746a9d1c','cut','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-9f27-f2353167bb2d\",\"correlation_id\":\"016f60ed-e2ae-7c3d-9f27-f2353167bb2d\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"cut\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.226410',1,42),
('01a2f875-5079-7c00-9c66-9bf127e08bfc','doubled','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a058-c965b3ee6e91\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a058-c965b3ee6e91\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.226520',0,43),
('01a2f875-5079-7c00-a2ff-3cc3de7eac1b','replaced','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a22c-954d89950420\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a22c-954d89950420\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"replaced\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.226755',1,44),
('01a2f875-5079-7c00-a668-2502d61583fd','replaced-declined','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a37e-47f3bce5f524\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a37e-47f3bce5f524\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.226878',0,45),
('01a2f875-5079-7c00-aa7d-72630ee970c6','replaced-undo','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a48a-db0f00b05755\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a48a-db0f00b05755\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.227006',0,46),
('01a2f875-5079-7c00-aed8-6559ccc54a99','stopped','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a558-67b913d71b66\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a558-67b913d71b66\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.227115',0,47),
('01a2f875-5079-7c00-b220-0321a965bb26','to-cancel','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a68b-01ec643de970\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a68b-01ec643de970\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.227198',1,48),
('01a2f875-5079-7c00-b61b-f5383b468d3d','to-confirm','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a7af-15cb7e038e28\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a7af-15cb7e038e28\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-confirm\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.227285',1,49),
('01a2f875-5079-7c00-ba7b-8a56f9c2b08c','to-replace','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a887-9b2e7df49f01\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a887-9b2e7df49f01\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-replace\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.227366',1,50),
('01a2f875-5079-7c00-be7d-eccab33d9c72','to-retry','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-a922-9e1a34200df4\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a922-9e1a34200df4\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-retry\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.227457',1,51),
('01a2f875-5079-7c01-8237-84d1a4c1cbf5','to-supply','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e2ae-7c3d-aa11-48604a47efeb\",\"correlation_id\":\"016f60ed-e2ae-7c3d-aa11-48604a47efeb\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-supply\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:43.227542',0,52),
('016f60ed-f079-7c26-a3d1-676eb1dc2e5d','bounced','trip',1,'pay.Done',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',1,53),
('016f60ed-f079-7c26-a461-03515cf77824','bounced','trip',2,'pack.Done',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',1,54),
('016f60ed-f079-7c26-a512-da928340d4bb','bounced','trip',3,'ship.Done',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',1,55),
('016f60ed-f079-7c26-a6e4-656b811c2299','bounced','trip',4,'mail.Refused',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',1,56),
('016f60ed-f079-7c26-a712-2ee55314dcda','cancelled','trip',1,'trip.Cancelled',0,'{\"trip\":\"cancelled\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',0,57),
('016f60ed-f079-7c26-a810-eff630b9fb44','cut','trip',1,'pay.Refused',0,'{\"trip\":\"cut\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',1,58),
('016f60ed-f079-7c26-a94d-dfb33f49c80a','declined-late','trip',2,'pack.Refused',0,'{\"trip\":\"declined-late\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',0,59),
('016f60ed-f079-7c26-aa9a-5521f4f47491','overdue','trip',3,'trip.Cancelled',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',1,60),
('016f60ed-f079-7c26-ab3f-e57f7913801b','overdue','trip',4,'trip.Booked',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',1,61),
('016f60ed-f079-7c26-aca2-2de07ca01beb','overdue','trip',5,'mail.Done',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',1,62),
('016f60ed-f079-7c26-ad78-72ff99a24546','replaced-undo','trip',1,'pay.Done',0,'{\"trip\":\"replaced-undo\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',0,63),
('016f60ed-f079-7c26-aebe-f38185432770','replaced-undo','trip',2,'pack.Refused',0,'{\"trip\":\"replaced-undo\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:43.961978',0,64),
('016f60ee-1475-7c0c-85c6-12f0807a47b6','doubled','trip',1,'pay.Done',0,'{\"trip\":\"doubled\",\"receipt\":\"R-1\"}','{\"command_id\":\"21d5e4f6-32a6-5057-8121-d5e4f6120789\"}','2020-01-01 11:46:53.173247',0,65),
('016f60ee-1475-7c0c-86f4-94cf3942758d','doubled','trip',2,'pay.Done',0,'{\"trip\":\"doubled\",\"receipt\":\"R-1\"}','{\"command_id\":\"0141904e-c815-5e97-b101-41904e861dad\"}','2020-01-01 11:46:53.173247',0,66),
('016f60ee-1475-7c0c-8783-52002ced571d','replaced-declined','trip',1,'pay.Refused',0,'{\"trip\":\"replaced-declined\",\"receipt\":\"R-1\"}','{\"command_id\":\"ea8c6e35-3c2e-5d3a-b7ea-8c6e35e8d205\"}','2020-01-01 11:46:53.173247',0,67),
('01a2f875-837e-7c3c-b164-5918ee72e5c1','stopped','seat',1,'seat.Released',0,'{}','{\"causation_id\":\"016f60ee-1342-7c04-b822-85382d680387\",\"correlation_id\":\"016f60ed-e2ae-7c3d-a558-67b913d71b66\",\"kind\":\"compensation\",\"round\":1,\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:58.325952',0,68),
('016f60ee-2d66-7c01-b0fa-5692a383c670','done','sale',0,'sale.Begun',0,'{\"sale\":\"done\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:59.558283',1,69),
('016f60ee-2d66-7c01-b172-46a2e1c8b1e2','pay-busy','sale',0,'sale.Begun',0,'{\"sale\":\"pay-busy\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:59.558283',1,70),
('016f60ee-2d66-7c01-b2cf-44fa542a2df7','pay-declined','sale',0,'sale.Begun',0,'{\"sale\":\"pay-declined\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:59.558283',0,71),
('016f60ee-2d66-7c01-b367-656802d42405','pay-down','sale',0,'sale.Begun',0,'{\"sale\":\"pay-down\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:59.558283',0,72),
('016f60ee-2d66-7c01-b4d4-c068e7120632','pay-down.fresh','sale',0,'sale.Begun',0,'{\"sale\":\"pay-down.fresh\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:59.558283',0,73),
('016f60ee-2d66-7c01-b587-9d782a7b47a6','pay-down.stopped','sale',0,'sale.Begun',0,'{\"sale\":\"pay-down.stopped\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:59.558283',1,74),
('016f60ee-2d66-7c01-b6f1-8d4b4445ef10','ship-declined.refund-down','sale',0,'sale.Begun',0,'{\"sale\":\"ship-declined.refund-down\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:59.558283',1,75),
('016f60ee-2d66-7c01-b7cd-822559bb2c29','ship-down','sale',0,'sale.Begun',0,'{\"sale\":\"ship-down\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:59.558283',0,76),
('016f60ee-4130-7c0c-9244-fbb20f03bdf2','pay-down.stopped','sale',1,'sale.Stopped',0,'{\"sale\":\"pay-down.stopped\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:47:04.624725',1,77),
('016f60ee-4bc4-7c05-9ea0-74c7ca9e5719','T-1','till',0,'till.Sold',0,'{\"cents\":1}','{\"causation_id\":\"016f60ee-4bc4-7c05-9d62-3efcbc0de6ac\",\"correlation_id\":\"016f60ee-4bc4-7c05-9d62-3efcbc0de6ac\"}','2020-01-01 11:47:07.332948',1,78),
('016f60ee-4ccb-7c2f-9462-ef81c36b1790','T-1','till',1,'till.Sold',0,'{\"before\":1,\"cents\":2}','{\"causation_id\":\"016f60ee-4ccb-7c2f-931a-c59f7b5a5286\",\"correlation_id\":\"016f60ee-4ccb-7c2f-931a-c59f7b5a5286\"}','2020-01-01 11:47:07.595323',1,79),
('016f60ee-4e05-7c2d-bf63-967d877c8dc9','T-1','till',2,'till.Sold',0,'{\"before\":3,\"cents\":3}','{\"causation_id\":\"016f60ee-4e04-7c0e-a920-00445948ca08\",\"correlation_id\":\"016f60ee-4e04-7c0e-a920-00445948ca08\"}','2020-01-01 11:47:07.909000',1,80),
('016f60ee-4eb2-7c32-96e9-40e7492cda97','T-2','till',0,'till.Sold',0,'{\"cents\":1}','{\"causation_id\":\"016f60ee-4eb2-7c32-959d-393b81df54fb\",\"correlation_id\":\"016f60ee-4eb2-7c32-959d-393b81df54fb\"}','2020-01-01 11:47:08.082096',0,81),
('016f60ee-4fba-7c01-a270-26b67a94a18f','T-2','till',1,'till.Sold',0,'{\"before\":1,\"cents\":2}','{\"causation_id\":\"016f60ee-4fba-7c01-a117-6f37ac7d45da\",\"correlation_id\":\"016f60ee-4fba-7c01-a117-6f37ac7d45da\"}','2020-01-01 11:47:08.346876',0,82),
('016f60ee-50c5-7c25-bff3-1960150c7bea','T-2','till',2,'till.Sold',0,'{\"before\":3,\"cents\":3}','{\"causation_id\":\"016f60ee-50c5-7c25-beba-57ed49970179\",\"correlation_id\":\"016f60ee-50c5-7c25-beba-57ed49970179\"}','2020-01-01 11:47:08.613413',0,83),
('016f60ed-e31a-7c16-aa95-439998050873','T-1','till',3,'till.Sold',0,'{\"before\":6,\"cents\":100}','{\"causation_id\":\"00000000-0000-4000-8000-0000000000c1\",\"correlation_id\":\"00000000-0000-4000-8000-0000000000c1\"}','2020-01-01 11:46:40.538555',1,87),
('016f60ee-0b32-7c1c-8452-19d8da428e9f','T-2','till',3,'stream.Closed',0,'{}',NULL,'2020-01-01 11:46:50.802184',0,88),
('016f60ee-0ca5-7c21-9b24-2d2ad644c473','C-1','customer',0,'customer.Joined',0,'{\"customer\":\"C-1\",\"email\":\"ada@example.com\"}',NULL,'2020-01-01 11:46:51.173172',0,89),
('016f60ee-0ca5-7c21-9ca5-5425ce366165','C-2','customer',0,'customer.Joined',0,'{\"customer\":\"C-2\",\"email\":null}',NULL,'2020-01-01 11:46:51.173172',1,90),
('016f60ee-2423-7c05-ae08-9ba4ae896f92','C-2','moontide.subject',0,'subject.Forgotten',0,'{\"subject\":\"C-2\",\"tag\":\"customer\",\"customer\":\"C-2\"}',NULL,'2020-01-01 11:46:57.187465',1,91),
('016f60ee-4305-7c16-b780-30501f748230','order1','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:47:05.093129',0,92),
('016f60ee-4305-7c16-b881-bbef67724cc7','order1','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:47:05.093129',0,93),
('016f60ee-4305-7c16-b910-c5b6a26d911d','order1','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:47:05.093129',0,94),
('016f60ee-4305-7c16-baa4-2a4e42d43383','invoice1','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:47:05.093129',1,95),
('016f60ee-4305-7c16-bb63-267db4abd47e','cart1','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:47:05.093129',0,96),
('016f60ee-5ae8-7c37-ba71-22697021f353','order2','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:47:11.208229',1,97),
('016f60ee-5ae8-7c37-bbd5-77441105f279','order2','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:47:11.208229',1,98),
('016f60ee-5ae8-7c37-bc0d-0bd0db9639b4','order2','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:47:11.208229',1,99),
('016f60ee-5ae8-7c37-bd5e-8f83ce9a2a38','invoice2','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:47:11.208229',0,100),
('016f60ee-5ae8-7c37-be44-26d55ed19d53','cart2','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:47:11.208229',1,101),
('016f60ee-7e3f-7c3c-b7aa-0f4a584d965d','order3','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:47:20.255278',0,102),
('016f60ee-7e3f-7c3c-b859-10cefd97d42f','order3','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:47:20.255278',0,103),
('016f60ee-7e3f-7c3c-b9b0-ec3f040cfe0d','order3','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:47:20.255278',0,104),
('016f60ee-7e3f-7c3c-bad4-6b82abad9f72','invoice3','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:47:20.255278',1,105),
('016f60ee-7e3f-7c3c-bbb7-9c537056ef78','cart3','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:47:20.255278',0,106),
('016f60ee-7f17-7c33-acc0-70578e9e134c','K-1','card',0,'card.Frozen',0,'{}',NULL,'2020-01-01 11:47:20.471532',0,107),
('016f60ee-8006-7c33-a594-7b8a72eef55c','V-1','visit',0,'visit.Begun',0,'{\"visit\":\"V-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:47:20.710172',1,108),
('016f60ee-80ec-7c0e-b3cc-c086151cabde','T-1','tour',0,'tour.Begun',0,'{\"tour\":\"T-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:47:20.940942',1,109),
('016f60ee-9816-7c24-90c1-7a279f9b3999','order4','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:47:26.870298',1,110),
('016f60ee-9816-7c24-916b-04ae8efbdb51','order4','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:47:26.870298',1,111),
('016f60ee-9816-7c24-92cd-25a02e547a99','order4','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:47:26.870298',1,112),
('016f60ee-9816-7c24-9323-08390dd666c7','invoice4','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:47:26.870298',0,113),
('016f60ee-9816-7c24-94a1-cdcb4aac01be','cart4','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:47:26.870298',1,114),
('016f60ee-98c4-7c16-98d3-0a3e15b675d7','V-1','visit',1,'greet.Done',0,'{\"visit\":\"V-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:47:27.044172',1,115),
('016f60ee-9964-7c01-924a-9f90665570be','T-1','tour',1,'stay.Done',0,'{\"tour\":\"T-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:47:27.204626',1,116),
('016f60ee-b88f-7c1c-9e34-489b88af7e02','withdrawn','task',0,'task.Withdrawn',0,'{}',NULL,'2020-01-01 11:47:35.183522',1,117),
('016f60ee-b88f-7c1c-9f65-a67c6b10e43f','P-1','post',0,'post.Wanted',0,'{\"n\":\"plain\"}',NULL,'2020-01-01 11:47:35.183522',1,118),
('016f60ee-b88f-7c1c-a004-0544bfd9c599','P-2','post',0,'post.Wanted',0,'{\"n\":\"refused\"}',NULL,'2020-01-01 11:47:35.183522',0,119),
('016f60ee-b88f-7c1c-a1bc-2caa84450ff2','P-2','post',1,'post.Wanted',0,'{\"n\":\"plain\"}',NULL,'2020-01-01 11:47:35.183522',0,120),
('016f60ee-b88f-7c1c-a2af-1dbfc8358fff','P-3','post',0,'post.Wanted',0,'{\"after\":\"3h\",\"n\":\"plain\"}',NULL,'2020-01-01 11:47:35.183522',1,121),
('016f60ee-cbdd-7c1d-a707-2b34770a6250','error','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:40.125329',1,122),
('016f60ee-ccf0-7c15-85ac-19136f898a21','error','fault',1,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:40.400503',1,123),
('016f60ee-cdf4-7c33-854a-f131fa79c0bc','permanent','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:40.660189',1,124),
('016f60ee-cf38-7c28-8fe7-6941216c2114','long','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:40.984036',1,125),
('016f60ee-cffb-7c20-856b-13dc9eb1c3ad','sql','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:41.179990',1,126),
('016f60ee-d0f7-7c26-8e22-aeb4a4f4a7a8','unique','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:41.431617',0,127),
('016f60ee-d206-7c1b-85e7-5ef8e836394d','limit','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:41.702759',0,128),
('016f60ee-d377-7c10-8a5e-f6def1e67463','upcast','fault',0,'fault.Typed',0,'{\"n\":1}',NULL,'2020-01-01 11:47:42.071443',1,129),
('016f60ee-d377-7c10-8bce-2ff9312c096b','revision','fault',0,'fault.Typed',2,'{\"n\":1}',NULL,'2020-01-01 11:47:42.071443',0,130),
('016f60ee-d50b-7c18-ab41-1c6868ebca64','error','fault',2,'fault.Passing',0,'{}',NULL,'2020-01-01 11:47:42.475700',1,131),
('016f60ee-d50b-7c18-ac30-494732d2cc8a','error','fault',3,'fault.Fatal',0,'{}',NULL,'2020-01-01 11:47:42.475700',1,132),
('016f60ee-d50b-7c18-adf4-cdc04e415d99','C-1','fault',0,'fault.Called',0,'{}',NULL,'2020-01-01 11:47:42.475700',0,133),
('016f60ee-d50b-7c18-aeb3-be6651b988ce','key','fault',0,'fault.Shaped',0,'{\"key\":true}',NULL,'2020-01-01 11:47:42.475700',0,134),
('016f60ee-d50b-7c18-af74-9f678e318a6f','state','fault',0,'fault.Shaped',0,'{\"key\":\"state\",\"n\":\"text\"}',NULL,'2020-01-01 11:47:42.475700',0,135),
('016f60ee-d50b-7c18-b079-08419b530b90','B-1','box',0,'box.Ordered',0,'{\"shipping\":\"B-1\"}',NULL,'2020-01-01 11:47:42.475700',1,136),
('016f60ee-d50b-7c18-b1a6-14e45226eb1a','B-2','box',0,'box.Ordered',0,'{\"shipping\":\"B-2\"}',NULL,'2020-01-01 11:47:42.475700',0,137),
('016f60ee-d50b-7c18-b257-29a585837c70','B-1','box',1,'box.Packed',0,'{\"parcel\":\"P-1\",\"shipping\":\"B-1\"}',NULL,'2020-01-01 11:47:42.475700',1,138),
('016f60ee-d50b-7c18-b380-5b8f2eecc791','P-1','parcel',0,'parcel.Scanned',0,'{\"n\":1,\"parcel\":\"P-1\"}',NULL,'2020-01-01 11:47:42.475700',1,139),
('016f60ee-d50b-7c18-b427-3679d0e1f350','P-2','parcel',0,'parcel.Scanned',0,'{\"n\":2,\"parcel\":\"P-2\"}',NULL,'2020-01-01 11:47:42.475700',0,140),
('016f60ee-d50b-7c18-b5de-430e7ed7f7c8','P-2','parcel',1,'parcel.Scanned',0,'{\"n\":3,\"parcel\":\"P-2\"}',NULL,'2020-01-01 11:47:42.475700',0,141),
('016f60ee-d50b-7c18-b6a1-95e1f3a255f2','B-1','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01 11:47:42.475700',1,142),
('016f60ee-d50b-7c18-b7fa-ce2c6be5cdaf','rejected','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01 11:47:42.475700',1,143),
('01a2f876-8dae-7c31-bd02-f4d97a7cb9fa','B-1','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ee-d50b-7c18-b6a1-95e1f3a255f2\",\"correlation_id\":\"016f60ee-d50b-7c18-b6a1-95e1f3a255f2\"}','2020-01-01 11:47:44.854543',1,144),
('016f60f7-37f6-7c17-9035-04c1a113477a','B-1','bill',1,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,145),
('016f60f7-37f6-7c17-9141-26f4854d1a56','B-1','bill',2,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,146),
('016f60f7-37f6-7c17-92e9-2d6ec954c63b','B-1','bill',3,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,147),
('016f60f7-37f6-7c17-93b3-ab08711457ad','B-1','bill',4,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,148),
('016f60f7-37f6-7c17-94a9-ee49be6e249b','B-1','bill',5,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,149),
('016f60f7-37f6-7c17-95db-e9bfa228e84f','B-1','bill',6,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,150),
('016f60f7-37f6-7c17-96af-1c391a166dfc','B-1','bill',7,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,151),
('016f60f7-37f6-7c17-9716-e754b64aab4c','B-1','bill',8,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,152),
('016f60f7-37f6-7c17-98bc-198224bbdb3b','B-1','bill',9,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,153),
('016f60f7-37f6-7c17-9997-38173bd0e286','B-1','bill',10,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,154),
('016f60f7-37f6-7c17-9a13-0d7ec66e45a8','B-1','bill',11,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,155),
('016f60f7-37f6-7c17-9b8c-06cc4ae43647','B-1','bill',12,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,156),
('016f60f7-37f6-7c17-9ce9-ad348075d9a3','B-1','bill',13,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,157),
('016f60f7-37f6-7c17-9d5a-583dc52acff2','B-1','bill',14,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,158),
('016f60f7-37f6-7c17-9e94-76190d076748','B-1','bill',15,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,159),
('016f60f7-37f6-7c17-9f5c-da2b43b3725c','B-1','bill',16,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,160),
('016f60f7-37f6-7c17-a0bd-aa4904ade23c','B-1','bill',17,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,161),
('016f60f7-37f6-7c17-a1ae-a1f0ef202840','B-1','bill',18,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,162),
('016f60f7-37f6-7c17-a2fa-1b7a34a0b1e4','B-1','bill',19,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,163),
('016f60f7-37f6-7c17-a354-50d79550610c','B-1','bill',20,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:52.086132',1,164),
('016f60fa-1d38-7c0b-aefa-ff2f80c83af6','unprocessed','sale',0,'sale.Begun',0,'{\"sale\":\"unprocessed\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 12:00:01.848185',0,165);
CREATE TABLE `EVENT_STORE_GLOBAL_POSITION` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_STORE_GLOBAL_POSITION` VALUES
(1,165);
CREATE TABLE `HIGH_WATER_MARK_STORE` (
  `topic_name` varchar(255) NOT NULL,
  `high_water_mark` bigint(20) NOT NULL,
  `pending_end` bigint(20) DEFAULT NULL,
  `pending_horizon` bigint(20) DEFAULT NULL,
  `topic_start` bigint(20) NOT NULL DEFAULT 0,
  `lease_owner` varchar(255) DEFAULT NULL,
  `lease_expires_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`topic_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `HIGH_WATER_MARK_STORE` VALUES
('event-capture',39,NULL,NULL,0,'01a2f876-a91c-8c1f-8d99-3a9072d98076','2020-01-01 11:59:00.000000'),
('event-store',164,NULL,NULL,0,'01a2f876-a91c-8c1f-8d99-3a9072d98076','2020-01-01 11:59:00.000000');
CREATE TABLE `MOONTIDE_ARCHIVED_EVENTS` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `global_position` bigint(20) NOT NULL,
  `sequence_no` bigint(20) NOT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `digest` varchar(64) NOT NULL,
  PRIMARY KEY (`event_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_ARCHIVED_TYPES` (
  `archive_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `aggregate_type` varchar(255) NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `events` bigint(20) NOT NULL,
  `deleted` bigint(20) NOT NULL,
  `tag_rules` varchar(64) NOT NULL,
  PRIMARY KEY (`archive_id`,`aggregate_type`,`event_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_ARCHIVES` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `file` longtext NOT NULL,
  `state` varchar(64) NOT NULL,
  `digest` varchar(64) NOT NULL,
  `created_at` datetime(6) NOT NULL,
  `events` bigint(20) NOT NULL,
  `progress` bigint(20) NOT NULL,
  `first_position` bigint(20) NOT NULL,
  `last_position` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_CALL_KEYS` (
  `delivery_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `calls` longtext NOT NULL,
  `saved_at` datetime(6) NOT NULL,
  PRIMARY KEY (`delivery_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_CALL_KEYS` VALUES
('0422eac8-6f8c-5bed-9bce-473cdaefd602','1 19D7j5RDyVEefk7P3PaR6iQx 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:03.355817'),
('1273ee77-1bf6-52f8-998d-b71bbfed032f','1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:06.952783'),
('150ce4ee-4956-5f49-83fb-763a530200b9','1 PBGtHa5EbvrnBoSxYo8Jiyby vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:02.708523'),
('22355440-eed9-5752-a0eb-22bc8bf8af19','1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A\n','2020-01-01 11:56:42.154659'),
('226e7377-998d-50bf-964e-b10729343322','1 AVydeznYfd9O7iuy9dwrR0mo r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:03.169540'),
('232fcded-c664-50c4-872a-933afb3eebd9','1 YB5n6khLnqVxno-QXbn-8wT8 OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:48.220187'),
('2c80d2c9-217a-586c-ae50-37726ee35409','1 okfefC5LT31i4Wv3wkRqOGvG vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:47.782724'),
('30c633aa-d108-589a-9609-ec3bac00d4bd','1 Kqjp1R-NU0hL8BKVuoArpsbS vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:02.708523'),
('3278d881-3798-5f75-bf0e-cf4903da7ddf','1 3HFzRDqOTTZCKjN3Rc6rkSvH r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:48.140286'),
('33a24874-867f-59f6-b4d8-9254dcc4c259','1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE\n2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR\n','2020-01-01 11:47:39.444934'),
('3a2ad56f-50f4-5117-bb61-c0fba795b2d3','1 vsKDahQcgRFM8-_AabET2N-6 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:03.169540'),
('3b4cb558-d40a-5750-95de-828da547faba','1 Ep1nATR24tocvwG0pHl7vvQ6 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:02.708523'),
('49c90549-99cb-5674-86aa-5bbb9ccd9d6f','1 8p73M4psHihN4NA2UGu78KxV 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:48.232343'),
('56ea6a35-4db2-5f17-bda1-4c7798cd523f','1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A\n','2020-01-01 11:53:22.711723'),
('63d4ba6c-0b17-5a8d-a1a2-96a4636f66c1','1 fXMGNv6bSw0-HWOAH3HonzDT vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:02.708523'),
('797d3281-ce73-573e-b7aa-48019dc43ab5','1 5VbZJMjaD4v9tP17q5LQhBB2 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:02.708523'),
('8a801864-c51e-5625-a254-a2761b18d557','1 N-ik8Lhpi_E8bG4B8-punHM0 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:47.782724'),
('8a8e58ee-881c-5285-9a1b-b4cbfe335763','1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:02.708523'),
('8d4c0102-d2e7-525a-baaf-c09e09121720','1 Q8RFkYjf_wV_0EldGQ0bUIlJ vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:02.708523'),
('a2f5cb22-5db6-5604-8268-2d9e30296698','1 eXcaJwwDKW0yYZzAHXqDc54d vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:47.782724'),
('b42afb63-75dc-5eab-bdbf-d84550ad26ea','1 V6zKs8aUHtjSlAzIySUYZyFc r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:03.169540'),
('b4fbc783-375b-5902-aa5b-2a79226a37f3','1 GKC8sQW_wk1OR7cBGkNxnbYk OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:03.352029'),
('c319104d-3290-50fe-b31e-c9bf39b2cb13','1 wnlSfvwcBQsybKqGVsFYp60l vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:02.708523'),
('de605a0f-0b54-5d46-b0e3-3d14b1c61f1f','1 I38PIHzREtMXjQaIeqP8t6zA OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:47:06.852027'),
('ee392213-d8d2-8ab8-bb3c-2e79d9b4b677','1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj JDgQfTJu_FO-G-91wb0n8c7_\n2 M9R_xVNQbXZnUH-lm038yl4O GvHM4h09IZfqBBcdSELDTjjh b4MdpHKLzCwScg5ft20HSIg1\n','2020-01-01 11:47:47.669987'),
('f1e2cd8a-4423-5b9e-a255-ebd42c105c7c','1 mqWCTpe2xazPj-ICzm_Fjaat vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:47.782724'),
('f661f71c-a72c-537e-a1dc-b3a28e62bb38','1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE\n2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR\n','2020-01-01 11:47:39.652741'),
('fddee17c-2199-5824-a4ca-10d1b29f0fde','1 gvpcdxz2vGZcw4-reRfN1aC7 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:48.140286'),
('fe0fd58a-3455-5c83-ba4d-292bb39be02b','1 CcRIK3GbRk_ejlUOQzhJm3v_ r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:48.140286');
CREATE TABLE `MOONTIDE_CLOSED_STREAMS` (
  `global_position` bigint(20) NOT NULL,
  `aggregate_type` varchar(255) NOT NULL,
  `aggregate_id` varchar(255) NOT NULL,
  `closed_at` datetime(6) NOT NULL,
  `archive_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  PRIMARY KEY (`global_position`),
  UNIQUE KEY `uq_MOONTIDE_CLOSED_STREAMS_id` (`aggregate_type`,`aggregate_id`),
  KEY `idx_MOONTIDE_CLOSED_STREAMS_archive` (`archive_id`,`aggregate_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_CLOSED_STREAMS` VALUES
(88,'till','T-2','2020-01-01 11:46:50.802184',NULL);
CREATE TABLE `MOONTIDE_COMMAND_DIGESTS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `digest` varchar(64) NOT NULL,
  `created_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `idx_MOONTIDE_COMMAND_DIGESTS_at` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_COMMAND_DIGESTS` VALUES
('00000000-0000-4000-8000-0000000000c1','ZCnbOgJWjJg0cMVM4BI62sCC','2020-01-01 11:46:40.555732');
CREATE TABLE `MOONTIDE_ERASED_EVENTS` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `erasure_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  PRIMARY KEY (`event_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_ERASED_EVENTS` VALUES
('016f60ee-0ca5-7c21-9ca5-5425ce366165','31bffc51-b75a-55d2-a859-faae67bf37be');
CREATE TABLE `MOONTIDE_ERASURES` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `subject_tag` varchar(255) NOT NULL,
  `subject_value` varchar(255) NOT NULL,
  `state` varchar(16) NOT NULL,
  `requested_at` datetime(6) NOT NULL,
  `erased_at` datetime(6) DEFAULT NULL,
  `copies` longtext DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_ERASURES` VALUES
('31bffc51-b75a-55d2-a859-faae67bf37be','customer','C-2','partial','2020-01-01 11:46:56.252937','2020-01-01 11:46:56.252937','value 11 73f ae0bfe8cb74bb109 2\nvalue 5 a0d df2e4be31fda6c7a 1\nvalue 7 2fb 9b55499b9808f1af 1\nvalue 3 7e2 a37537d2d0d01103 1\nevents 01a2f875-c63c-7c29-8508-b4335a6ae921\n');
CREATE TABLE `MOONTIDE_EVENT_CONTRACTS` (
  `event_type` varchar(255) NOT NULL,
  `revision` bigint(20) NOT NULL,
  `fields` longtext NOT NULL,
  PRIMARY KEY (`event_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_EVENT_TAGS` (
  `tag` varchar(255) NOT NULL,
  `global_position` bigint(20) NOT NULL,
  PRIMARY KEY (`tag`,`global_position`),
  KEY `idx_MOONTIDE_EVENT_TAGS_pos` (`global_position`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_EVENT_TAGS` VALUES
('41c11ae79f57e637a095827aabdb5737',90),
('9f7b9c33fa4ff6746f219c650cf89a00',89);
CREATE TABLE `MOONTIDE_FAILURE_TRACES` (
  `message_position` bigint(20) NOT NULL,
  `consumer_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `source_name` varchar(255) NOT NULL,
  `partition_no` int(11) NOT NULL,
  `key_hash` bigint(20) NOT NULL,
  `reason_hash` bigint(20) NOT NULL,
  `stack_trace` text NOT NULL,
  PRIMARY KEY (`message_position`,`consumer_id`,`source_name`,`partition_no`,`key_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_FAILURE_TRACES` VALUES
(-3,'5ba1cdef-79a2-5def-8f4d-8c79d9310e4a','',0,0,-1269551680429701713,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:51'),
(-2,'01a2f875-1c30-7c1e-ac78-1703c00da418','',0,0,-8141773971111521599,'handlers/sagas.lua:49'),
(-1,'016f6056-26ce-7c17-85ae-df77b9b2e8b8','',0,0,9152332584506790361,'handlers/tasks.lua:8\nhandlers/tasks.lua:17'),
(-1,'016f60ee-a3ec-7c3c-a3cb-c81c456ee8ac','',0,0,9152332584506790361,'handlers/tasks.lua:8\nhandlers/tasks.lua:17'),
(-1,'016f60ee-a4dc-7c0a-bfcb-c81c45dad0f8','',0,0,9152331484995162150,'handlers/tasks.lua:9\nhandlers/tasks.lua:17'),
(-1,'016f60ee-a5c8-7c1a-becb-c81c455cd207','',0,0,-7651920776258275254,'handlers/tasks.lua:10\nhandlers/tasks.lua:17'),
(-1,'016f60ee-a730-7c0a-a8cb-c81c45620195','',0,0,-7651929572351300942,'handlers/tasks.lua:18'),
(-1,'016f60ee-a934-7c34-b0e4-7160be3c4012','',0,0,9152332584506790361,'handlers/tasks.lua:8\nhandlers/tasks.lua:17'),
(-1,'016f60ee-aa5f-7c32-aae4-7160be8291f3','',0,0,9152331484995162150,'handlers/tasks.lua:9\nhandlers/tasks.lua:17'),
(-1,'016f60ee-ab80-7c0a-91d0-f50faf88c707','',0,0,9152332584506790361,'handlers/tasks.lua:8\nhandlers/tasks.lua:17'),
(-1,'016f60ee-b5b3-7c37-b8ae-df77b917fe85','',0,0,-7651929572351300942,'handlers/tasks.lua:18'),
(-1,'016f60ee-b790-7c2e-b2b2-4dd50cbbbf60','',0,0,-4619838219381920570,'handlers/bills.lua:5'),
(-1,'1273ee77-1bf6-52f8-998d-b71bbfed032f','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'232fcded-c664-50c4-872a-933afb3eebd9','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'30c633aa-d108-589a-9609-ec3bac00d4bd','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'49c90549-99cb-5674-86aa-5bbb9ccd9d6f','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'63d4ba6c-0b17-5a8d-a1a2-96a4636f66c1','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'8a8e58ee-881c-5285-9a1b-b4cbfe335763','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'b42afb63-75dc-5eab-bdbf-d84550ad26ea','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'b4fbc783-375b-5902-aa5b-2a79226a37f3','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'f1e2cd8a-4423-5b9e-a255-ebd42c105c7c','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'fe0fd58a-3455-5c83-ba4d-292bb39be02b','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(21,'01a2f874-683b-7c1c-ad20-9989ea8fe939','event-store',0,763646887640320190,-8141781667692919076,'handlers/sagas.lua:46'),
(34,'01a2f874-683b-7c1c-9198-893f545403c5','event-capture',0,-7774775772631866346,-4619838219381920570,'handlers/bills.lua:5'),
(35,'01a2f874-683b-7c1c-9198-893f545403c5','event-capture',0,1949753790166010136,-4619838219381920570,'handlers/bills.lua:5'),
(122,'01a2f874-683b-7c1c-a5de-fd1a60852334','event-store',1,-6956844413262410447,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21'),
(124,'01a2f874-683b-7c1c-a5de-fd1a60852334','event-store',1,1260639052295524485,1200920825872714725,'handlers/faults.lua:10\nhandlers/faults.lua:21'),
(125,'01a2f874-683b-7c1c-a5de-fd1a60852334','event-store',1,-3609413354578155725,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:11\nhandlers/faults.lua:21'),
(126,'01a2f874-683b-7c1c-a5de-fd1a60852334','event-store',1,-9050969604196334177,-6560171485704905531,'handlers/faults.lua:12\nhandlers/faults.lua:21'),
(129,'01a2f874-683b-7c1c-a5de-fd1a60852334','event-store',1,4945551810424718543,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:27\nhandlers/faults.lua:30'),
(131,'01a2f874-683b-7c1c-a62f-a648939d7dcc','event-store',1,-6956844413262410447,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21'),
(132,'01a2f874-683b-7c1c-a7dc-02332231c560','event-store',1,-6956844413262410447,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21'),
(133,'01a2f874-683b-7c1c-a98c-60716fbb3fec','event-store',0,931798831395837748,1196137950290943000,'handlers/faults.lua:40');
CREATE TABLE `MOONTIDE_HLC_CHECKPOINT` (
  `node_key` varchar(255) NOT NULL,
  `hlc` bigint(20) NOT NULL,
  PRIMARY KEY (`node_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_HLC_CHECKPOINT` VALUES
('moontide-1',103407891643367430),
('moontide-16',103407238337593344),
('moontide-18',103407891465764878),
('moontide-21',103407892048248838),
('moontide-35',103407894122201089),
('moontide-39',103407895119724547),
('moontide-40',103407237935661059),
('moontide-47',103407884893683714),
('moontide-49',103407892429078529);
CREATE TABLE `MOONTIDE_INBOX` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `inbox_name` varchar(255) NOT NULL,
  `message_source` varchar(1000) DEFAULT NULL,
  `message_id` varchar(1000) NOT NULL,
  `resend` bigint(20) NOT NULL,
  `received_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `idx_MOONTIDE_INBOX_age` (`received_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_INBOX` VALUES
('f941e0ea-d88c-575b-980c-62a6a20ad580','letters',NULL,'m-1',0,'2020-01-01 11:45:02.751548');
CREATE TABLE `MOONTIDE_INBOX_LETTERS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `arrival` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `inbox_name` varchar(255) NOT NULL,
  `reason` varchar(1000) NOT NULL,
  `body_size` bigint(20) NOT NULL,
  `received_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `idx_MOONTIDE_INBOX_LETTERS_age` (`arrival`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_INBOX_LETTERS` VALUES
('5ba1cdef-79a2-5def-8f4d-8c79d9310e4a','01a2f875-4477-7c2a-81ba-af43f31075ef','letters','map failed: handlers/faults.lua:6: unreadable',7,'2020-01-01 11:45:02.751548');
CREATE TABLE `MOONTIDE_INBOX_MARKS` (
  `inbox_name` varchar(255) NOT NULL,
  `partition_no` bigint(20) NOT NULL,
  `address` text NOT NULL,
  `epoch` bigint(20) NOT NULL,
  `next_offset` bigint(20) NOT NULL,
  `proof` bigint(20) NOT NULL,
  `entry_id` varchar(1000) NOT NULL,
  PRIMARY KEY (`inbox_name`,`partition_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_INBOX_MARKS` VALUES
('letters',0,'redis:letters\nredis\nmoontide-letters',0,2,2736837673052308396,'1799464763967-0');
CREATE TABLE `MOONTIDE_INBOX_PARTS` (
  `letter_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `part_no` bigint(20) NOT NULL,
  `kind` varchar(255) NOT NULL,
  `name` longblob NOT NULL,
  `content` longblob NOT NULL,
  PRIMARY KEY (`letter_id`,`part_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_INBOX_PARTS` VALUES
('5ba1cdef-79a2-5def-8f4d-8c79d9310e4a',0,'position','',0x313739393436343736333936372D30),
('5ba1cdef-79a2-5def-8f4d-8c79d9310e4a',1,'header',0x776562686F6F6B2D6964,0x6D2D32),
('5ba1cdef-79a2-5def-8f4d-8c79d9310e4a',2,'header',0x6576656E742D74797065,0x6C65747465722E5265636569766564),
('5ba1cdef-79a2-5def-8f4d-8c79d9310e4a',3,'body','',0x7B226E223A327D);
CREATE TABLE `MOONTIDE_INBOX_SOURCES` (
  `inbox_name` varchar(255) NOT NULL,
  `paused_at` datetime(6) DEFAULT NULL,
  `lag_count` bigint(20) DEFAULT NULL,
  `measured_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`inbox_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_INBOX_SOURCES` VALUES
('letters',NULL,0,'2020-01-01 11:45:02.927977');
CREATE TABLE `MOONTIDE_INBOX_STATE` (
  `inbox_name` varchar(255) NOT NULL,
  `received_at` datetime(6) DEFAULT NULL,
  `last_error` varchar(1000) DEFAULT NULL,
  `stored_count` bigint(20) NOT NULL DEFAULT 0,
  `duplicate_count` bigint(20) NOT NULL DEFAULT 0,
  `expired_count` bigint(20) NOT NULL DEFAULT 0,
  `ignored_count` bigint(20) NOT NULL DEFAULT 0,
  `refused_count` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`inbox_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_INBOX_STATE` VALUES
('letters','2020-01-01 11:45:02.751548',NULL,1,0,0,0,1),
('letters#read','2020-01-01 11:45:02.789063',NULL,0,0,0,0,0);
CREATE TABLE `MOONTIDE_JOBS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `listener` varchar(255) NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_size` bigint(20) NOT NULL,
  `ordering_key` varchar(255) DEFAULT NULL,
  `created_at` datetime(6) NOT NULL,
  `status` varchar(16) NOT NULL,
  `due_at` datetime(6) NOT NULL,
  `attempts` int(11) NOT NULL DEFAULT 0,
  `claim_token` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `last_error` varchar(1000) DEFAULT NULL,
  `last_attempt_at` datetime(6) DEFAULT NULL,
  `retried_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `idx_MOONTIDE_JOBS_due` (`listener`,`status`,`due_at`,`id`),
  KEY `idx_MOONTIDE_JOBS_event` (`event_id`),
  KEY `idx_MOONTIDE_JOBS_key` (`ordering_key`,`listener`,`status`,`created_at`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_JOBS` VALUES
('016f6055-7dd4-7c27-b6b9-359f50688151','orphans','task.Orphaned','016f6055-7dce-7c09-a7d2-e73b74127b7a',13,NULL,'2020-01-01 10:00:13.140028','scheduled','2020-01-01 10:00:13.140028',0,NULL,NULL,NULL,NULL),
('016f6056-26ce-7c17-85ae-df77b9b2e8b8','retried','task.Retried','016f6056-26ce-7c17-84a6-df7af8ef3734',12,NULL,'2020-01-01 09:00:56.398420','delayed','2020-01-01 12:45:02.515167',2,NULL,'error: handlers/tasks.lua:8: unlucky 87a91068-f40d-5ab0-93b9-48a23195ce6d','2020-01-01 11:45:02.503748',NULL),
('016f6056-28ee-7c0a-bcf8-9aafb5e48353','urgent','task.Urgent','016f6056-28eb-7c0a-9512-9cfb4b7c0c3d',13,NULL,'2020-01-01 09:00:56.942611','failed','2020-01-01 11:47:39.450471',0,NULL,'expired: the job is older than max_age; last error: none',NULL,NULL),
('016f60ee-a2f4-7c2c-9acb-c81c453325b6','tasks','task.Due','016f60ee-a2f3-7c34-9291-38675c9cf0fc',13,NULL,'2020-01-01 11:47:29.652799','done','2020-01-01 11:47:39.251832',1,NULL,NULL,'2020-01-01 11:47:39.238089',NULL),
('016f60ee-a3ec-7c3c-a3cb-c81c456ee8ac','tasks','task.Due','016f60ee-a3eb-7c34-8696-26c19229926d',12,NULL,'2020-01-01 11:47:29.900151','failed','2020-01-01 11:47:39.440070',1,NULL,'error: handlers/tasks.lua:8: unlucky bd8c4322-1c07-5b32-b640-5b75f187fd6c','2020-01-01 11:47:39.437065',NULL),
('016f60ee-a4dc-7c0a-bfcb-c81c45dad0f8','tasks','task.Due','016f60ee-a4dc-7c0a-beae-4da0d1a1d6fb',14,NULL,'2020-01-01 11:47:30.140601','failed','2020-01-01 11:47:39.553398',1,NULL,'error: handlers/tasks.lua:9: never','2020-01-01 11:47:39.552112',NULL),
('016f60ee-a5c8-7c1a-becb-c81c455cd207','tasks','task.Due','016f60ee-a5c0-7c3d-932d-a80f9c52921c',13,NULL,'2020-01-01 11:47:30.376141','failed','2020-01-01 11:47:39.592980',1,NULL,'error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7','2020-01-01 11:47:39.589709',NULL),
('016f60ee-a730-7c0a-a8cb-c81c45620195','tasks','task.Due','016f60ee-a727-7c02-8e13-201727fec6fb',13,NULL,'2020-01-01 11:47:30.736273','failed','2020-01-01 11:47:39.664361',1,NULL,'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1','2020-01-01 11:47:39.611881',NULL),
('016f60ee-a82a-7c2b-83cb-c81c450015a9','tasks','task.Due','016f60ee-a829-7c17-95a6-12bac1fd3e11',14,NULL,'2020-01-01 11:47:30.986129','delayed','2020-01-01 12:47:39.655946',0,NULL,'snooze: handlers/tasks.lua:11: snoozed for 3600s','2020-01-01 11:47:39.653540',NULL),
('016f60ee-a934-7c34-b0e4-7160be3c4012','watched','task.Watched','016f60ee-a931-7c3d-be22-e447b4b6dca5',12,NULL,'2020-01-01 11:47:31.252236','failed','2020-01-01 11:47:39.446103',1,NULL,'error: handlers/tasks.lua:8: unlucky 59f0c070-3e8e-56f7-9307-232d650de2aa','2020-01-01 11:47:39.318517',NULL),
('016f60ee-aa5f-7c32-aae4-7160be8291f3','watched','task.Watched','016f60ee-aa5b-7c08-8342-28675b3fb663',14,NULL,'2020-01-01 11:47:31.551954','failed','2020-01-01 11:47:39.597333',1,NULL,'error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology','2020-01-01 11:47:39.560126',NULL),
('016f60ee-ab80-7c0a-91d0-f50faf88c707','ordered','task.Ordered','016f60ee-ab80-7c0a-904f-2fcc170f3ea8',12,'O-1','2020-01-01 11:47:31.840788','failed','2020-01-01 11:47:39.298640',1,NULL,'error: handlers/tasks.lua:8: unlucky f4ca2dfb-b653-5011-ba36-eb783ed862be','2020-01-01 11:47:39.295534',NULL),
('016f60ee-ac91-7c28-8ed0-f50faf7d7018','ordered','task.Ordered','016f60ee-ac91-7c28-8d20-62f1cb583664',13,'O-1','2020-01-01 11:47:32.113574','held','2020-01-01 11:47:32.113574',0,NULL,NULL,NULL,NULL),
('016f60ee-ae77-7c03-80cb-c81c458a9b7c','tasks','task.Due','016f60ee-ae76-7c26-87fd-8808f51a5609',12,NULL,'2020-01-01 13:47:32.599233','scheduled','2020-01-01 13:47:32.599233',0,NULL,NULL,NULL,NULL),
('016f60ee-b1f2-7c1e-abcb-c81c453ea5e3','tasks','task.Due','016f60ee-b1f2-7c1e-aa7c-061e293e5c3d',14,NULL,'2020-01-01 13:47:33.490667','scheduled','2020-01-01 13:47:33.490667',0,NULL,NULL,NULL,NULL),
('016f60ee-b2f9-7c29-8d7a-9edba9c36009','resting','task.Paused','016f60ee-b2f8-7c0d-b1e5-7c2dab32f585',13,NULL,'2020-01-01 11:47:33.753905','pending','2020-01-01 11:47:33.753905',0,NULL,NULL,NULL,NULL),
('016f60ee-b406-7c3e-a07a-9edba9e8f00d','resting','task.Paused','016f60ee-b406-7c3e-9fac-75f09d317fb8',13,NULL,'2020-01-01 11:47:34.022789','pending','2019-07-05 11:47:34.022789',0,NULL,NULL,NULL,NULL),
('016f60ee-b5b3-7c37-b8ae-df77b917fe85','retried','task.Retried','016f60ee-b5b3-7c37-b7cb-f25ee2069e50',13,NULL,'2020-01-01 11:47:34.451973','delayed','2020-01-01 12:47:39.557550',1,NULL,'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1','2020-01-01 11:47:39.299588',NULL),
('016f60ee-b790-7c2e-b2b2-4dd50cbbbf60','fees','fee.Due','00000000-0000-4000-8000-0000000000c1',7,NULL,'2020-01-01 11:47:34.928614','failed','2020-01-01 11:47:39.218186',1,NULL,'error: handlers/bills.lua:5: unpaid 9958bd72-44d9-527e-a0d1-01952e824408','2020-01-01 11:47:39.204257',NULL),
('016f60f4-002f-7c2c-a3f8-9aafb52000e5','urgent','task.Urgent','016f60f4-002e-7c19-9f6f-4d9f852aea1d',12,NULL,'2020-01-01 11:53:21.199153','running','2020-01-01 11:57:03.860582',0,'016f60f7-3ee4-7c34-b664-5a3acbdc781b','expired: the job is older than max_age; last error: none',NULL,NULL),
('016f60f4-0607-7c2d-89e4-7160bef8618e','watched','task.Watched','016f60f4-0606-7c3e-8c6b-ce0843573a2e',12,NULL,'2020-01-01 11:53:22.695420','failed','2020-01-01 11:56:51.881936',1,NULL,'crash: the worker stopped responding during this attempt, and its lease expired','2020-01-01 11:53:22.710044',NULL),
('016f60f7-110a-7c3d-abae-df77b9646155','retried','task.Retried','016f60f7-1109-7c15-841a-1a998d06ce7c',12,NULL,'2020-01-01 11:56:42.122784','running','2020-01-01 11:57:02.153797',1,'016f60f7-1121-7c2c-87c4-53fe39d428bd',NULL,'2020-01-01 11:56:42.145521',NULL),
('016f60f7-3983-7c27-b4cb-c81c452692a2','tasks','task.Due','016f60f7-3981-7c29-ba67-792af31be683',12,NULL,'2020-01-01 11:56:52.483212','delayed','2020-01-01 11:56:53.885682',0,NULL,'conflict: postponed, wait 3 of 18: Lock wait timeout exceeded; try restarting transaction (1205)',NULL,NULL),
('01a2f875-c63c-7c29-86dc-10b9567f1b6f','welcome','welcome.Due','01a2f875-c63c-7c29-843f-8db3619ae5c6',142,'C-1','2020-01-01 13:46:55.184024','scheduled','2020-01-01 13:46:55.184024',0,NULL,NULL,NULL,NULL),
('01a2f875-c63c-7c29-877d-9aafc01f4456','welcome','welcome.Due','01a2f875-c63c-7c29-8508-b4335a6ae921',144,'C-2','2020-01-01 13:46:55.184024','scheduled','2020-01-01 13:46:55.184024',0,NULL,NULL,NULL,NULL),
('0422eac8-6f8c-5bed-9bce-473cdaefd602','sale:mail','moontide:call','0422eac8-6f8c-5bed-9bce-473cdaefd602',77,'done','2020-01-01 11:47:03.281756','done','2020-01-01 11:47:03.432077',1,NULL,NULL,'2020-01-01 11:47:03.353467',NULL),
('1273ee77-1bf6-52f8-998d-b71bbfed032f','sale:pay','moontide:call','1273ee77-1bf6-52f8-998d-b71bbfed032f',38,'pay-down.fresh','2020-01-01 11:47:06.931636','delayed','2020-01-01 12:47:07.001230',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:47:06.945475',NULL),
('150ce4ee-4956-5f49-83fb-763a530200b9','sale:pay','moontide:call','150ce4ee-4956-5f49-83fb-763a530200b9',32,'pay-busy','2020-01-01 11:47:02.376468','delayed','2020-01-01 12:47:02.979753',0,NULL,'snooze: handlers/sagas.lua:13: snoozed for 3600s; requests that had succeeded: 1','2020-01-01 11:47:02.654689',NULL),
('226e7377-998d-50bf-964e-b10729343322','sale:ship','moontide:call','226e7377-998d-50bf-964e-b10729343322',51,'done','2020-01-01 11:47:03.071088','done','2020-01-01 11:47:03.200348',1,NULL,NULL,'2020-01-01 11:47:03.132284',NULL),
('232fcded-c664-50c4-872a-933afb3eebd9','sale:pay:compensation','moontide:call','232fcded-c664-50c4-872a-933afb3eebd9',78,'ship-declined.refund-down.early','2020-01-01 09:00:48.193149','delayed','2020-01-01 12:45:02.683424',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:45:02.538840',NULL),
('2c80d2c9-217a-586c-ae50-37726ee35409','sale:pay','moontide:call','2c80d2c9-217a-586c-ae50-37726ee35409',39,'mail-down.early','2020-01-01 09:00:47.393326','done','2020-01-01 09:00:48.033440',1,NULL,NULL,'2020-01-01 09:00:47.743897',NULL),
('30c633aa-d108-589a-9609-ec3bac00d4bd','sale:pay','moontide:call','30c633aa-d108-589a-9609-ec3bac00d4bd',40,'pay-down.stopped','2020-01-01 11:47:02.376468','done','2020-01-01 11:47:06.738638',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:47:02.654689',NULL),
('3278d881-3798-5f75-bf0e-cf4903da7ddf','sale:ship','moontide:call','3278d881-3798-5f75-bf0e-cf4903da7ddf',78,'ship-declined.refund-down.early','2020-01-01 09:00:48.120396','done','2020-01-01 09:00:48.155947',1,NULL,NULL,'2020-01-01 09:00:48.131602',NULL),
('3a2ad56f-50f4-5117-bb61-c0fba795b2d3','sale:ship','moontide:call','3a2ad56f-50f4-5117-bb61-c0fba795b2d3',72,'ship-declined.refund-down','2020-01-01 11:47:03.071088','done','2020-01-01 11:47:03.200348',1,NULL,NULL,'2020-01-01 11:47:03.132284',NULL),
('3b4cb558-d40a-5750-95de-828da547faba','sale:pay','moontide:call','3b4cb558-d40a-5750-95de-828da547faba',36,'pay-declined','2020-01-01 11:47:02.376468','done','2020-01-01 11:47:02.970164',1,NULL,NULL,'2020-01-01 11:47:02.654689',NULL),
('49c90549-99cb-5674-86aa-5bbb9ccd9d6f','sale:mail','moontide:call','49c90549-99cb-5674-86aa-5bbb9ccd9d6f',88,'mail-down.early','2020-01-01 09:00:48.193149','delayed','2020-01-01 12:45:02.692155',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:45:02.555689',NULL),
('63d4ba6c-0b17-5a8d-a1a2-96a4636f66c1','sale:pay','moontide:call','63d4ba6c-0b17-5a8d-a1a2-96a4636f66c1',32,'pay-down','2020-01-01 11:47:02.376468','delayed','2020-01-01 12:47:02.979753',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:47:02.654689',NULL),
('797d3281-ce73-573e-b7aa-48019dc43ab5','sale:pay','moontide:call','797d3281-ce73-573e-b7aa-48019dc43ab5',33,'ship-down','2020-01-01 11:47:02.376468','done','2020-01-01 11:47:02.970164',1,NULL,NULL,'2020-01-01 11:47:02.654689',NULL),
('8a801864-c51e-5625-a254-a2761b18d557','sale:pay','moontide:call','8a801864-c51e-5625-a254-a2761b18d557',39,'ship-down.early','2020-01-01 09:00:47.393326','done','2020-01-01 09:00:48.033440',1,NULL,NULL,'2020-01-01 09:00:47.743897',NULL),
('8a8e58ee-881c-5285-9a1b-b4cbfe335763','sale:pay','moontide:call','8a8e58ee-881c-5285-9a1b-b4cbfe335763',38,'pay-down.fresh','2020-01-01 11:47:02.376468','done','2020-01-01 11:47:06.931636',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:47:02.654689',NULL),
('8d4c0102-d2e7-525a-baaf-c09e09121720','sale:pay','moontide:call','8d4c0102-d2e7-525a-baaf-c09e09121720',49,'ship-declined.refund-down','2020-01-01 11:47:02.376468','done','2020-01-01 11:47:02.970164',1,NULL,NULL,'2020-01-01 11:47:02.654689',NULL),
('a2f5cb22-5db6-5604-8268-2d9e30296698','sale:pay','moontide:call','a2f5cb22-5db6-5604-8268-2d9e30296698',55,'ship-declined.refund-down.early','2020-01-01 09:00:47.393326','done','2020-01-01 09:00:48.033440',1,NULL,NULL,'2020-01-01 09:00:47.743897',NULL),
('b42afb63-75dc-5eab-bdbf-d84550ad26ea','sale:ship','moontide:call','b42afb63-75dc-5eab-bdbf-d84550ad26ea',56,'ship-down','2020-01-01 11:47:03.071088','delayed','2020-01-01 12:47:03.221544',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:47:03.132284',NULL),
('b4fbc783-375b-5902-aa5b-2a79226a37f3','sale:pay:compensation','moontide:call','b4fbc783-375b-5902-aa5b-2a79226a37f3',72,'ship-declined.refund-down','2020-01-01 11:47:03.281756','delayed','2020-01-01 12:47:03.387375',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:47:03.348973',NULL),
('c319104d-3290-50fe-b31e-c9bf39b2cb13','sale:pay','moontide:call','c319104d-3290-50fe-b31e-c9bf39b2cb13',28,'done','2020-01-01 11:47:02.376468','done','2020-01-01 11:47:02.970164',1,NULL,NULL,'2020-01-01 11:47:02.654689',NULL),
('de605a0f-0b54-5d46-b0e3-3d14b1c61f1f','sale:pay:compensation','moontide:call','de605a0f-0b54-5d46-b0e3-3d14b1c61f1f',40,'pay-down.stopped','2020-01-01 11:47:06.738638','done','2020-01-01 11:47:06.953785',1,NULL,NULL,'2020-01-01 11:47:06.848696',NULL),
('f1e2cd8a-4423-5b9e-a255-ebd42c105c7c','sale:pay','moontide:call','f1e2cd8a-4423-5b9e-a255-ebd42c105c7c',38,'pay-down.early','2020-01-01 09:00:47.393326','delayed','2020-01-01 12:45:02.677848',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:45:02.524120',NULL),
('fddee17c-2199-5824-a4ca-10d1b29f0fde','sale:ship','moontide:call','fddee17c-2199-5824-a4ca-10d1b29f0fde',62,'mail-down.early','2020-01-01 09:00:48.120396','done','2020-01-01 09:00:48.155947',1,NULL,NULL,'2020-01-01 09:00:48.131602',NULL),
('fe0fd58a-3455-5c83-ba4d-292bb39be02b','sale:ship','moontide:call','fe0fd58a-3455-5c83-ba4d-292bb39be02b',62,'ship-down.early','2020-01-01 09:00:48.120396','delayed','2020-01-01 12:45:02.687768',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:45:02.543250',NULL);
CREATE TABLE `MOONTIDE_JOB_DETAILS` (
  `job_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `priority` int(11) DEFAULT NULL,
  `unique_text` varchar(255) DEFAULT NULL,
  `gave_up` varchar(1000) DEFAULT NULL,
  `hook_tries` int(11) DEFAULT NULL,
  `errors` longtext DEFAULT NULL,
  PRIMARY KEY (`job_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_JOB_DETAILS` VALUES
('016f6056-26ce-7c17-85ae-df77b9b2e8b8',3,'retried',NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:58.668232Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky 87a91068-f40d-5ab0-93b9-48a23195ce6d\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:02.517706Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky 87a91068-f40d-5ab0-93b9-48a23195ce6d\"}\n'),
('016f6056-28ee-7c0a-bcf8-9aafb5e48353',NULL,NULL,NULL,1,'{\"attempt\":0,\"at\":\"2020-01-01T11:47:39.323778Z\",\"error\":\"expired: the job is older than max_age; last error: none\"}\n'),
('016f60ee-a3ec-7c3c-a3cb-c81c456ee8ac',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.441104Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky bd8c4322-1c07-5b32-b640-5b75f187fd6c\"}\n'),
('016f60ee-a4dc-7c0a-bfcb-c81c45dad0f8',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.555143Z\",\"error\":\"error: handlers/tasks.lua:9: never\"}\n'),
('016f60ee-a5c8-7c1a-becb-c81c455cd207',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.594055Z\",\"error\":\"error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7\"}\n'),
('016f60ee-a730-7c0a-a8cb-c81c45620195',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.664633Z\",\"error\":\"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1\"}\n'),
('016f60ee-a934-7c34-b0e4-7160be3c4012',NULL,NULL,NULL,1,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.322747Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky 59f0c070-3e8e-56f7-9307-232d650de2aa\"}\n'),
('016f60ee-aa5f-7c32-aae4-7160be8291f3',NULL,NULL,NULL,1,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.570625Z\",\"error\":\"error: handlers/tasks.lua:9: never\"}\n{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.598900Z\",\"error\":\"error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology\"}\n'),
('016f60ee-ab80-7c0a-91d0-f50faf88c707',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.298924Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky f4ca2dfb-b653-5011-ba36-eb783ed862be\"}\n'),
('016f60ee-ae77-7c03-80cb-c81c458a9b7c',0,'kept',NULL,NULL,NULL),
('016f60ee-b1f2-7c1e-abcb-c81c453ea5e3',-5,NULL,NULL,NULL,NULL),
('016f60ee-b406-7c3e-a07a-9edba9e8f00d',-1,'first',NULL,NULL,NULL),
('016f60ee-b5b3-7c37-b8ae-df77b917fe85',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.558580Z\",\"error\":\"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1\"}\n'),
('016f60ee-b790-7c2e-b2b2-4dd50cbbbf60',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:39.232020Z\",\"error\":\"error: handlers/bills.lua:5: unpaid 9958bd72-44d9-527e-a0d1-01952e824408\"}\n'),
('016f60f4-002f-7c2c-a3f8-9aafb52000e5',NULL,NULL,'expired: the job is older than max_age; last error: none',1,'{\"attempt\":0,\"at\":\"2020-01-01T11:56:53.856908Z\",\"error\":\"expired: the job is older than max_age; last error: none\"}\n'),
('016f60f4-0607-7c2d-89e4-7160bef8618e',NULL,NULL,NULL,1,'{\"attempt\":1,\"at\":\"2020-01-01T11:56:51.876063Z\",\"error\":\"crash: the worker stopped responding during this attempt, and its lease expired\"}\n'),
('1273ee77-1bf6-52f8-998d-b71bbfed032f',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:07.001850Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('232fcded-c664-50c4-872a-933afb3eebd9',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:48.247723Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:02.683857Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('30c633aa-d108-589a-9609-ec3bac00d4bd',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:02.980491Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('49c90549-99cb-5674-86aa-5bbb9ccd9d6f',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:48.255856Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:02.692705Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('63d4ba6c-0b17-5a8d-a1a2-96a4636f66c1',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:02.980491Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('8a8e58ee-881c-5285-9a1b-b4cbfe335763',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:02.980491Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('b42afb63-75dc-5eab-bdbf-d84550ad26ea',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:03.222254Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('b4fbc783-375b-5902-aa5b-2a79226a37f3',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:03.411943Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('f1e2cd8a-4423-5b9e-a255-ebd42c105c7c',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:48.062276Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:02.678225Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('fe0fd58a-3455-5c83-ba4d-292bb39be02b',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:48.165352Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:02.688186Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n');
CREATE TABLE `MOONTIDE_JOB_LISTENERS` (
  `listener` varchar(255) NOT NULL,
  `rate_at` datetime(6) DEFAULT NULL,
  `paused_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`listener`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_JOB_LISTENERS` VALUES
('fees',NULL,NULL),
('ordered',NULL,NULL),
('orphans',NULL,NULL),
('resting',NULL,'2020-01-01 11:47:29.353276'),
('retried',NULL,NULL),
('sale:mail',NULL,NULL),
('sale:pay',NULL,NULL),
('sale:pay:compensation',NULL,NULL),
('sale:ship',NULL,NULL),
('tasks',NULL,NULL),
('urgent',NULL,NULL),
('watched',NULL,NULL),
('welcome',NULL,NULL);
CREATE TABLE `MOONTIDE_JOB_REQUESTS` (
  `arrival` bigint(20) NOT NULL AUTO_INCREMENT,
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `payload` longtext NOT NULL,
  `options` longtext DEFAULT NULL,
  `requested_at` datetime(6) NOT NULL,
  `status` varchar(16) NOT NULL DEFAULT 'pending',
  `attempts` int(11) NOT NULL DEFAULT 0,
  `claimed_at` datetime(6) DEFAULT NULL,
  `last_error` varchar(1000) DEFAULT NULL,
  PRIMARY KEY (`arrival`),
  KEY `idx_MOONTIDE_JOB_REQUESTS_next` (`status`,`arrival`),
  KEY `idx_MOONTIDE_JOB_REQUESTS_type` (`status`,`event_type`,`arrival`)
) ENGINE=InnoDB AUTO_INCREMENT=4 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_JOB_REQUESTS` VALUES
(1,'01a2f876-6b04-7a9e-aaf0-3144939020cb','task.Unknown','{\"n\":1}','{\"priority\":-1}','2020-01-01 11:59:00.000000','blocked',0,NULL,'the scripts do not declare this type with store = \"typed\"'),
(2,'01a2f876-6b0c-7366-a32c-453e07fb2ee7','task.Due','{\"n\":2}','{\"priority\":-1}','2020-01-01 11:59:00.000000','failed',0,NULL,'payload.n: expected text, got 2; see event type \"task.Due\" (handlers/tasks.lua:48)'),
(3,'01a2f876-db58-73d9-a033-4d1fc5300d5c','fee.Due','{\"n\":3}','{\"priority\":-1}','2020-01-01 11:59:00.000000','pending',0,NULL,NULL);
CREATE TABLE `MOONTIDE_JOB_UNIQUES` (
  `unique_text` varchar(255) NOT NULL,
  `used_at` datetime(6) DEFAULT NULL,
  `job_ids` longtext DEFAULT NULL,
  PRIMARY KEY (`unique_text`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_JOB_UNIQUES` VALUES
('first','2020-01-01 11:47:34.023234','016f60ee-b406-7c3e-a07a-9edba9e8f00d4116bb9a-5fe0-5a6e-bc3f-ec7fdbf20595'),
('kept','2020-01-01 11:47:32.605966','016f60ee-ae77-7c03-80cb-c81c458a9b7c7f79912f-8f97-588b-a29b-12b5591089ef'),
('retried','2020-01-01 09:00:56.398999','016f6056-26ce-7c17-85ae-df77b9b2e8b883fac3ea-35cc-5c10-b6e3-e225ab4957ba');
CREATE TABLE `MOONTIDE_OUTBOX_CLAIMS` (
  `outbox_name` varchar(255) NOT NULL,
  `row_id` varchar(255) NOT NULL,
  `publisher_name` varchar(255) NOT NULL,
  `status` varchar(16) NOT NULL DEFAULT 'pending',
  `attempts` int(11) NOT NULL DEFAULT 0,
  `due_at` datetime(6) DEFAULT NULL,
  `claim_token` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `last_error` varchar(1000) DEFAULT NULL,
  PRIMARY KEY (`outbox_name`,`row_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_OUTBOX_DELAYS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `outbox_route` varchar(255) NOT NULL,
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `tenant_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `execution_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `correlation_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `causation_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `payload` longtext NOT NULL,
  `created_at` datetime(6) NOT NULL,
  `due_at` datetime(6) NOT NULL,
  `ordering_key` varchar(255) DEFAULT NULL,
  `traceparent` varchar(255) DEFAULT NULL,
  `metadata` longtext DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_MOONTIDE_OUTBOX_DELAYS` (`event_id`,`outbox_route`),
  KEY `idx_MOONTIDE_OUTBOX_DELAYS_due` (`due_at`,`id`),
  KEY `idx_MOONTIDE_OUTBOX_DELAYS_route` (`outbox_route`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_OUTBOX_DELAYS` VALUES
('01a2f876-7374-7c34-b00a-c7045a8f8d63','post','45a0f143-1839-51ef-b75a-892814616f64','post.Send',NULL,NULL,'016f60ee-b88f-7c1c-a2af-1dbfc8358fff','016f60ee-b88f-7c1c-a2af-1dbfc8358fff','2020-01-01 11:47:38.995261','{\"after\":\"3h\",\"n\":\"plain\"}','2020-01-01 11:47:39.029210','2020-01-01 14:47:39.029210','P-3',NULL,NULL);
CREATE TABLE `MOONTIDE_OUTBOX_PUBLISHERS` (
  `publisher_name` varchar(255) NOT NULL,
  `paused` tinyint(1) NOT NULL DEFAULT 0,
  `pause_reason` varchar(1000) DEFAULT NULL,
  `outage` varchar(1000) DEFAULT NULL,
  `retry_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`publisher_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_OUTBOX_PUBLISHERS` VALUES
('partner',1,NULL,NULL,NULL),
('post',0,NULL,NULL,NULL);
CREATE TABLE `MOONTIDE_REBUILDS` (
  `projection` varchar(255) NOT NULL,
  `phase` varchar(63) NOT NULL,
  `live_table` varchar(63) NOT NULL,
  `shadow_table` varchar(63) NOT NULL,
  `incoming_table` varchar(63) DEFAULT NULL,
  `is_rollback` tinyint(1) NOT NULL,
  `keep_us` bigint(20) NOT NULL,
  `phase_since` datetime(6) NOT NULL,
  `synced_through` varchar(255) DEFAULT NULL,
  `last_error` text DEFAULT NULL,
  `old_snapshots` text DEFAULT NULL,
  PRIMARY KEY (`projection`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_SAGA_ASSOCIATIONS` (
  `saga_type` varchar(255) NOT NULL,
  `name` varchar(40) NOT NULL,
  `value` varchar(200) NOT NULL,
  `saga_id` varchar(255) NOT NULL,
  `instance_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `released` int(11) NOT NULL DEFAULT 0,
  `since_source` varchar(255) DEFAULT NULL,
  `since_position` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`saga_type`,`name`,`value`),
  KEY `idx_MOONTIDE_SAGA_ASSOCIATIONS_instance` (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SAGA_ASSOCIATIONS` VALUES
('shipping','parcel','P-1','B-1','01a2f876-8dae-7c32-8ce9-fd3bfcc7dade',0,'event-store',0);
CREATE TABLE `MOONTIDE_SAGA_REVISIONS` (
  `instance_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `revision` bigint(20) NOT NULL,
  PRIMARY KEY (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SAGA_REVISIONS` VALUES
('01a2f874-9850-7c10-a25d-fc0a33058db8',1),
('01a2f874-9850-7c10-a359-67c437e266a7',1),
('01a2f874-a9c7-7c0e-9eea-e92af9b2652a',1),
('01a2f874-a9c7-7c0e-9f21-c77d97703105',1);
CREATE TABLE `MOONTIDE_SAGA_ROUNDS` (
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `instance_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `step_name` varchar(255) NOT NULL,
  `version` bigint(20) NOT NULL DEFAULT 0,
  `state` varchar(16) NOT NULL DEFAULT 'closed',
  `unanswered` int(11) NOT NULL DEFAULT 0,
  `snoozed` int(11) NOT NULL DEFAULT 0,
  `undoes` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `message_json` longtext DEFAULT NULL,
  `metadata_json` longtext DEFAULT NULL,
  `outcome` varchar(16) DEFAULT NULL,
  `result_json` longtext DEFAULT NULL,
  `problem` varchar(32) DEFAULT NULL,
  `raised_at` datetime(6) DEFAULT NULL,
  `resolved_at` datetime(6) DEFAULT NULL,
  `note` varchar(1000) DEFAULT NULL,
  PRIMARY KEY (`message_id`),
  KEY `idx_MOONTIDE_SAGA_ROUNDS_saga` (`instance_id`),
  KEY `idx_MOONTIDE_SAGA_ROUNDS_open` (`problem`,`resolved_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SAGA_ROUNDS` VALUES
('0141904e-c815-5e97-b101-41904e861dad','01a2f875-5079-7c00-9a88-a5d166c93423','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,'second_success','2020-01-01 11:46:57.949609',NULL,NULL),
('0422eac8-6f8c-5bed-9bce-473cdaefd602','01a2f875-9a86-7c3b-a02f-e72beef12a5a','mail',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b0fa-5692a383c670\",\"causation_id\":\"01a2f875-9a86-7c3c-874e-b10729343322\",\"saga_id\":\"done\",\"saga_type\":\"sale\",\"step\":\"mail\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"mail\"}',NULL,NULL,NULL,NULL),
('1273ee77-1bf6-52f8-998d-b71bbfed032f','01a2f875-9a86-7c3b-a8e1-6022c0e9bf99','pay',1,'waiting',1,0,NULL,'{\"results\":{},\"sale\":\"pay-down.fresh\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b4d4-c068e7120632\",\"causation_id\":\"016f60ee-2d66-7c01-b4d4-c068e7120632\",\"saga_id\":\"pay-down.fresh\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}',NULL,NULL,NULL,NULL,NULL,NULL),
('150ce4ee-4956-5f49-83fb-763a530200b9','01a2f875-9a86-7c3b-a2f1-b6e19ae89174','pay',2,'waiting',1,1,NULL,'{\"results\":{},\"sale\":\"pay-busy\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b172-46a2e1c8b1e2\",\"causation_id\":\"016f60ee-2d66-7c01-b172-46a2e1c8b1e2\",\"saga_id\":\"pay-busy\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('226e7377-998d-50bf-964e-b10729343322','01a2f875-9a86-7c3b-a02f-e72beef12a5a','ship',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b0fa-5692a383c670\",\"causation_id\":\"01a2f875-9a86-7c3b-be1e-c9bf39b2cb13\",\"saga_id\":\"done\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"ship\"}',NULL,NULL,NULL,NULL),
('232fcded-c664-50c4-872a-933afb3eebd9','01a2f875-06c1-7c27-9826-137999faab73','pay',2,'waiting',2,0,'a2f5cb22-5db6-5604-8268-2d9e30296698','{\"results\":{\"pay\":{\"receipt\":\"pay\"}},\"sale\":\"ship-declined.refund-down.early\"}','{\"correlation_id\":\"016f6055-f109-7c1b-aa82-eab46f03b246\",\"causation_id\":\"01a2f875-06c1-7c27-ab0e-cf4903da7ddf\",\"saga_id\":\"ship-declined.refund-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('2c80d2c9-217a-586c-ae50-37726ee35409','01a2f875-06c1-7c27-94d8-d60ba7c04c75','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f6055-f109-7c1b-a888-4e77e0f1d6d0\",\"causation_id\":\"016f6055-f109-7c1b-a888-4e77e0f1d6d0\",\"saga_id\":\"mail-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('30c633aa-d108-589a-9609-ec3bac00d4bd','01a2f875-9a86-7c3b-aae3-937ad03013d4','pay',2,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b587-9d782a7b47a6\",\"causation_id\":\"016f60ee-2d66-7c01-b587-9d782a7b47a6\",\"saga_id\":\"pay-down.stopped\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('3278d881-3798-5f75-bf0e-cf4903da7ddf','01a2f875-06c1-7c27-9826-137999faab73','ship',3,'closed',0,0,NULL,NULL,'{\"correlation_id\":\"016f6055-f109-7c1b-aa82-eab46f03b246\",\"causation_id\":\"01a2f875-06c1-7c27-a368-2d9e30296698\",\"saga_id\":\"ship-declined.refund-down.early\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}','rejection','\"declined\"',NULL,NULL,NULL,NULL),
('3a2ad56f-50f4-5117-bb61-c0fba795b2d3','01a2f875-9a86-7c3b-ac35-5525780c58c5','ship',3,'closed',0,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b6f1-8d4b4445ef10\",\"causation_id\":\"01a2f875-9a86-7c3b-bdaf-c09e09121720\",\"saga_id\":\"ship-declined.refund-down\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}','rejection','\"declined\"',NULL,NULL,NULL,NULL),
('3b4cb558-d40a-5750-95de-828da547faba','01a2f875-9a86-7c3b-a445-2a12eeaac52b','pay',3,'closed',0,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b2cf-44fa542a2df7\",\"causation_id\":\"016f60ee-2d66-7c01-b2cf-44fa542a2df7\",\"saga_id\":\"pay-declined\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','rejection','\"declined\"',NULL,NULL,NULL,NULL),
('49c90549-99cb-5674-86aa-5bbb9ccd9d6f','01a2f875-06c1-7c27-94d8-d60ba7c04c75','mail',2,'waiting',2,0,NULL,'{\"results\":{\"pay\":{\"receipt\":\"pay\"},\"ship\":{\"receipt\":\"ship\"}},\"sale\":\"mail-down.early\"}','{\"correlation_id\":\"016f6055-f109-7c1b-a888-4e77e0f1d6d0\",\"causation_id\":\"01a2f875-06c1-7c27-acca-10d1b29f0fde\",\"saga_id\":\"mail-down.early\",\"saga_type\":\"sale\",\"step\":\"mail\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('5f01b854-b553-5d2f-af5f-01b8549a21cf','01a2f875-5079-7c00-a06e-0ae83b93f2ea','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('63d4ba6c-0b17-5a8d-a1a2-96a4636f66c1','01a2f875-9a86-7c3b-a698-bfd221368220','pay',1,'waiting',1,0,NULL,'{\"results\":{},\"sale\":\"pay-down\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b367-656802d42405\",\"causation_id\":\"016f60ee-2d66-7c01-b367-656802d42405\",\"saga_id\":\"pay-down\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('797d3281-ce73-573e-b7aa-48019dc43ab5','01a2f875-9a86-7c3b-ae44-d0721a3d1831','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b7cd-822559bb2c29\",\"causation_id\":\"016f60ee-2d66-7c01-b7cd-822559bb2c29\",\"saga_id\":\"ship-down\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('8a801864-c51e-5625-a254-a2761b18d557','01a2f875-06c1-7c27-9aa9-aab149e82c7b','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f6055-f109-7c1b-ab8e-48330a946eab\",\"causation_id\":\"016f6055-f109-7c1b-ab8e-48330a946eab\",\"saga_id\":\"ship-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('8a8e58ee-881c-5285-9a1b-b4cbfe335763','01a2f875-9a86-7c3b-a8e1-6022c0e9bf99','pay',2,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b4d4-c068e7120632\",\"causation_id\":\"016f60ee-2d66-7c01-b4d4-c068e7120632\",\"saga_id\":\"pay-down.fresh\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('8d4c0102-d2e7-525a-baaf-c09e09121720','01a2f875-9a86-7c3b-ac35-5525780c58c5','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b6f1-8d4b4445ef10\",\"causation_id\":\"016f60ee-2d66-7c01-b6f1-8d4b4445ef10\",\"saga_id\":\"ship-declined.refund-down\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('a2f5cb22-5db6-5604-8268-2d9e30296698','01a2f875-06c1-7c27-9826-137999faab73','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f6055-f109-7c1b-aa82-eab46f03b246\",\"causation_id\":\"016f6055-f109-7c1b-aa82-eab46f03b246\",\"saga_id\":\"ship-declined.refund-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('b42afb63-75dc-5eab-bdbf-d84550ad26ea','01a2f875-9a86-7c3b-ae44-d0721a3d1831','ship',1,'waiting',1,0,NULL,'{\"results\":{\"pay\":{\"receipt\":\"pay\"}},\"sale\":\"ship-down\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b7cd-822559bb2c29\",\"causation_id\":\"01a2f875-9a86-7c3b-bcaa-48019dc43ab5\",\"saga_id\":\"ship-down\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('b4fbc783-375b-5902-aa5b-2a79226a37f3','01a2f875-9a86-7c3b-ac35-5525780c58c5','pay',1,'waiting',1,0,'8d4c0102-d2e7-525a-baaf-c09e09121720','{\"results\":{\"pay\":{\"receipt\":\"pay\"}},\"sale\":\"ship-declined.refund-down\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b6f1-8d4b4445ef10\",\"causation_id\":\"01a2f875-9a86-7c3c-8861-c0fba795b2d3\",\"saga_id\":\"ship-declined.refund-down\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('c319104d-3290-50fe-b31e-c9bf39b2cb13','01a2f875-9a86-7c3b-a02f-e72beef12a5a','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b0fa-5692a383c670\",\"causation_id\":\"016f60ee-2d66-7c01-b0fa-5692a383c670\",\"saga_id\":\"done\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('de605a0f-0b54-5d46-b0e3-3d14b1c61f1f','01a2f875-9a86-7c3b-aae3-937ad03013d4','pay',3,'closed',1,0,'30c633aa-d108-589a-9609-ec3bac00d4bd',NULL,'{\"correlation_id\":\"016f60ee-2d66-7c01-b587-9d782a7b47a6\",\"causation_id\":\"016f60ee-4130-7c0c-9244-fbb20f03bdf2\",\"saga_id\":\"pay-down.stopped\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}','success','{\"receipt\":\"refund\"}',NULL,NULL,NULL,NULL),
('ea8c6e35-3c2e-5d3a-b7ea-8c6e35e8d205','01a2f875-5079-7c00-a40c-30773c58d75e','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('f1e2cd8a-4423-5b9e-a255-ebd42c105c7c','01a2f875-06c1-7c27-967a-436623f6dd82','pay',2,'waiting',2,0,NULL,'{\"results\":{},\"sale\":\"pay-down.early\"}','{\"correlation_id\":\"016f6055-f109-7c1b-a972-03b1bbc8c947\",\"causation_id\":\"016f6055-f109-7c1b-a972-03b1bbc8c947\",\"saga_id\":\"pay-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('fddee17c-2199-5824-a4ca-10d1b29f0fde','01a2f875-06c1-7c27-94d8-d60ba7c04c75','ship',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f6055-f109-7c1b-a888-4e77e0f1d6d0\",\"causation_id\":\"01a2f875-06c1-7c27-a150-37726ee35409\",\"saga_id\":\"mail-down.early\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"ship\"}',NULL,NULL,NULL,NULL),
('fe0fd58a-3455-5c83-ba4d-292bb39be02b','01a2f875-06c1-7c27-9aa9-aab149e82c7b','ship',2,'waiting',2,0,NULL,'{\"results\":{\"pay\":{\"receipt\":\"pay\"}},\"sale\":\"ship-down.early\"}','{\"correlation_id\":\"016f6055-f109-7c1b-ab8e-48330a946eab\",\"causation_id\":\"01a2f875-06c1-7c27-a254-a2761b18d557\",\"saga_id\":\"ship-down.early\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL);
CREATE TABLE `MOONTIDE_SCHEDULES` (
  `schedule_name` varchar(255) NOT NULL,
  `definition` varchar(255) NOT NULL,
  `former` varchar(1000) NOT NULL,
  `wanted` varchar(255) DEFAULT NULL,
  `timing` varchar(1000) NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `next_at` datetime(6) NOT NULL,
  `last_at` datetime(6) DEFAULT NULL,
  `seen_at` datetime(6) NOT NULL,
  `paused_at` datetime(6) DEFAULT NULL,
  `former_name` varchar(255) DEFAULT NULL,
  `attempts` int(11) NOT NULL DEFAULT 0,
  `last_error` varchar(1000) DEFAULT NULL,
  PRIMARY KEY (`schedule_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SCHEDULES` VALUES
('hourly','va5WPlf3jpAXb8_Wu4DowQgN','',NULL,'every 1h','clock.Struck','2020-01-01 12:00:00.000000','2020-01-01 11:00:00.000000','2020-01-01 11:59:00.000000',NULL,NULL,0,NULL),
('nightly','47A1mV9lq0ggIN145Pjxrt-B','',NULL,'0 3 * * * Europe/Oslo','clock.Struck','2020-01-02 02:00:00.000000',NULL,'2020-01-01 11:59:00.000000','2020-01-01 09:00:25.396464',NULL,0,NULL);
CREATE TABLE `MOONTIDE_SCHEMA` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `version` int(11) NOT NULL,
  `installed_at` datetime(6) NOT NULL,
  `upgraded_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SCHEMA` VALUES
(1,2,'2027-01-09 03:18:25.353815',NULL);
CREATE TABLE `MOONTIDE_SOURCES` (
  `source_name` varchar(255) NOT NULL,
  `high_water_mark` bigint(20) NOT NULL,
  `topic_start` bigint(20) NOT NULL,
  `first_position` bigint(20) NOT NULL,
  `anchor_position` bigint(20) NOT NULL,
  `anchor_rows` text NOT NULL,
  `anchor_columns` bigint(20) NOT NULL,
  PRIMARY KEY (`source_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SOURCES` VALUES
('table:shop',3,0,1,3,'2d84aa08000000002d8489190000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000',5377184036784421658);
CREATE TABLE `MOONTIDE_SOURCE_GAPS` (
  `consumer_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `source_name` varchar(255) NOT NULL,
  `first_position` bigint(20) NOT NULL,
  `partition_no` bigint(20) NOT NULL,
  `last_position` bigint(20) NOT NULL,
  `partition_set` text NOT NULL,
  `passed_at` datetime(6) NOT NULL,
  PRIMARY KEY (`consumer_id`,`source_name`,`first_position`,`partition_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_STATE` (
  `kind` varchar(40) NOT NULL,
  `name` varchar(255) NOT NULL,
  `state_key` varchar(255) NOT NULL,
  `value` longtext NOT NULL,
  PRIMARY KEY (`kind`,`name`,`state_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_STATE` VALUES
('applied-type','card','card.Used',''),
('applied-type','kiosk','stream.Closed',''),
('applied-type','kiosk','till.Sold',''),
('applied-type','seat','seat.Held',''),
('applied-type','seat','seat.Released',''),
('applied-type','till','stream.Closed',''),
('applied-type','till','till.Sold',''),
('closable','kiosk','',''),
('closable','till','',''),
('delivery-generation','alarm','saga','0 01a2f874-683b-7c1c-ad20-9989ea8fe939'),
('delivery-generation','archive','listener','0 01a2f874-683b-7c1c-a182-ac40b6051cc6'),
('delivery-generation','audit','listener','0 01a2f874-683b-7c1c-9e41-238ecb865dae'),
('delivery-generation','bills','listener','0 01a2f874-683b-7c1c-923c-350b07e6f3a8'),
('delivery-generation','books','listener','0 01a2f874-683b-7c1c-a005-9bfcfe81a70d'),
('delivery-generation','callers','listener','0 01a2f874-683b-7c1c-a98c-60716fbb3fec'),
('delivery-generation','charges','listener','0 01a2f874-683b-7c1c-9198-893f545403c5'),
('delivery-generation','counter','listener','0 01a2f874-683b-7c1c-af42-03fadc09e1b7'),
('delivery-generation','faults','listener','0 01a2f874-683b-7c1c-a5de-fd1a60852334'),
('delivery-generation','files','listener','0 016f60ee-3714-7c11-96a7-65678d0c9acf'),
('delivery-generation','fine','saga','0 01a2f874-683b-7c1c-991d-a77f4a6a3cd3'),
('delivery-generation','halting','listener','0 01a2f874-683b-7c1c-a7dc-02332231c560'),
('delivery-generation','ledger','listener','0 01a2f874-683b-7c1c-9f3e-7b346ef4de07'),
('delivery-generation','mails','listener','0 01a2f874-683b-7c1c-9da2-385153550f4f'),
('delivery-generation','office','listener','0 01a2f874-683b-7c1c-a225-57123aeeb3fe'),
('delivery-generation','patient','listener','0 01a2f874-683b-7c1c-a62f-a648939d7dcc'),
('delivery-generation','reception','listener','0 01a2f874-683b-7c1c-ae39-f002cfa512a8'),
('delivery-generation','reminders','listener','0 01a2f874-683b-7c1c-93b2-e2d17b84d9ec'),
('delivery-generation','retired','listener','0 01a2f874-683b-7c1c-9c30-8ceb4c81b8cb'),
('delivery-generation','sale','saga','0 01a2f874-683b-7c1c-abb0-f8d1090c8ab4'),
('delivery-generation','sales','listener','0 01a2f874-683b-7c1c-aa58-9e8af879f947'),
('delivery-generation','scribe','listener','0 01a2f874-683b-7c1c-9b78-a1f71d4e4187'),
('delivery-generation','shipping','saga','0 01a2f874-683b-7c1c-acd7-2715be7c2d32'),
('delivery-generation','toll','saga','0 01a2f874-683b-7c1c-9a44-c95de5bdd8eb'),
('delivery-generation','tour','saga','0 01a2f874-683b-7c1c-a428-95ae197ba160'),
('delivery-generation','trip','saga','0 01a2f874-683b-7c1c-b026-12c731e34fac'),
('delivery-generation','visit','saga','0 01a2f874-683b-7c1c-a323-a2b008f77922'),
('delivery-keyed','016f60ee-3714-7c11-96a7-65678d0c9acf','','false'),
('delivery-keyed','01a2f874-683b-7c1c-9198-893f545403c5','','false'),
('delivery-keyed','01a2f874-683b-7c1c-923c-350b07e6f3a8','','false'),
('delivery-keyed','01a2f874-683b-7c1c-93b2-e2d17b84d9ec','','false'),
('delivery-keyed','01a2f874-683b-7c1c-9b78-a1f71d4e4187','','false'),
('delivery-keyed','01a2f874-683b-7c1c-9c30-8ceb4c81b8cb','','false'),
('delivery-keyed','01a2f874-683b-7c1c-9da2-385153550f4f','','true'),
('delivery-keyed','01a2f874-683b-7c1c-9e41-238ecb865dae','','false'),
('delivery-keyed','01a2f874-683b-7c1c-9f3e-7b346ef4de07','','false'),
('delivery-keyed','01a2f874-683b-7c1c-a005-9bfcfe81a70d','','false'),
('delivery-keyed','01a2f874-683b-7c1c-a182-ac40b6051cc6','','false'),
('delivery-keyed','01a2f874-683b-7c1c-a225-57123aeeb3fe','','false'),
('delivery-keyed','01a2f874-683b-7c1c-a5de-fd1a60852334','','false'),
('delivery-keyed','01a2f874-683b-7c1c-a62f-a648939d7dcc','','false'),
('delivery-keyed','01a2f874-683b-7c1c-a7dc-02332231c560','','false'),
('delivery-keyed','01a2f874-683b-7c1c-a98c-60716fbb3fec','','false'),
('delivery-keyed','01a2f874-683b-7c1c-aa58-9e8af879f947','','false'),
('delivery-keyed','01a2f874-683b-7c1c-ae39-f002cfa512a8','','false'),
('delivery-keyed','01a2f874-683b-7c1c-af42-03fadc09e1b7','','false'),
('figures','activity','','[[\"alarm\",\"database\",\"\",7790,1577879812148067],[\"alarm\",\"host\",\"\",74,1577879812148067],[\"alarm\",\"lua\",\"\",4,1577879812148067],[\"alarm\",\"trips\",\"\",13,1577879812148067],[\"faults\",\"database\",\"\",41064,1577879812148067],[\"faults\",\"host\",\"\",335,1577879812148067],[\"faults\",\"lua\",\"\",34,1577879812148067],[\"faults\",\"trips\",\"\",29,1577879812148067],[\"halting\",\"database\",\"\",6895,1577879812148067],[\"halting\",\"host\",\"\",142,1577879812148067],[\"halting\",\"lua\",\"\",75,1577879812148067],[\"halting\",\"trips\",\"\",20,1577879812148067],[\"reminders\",\"database\",\"\",3503,1577879812148067],[\"reminders\",\"host\",\"\",48,1577879812148067],[\"reminders\",\"key\",\"1 104 164 event-store\",20,1577879812148067],[\"reminders\",\"lua\",\"\",40,1577879812148067],[\"reminders\",\"messages\",\"\",20,1577879812148067],[\"reminders\",\"trips\",\"\",4,1577879812148067],[\"retried\",\"database\",\"\",13181,1577879806903956],[\"retried\",\"database\",\"\",401,1577879812148067],[\"retried\",\"host\",\"\",119,1577879806903956],[\"retried\",\"host\",\"\",7,1577879812148067],[\"retried\",\"lua\",\"\",343,1577879806903956],[\"retried\",\"services\",\"\",4723168,1577879806903956],[\"retried\",\"services\",\"\",5248746,1577879812148067],[\"retried\",\"trips\",\"\",18,1577879806903956],[\"retried\",\"trips\",\"\",2,1577879812148067],[\"tour\",\"database\",\"\",28255,1577879812148067],[\"tour\",\"host\",\"\",478,1577879812148067],[\"tour\",\"lua\",\"\",76,1577879812148067],[\"tour\",\"trips\",\"\",45,1577879812148067],[\"trip\",\"database\",\"\",8356,1577879812148067],[\"trip\",\"host\",\"\",130,1577879812148067],[\"trip\",\"lua\",\"\",242,1577879812148067],[\"trip\",\"messages\",\"\",1,1577879812148067],[\"trip\",\"trips\",\"\",28,1577879812148067],[\"visit\",\"database\",\"\",17303,1577879812148067],[\"visit\",\"host\",\"\",130,1577879812148067],[\"visit\",\"lua\",\"\",27,1577879812148067],[\"visit\",\"trips\",\"\",22,1577879812148067],[\"watched\",\"database\",\"\",15462,1577879812148067],[\"watched\",\"host\",\"\",173,1577879812148067],[\"watched\",\"lua\",\"\",90,1577879812148067],[\"watched\",\"trips\",\"\",32,1577879812148067]]'),
('figures','activity','lock',''),
('figures','notes','','[[\"bills\",\"dispatch_rejected\",\"seat.hold\",1,1577879267584385],[\"trip\",\"cancel_refused\",\"trip.Cancelled\",1,1577879206052230],[\"trip\",\"reply_ignored\",\"mail.Done\",1,1577879206052230],[\"trip\",\"start_ignored\",\"trip.Booked\",1,1577879206052230],[\"trip\",\"step_timed_out\",\"pack\",1,1577879103023856],[\"trip\",\"step_timed_out\",\"pay\",1,1577879103023856],[\"trip\",\"step_timed_out\",\"ship\",1,1577879103023856]]'),
('figures','notes','lock',''),
('host-release','01a2f876-a2d0-7c21-83b1-280c3a52b7c1','','0.7.0'),
('host-release','01a2f876-a91c-7c16-a49e-37bcb0fbb792','','0.7.0'),
('installation','moontide:causes','00000000','0 '),
('job-gap','orphans','088a5eda953d8b21 0','{\"since\":1577869217633620,\"until\":0,\"recorded\":false,\"type\":\"task.Orphaned\"}'),
('job-listener','fees','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','fees','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','fees','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','fees','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','ordered','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','ordered','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','ordered','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','ordered','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','orphans','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','resting','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','resting','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','resting','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','resting','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','retried','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','retried','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','retried','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','retried','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','sale:mail','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','sale:mail','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','sale:mail','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','sale:mail','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','sale:pay','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','sale:pay','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','sale:pay','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','sale:pay','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','sale:pay:compensation','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','sale:pay:compensation','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','sale:pay:compensation','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','sale:pay:compensation','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','sale:ship','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','sale:ship','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','sale:ship','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','sale:ship','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','tasks','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','tasks','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','tasks','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','tasks','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','urgent','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','urgent','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','urgent','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','urgent','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','watched','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','watched','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','watched','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','watched','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-listener','welcome','-QCfaC-dx46GOAGnHREpSmsk','20827'),
('job-listener','welcome','74sremNucRjUIkm-kcJPEQqK','20827'),
('job-listener','welcome','Cb5GYPrDtl7dYYdMJbMkSMt1','20827'),
('job-listener','welcome','jsdhyE1Xi0P39pUW2c_G4Idv','20827'),
('job-route','','','marks'),
('job-route','fee.Due','fees','Cb5GYPrDtl7dYYdMJbMkSMt1\n+'),
('job-route','task.Due','tasks','Cb5GYPrDtl7dYYdMJbMkSMt1\n+'),
('job-route','task.Ordered','ordered','Cb5GYPrDtl7dYYdMJbMkSMt1\n+'),
('job-route','task.Paused','resting','Cb5GYPrDtl7dYYdMJbMkSMt1\n+'),
('job-route','task.Retried','retried','Cb5GYPrDtl7dYYdMJbMkSMt1\n+'),
('job-route','task.Urgent','urgent','Cb5GYPrDtl7dYYdMJbMkSMt1\n+'),
('job-route','task.Watched','watched','Cb5GYPrDtl7dYYdMJbMkSMt1\n+'),
('job-route','welcome.Due','welcome','Cb5GYPrDtl7dYYdMJbMkSMt1\n+'),
('late-success','visit','step -KZiHfXfNL0cVVtg7HINFdx6 event-store','144 0'),
('left-type','016f60ee-3714-7c11-96a7-65678d0c9acf','order.Closed','[\"office\",\"heir\",\"office\"]'),
('left-type','01a2f874-683b-7c1c-9da2-385153550f4f','order.Refunded','[\"\",\"event-store\",\"109 109 109\",\"heir\",\"\"]'),
('left-type','01a2f874-683b-7c1c-9e41-238ecb865dae','order.Refunded','[\"\",\"event-store\",\"101 101 101\",\"heir\",\"\"]'),
('left-type','01a2f874-683b-7c1c-a182-ac40b6051cc6','*','[\"\",\"event-store\",\"109 109 109\",\"aggregate\",\"cart\",\"heir\",\"\"]'),
('left-type','01a2f874-683b-7c1c-a182-ac40b6051cc6','order.Closed','[\"office\",\"event-store\",\"109 109 109\",\"aggregate\",\"cart\",\"heir\",\"office\"]'),
('left-type','01a2f874-683b-7c1c-a323-a2b008f77922','greet.Done','[\"\",\"event-store\",\"109 109 109\",\"heir\",\"\"]'),
('lost-type','card','card.Frozen','106'),
('manifest','alarm','confirmations','[]'),
('manifest','alarm','deadlines','[\"ring\"]'),
('manifest','alarm','facts','[\"0rDKpK69tGd3ONDQ9xNKIRyF\",\"5\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"alarm.Set\",\"alarm.Touched\"]'),
('manifest','alarm','id members','[]'),
('manifest','alarm','key',''),
('manifest','alarm','key-core','[\"0rDKpK69tGd3ONDQ9xNKIRyF\",\"\",\"\"]'),
('manifest','alarm','read revisions','[\"alarm.Set\",\"0\",\"alarm.Touched\",\"0\"]'),
('manifest','alarm','release','5'),
('manifest','alarm','replies','[]'),
('manifest','alarm','scope','[\"0rDKpK69tGd3ONDQ9xNKIRyF\",\"false\",\"event-store\",\"\"]'),
('manifest','alarm','script','handlers/sagas.lua'),
('manifest','alarm','start','beginning'),
('manifest','alarm','state','[\"state\",\"0\"]'),
('manifest','alarm','steps','[]'),
('manifest','alarm','strict','false'),
('manifest','alarm','version','0rDKpK69tGd3ONDQ9xNKIRyF'),
('manifest','archive','facts','[\"RkZ_h3Wj2CtLGJK1prZ8KDcs\",\"3\",\"false\",\"\",\"6ZA84hZH10_5xMJRL9h2kqK3\",\"\",\"Counted\"]'),
('manifest','archive','key',''),
('manifest','archive','own-code','[\"RkZ_h818xwLh6N9U1LxuozZ-\",\"RkZ_h818xwLhABEhUse6cLvw\",\"\"]'),
('manifest','archive','read revisions','[\"Counted\",\"0\"]'),
('manifest','archive','release','5'),
('manifest','archive','scope','[\"RkZ_h3Wj2CtLGJK1prZ8KDcs\",\"false\",\"event-store\",\"\",\"cart\"]'),
('manifest','archive','script','handlers/lib/desk.lua'),
('manifest','archive','start','now'),
('manifest','archive','strict','false'),
('manifest','archive','version','RkZ_h3Wj2CtLGJK1prZ8KDcs'),
('manifest','audit','facts','[\"RkZ_h9ZSAColGJK1prZ8KDcs\",\"3\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Placed\"]'),
('manifest','audit','key',''),
('manifest','audit','read revisions','[\"order.Placed\",\"0\"]'),
('manifest','audit','release','5'),
('manifest','audit','scope','[\"RkZ_h9ZSAColGJK1prZ8KDcs\",\"false\",\"event-store\",\"\"]'),
('manifest','audit','script','handlers/lib/desk.lua'),
('manifest','audit','start','now'),
('manifest','audit','strict','false'),
('manifest','audit','version','RkZ_h9ZSAColGJK1prZ8KDcs'),
('manifest','bills','facts','[\"RkZ_hGlagEGFTK61-3J0qGDd\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"bill.Due\"]'),
('manifest','bills','key',''),
('manifest','bills','read revisions','[\"bill.Due\",\"0\"]'),
('manifest','bills','release','5'),
('manifest','bills','scope','[\"RkZ_hGlagEGFTK61-3J0qGDd\",\"false\",\"event-store\",\"\"]'),
('manifest','bills','script','handlers/bills.lua'),
('manifest','bills','start','beginning'),
('manifest','bills','strict','false'),
('manifest','bills','version','RkZ_hGlagEGFTK61-3J0qGDd'),
('manifest','books','facts','[\"RkZ_h52Zqg-TGJK1prZ8KDcs\",\"3\",\"false\",\"\",\"BusKzWfS8T1gpX-ms_64UoIK\",\"\",\"Counted\"]'),
('manifest','books','key',''),
('manifest','books','read revisions','[\"Counted\",\"0\"]'),
('manifest','books','release','5'),
('manifest','books','scope','[\"RkZ_h52Zqg-TGJK1prZ8KDcs\",\"false\",\"event-store\",\"\",\"order\"]'),
('manifest','books','script','handlers/lib/desk.lua'),
('manifest','books','start','now'),
('manifest','books','strict','false'),
('manifest','books','version','RkZ_h52Zqg-TGJK1prZ8KDcs'),
('manifest','callers','facts','[\"RkZ_hgoDI372vS3tSK2Y2SKo\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"fault.Called\"]'),
('manifest','callers','key',''),
('manifest','callers','read revisions','[\"fault.Called\",\"0\"]'),
('manifest','callers','release','5'),
('manifest','callers','scope','[\"RkZ_hgoDI372vS3tSK2Y2SKo\",\"false\",\"event-store\",\"\"]'),
('manifest','callers','script','handlers/faults.lua'),
('manifest','callers','start','beginning'),
('manifest','callers','strict','false'),
('manifest','callers','version','RkZ_hgoDI372vS3tSK2Y2SKo'),
('manifest','card','applied revisions','[\"card.Used\",\"0\"]'),
('manifest','card','release','5'),
('manifest','charges','facts','[\"RkZ_hk53CgNsTK61-3J0qGDd\",\"5\",\"false\",\"\",\"acG_LuvvkRzt79R5j-mZUFbq\",\"\",\"bill.Sent\"]'),
('manifest','charges','key',''),
('manifest','charges','read revisions','[\"bill.Sent\",\"0\"]'),
('manifest','charges','release','5'),
('manifest','charges','scope','[\"RkZ_hk53CgNsTK61-3J0qGDd\",\"false\",\"event-capture\",\"\"]'),
('manifest','charges','script','handlers/bills.lua'),
('manifest','charges','start','beginning'),
('manifest','charges','strict','false'),
('manifest','charges','version','RkZ_hk53CgNsTK61-3J0qGDd'),
('manifest','copyist','facts','[\"RkZ_hNLyMZ3I2FnnZ3y5KXt4\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"note.Written\"]'),
('manifest','copyist','key',''),
('manifest','copyist','read revisions','[\"note.Written\",\"0\"]'),
('manifest','copyist','release','5'),
('manifest','copyist','scope','[\"RkZ_hNLyMZ3I2FnnZ3y5KXt4\",\"false\",\"event-store\",\"\"]'),
('manifest','copyist','script','handlers/changes.lua'),
('manifest','copyist','start','beginning'),
('manifest','copyist','strict','false'),
('manifest','copyist','version','RkZ_hNLyMZ3I2FnnZ3y5KXt4'),
('manifest','counter','facts','[\"RkZ_hkBwh87abEsRdK8rMtvu\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"post.Wanted\",\"task.Withdrawn\"]'),
('manifest','counter','key',''),
('manifest','counter','read revisions','[\"post.Wanted\",\"0\",\"task.Withdrawn\",\"0\"]'),
('manifest','counter','release','5'),
('manifest','counter','scope','[\"RkZ_hkBwh87abEsRdK8rMtvu\",\"false\",\"event-store\",\"\"]'),
('manifest','counter','script','handlers/tasks.lua'),
('manifest','counter','start','beginning'),
('manifest','counter','strict','false'),
('manifest','counter','version','RkZ_hkBwh87abEsRdK8rMtvu'),
('manifest','dropped','facts','[\"RkZ_h4afWwVcs4fGwkPP93hZ\",\"1\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"r4eZ0PpwVZu8b9K59QTlkhEG\",\"note.Written\"]'),
('manifest','dropped','inputs','dec53e2dd5a30fb8a2a1031607b83cd9'),
('manifest','dropped','key',''),
('manifest','dropped','read revisions','[\"note.Written\",\"0\"]'),
('manifest','dropped','release','1'),
('manifest','dropped','sources','[\"event-store\"]'),
('manifest','dropped','strict','false'),
('manifest','dropped','types 6OEaLK6qZCn3gJenb8dUsf-6','[\"note.Written\"]'),
('manifest','dropped','version','RkZ_h4afWwVcs4fGwkPP93hZ'),
('manifest','faults','facts','[\"RkZ_hUu2O6dDvS3tSK2Y2SKo\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"fault.Raised\",\"fault.Typed\"]'),
('manifest','faults','file','bbec0b74'),
('manifest','faults','key',''),
('manifest','faults','read revisions','[\"fault.Typed\",\"1\",\"fault.Raised\",\"0\"]'),
('manifest','faults','release','5'),
('manifest','faults','scope','[\"RkZ_hUu2O6dDvS3tSK2Y2SKo\",\"false\",\"event-store\",\"\"]'),
('manifest','faults','script','handlers/faults.lua'),
('manifest','faults','start','beginning'),
('manifest','faults','strict','false'),
('manifest','faults','table tallies',''),
('manifest','faults','version','RkZ_hUu2O6dDvS3tSK2Y2SKo'),
('manifest','fees','release','5+'),
('manifest','files','facts','[\"RkZ_hfoLHg6gmJ4GhGql9nB-\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Closed\"]'),
('manifest','files','key',''),
('manifest','files','read revisions','[\"order.Closed\",\"0\"]'),
('manifest','files','release','5'),
('manifest','files','scope','[\"RkZ_hfoLHg6gmJ4GhGql9nB-\",\"false\",\"event-store\",\"\"]'),
('manifest','files','script','handlers/lib/desk.lua'),
('manifest','files','start','now'),
('manifest','files','strict','false'),
('manifest','files','version','RkZ_hfoLHg6gmJ4GhGql9nB-'),
('manifest','fine','confirmations','[]'),
('manifest','fine','deadlines','[]'),
('manifest','fine','facts','[\"GqRZj_xDE_mS2FnnZ3y5KXt4\",\"5\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"note.Settled\",\"note.Written\"]'),
('manifest','fine','id members','[]'),
('manifest','fine','key',''),
('manifest','fine','key-core','[\"GqRZj_xDE_mS2FnnZ3y5KXt4\",\"\",\"\"]'),
('manifest','fine','read revisions','[\"note.Settled\",\"0\",\"note.Written\",\"0\"]'),
('manifest','fine','release','5'),
('manifest','fine','replies','[]'),
('manifest','fine','scope','[\"GqRZj_xDE_mS2FnnZ3y5KXt4\",\"false\",\"event-store\",\"\"]'),
('manifest','fine','script','handlers/changes.lua'),
('manifest','fine','start','beginning'),
('manifest','fine','state','[\"state\",\"1\"]'),
('manifest','fine','steps','[]'),
('manifest','fine','strict','false'),
('manifest','fine','version','GqRZj_xDE_mS2FnnZ3y5KXt4'),
('manifest','halting','facts','[\"RkZ_hI-bJCsdvS3tSK2Y2SKo\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"fault.Fatal\"]'),
('manifest','halting','key',''),
('manifest','halting','read revisions','[\"fault.Fatal\",\"0\"]'),
('manifest','halting','release','5'),
('manifest','halting','scope','[\"RkZ_hI-bJCsdvS3tSK2Y2SKo\",\"false\",\"event-store\",\"\"]'),
('manifest','halting','script','handlers/faults.lua'),
('manifest','halting','start','beginning'),
('manifest','halting','strict','false'),
('manifest','halting','version','RkZ_hI-bJCsdvS3tSK2Y2SKo'),
('manifest','hourly','release','5'),
('manifest','kiosk','applied revisions','[\"stream.Closed\",\"0\",\"till.Sold\",\"0\"]'),
('manifest','kiosk','release','5'),
('manifest','ledger','facts','[\"RkZ_h52Zqg-TGJK1prZ8KDcs\",\"3\",\"false\",\"\",\"BusKzWfS8T1gpX-ms_64UoIK\",\"\",\"Counted\"]'),
('manifest','ledger','key',''),
('manifest','ledger','read revisions','[\"Counted\",\"0\"]'),
('manifest','ledger','release','5'),
('manifest','ledger','scope','[\"RkZ_h52Zqg-TGJK1prZ8KDcs\",\"false\",\"event-store\",\"\",\"order\"]'),
('manifest','ledger','script','handlers/lib/desk.lua'),
('manifest','ledger','start','now'),
('manifest','ledger','strict','false'),
('manifest','ledger','version','RkZ_h52Zqg-TGJK1prZ8KDcs'),
('manifest','letters','webhook','letters'),
('manifest','mails','facts','[\"YD3-xpzfYcYXGJK1prZ8KDcs\",\"3\",\"true\",\"4bc402dca60318b609e1e5fab4c90843\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Placed\"]'),
('manifest','mails','key','4f850edc7bd3cb5a89d587c206397e85'),
('manifest','mails','key-core','[\"YD3-xpzfYcYXGJK1prZ8KDcs\",\"4f850edc7bd3cb5a89d587c206397e85\",\"4bc402dca60318b609e1e5fab4c90843\"]'),
('manifest','mails','read revisions','[\"order.Placed\",\"0\"]'),
('manifest','mails','release','5'),
('manifest','mails','scope','[\"YD3-xpzfYcYXGJK1prZ8KDcs\",\"false\",\"event-store\",\"\"]'),
('manifest','mails','script','handlers/lib/desk.lua'),
('manifest','mails','start','now'),
('manifest','mails','strict','false'),
('manifest','mails','version','YD3-xpzfYcYXGJK1prZ8KDcs'),
('manifest','new-name','facts','[\"RkZ_hBXWHXfu2FnnZ3y5KXt4\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"8GJpkf5S7pCCzESm9zuuqmZj\",\"note.Written\"]'),
('manifest','new-name','inputs','dec53e2dd5a30fb8a2a1031607b83cd9'),
('manifest','new-name','key',''),
('manifest','new-name','read revisions','[\"note.Written\",\"0\"]'),
('manifest','new-name','release','5'),
('manifest','new-name','sources','[\"event-store\"]'),
('manifest','new-name','strict','false'),
('manifest','new-name','types 6OEaLK6qZCn3gJenb8dUsf-6','[\"note.Written\"]'),
('manifest','new-name','version','RkZ_hBXWHXfu2FnnZ3y5KXt4'),
('manifest','nightly','release','5'),
('manifest','office','facts','[\"RkZ_hUuBavkPGJK1prZ8KDcs\",\"3\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Closed\",\"order.Placed\"]'),
('manifest','office','key',''),
('manifest','office','read revisions','[\"order.Closed\",\"0\",\"order.Placed\",\"0\"]'),
('manifest','office','release','5'),
('manifest','office','scope','[\"RkZ_hUuBavkPGJK1prZ8KDcs\",\"false\",\"event-store\",\"\"]'),
('manifest','office','script','handlers/lib/desk.lua'),
('manifest','office','start','now'),
('manifest','office','strict','false'),
('manifest','office','version','RkZ_hUuBavkPGJK1prZ8KDcs'),
('manifest','old-name','facts','[\"RkZ_hZUIj8IIs4fGwkPP93hZ\",\"1\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"qGwOXmcV1tw6zoHONrQIbly2\",\"note.Written\"]'),
('manifest','old-name','inputs','dec53e2dd5a30fb8a2a1031607b83cd9'),
('manifest','old-name','key',''),
('manifest','old-name','read revisions','[\"note.Written\",\"0\"]'),
('manifest','old-name','release','1'),
('manifest','old-name','sources','[\"event-store\"]'),
('manifest','old-name','strict','false'),
('manifest','old-name','types 6OEaLK6qZCn3gJenb8dUsf-6','[\"note.Written\"]'),
('manifest','old-name','version','RkZ_hZUIj8IIs4fGwkPP93hZ'),
('manifest','ordered','release','5+'),
('manifest','orphans','release','1+'),
('manifest','patient','facts','[\"RkZ_hMR7JqL8vS3tSK2Y2SKo\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"fault.Passing\"]'),
('manifest','patient','key',''),
('manifest','patient','read revisions','[\"fault.Passing\",\"0\"]'),
('manifest','patient','release','5'),
('manifest','patient','scope','[\"RkZ_hMR7JqL8vS3tSK2Y2SKo\",\"false\",\"event-store\",\"\"]'),
('manifest','patient','script','handlers/faults.lua'),
('manifest','patient','start','beginning'),
('manifest','patient','strict','false'),
('manifest','patient','version','RkZ_hMR7JqL8vS3tSK2Y2SKo'),
('manifest','rebuilt','facts','[\"Oo8Jfn62v8902FnnZ3y5KXt4\",\"5\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"50rYH2TdC_1OCLN59X2a_1jB\",\"note.Written\"]'),
('manifest','rebuilt','inputs','dec53e2dd5a30fb8a2a1031607b83cd9'),
('manifest','rebuilt','key',''),
('manifest','rebuilt','key-core','[\"Oo8Jfn62v8902FnnZ3y5KXt4\",\"\",\"\"]'),
('manifest','rebuilt','read revisions','[\"note.Written\",\"0\"]'),
('manifest','rebuilt','release','5'),
('manifest','rebuilt','sources','[\"event-store\"]'),
('manifest','rebuilt','strict','false'),
('manifest','rebuilt','types 6OEaLK6qZCn3gJenb8dUsf-6','[\"note.Written\"]'),
('manifest','rebuilt','version','Oo8Jfn62v8902FnnZ3y5KXt4'),
('manifest','rebuilt-recoded','facts','[\"Oo8JfOKbtRLn2FnnZ3y5KXt4\",\"5\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"n6qnRAfKywBFSz59IUxp1Fcu\",\"note.Written\"]'),
('manifest','rebuilt-recoded','inputs','cdfbfa28f006cb2b99a0b6266e33a8e3'),
('manifest','rebuilt-recoded','key',''),
('manifest','rebuilt-recoded','key-core','[\"Oo8JfOKbtRLn2FnnZ3y5KXt4\",\"\",\"\"]'),
('manifest','rebuilt-recoded','read revisions','[\"note.Written\",\"0\"]'),
('manifest','rebuilt-recoded','release','5'),
('manifest','rebuilt-recoded','sources','[\"event-store\"]'),
('manifest','rebuilt-recoded','strict','false'),
('manifest','rebuilt-recoded','types 6OEaLK6qZCn3gJenb8dUsf-6','[\"note.Written\"]'),
('manifest','rebuilt-recoded','version','Oo8JfOKbtRLn2FnnZ3y5KXt4'),
('manifest','reception','facts','[\"RkZ_hLK1BISYIcwvrNcDuc7q\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"customer.Joined\"]'),
('manifest','reception','key',''),
('manifest','reception','read revisions','[\"customer.Joined\",\"0\"]'),
('manifest','reception','release','5'),
('manifest','reception','scope','[\"RkZ_hLK1BISYIcwvrNcDuc7q\",\"false\",\"event-store\",\"\"]'),
('manifest','reception','script','handlers/stores.lua'),
('manifest','reception','start','beginning'),
('manifest','reception','strict','false'),
('manifest','reception','version','RkZ_hLK1BISYIcwvrNcDuc7q'),
('manifest','recoded','facts','[\"RkZ_hPPtaUBs2FnnZ3y5KXt4\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"9RZkN2zUNroHhuNG-d7CLS91\",\"note.Written\"]'),
('manifest','recoded','inputs','cdfbfa28f006cb2b99a0b6266e33a8e3'),
('manifest','recoded','key',''),
('manifest','recoded','read revisions','[\"note.Written\",\"0\"]'),
('manifest','recoded','release','5'),
('manifest','recoded','sources','[\"event-store\"]'),
('manifest','recoded','strict','false'),
('manifest','recoded','types 6OEaLK6qZCn3gJenb8dUsf-6','[\"note.Written\"]'),
('manifest','recoded','version','RkZ_hPPtaUBs2FnnZ3y5KXt4'),
('manifest','reminders','facts','[\"RkZ_hDBlma7fTK61-3J0qGDd\",\"5\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"bill.Late\"]'),
('manifest','reminders','key',''),
('manifest','reminders','read revisions','[\"bill.Late\",\"0\"]'),
('manifest','reminders','release','5'),
('manifest','reminders','scope','[\"RkZ_hDBlma7fTK61-3J0qGDd\",\"false\",\"event-store\",\"\"]'),
('manifest','reminders','script','handlers/bills.lua'),
('manifest','reminders','start','beginning'),
('manifest','reminders','strict','false'),
('manifest','reminders','version','RkZ_hDBlma7fTK61-3J0qGDd'),
('manifest','resting','release','5+'),
('manifest','retired','facts','[\"RkZ_hNLyMZ3Is4fGwkPP93hZ\",\"1\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"note.Written\"]'),
('manifest','retired','key',''),
('manifest','retired','read revisions','[\"note.Written\",\"0\"]'),
('manifest','retired','release','1'),
('manifest','retired','scope','[\"RkZ_hNLyMZ3Is4fGwkPP93hZ\",\"false\",\"event-store\",\"\"]'),
('manifest','retired','script','handlers/changes.lua'),
('manifest','retired','start','beginning'),
('manifest','retired','strict','false'),
('manifest','retired','version','RkZ_hNLyMZ3Is4fGwkPP93hZ'),
('manifest','retried','release','5+'),
('manifest','sale','command kinds','[\"pay\",\"call\",\"ship\",\"call\",\"mail\",\"call\"]'),
('manifest','sale','compensation kinds','[\"pay\",\"call\"]'),
('manifest','sale','confirmations','[]'),
('manifest','sale','deadlines','[]'),
('manifest','sale','facts','[\"HFoznA1t2IfFONDQ9xNKIRyF\",\"5\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"sale.Begun\",\"sale.Stopped\"]'),
('manifest','sale','id members','[]'),
('manifest','sale','key',''),
('manifest','sale','key-core','[\"HFoznA1t2IfFONDQ9xNKIRyF\",\"\",\"\"]'),
('manifest','sale','read revisions','[\"sale.Begun\",\"0\",\"sale.Stopped\",\"0\"]'),
('manifest','sale','release','5'),
('manifest','sale','replies','[]'),
('manifest','sale','scope','[\"HFoznA1t2IfFONDQ9xNKIRyF\",\"false\",\"event-store\",\"\"]'),
('manifest','sale','script','handlers/sagas.lua'),
('manifest','sale','start','beginning'),
('manifest','sale','state','[\"state\",\"0\"]'),
('manifest','sale','step BrZE2Nk1iQmG6w_NXL7tV04C','required step[]'),
('manifest','sale','step PhW90BWece2w_4xMBg6LOWVS','removable step[]'),
('manifest','sale','step tfRAAgAsSZyK9Z63CFi7dxBx','required step[]'),
('manifest','sale','step-order','[\"pay\",\"ship\",\"pay\",\"mail\",\"ship\",\"mail\"]'),
('manifest','sale','steps','[\"pay\",\"sale:pay\",\"ship\",\"sale:ship\",\"mail\",\"sale:mail\"]'),
('manifest','sale','strict','false'),
('manifest','sale','successes of step BrZE2Nk1iQmG6w_NXL7tV04C','[]'),
('manifest','sale','successes of step PhW90BWece2w_4xMBg6LOWVS','[]'),
('manifest','sale','successes of step tfRAAgAsSZyK9Z63CFi7dxBx','[]'),
('manifest','sale','version','HFoznA1t2IfFONDQ9xNKIRyF'),
('manifest','sale:mail','release','5+'),
('manifest','sale:pay','release','5+'),
('manifest','sale:pay:compensation','release','5+'),
('manifest','sale:ship','release','5+'),
('manifest','sales','facts','[\"RkZ_hNvTs-TjvS3tSK2Y2SKo\",\"5\",\"false\",\"\",\"tz9eVvoYt6WlaTP5EgtrWcdN\",\"\",\"Sold\"]'),
('manifest','sales','key',''),
('manifest','sales','read revisions','[\"Sold\",\"0\"]'),
('manifest','sales','release','5'),
('manifest','sales','scope','[\"RkZ_hNvTs-TjvS3tSK2Y2SKo\",\"false\",\"table:shop\",\"\"]'),
('manifest','sales','script','handlers/faults.lua'),
('manifest','sales','start','beginning'),
('manifest','sales','strict','false'),
('manifest','sales','version','RkZ_hNvTs-TjvS3tSK2Y2SKo'),
('manifest','scribe','facts','[\"RkZ_hNLyMZ3Is4fGwkPP93hZ\",\"1\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"note.Written\"]'),
('manifest','scribe','key',''),
('manifest','scribe','read revisions','[\"note.Written\",\"0\"]'),
('manifest','scribe','release','1'),
('manifest','scribe','scope','[\"RkZ_hNLyMZ3Is4fGwkPP93hZ\",\"false\",\"event-store\",\"\"]'),
('manifest','scribe','script','handlers/changes.lua'),
('manifest','scribe','start','beginning'),
('manifest','scribe','strict','false'),
('manifest','scribe','version','RkZ_hNLyMZ3Is4fGwkPP93hZ'),
('manifest','seat','applied revisions','[\"seat.Held\",\"0\",\"seat.Released\",\"0\"]'),
('manifest','seat','release','5'),
('manifest','shapes','facts','[\"gXGR-U-9q1KOvS3tSK2Y2SKo\",\"5\",\"true\",\"e952e5445672945473ca77449bc6638e\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"2a4AYD_5HNF8FI9TRBE6cp1P\",\"fault.Shaped\"]'),
('manifest','shapes','inputs','f2972e93b614e10c95718e5fd6e6bbdc'),
('manifest','shapes','key','4c1ca99cd3ab39e839353d36e98a8f42'),
('manifest','shapes','key-core','[\"gXGR-U-9q1KOvS3tSK2Y2SKo\",\"4c1ca99cd3ab39e839353d36e98a8f42\",\"e952e5445672945473ca77449bc6638e\"]'),
('manifest','shapes','read revisions','[\"fault.Shaped\",\"0\"]'),
('manifest','shapes','release','5'),
('manifest','shapes','sources','[\"event-store\"]'),
('manifest','shapes','strict','false'),
('manifest','shapes','types 8RTbOm6Qb61gJRokuSg9Q0QD','[\"fault.Shaped\"]'),
('manifest','shapes','version','gXGR-U-9q1KOvS3tSK2Y2SKo'),
('manifest','shipping','confirmations','[]'),
('manifest','shipping','deadlines','[]'),
('manifest','shipping','facts','[\"6GJ41mUEwSFbONDQ9xNKIRyF\",\"5\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"box.Ordered\",\"box.Packed\",\"parcel.Scanned\"]'),
('manifest','shipping','id members','[]'),
('manifest','shipping','key',''),
('manifest','shipping','key-core','[\"6GJ41mUEwSFbONDQ9xNKIRyF\",\"\",\"\"]'),
('manifest','shipping','read revisions','[\"box.Ordered\",\"0\",\"box.Packed\",\"0\",\"parcel.Scanned\",\"0\"]'),
('manifest','shipping','release','5'),
('manifest','shipping','replies','[]'),
('manifest','shipping','scope','[\"6GJ41mUEwSFbONDQ9xNKIRyF\",\"false\",\"event-store\",\"\"]'),
('manifest','shipping','script','handlers/sagas.lua'),
('manifest','shipping','start','beginning'),
('manifest','shipping','state','[\"state\",\"0\"]'),
('manifest','shipping','steps','[]'),
('manifest','shipping','strict','false'),
('manifest','shipping','version','6GJ41mUEwSFbONDQ9xNKIRyF'),
('manifest','subject.Forgotten','personal','[\"customer\",\"customer.Joined\",\"email\"]'),
('manifest','tasks','release','5+'),
('manifest','till','applied revisions','[\"stream.Closed\",\"0\",\"till.Sold\",\"0\"]'),
('manifest','till','release','5'),
('manifest','toll','confirmations','[]'),
('manifest','toll','deadlines','[]'),
('manifest','toll','facts','[\"GqRZj_xDE_mS2FnnZ3y5KXt4\",\"5\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"note.Settled\",\"note.Written\"]'),
('manifest','toll','id members','[]'),
('manifest','toll','key',''),
('manifest','toll','key-core','[\"GqRZj_xDE_mS2FnnZ3y5KXt4\",\"\",\"\"]'),
('manifest','toll','read revisions','[\"note.Settled\",\"0\",\"note.Written\",\"0\"]'),
('manifest','toll','release','5'),
('manifest','toll','replies','[]'),
('manifest','toll','scope','[\"GqRZj_xDE_mS2FnnZ3y5KXt4\",\"false\",\"event-store\",\"\"]'),
('manifest','toll','script','handlers/changes.lua'),
('manifest','toll','start','beginning'),
('manifest','toll','state','[\"state\",\"1\"]'),
('manifest','toll','steps','[]'),
('manifest','toll','strict','false'),
('manifest','toll','version','GqRZj_xDE_mS2FnnZ3y5KXt4'),
('manifest','tour','command kinds','[\"fly\",\"to\",\"stay\",\"to\"]'),
('manifest','tour','compensation kinds','[]'),
('manifest','tour','confirmations','[]'),
('manifest','tour','deadlines','[]'),
('manifest','tour','facts','[\"iOjvJ6oMEOECGJK1prZ8KDcs\",\"3\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"fly.Done\",\"stay.Done\",\"tour.Begun\"]'),
('manifest','tour','id members','[\"fly.Do\",\"tour\",\"stay.Do\",\"tour\"]'),
('manifest','tour','key',''),
('manifest','tour','key-core','[\"iOjvJ6oMEOECGJK1prZ8KDcs\",\"\",\"\"]'),
('manifest','tour','read revisions','[\"fly.Done\",\"0\",\"stay.Done\",\"0\",\"tour.Begun\",\"0\"]'),
('manifest','tour','release','5'),
('manifest','tour','replies','[\"fly\",\"fly.Done\",\"stay\",\"stay.Done\"]'),
('manifest','tour','scope','[\"iOjvJ6oMEOECGJK1prZ8KDcs\",\"false\",\"event-store\",\"\"]'),
('manifest','tour','script','handlers/lib/desk.lua'),
('manifest','tour','start','now'),
('manifest','tour','state','[\"state\",\"0\"]'),
('manifest','tour','step RsdeqQliazEYLb4aplvO--E_','removable step[\"stay.Done\"]'),
('manifest','tour','step tGHHorfLNsFL056i7FHi42rr','removable step[\"fly.Done\"]'),
('manifest','tour','step-order','[\"stay\",\"fly\",\"fly\",\"stay\"]'),
('manifest','tour','steps','[\"fly\",\"fly.Do\",\"stay\",\"stay.Do\"]'),
('manifest','tour','strict','false'),
('manifest','tour','successes of step RsdeqQliazEYLb4aplvO--E_','[\"stay.Done\"]'),
('manifest','tour','successes of step tGHHorfLNsFL056i7FHi42rr','[\"fly.Done\"]'),
('manifest','tour','version','iOjvJ6oMEOECGJK1prZ8KDcs'),
('manifest','trip','command kinds','[\"seat\",\"aggregate\",\"pay\",\"to\",\"pack\",\"to\",\"ship\",\"to\",\"mail\",\"to\"]'),
('manifest','trip','compensation kinds','[\"seat\",\"aggregate\",\"pay\",\"to\",\"pack\",\"to\"]'),
('manifest','trip','confirmations','[\"pay.Undone\",\"pay\",\"pack.Undone\",\"pack\"]'),
('manifest','trip','deadlines','[]'),
('manifest','trip','facts','[\"fMFTiUeDFHwF0tzpzptaDHJa\",\"5\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"mail.Done\",\"mail.Refused\",\"pack.Done\",\"pack.Refused\",\"pack.Undone\",\"pay.Done\",\"pay.Refused\",\"pay.Undone\",\"ship.Done\",\"ship.Refused\",\"trip.Booked\",\"trip.Cancelled\"]'),
('manifest','trip','id members','[\"hold\",\"trip\",\"release\",\"trip\",\"pay.Undo\",\"trip\",\"pack.Undo\",\"trip\",\"ship.Do\",\"trip\",\"mail.Do\",\"trip\"]'),
('manifest','trip','key',''),
('manifest','trip','key-core','[\"fMFTiUeDFHwF0tzpzptaDHJa\",\"\",\"\"]'),
('manifest','trip','read revisions','[\"mail.Done\",\"0\",\"mail.Refused\",\"0\",\"pack.Done\",\"0\",\"pack.Refused\",\"0\",\"pack.Undone\",\"0\",\"pay.Done\",\"0\",\"pay.Refused\",\"0\",\"pay.Undone\",\"0\",\"ship.Done\",\"0\",\"ship.Refused\",\"0\",\"trip.Booked\",\"0\",\"trip.Cancelled\",\"0\"]'),
('manifest','trip','release','5'),
('manifest','trip','replies','[\"pay\",\"pay.Done\",\"pay\",\"pay.Refused\",\"pay\",\"pay.Undone\",\"pack\",\"pack.Done\",\"pack\",\"pack.Refused\",\"pack\",\"pack.Undone\",\"ship\",\"ship.Done\",\"ship\",\"ship.Refused\",\"mail\",\"mail.Done\",\"mail\",\"mail.Refused\"]'),
('manifest','trip','scope','[\"fMFTiUeDFHwF0tzpzptaDHJa\",\"false\",\"event-store\",\"\"]'),
('manifest','trip','script','handlers/trips.lua'),
('manifest','trip','start','beginning'),
('manifest','trip','state','[\"state\",\"0\"]'),
('manifest','trip','step BrZE2Nk1iQmG6w_NXL7tV04C','required step[\"pay.Done\",\"pay.Refused\"]'),
('manifest','trip','step PhW90BWece2w_4xMBg6LOWVS','removable step[\"mail.Done\",\"mail.Refused\"]'),
('manifest','trip','step nC9GiZLZCBkJ24cVDALo_vId','required step[\"pack.Done\",\"pack.Refused\"]'),
('manifest','trip','step qOcopJctc21ubhSiYT0D6G0I','required step[]'),
('manifest','trip','step tfRAAgAsSZyK9Z63CFi7dxBx','required step[\"ship.Done\",\"ship.Refused\"]'),
('manifest','trip','step-order','[\"seat\",\"pay\",\"seat\",\"pack\",\"seat\",\"ship\",\"seat\",\"mail\",\"pay\",\"pack\",\"pay\",\"ship\",\"pay\",\"mail\",\"pack\",\"ship\",\"pack\",\"mail\",\"ship\",\"mail\"]'),
('manifest','trip','steps','[\"seat\",\"hold\",\"pay\",\"pay.Do\",\"pack\",\"pack.Do\",\"ship\",\"ship.Do\",\"mail\",\"mail.Do\"]'),
('manifest','trip','strict','false'),
('manifest','trip','successes of step BrZE2Nk1iQmG6w_NXL7tV04C','[\"pay.Done\"]'),
('manifest','trip','successes of step PhW90BWece2w_4xMBg6LOWVS','[\"mail.Done\"]'),
('manifest','trip','successes of step nC9GiZLZCBkJ24cVDALo_vId','[\"pack.Done\"]'),
('manifest','trip','successes of step qOcopJctc21ubhSiYT0D6G0I','[]'),
('manifest','trip','successes of step tfRAAgAsSZyK9Z63CFi7dxBx','[\"ship.Done\"]'),
('manifest','trip','version','fMFTiUeDFHwF0tzpzptaDHJa'),
('manifest','urgent','release','5+'),
('manifest','visit','command kinds','[\"book\",\"to\"]'),
('manifest','visit','compensation kinds','[]'),
('manifest','visit','confirmations','[]'),
('manifest','visit','deadlines','[]'),
('manifest','visit','facts','[\"zl0IYXmbFwFaGJK1prZ8KDcs\",\"3\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"book.Done\",\"visit.Begun\"]'),
('manifest','visit','id members','[\"book.Do\",\"visit\"]'),
('manifest','visit','key',''),
('manifest','visit','key-core','[\"zl0IYXmbFwFaGJK1prZ8KDcs\",\"\",\"\"]'),
('manifest','visit','read revisions','[\"book.Done\",\"0\",\"visit.Begun\",\"0\"]'),
('manifest','visit','release','5'),
('manifest','visit','replies','[\"book\",\"book.Done\"]'),
('manifest','visit','scope','[\"zl0IYXmbFwFaGJK1prZ8KDcs\",\"false\",\"event-store\",\"\"]'),
('manifest','visit','script','handlers/lib/desk.lua'),
('manifest','visit','start','now'),
('manifest','visit','state','[\"state\",\"0\"]'),
('manifest','visit','step -KZiHfXfNL0cVVtg7HINFdx6','suspended step[\"greet.Done\"]'),
('manifest','visit','step BiSx-ag1V1FbpPmfTtSTR8Lq','removable step[\"book.Done\"]'),
('manifest','visit','step-order','[\"greet\",\"book\"]'),
('manifest','visit','steps','[\"book\",\"book.Do\"]'),
('manifest','visit','strict','false'),
('manifest','visit','successes of step -KZiHfXfNL0cVVtg7HINFdx6','[\"greet.Done\"]'),
('manifest','visit','successes of step BiSx-ag1V1FbpPmfTtSTR8Lq','[\"book.Done\"]'),
('manifest','visit','suspended-deadlines','[\"remind\"]'),
('manifest','visit','version','zl0IYXmbFwFaGJK1prZ8KDcs'),
('manifest','watched','release','5+'),
('manifest','welcome','release','5+'),
('missed-events','01a2f874-683b-7c1c-9e41-238ecb865dae 0 event-store','01a2f876-27bb-7c3a-9106-1de3bd170cd0','96 101 0 2 96 96 0 2 101 101 14:order.Refunded'),
('passed-type','01a2f874-683b-7c1c-9da2-385153550f4f 0 event-store','order.Refunded','109 9223372036854775807 737710529943895637 2 109 109 0 0 14:order.Refunded'),
('passed-type','01a2f874-683b-7c1c-9e41-238ecb865dae 0 event-store','order.Refunded','101 9223372036854775807 0 2 101 101 0 0 14:order.Refunded'),
('passed-type','01a2f874-683b-7c1c-9f3e-7b346ef4de07 0 event-store','01a2f876-4433-7c28-a994-4152446942b9','109 9223372036854775807 0 2 109 109 0 0 7:Counted^ 5:order'),
('passed-type','01a2f874-683b-7c1c-a005-9bfcfe81a70d 0 event-store','01a2f876-4433-7c28-a8fc-99442a609016','109 9223372036854775807 0 2 109 109 0 0 7:Counted= 7:invoice'),
('passed-type','01a2f874-683b-7c1c-a182-ac40b6051cc6 0 event-store','*','109 9223372036854775807 0 2 109 109 0 0 1:* 7:Counted 12:order.Closed'),
('passed-type','01a2f874-683b-7c1c-a323-a2b008f77922 0 event-store','greet.Done','109 9223372036854775807 3908611040562091079 2 109 109 0 0 10:greet.Done'),
('release','-QCfaC-dx46GOAGnHREpSmsk','','5 4'),
('release','74sremNucRjUIkm-kcJPEQqK','','1 1'),
('release','Cb5GYPrDtl7dYYdMJbMkSMt1','','3 3'),
('release','jsdhyE1Xi0P39pUW2c_G4Idv','','2 2'),
('rollback','5','','3'),
('rollback','5','begun',''),
('source','table:shop','lineage','6319067211998743935');
CREATE TABLE `MOONTIDE_TAG_HEADS` (
  `tag` varchar(255) NOT NULL,
  `decided` bigint(20) NOT NULL,
  PRIMARY KEY (`tag`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_TAG_RULES` (
  `event_type` varchar(255) NOT NULL,
  `tag_name` varchar(255) NOT NULL,
  `revision` bigint(20) NOT NULL,
  `paths` longtext NOT NULL,
  `pending_tag` varchar(255) NOT NULL,
  `indexed_to` bigint(20) NOT NULL,
  `backfill_to` bigint(20) NOT NULL,
  PRIMARY KEY (`event_type`,`tag_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_TAG_RULES` VALUES
('','',0,'95cde27e8c2b243a1e213c10afee3a7b','',0,0),
('customer.Joined','customer',0,'{\"0\":[\"customer\"]}','?7b3f1af03c0630341af304f22ddffda',164,0);
CREATE TABLE `MOONTIDE_TYPED_TYPES` (
  `event_type` varchar(255) NOT NULL,
  `digest` varchar(255) NOT NULL,
  PRIMARY KEY (`event_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_TYPED_TYPES` VALUES
('fee.Due','MeJ5zJlkYFm0xMXyb2aYzHm8'),
('task.Due','kxt2dJFJGqyIqKxqJsQWPKhp'),
('task.Ordered','qpYfiy9bhU4W_M-7-BTkj54T'),
('task.Orphaned','ujsl3Qiqyo8LcQUb2YIJms56'),
('task.Paused','v8SQRufr3uBdALgRsBksBHOD'),
('task.Retried','EYz-tySU7PJaKBkW_Clu3B3E'),
('task.Urgent','HjpzTnNUFMZLCNsB5oRh03ML'),
('task.Watched','q8s592sFHzntzgcMtZLebYAY'),
('welcome.Due','1-7htnMaXLzYfPui9wbwqhPl');
CREATE TABLE `OUTBOX` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `outbox_route` varchar(255) NOT NULL,
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `tenant_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `execution_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `correlation_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `causation_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `payload` longtext NOT NULL,
  `status` varchar(16) NOT NULL DEFAULT 'pending',
  `created_at` datetime(6) NOT NULL,
  `published_at` datetime(6) DEFAULT NULL,
  `processing_at` datetime(6) DEFAULT NULL,
  `last_error` varchar(1000) DEFAULT NULL,
  `attempts` int(11) NOT NULL DEFAULT 0,
  `available_at` datetime(6) NOT NULL,
  `ordering_key` varchar(255) DEFAULT NULL,
  `claim_token` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `claim_expires_at` datetime(6) DEFAULT NULL,
  `hlc` bigint(20) DEFAULT NULL,
  `traceparent` varchar(255) DEFAULT NULL,
  `metadata` longtext DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_OUTBOX` (`event_id`,`outbox_route`),
  KEY `idx_OUTBOX_claim` (`outbox_route`,`status`,`hlc`,`created_at`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `OUTBOX` VALUES
('01a2f874-c780-7c06-95a5-7e3a3643a0f3','partner','b0f3a5c4-e4e6-56b8-bab0-f3a5c4208af0','pay.Do',NULL,NULL,'016f6055-aff2-7c26-a754-c462ac874cc3','016f6055-aff2-7c26-a754-c462ac874cc3','2020-01-01 09:00:31.166419','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 09:00:31.196311',NULL,NULL,NULL,0,'2020-01-01 09:00:31.196311','declined-late',NULL,NULL,103407237935661057,NULL,'{\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f874-c780-7c06-96d8-255f26c4dd3e','partner','733a5949-5234-5652-8473-3a5949fa8e85','pay.Do',NULL,NULL,'016f6055-aff2-7c26-a845-816fbeddf832','016f6055-aff2-7c26-a845-816fbeddf832','2020-01-01 09:00:31.169318','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 09:00:31.196311',NULL,NULL,NULL,0,'2020-01-01 09:00:31.196311','overdue',NULL,NULL,103407237935661058,NULL,'{\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f874-c780-7c06-9709-2860c233baf4','partner','4e5474a0-2ce1-53eb-af4e-5474a034f7ce','pay.Do',NULL,NULL,'016f6055-aff2-7c26-a90c-f367b9742c7d','016f6055-aff2-7c26-a90c-f367b9742c7d','2020-01-01 09:00:31.169415','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 09:00:31.196311',NULL,NULL,NULL,0,'2020-01-01 09:00:31.196311','timed-out',NULL,NULL,103407237935661059,NULL,'{\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1,\"resend\":1}'),
('01a2f874-f2d9-7c03-8c78-f72ce5c7dff2','partner','b3a97b23-124f-5651-aab3-a97b23012afa','pack.Do',NULL,NULL,'016f6055-aff2-7c26-a754-c462ac874cc3','016f6055-de64-7c29-96f3-498f2c9509c3','2020-01-01 09:00:41.655135','{\"receipt\":\"R-1\"}','pending','2020-01-01 09:00:41.667870',NULL,NULL,NULL,0,'2020-01-01 09:00:41.667870','declined-late',NULL,NULL,103407238621888513,NULL,'{\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f874-f2d9-7c03-8d6a-eaa33d2076b7','partner','07e45c18-15f6-5aa1-9407-e45c18fc9d21','pack.Do',NULL,NULL,'016f6055-aff2-7c26-a845-816fbeddf832','016f6055-de64-7c29-979b-003381aaac67','2020-01-01 09:00:41.655239','{\"receipt\":\"R-1\"}','pending','2020-01-01 09:00:41.667870',NULL,NULL,NULL,0,'2020-01-01 09:00:41.667870','overdue',NULL,NULL,103407238621888514,NULL,'{\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f874-f2d9-7c03-8ea9-2418fb42add4','partner','218e09e6-bdcc-5680-9421-8e09e6993316','ship.Do',NULL,NULL,'016f6055-aff2-7c26-a845-816fbeddf832','016f6055-de64-7c29-980c-39545b080f29','2020-01-01 09:00:41.655298','{\"trip\":\"overdue\"}','pending','2020-01-01 09:00:41.667870',NULL,NULL,NULL,0,'2020-01-01 09:00:41.667870','overdue',NULL,NULL,103407238621888515,NULL,'{\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1,\"resend\":1}'),
('01a2f875-4477-7c2a-85d5-6665ed23a6e4','partner','ef98e8dc-d7e1-509c-91ef-98e8dc52b9e5','pay.Undo',NULL,NULL,'016f6055-aff2-7c26-a90c-f367b9742c7d','01a2f874-ded6-7c27-9192-6e44f80f4091','2020-01-01 11:45:02.986666','{\"trip\":\"timed-out\"}','pending','2020-01-01 11:45:02.992956',NULL,NULL,NULL,0,'2020-01-01 11:45:02.992956','timed-out',NULL,NULL,103407884893683713,NULL,'{\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1,\"resend\":1}'),
('01a2f875-4477-7c2a-8690-750e930ddfeb','partner','1289354d-027b-5f85-a412-89354d0e3f40','pack.Undo',NULL,NULL,'016f6055-aff2-7c26-a754-c462ac874cc3','01a2f874-f2d9-7c03-86d1-9730cc0afe55','2020-01-01 11:45:02.986720','{\"trip\":\"declined-late\"}','pending','2020-01-01 11:45:02.992956',NULL,NULL,NULL,0,'2020-01-01 11:45:02.992956','declined-late',NULL,NULL,103407884893683714,NULL,'{\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"compensation\",\"round\":1}'),
('01a2f875-5079-7c01-a2a5-961472dba9f8','partner','7f0f9095-0f7a-536a-847f-0f9095151ea7','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-9c91-69c39c6d2486','016f60ed-e2ae-7c3d-9c91-69c39c6d2486','2020-01-01 11:46:43.207248','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','bounced',NULL,NULL,103407891465764865,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-a34f-42908c66ce9b','partner','219fec0d-3148-5945-9721-9fec0dfda4d8','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-9d56-f5ff0dcf7aaf','016f60ed-e2ae-7c3d-9d56-f5ff0dcf7aaf','2020-01-01 11:46:43.226209','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','cancelled',NULL,NULL,103407891465764866,NULL,'{\"saga_id\":\"cancelled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-a45e-730b029dc217','partner','a839d0a8-b659-5c38-bba8-39d0a895b1a7','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-9e27-fff48e255faf','016f60ed-e2ae-7c3d-9e27-fff48e255faf','2020-01-01 11:46:43.226351','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','confirmed',NULL,NULL,103407891465764867,NULL,'{\"saga_id\":\"confirmed\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-a549-3271b00d7427','partner','9be175c4-87d2-54ac-ac9b-e175c4ea53fd','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-9f27-f2353167bb2d','016f60ed-e2ae-7c3d-9f27-f2353167bb2d','2020-01-01 11:46:43.226446','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','cut',NULL,NULL,103407891465764868,NULL,'{\"saga_id\":\"cut\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-a67d-4756b2672308','partner','0141904e-c815-5e97-b101-41904e861dad','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a058-c965b3ee6e91','016f60ed-e2ae-7c3d-a058-c965b3ee6e91','2020-01-01 11:46:43.226573','{\"cause\":\"trip.Booked\"}','cancelled','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','doubled',NULL,NULL,103407891465764869,NULL,'{\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-a706-8134d4fa57c0','partner','5f01b854-b553-5d2f-af5f-01b8549a21cf','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a22c-954d89950420','016f60ed-e2ae-7c3d-a22c-954d89950420','2020-01-01 11:46:43.226803','{\"cause\":\"trip.Booked\"}','cancelled','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','replaced',NULL,NULL,103407891465764870,NULL,'{\"saga_id\":\"replaced\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-a89f-53a04b50b2e5','partner','ea8c6e35-3c2e-5d3a-b7ea-8c6e35e8d205','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a37e-47f3bce5f524','016f60ed-e2ae-7c3d-a37e-47f3bce5f524','2020-01-01 11:46:43.226924','{\"cause\":\"trip.Booked\"}','cancelled','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','replaced-declined',NULL,NULL,103407891465764871,NULL,'{\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-a957-699a54886931','partner','914d34e6-c0fc-53c2-b391-4d34e630a8b4','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a48a-db0f00b05755','016f60ed-e2ae-7c3d-a48a-db0f00b05755','2020-01-01 11:46:43.227062','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','replaced-undo',NULL,NULL,103407891465764872,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-aac7-d63c6ed80ca8','partner','f29e7e50-ccb3-52c4-8df2-9e7e50abe247','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a558-67b913d71b66','016f60ed-e2ae-7c3d-a558-67b913d71b66','2020-01-01 11:46:43.227155','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','stopped',NULL,NULL,103407891465764873,NULL,'{\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-abe7-d8a8f5e287ce','partner','a885628d-2050-5b73-8ca8-85628d7e57e7','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a68b-01ec643de970','016f60ed-e2ae-7c3d-a68b-01ec643de970','2020-01-01 11:46:43.227231','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','to-cancel',NULL,NULL,103407891465764874,NULL,'{\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1,\"resend\":1}'),
('01a2f875-5079-7c01-ac3c-94e5707d8d84','partner','2c9e4cb2-8c81-5fc5-812c-9e4cb2c45e3c','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a7af-15cb7e038e28','016f60ed-e2ae-7c3d-a7af-15cb7e038e28','2020-01-01 11:46:43.227319','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','to-confirm',NULL,NULL,103407891465764875,NULL,'{\"saga_id\":\"to-confirm\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-ad7f-4dc366ff6418','partner','9fb1ff69-45e3-5a1a-ac9f-b1ff69020ce4','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a887-9b2e7df49f01','016f60ed-e2ae-7c3d-a887-9b2e7df49f01','2020-01-01 11:46:43.227399','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','to-replace',NULL,NULL,103407891465764876,NULL,'{\"saga_id\":\"to-replace\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-aef6-22e6a8efd6bd','partner','16369dbb-24e1-5093-ae16-369dbba81512','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a922-9e1a34200df4','016f60ed-e2ae-7c3d-a922-9e1a34200df4','2020-01-01 11:46:43.227501','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','to-retry',NULL,NULL,103407891465764877,NULL,'{\"saga_id\":\"to-retry\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5079-7c01-af54-a575ac987f12','partner','1dfcf2e5-4c5e-5e77-9c1d-fcf2e582e82a','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-aa11-48604a47efeb','016f60ed-e2ae-7c3d-aa11-48604a47efeb','2020-01-01 11:46:43.227577','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:43.274425',NULL,NULL,NULL,0,'2020-01-01 11:46:43.274425','to-supply',NULL,NULL,103407891465764878,NULL,'{\"saga_id\":\"to-supply\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5d67-7c38-8dc9-c24dff6759f5','partner','7b3c30a1-1fe7-54ce-8d7b-3c30a108f6b5','pack.Do',NULL,NULL,'016f60ed-e2ae-7c3d-9c91-69c39c6d2486','016f60ed-f079-7c26-a3d1-676eb1dc2e5d','2020-01-01 11:46:45.968796','{\"receipt\":\"R-1\"}','pending','2020-01-01 11:46:45.984069',NULL,NULL,NULL,0,'2020-01-01 11:46:45.984069','bounced',NULL,NULL,103407891643367425,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5d67-7c38-8e3d-cbf478c6e9fe','partner','7dfdf6d8-f646-50ca-8f7d-fdf6d8931f83','ship.Do',NULL,NULL,'016f60ed-e2ae-7c3d-9c91-69c39c6d2486','016f60ed-f079-7c26-a461-03515cf77824','2020-01-01 11:46:45.968876','{\"trip\":\"bounced\"}','pending','2020-01-01 11:46:45.984069',NULL,NULL,NULL,0,'2020-01-01 11:46:45.984069','bounced',NULL,NULL,103407891643367426,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5d67-7c38-8ff6-bc3f987c81e8','partner','26ce89b0-cb1c-5cb0-9826-ce89b0a3f1cf','mail.Do',NULL,NULL,'016f60ed-e2ae-7c3d-9c91-69c39c6d2486','016f60ed-f079-7c26-a512-da928340d4bb','2020-01-01 11:46:45.968907','{\"trip\":\"bounced\"}','pending','2020-01-01 11:46:45.984069',NULL,NULL,NULL,0,'2020-01-01 11:46:45.984069','bounced',NULL,NULL,103407891643367427,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"mail\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5d67-7c38-9006-fe8812513879','partner','c8c9048a-bea8-507f-a2c8-c9048a1c4555','pay.Undo',NULL,NULL,'016f60ed-e2ae-7c3d-9d56-f5ff0dcf7aaf','016f60ed-f079-7c26-a712-2ee55314dcda','2020-01-01 11:46:45.968996','{\"trip\":\"cancelled\"}','pending','2020-01-01 11:46:45.984069',NULL,NULL,NULL,0,'2020-01-01 11:46:45.984069','cancelled',NULL,NULL,103407891643367428,NULL,'{\"saga_id\":\"cancelled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2f875-5d67-7c38-9175-6532fc3593f0','partner','aa4d3ce3-1085-5128-b4aa-4d3ce3cc6a9a','pack.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a48a-db0f00b05755','016f60ed-f079-7c26-ad78-72ff99a24546','2020-01-01 11:46:45.976592','{\"receipt\":\"R-1\"}','pending','2020-01-01 11:46:45.984069',NULL,NULL,NULL,0,'2020-01-01 11:46:45.984069','replaced-undo',NULL,NULL,103407891643367429,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-5d67-7c38-9295-95273b737252','partner','6b2181b5-92fc-587b-9a6b-2181b5e95421','pay.Undo',NULL,NULL,'016f60ed-e2ae-7c3d-a48a-db0f00b05755','016f60ed-f079-7c26-aebe-f38185432770','2020-01-01 11:46:45.976621','{\"trip\":\"replaced-undo\"}','cancelled','2020-01-01 11:46:45.984069',NULL,NULL,NULL,0,'2020-01-01 11:46:45.984069','replaced-undo',NULL,NULL,103407891643367430,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2f875-72e6-7c1a-a1b9-8e90f1df2db0','partner','c06b594a-c2fa-5425-a5c0-6b594a641890','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a22c-954d89950420','016f60ed-e2ae-7c3d-a22c-954d89950420','2020-01-01 11:46:52.100564','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:52.162178',NULL,NULL,NULL,0,'2020-01-01 11:46:52.162178','replaced',NULL,NULL,103407892048248833,NULL,'{\"saga_id\":\"replaced\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}'),
('01a2f875-72e6-7c1a-a29a-2004671c7a6b','partner','8de200d2-325a-505f-818d-e200d26250d3','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a37e-47f3bce5f524','016f60ed-e2ae-7c3d-a37e-47f3bce5f524','2020-01-01 11:46:52.115678','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:52.162178',NULL,NULL,NULL,0,'2020-01-01 11:46:52.162178','replaced-declined',NULL,NULL,103407892048248834,NULL,'{\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}'),
('01a2f875-72e6-7c1a-a373-dbacfb763691','partner','6f5e0976-eb44-5200-a36f-5e09763af2c6','pay.Undo',NULL,NULL,'016f60ed-e2ae-7c3d-a48a-db0f00b05755','016f60ed-f079-7c26-aebe-f38185432770','2020-01-01 11:46:52.121206','{\"trip\":\"replaced-undo\"}','pending','2020-01-01 11:46:52.162178',NULL,NULL,NULL,0,'2020-01-01 11:46:52.162178','replaced-undo',NULL,NULL,103407892048248835,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":2}'),
('01a2f875-72e6-7c1a-a4cd-e3f1beba671a','partner','21d5e4f6-32a6-5057-8121-d5e4f6120789','pay.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a058-c965b3ee6e91','016f60ed-e2ae-7c3d-a058-c965b3ee6e91','2020-01-01 11:46:52.137285','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:52.162178',NULL,NULL,NULL,0,'2020-01-01 11:46:52.162178','doubled',NULL,NULL,103407892048248836,NULL,'{\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}'),
('01a2f875-72e6-7c1a-a5fa-af390cbcd5d0','partner','504b1c2c-84d5-563a-9a50-4b1c2ca1d2a3','pay.Undo',NULL,NULL,'016f60ed-e2ae-7c3d-a558-67b913d71b66','016f60ee-0203-7c1d-b6d7-1a706a9bc7ec','2020-01-01 11:46:52.137349','{\"trip\":\"stopped\"}','pending','2020-01-01 11:46:52.162178',NULL,NULL,NULL,0,'2020-01-01 11:46:52.162178','stopped',NULL,NULL,103407892048248837,NULL,'{\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2f875-72e6-7c1a-a61b-2587d0625af5','partner','c37fa2fa-e0c8-536d-afc3-7fa2fa4f7b8c','pack.Do',NULL,NULL,'016f60ed-e2ae-7c3d-9e27-fff48e255faf','016f60ee-0352-7c3c-8d95-521794e3d1db','2020-01-01 11:46:52.137386','{\"receipt\":\"R-2\"}','pending','2020-01-01 11:46:52.162178',NULL,NULL,NULL,0,'2020-01-01 11:46:52.162178','confirmed',NULL,NULL,103407892048248838,NULL,'{\"saga_id\":\"confirmed\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f875-837e-7c3c-afff-05dc56488df8','partner','594cfb02-5637-5151-8959-4cfb02a6e12d','pack.Do',NULL,NULL,'016f60ed-e2ae-7c3d-a058-c965b3ee6e91','016f60ee-1475-7c0c-85c6-12f0807a47b6','2020-01-01 11:46:57.949400','{\"receipt\":\"R-1\"}','pending','2020-01-01 11:46:57.973464',NULL,NULL,NULL,0,'2020-01-01 11:46:57.973464','doubled',NULL,NULL,103407892429078529,NULL,'{\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f876-39da-7c3d-93f5-bddf8690ac36','partner','6bd1cdfc-a410-5da2-bb44-be976e8bfe70','greet.Do',NULL,NULL,'016f60ee-8006-7c33-a594-7b8a72eef55c','016f60ee-8006-7c33-a594-7b8a72eef55c','2020-01-01 11:47:23.780016','{\"visit\":\"V-1\"}','pending','2020-01-01 11:47:23.784067',NULL,NULL,NULL,0,'2020-01-01 11:47:23.784067','V-1',NULL,NULL,103407894120628225,NULL,'{\"saga_id\":\"V-1\",\"saga_type\":\"visit\",\"step\":\"greet\",\"kind\":\"command\",\"round\":1}'),
('01a2f876-39da-7c3d-9716-b47e0fc4e146','partner','748e97a2-514d-5ed5-9faa-5757c08dfc4e','stay.Do',NULL,NULL,'016f60ee-80ec-7c0e-b3cc-c086151cabde','016f60ee-80ec-7c0e-b3cc-c086151cabde','2020-01-01 11:47:23.808047','{\"tour\":\"T-1\"}','pending','2020-01-01 11:47:23.808322',NULL,NULL,NULL,0,'2020-01-01 11:47:23.808322','T-1',NULL,NULL,103407894122201089,NULL,'{\"saga_id\":\"T-1\",\"saga_type\":\"tour\",\"step\":\"stay\",\"kind\":\"command\",\"round\":1}'),
('01a2f876-7374-7c34-b102-9ae134e37901','post','617746c6-395d-5a34-867a-aecb54f99c94','post.Send',NULL,NULL,'016f60ee-b88f-7c1c-9f65-a67c6b10e43f','016f60ee-b88f-7c1c-9f65-a67c6b10e43f','2020-01-01 11:47:38.995223','{\"n\":\"plain\"}','published','2020-01-01 11:47:39.029210','2020-01-01 11:47:39.426961','2020-01-01 11:47:39.142258',NULL,1,'2020-01-01 11:47:39.029210','P-1',NULL,NULL,103407895119724545,NULL,NULL),
('01a2f876-7374-7c34-b20d-7b0cf9e11d0d','post','c93cd3be-6262-5b00-bc4b-0de7f5dc0e8d','post.Send',NULL,NULL,'016f60ee-b88f-7c1c-a004-0544bfd9c599','016f60ee-b88f-7c1c-a004-0544bfd9c599','2020-01-01 11:47:38.995245','{\"n\":\"refused\"}','parked','2020-01-01 11:47:39.029210',NULL,NULL,'handlers/tasks.lua:35: no such address',1,'2020-01-01 11:47:40.311150','P-2',NULL,NULL,103407895119724546,NULL,NULL),
('01a2f876-7374-7c34-b3f6-6ba32c489e97','post','9a9e0b7c-c0b7-53cc-b818-247ebaf0caca','post.Send',NULL,NULL,'016f60ee-b88f-7c1c-a1bc-2caa84450ff2','016f60ee-b88f-7c1c-a1bc-2caa84450ff2','2020-01-01 11:47:38.995251','{\"n\":\"plain\"}','pending','2020-01-01 11:47:39.029210',NULL,NULL,NULL,0,'2020-01-01 11:47:39.029210','P-2',NULL,NULL,103407895119724547,NULL,NULL);
CREATE TABLE `PARTITION_INSTANCES` (
  `instance_id` varchar(255) NOT NULL,
  `host_name` varchar(255) DEFAULT NULL,
  `started_at` datetime(6) NOT NULL,
  `last_heartbeat` datetime(6) NOT NULL,
  `expires_at` datetime(6) NOT NULL,
  PRIMARY KEY (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `PARTITION_INSTANCES` VALUES
('01a2f876-a562-8c31-af05-757fd5487af6','old-host','2027-01-09 03:20:55.830493','2027-01-09 03:21:05.926392','2020-01-01 11:59:00.000000');
CREATE TABLE `PARTITION_MEMBERS` (
  `consumer_type` varchar(32) NOT NULL,
  `consumer_name` varchar(255) NOT NULL,
  `instance_id` varchar(255) NOT NULL,
  PRIMARY KEY (`consumer_type`,`consumer_name`,`instance_id`),
  KEY `idx_PARTITION_MEMBERS_instance_id` (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `PARTITION_MEMBERS` VALUES
('listener','archive','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','audit','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','bills','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','books','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','callers','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','charges','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','copyist','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','counter','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','faults','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','halting','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','ledger','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','mails','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','office','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','patient','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','reception','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','reminders','01a2f876-a562-8c31-af05-757fd5487af6'),
('listener','sales','01a2f876-a562-8c31-af05-757fd5487af6'),
('projection','new-name','01a2f876-a562-8c31-af05-757fd5487af6'),
('projection','rebuilt','01a2f876-a562-8c31-af05-757fd5487af6'),
('projection','rebuilt-recoded','01a2f876-a562-8c31-af05-757fd5487af6'),
('projection','recoded','01a2f876-a562-8c31-af05-757fd5487af6'),
('projection','shapes','01a2f876-a562-8c31-af05-757fd5487af6'),
('publisher','partner','01a2f876-a562-8c31-af05-757fd5487af6'),
('publisher','post','01a2f876-a562-8c31-af05-757fd5487af6'),
('saga','alarm','01a2f876-a562-8c31-af05-757fd5487af6'),
('saga','fine','01a2f876-a562-8c31-af05-757fd5487af6'),
('saga','sale','01a2f876-a562-8c31-af05-757fd5487af6'),
('saga','shipping','01a2f876-a562-8c31-af05-757fd5487af6'),
('saga','toll','01a2f876-a562-8c31-af05-757fd5487af6'),
('saga','tour','01a2f876-a562-8c31-af05-757fd5487af6'),
('saga','trip','01a2f876-a562-8c31-af05-757fd5487af6'),
('saga','visit','01a2f876-a562-8c31-af05-757fd5487af6');
CREATE TABLE `PARTITION_METADATA` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `partitions` int(11) NOT NULL CHECK (`partitions` > 0),
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `PARTITION_METADATA` VALUES
(1,2);
CREATE TABLE `PARTITION_OWNERSHIP` (
  `consumer_type` varchar(32) NOT NULL,
  `consumer_name` varchar(255) NOT NULL,
  `partition_no` int(11) NOT NULL,
  `instance_id` varchar(255) DEFAULT NULL,
  `generation` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`consumer_type`,`consumer_name`,`partition_no`),
  KEY `idx_PARTITION_OWNERSHIP_instance_id` (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `PARTITION_OWNERSHIP` VALUES
('inbox','letters',0,NULL,1),
('inbox','letters',1,NULL,1),
('listener','archive',0,'01a2f876-a562-8c31-af05-757fd5487af6',44),
('listener','archive',1,'01a2f876-a562-8c31-af05-757fd5487af6',44),
('listener','audit',0,'01a2f876-a562-8c31-af05-757fd5487af6',40),
('listener','audit',1,'01a2f876-a562-8c31-af05-757fd5487af6',40),
('listener','bills',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','bills',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','books',0,'01a2f876-a562-8c31-af05-757fd5487af6',40),
('listener','books',1,'01a2f876-a562-8c31-af05-757fd5487af6',40),
('listener','callers',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','callers',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','charges',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','charges',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','copyist',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','copyist',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','counter',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','counter',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','faults',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','faults',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','files',0,NULL,9),
('listener','files',1,NULL,9),
('listener','halting',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','halting',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','ledger',0,'01a2f876-a562-8c31-af05-757fd5487af6',40),
('listener','ledger',1,'01a2f876-a562-8c31-af05-757fd5487af6',40),
('listener','mails',0,'01a2f876-a562-8c31-af05-757fd5487af6',40),
('listener','mails',1,'01a2f876-a562-8c31-af05-757fd5487af6',40),
('listener','office',0,'01a2f876-a562-8c31-af05-757fd5487af6',43),
('listener','office',1,'01a2f876-a562-8c31-af05-757fd5487af6',43),
('listener','patient',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','patient',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','reception',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','reception',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','reminders',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','reminders',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','sales',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('listener','sales',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('projection','new-name',0,'01a2f876-a562-8c31-af05-757fd5487af6',32),
('projection','new-name',1,'01a2f876-a562-8c31-af05-757fd5487af6',32),
('projection','rebuilt',0,'01a2f876-a562-8c31-af05-757fd5487af6',34),
('projection','rebuilt',1,'01a2f876-a562-8c31-af05-757fd5487af6',34),
('projection','rebuilt-recoded',0,'01a2f876-a562-8c31-af05-757fd5487af6',34),
('projection','rebuilt-recoded',1,'01a2f876-a562-8c31-af05-757fd5487af6',34),
('projection','recoded',0,'01a2f876-a562-8c31-af05-757fd5487af6',35),
('projection','recoded',1,'01a2f876-a562-8c31-af05-757fd5487af6',35),
('projection','shapes',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('projection','shapes',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('publisher','partner',0,'01a2f876-a562-8c31-af05-757fd5487af6',32),
('publisher','partner',1,'01a2f876-a562-8c31-af05-757fd5487af6',32),
('publisher','post',0,'01a2f876-a562-8c31-af05-757fd5487af6',32),
('publisher','post',1,'01a2f876-a562-8c31-af05-757fd5487af6',32),
('saga','alarm',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('saga','alarm',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('saga','fine',0,'01a2f876-a562-8c31-af05-757fd5487af6',35),
('saga','fine',1,'01a2f876-a562-8c31-af05-757fd5487af6',35),
('saga','sale',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('saga','sale',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('saga','shipping',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('saga','shipping',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('saga','toll',0,'01a2f876-a562-8c31-af05-757fd5487af6',35),
('saga','toll',1,'01a2f876-a562-8c31-af05-757fd5487af6',35),
('saga','tour',0,'01a2f876-a562-8c31-af05-757fd5487af6',37),
('saga','tour',1,'01a2f876-a562-8c31-af05-757fd5487af6',37),
('saga','trip',0,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('saga','trip',1,'01a2f876-a562-8c31-af05-757fd5487af6',33),
('saga','visit',0,'01a2f876-a562-8c31-af05-757fd5487af6',40),
('saga','visit',1,'01a2f876-a562-8c31-af05-757fd5487af6',40);
CREATE TABLE `READ_MODEL_CAPTURE_POSITIONS` (
  `topic` varchar(255) NOT NULL,
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`topic`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `READ_MODEL_CAPTURE_RECORDS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `topic` varchar(255) NOT NULL,
  `topic_position` bigint(20) NOT NULL,
  `partition_key` int(11) NOT NULL,
  `read_model_key` varchar(255) NOT NULL,
  `read_model_type` varchar(255) NOT NULL,
  `read_model_revision` int(11) NOT NULL DEFAULT 0,
  `payload` longtext NOT NULL,
  `metadata` longtext DEFAULT NULL,
  `cascade_depth` int(11) NOT NULL,
  `deleted` tinyint(1) NOT NULL CHECK (`deleted` in (0,1)),
  `occurred_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_READ_MODEL_CAPTURE_RECORDS_position` (`topic`,`topic_position`),
  KEY `idx_READ_MODEL_CAPTURE_RECORDS_partition` (`topic`,`partition_key`,`topic_position`),
  KEY `idx_READ_MODEL_CAPTURE_RECORDS_key` (`topic`,`read_model_key`,`topic_position`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `READ_MODEL_EPOCHS` (
  `projection` varchar(255) NOT NULL,
  `read_model_key` varchar(255) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  PRIMARY KEY (`projection`,`read_model_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `READ_MODEL_EPOCHS` VALUES
('@former:4SJEcUdTYgiGwuvYndRx0gxu','new-name',-1),
('@former:5CCEIqjzkL9Z-PTx-Iem7G8h','dropped',-1),
('@former:ip_MajWDk8lphmWLdNUQiEOh','copyist',-1),
('dropped','N-1',0),
('new-name','N-1',0),
('new-name','N-2',0),
('new-name','N-3',0),
('rebuilt','1',2),
('rebuilt','2',2),
('rebuilt','3',2),
('rebuilt-recoded','1',1),
('rebuilt-recoded','2',0),
('rebuilt-recoded','3',0),
('recoded','N-1',0),
('recoded','N-2',0),
('recoded','N-3',0);
CREATE TABLE `READ_MODEL_TOPICS` (
  `topic` varchar(255) NOT NULL,
  `switched_on_at` datetime(6) NOT NULL,
  `filled_through` varchar(255) DEFAULT NULL,
  `filled_at` datetime(6) DEFAULT NULL,
  `switched_off_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`topic`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `SAGA_DEADLINES` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `saga_type` varchar(255) NOT NULL,
  `saga_id` varchar(255) NOT NULL,
  `name` varchar(255) NOT NULL,
  `instance_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `due_at` datetime(6) NOT NULL,
  `payload_json` longtext DEFAULT NULL,
  `metadata_json` longtext DEFAULT NULL,
  `partition_no` int(11) NOT NULL,
  `status` varchar(16) NOT NULL DEFAULT 'PENDING',
  `attempts` int(11) NOT NULL DEFAULT 0,
  `next_retry_at` datetime(6) DEFAULT NULL,
  `failure_reason` varchar(1000) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_SAGA_DEADLINES` (`saga_type`,`saga_id`,`name`),
  KEY `idx_SAGA_DEADLINES_due_at` (`due_at`),
  KEY `idx_SAGA_DEADLINES_next` (`saga_type`,`next_retry_at`,`id`,`partition_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `SAGA_DEADLINES` VALUES
('016f60f7-325e-7c13-a1c5-431ca55c0868','trip','cut','moontide:step','01a2f875-5079-7c00-9654-f9d42bbf54ce','2020-01-01 11:58:36.631744','{\"step\":\"seat\",\"round\":1,\"state\":\"STUCK\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-9f27-f2353167bb2d\",\"causation_id\":\"016f60f4-0600-7c1a-801a-7c9c57a0701c\",\"saga_id\":\"cut\",\"saga_type\":\"trip\",\"built_from\":\"016f60ed-f079-7c26-a810-eff630b9fb44\"}',1,'PENDING',0,'2020-01-01 11:58:36.631744',NULL),
('016f60fa-1a09-7c0a-8c7d-500f6cf024cb','trip','to-cancel','moontide:cancel','01a2f875-5079-7c00-b06a-6a2ac896eda8','2020-01-01 12:00:01.033241','{\"operator\":\"cancel\",\"step\":\"pay\",\"message_id\":\"a885628d-2050-5b73-8ca8-85628d7e57e7\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a68b-01ec643de970\",\"causation_id\":\"016f60ed-fd09-7c1f-aadb-c84b9384a5b9\",\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"built_from\":\"016f60ed-e2ae-7c3d-a68b-01ec643de970\"}',1,'PENDING',0,'2020-01-01 12:00:01.033241',NULL),
('016f60fa-1abb-7c19-870e-c2248d379612','trip','to-retry','moontide:step','01a2f875-5079-7c00-bc7b-6f88ad59e997','2020-01-01 12:00:01.211697','{\"operator\":\"retry\",\"step\":\"pay\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a922-9e1a34200df4\",\"causation_id\":\"016f60ed-e2ae-7c3d-a922-9e1a34200df4\",\"saga_id\":\"to-retry\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 12:00:01.211697',NULL),
('016f60fa-1b75-7c21-b85d-7f88177a85b3','trip','to-confirm','moontide:step','01a2f875-5079-7c00-b4f6-a6122596bb1f','2020-01-01 12:00:01.397824','{\"operator\":\"confirm\",\"step\":\"pay\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a7af-15cb7e038e28\",\"causation_id\":\"016f60ed-e2ae-7c3d-a7af-15cb7e038e28\",\"saga_id\":\"to-confirm\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 12:00:01.397824',NULL),
('016f60fa-1c3e-7c3e-91ed-09b2036c629a','trip','to-replace','moontide:repair','01a2f875-5079-7c00-b8c2-35bcca975db7','2020-01-01 12:00:01.598176','{\"operator\":\"retry\",\"step\":\"pay\",\"message_id\":\"9fb1ff69-45e3-5a1a-ac9f-b1ff69020ce4\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a887-9b2e7df49f01\",\"causation_id\":\"016f60ed-e2ae-7c3d-a887-9b2e7df49f01\",\"saga_id\":\"to-replace\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 12:00:01.598176',NULL),
('016f60fa-1c92-7c0f-96b7-2d007e6a9734','trip','to-supply','moontide:repair','01a2f875-5079-7c01-80b5-1229f732bb18','2020-01-01 12:00:01.682270','{\"operator\":\"confirm\",\"step\":\"pay\",\"message_id\":\"1dfcf2e5-4c5e-5e77-9c1d-fcf2e582e82a\",\"payload\":{\"receipt\":\"R-3\"}}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-aa11-48604a47efeb\",\"causation_id\":\"016f60ed-e2ae-7c3d-aa11-48604a47efeb\",\"saga_id\":\"to-supply\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 12:00:01.682270',NULL),
('01a2f875-06c1-7c27-977c-9a65eb3bcf90','sale','pay-down.early','moontide:step','01a2f875-06c1-7c27-967a-436623f6dd82','2020-01-02 09:00:47.393258','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f6055-f109-7c1b-a972-03b1bbc8c947\",\"causation_id\":\"016f6055-f109-7c1b-a972-03b1bbc8c947\",\"saga_id\":\"pay-down.early\",\"saga_type\":\"sale\"}',1,'PENDING',0,'2020-01-02 09:00:47.393258',NULL),
('01a2f875-06c1-7c27-a528-cdc498e2f11b','sale','ship-down.early','moontide:step','01a2f875-06c1-7c27-9aa9-aab149e82c7b','2020-01-02 09:00:48.120333','{\"step\":\"ship\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f6055-f109-7c1b-ab8e-48330a946eab\",\"causation_id\":\"01a2f875-06c1-7c27-a254-a2761b18d557\",\"saga_id\":\"ship-down.early\",\"saga_type\":\"sale\",\"built_from\":\"\"}',1,'PENDING',0,'2020-01-02 09:00:48.120333',NULL),
('01a2f875-06c1-7c27-ad99-6b0fc08aac7f','sale','ship-declined.refund-down.early','moontide:step','01a2f875-06c1-7c27-9826-137999faab73','2020-01-02 09:00:48.193094','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f6055-f109-7c1b-aa82-eab46f03b246\",\"causation_id\":\"01a2f875-06c1-7c27-ab0e-cf4903da7ddf\",\"saga_id\":\"ship-declined.refund-down.early\",\"saga_type\":\"sale\",\"built_from\":\"\"}',0,'PENDING',0,'2020-01-02 09:00:48.193094',NULL),
('01a2f875-06c1-7c27-ae0e-1b15388c754e','sale','mail-down.early','moontide:step','01a2f875-06c1-7c27-94d8-d60ba7c04c75','2020-01-02 09:00:48.193137','{\"step\":\"mail\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f6055-f109-7c1b-a888-4e77e0f1d6d0\",\"causation_id\":\"01a2f875-06c1-7c27-acca-10d1b29f0fde\",\"saga_id\":\"mail-down.early\",\"saga_type\":\"sale\",\"built_from\":\"\"}',0,'PENDING',0,'2020-01-02 09:00:48.193137',NULL),
('01a2f875-1c30-7c1e-ac78-1703c00da418','alarm','failed','ring','01a2f875-1c30-7c1e-abe4-590b176020e9','2020-01-01 09:01:51.729791','{\"n\":1}','{\"causation_id\":\"016f6056-095d-7c3d-954e-123b82f0d8f0\",\"correlation_id\":\"016f6056-095d-7c3d-954e-123b82f0d8f0\",\"saga_id\":\"failed\",\"saga_type\":\"alarm\"}',0,'DEAD_LETTER',1,NULL,'error: handlers/sagas.lua:49: no bell'),
('01a2f875-1c30-7c1e-aed3-f2410aead36a','alarm','held','ring','01a2f875-1c30-7c1e-ad40-cd4878c80efe','2020-01-01 09:01:51.729821','{\"n\":1}','{\"causation_id\":\"016f6056-095d-7c3d-96dc-df5d4ccfd88f\",\"correlation_id\":\"016f6056-095d-7c3d-96dc-df5d4ccfd88f\",\"saga_id\":\"held\",\"saga_type\":\"alarm\"}',0,'PENDING',0,'2020-01-01 11:56:55.646250','held: waiting for a dead letter of its saga to be retried or deleted'),
('01a2f875-1c30-7c1e-b028-ec4fa54530b2','alarm','pending','ring','01a2f875-1c30-7c1e-af8b-c545f8fe8984','2020-01-02 09:00:51.729838','{\"n\":1}','{\"causation_id\":\"016f6056-095d-7c3d-9762-c411c4603db3\",\"correlation_id\":\"016f6056-095d-7c3d-9762-c411c4603db3\",\"saga_id\":\"pending\",\"saga_type\":\"alarm\"}',0,'PENDING',0,'2020-01-02 09:00:51.729838',NULL),
('01a2f875-4477-7c2a-8393-96b235e548cc','trip','overdue','moontide:step','01a2f874-c780-7c06-8704-264a09173547','2020-01-01 13:45:02.986453','{\"step\":\"ship\",\"round\":1,\"state\":\"OVERDUE\"}','{\"correlation_id\":\"016f6055-aff2-7c26-a845-816fbeddf832\",\"causation_id\":\"01a2f874-f2d9-7c03-8879-fcaecad6c229\",\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"built_from\":\"016f6055-de64-7c29-980c-39545b080f29\"}',1,'PENDING',0,'2020-01-01 13:45:02.986453',NULL),
('01a2f875-4477-7c2a-84ad-46fbd489ffd8','trip','declined-late','moontide:step','01a2f874-c780-7c06-8351-067bc1f93793','2020-01-01 13:45:32.986485','{\"step\":\"pack\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f6055-aff2-7c26-a754-c462ac874cc3\",\"causation_id\":\"01a2f874-f2d9-7c03-86d1-9730cc0afe55\",\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"built_from\":\"\"}',0,'PENDING',0,'2020-01-01 13:45:32.986485',NULL),
('01a2f875-5079-7c00-bb9d-0419dd005afc','trip','to-replace','moontide:step','01a2f875-5079-7c00-b8c2-35bcca975db7','2020-01-01 13:46:43.227314','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a887-9b2e7df49f01\",\"causation_id\":\"016f60ed-e2ae-7c3d-a887-9b2e7df49f01\",\"saga_id\":\"to-replace\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 13:46:43.227314',NULL),
('01a2f875-5079-7c01-83a6-31dbdcf1e866','trip','to-supply','moontide:step','01a2f875-5079-7c01-80b5-1229f732bb18','2020-01-01 13:46:43.227492','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-aa11-48604a47efeb\",\"causation_id\":\"016f60ed-e2ae-7c3d-aa11-48604a47efeb\",\"saga_id\":\"to-supply\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:46:43.227492',NULL),
('01a2f875-5d67-7c38-83fd-829276be9ca4','trip','bounced','moontide:step','01a2f875-5079-7c00-8ac1-4af35c271075','2020-01-01 13:46:45.968850','{\"step\":\"mail\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-9c91-69c39c6d2486\",\"causation_id\":\"016f60ed-f079-7c26-a512-da928340d4bb\",\"saga_id\":\"bounced\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 13:46:45.968850',NULL),
('01a2f875-5d67-7c38-8443-f525188563c7','trip','cancelled','moontide:step','01a2f875-5079-7c00-8ec1-98fd31c35457','2020-01-01 13:46:45.968940','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-9d56-f5ff0dcf7aaf\",\"causation_id\":\"016f60ed-f079-7c26-a712-2ee55314dcda\",\"saga_id\":\"cancelled\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:46:45.968940',NULL),
('01a2f875-72e6-7c1a-9282-5676038d8796','trip','timed-out','moontide:step','01a2f874-c780-7c06-8b8d-2768ecfd22b5','2020-01-01 13:46:52.074568','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f6055-aff2-7c26-a90c-f367b9742c7d\",\"causation_id\":\"016f60ed-faa9-7c0c-8add-210b224d5ae6\",\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"built_from\":\"\"}',1,'PENDING',0,'2020-01-01 13:46:52.074568',NULL),
('01a2f875-72e6-7c1a-9567-7eb0102a2300','trip','to-cancel','moontide:step','01a2f875-5079-7c00-b06a-6a2ac896eda8','2020-01-01 13:46:52.095634','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a68b-01ec643de970\",\"causation_id\":\"016f60ed-fd09-7c1f-aadb-c84b9384a5b9\",\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"built_from\":\"016f60ed-e2ae-7c3d-a68b-01ec643de970\"}',1,'PENDING',0,'2020-01-01 13:46:52.095634',NULL),
('01a2f875-72e6-7c1a-96d7-a8a31622e2a5','trip','replaced','moontide:step','01a2f875-5079-7c00-a06e-0ae83b93f2ea','2020-01-01 13:46:52.100528','{\"step\":\"pay\",\"round\":2,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a22c-954d89950420\",\"causation_id\":\"016f60ed-e2ae-7c3d-a22c-954d89950420\",\"saga_id\":\"replaced\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 13:46:52.100528',NULL),
('01a2f875-72e6-7c1a-978e-087b31b9d9a5','trip','replaced-declined','moontide:step','01a2f875-5079-7c00-a40c-30773c58d75e','2020-01-01 13:46:52.115640','{\"step\":\"pay\",\"round\":2,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a37e-47f3bce5f524\",\"causation_id\":\"016f60ed-e2ae-7c3d-a37e-47f3bce5f524\",\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:46:52.115640',NULL),
('01a2f875-72e6-7c1a-981b-8c9dd1c40e74','trip','replaced-undo','moontide:step','01a2f875-5079-7c00-a8c2-e7e7728fa54e','2020-01-01 13:46:52.121167','{\"step\":\"pay\",\"round\":2,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a48a-db0f00b05755\",\"causation_id\":\"016f60ed-f079-7c26-aebe-f38185432770\",\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:46:52.121167',NULL),
('01a2f875-72e6-7c1a-9be0-3bd0944b81f1','trip','confirmed','moontide:step','01a2f875-5079-7c00-92ff-e57d1bf63733','2020-01-01 13:47:22.137336','{\"step\":\"pack\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-9e27-fff48e255faf\",\"causation_id\":\"016f60ee-0352-7c3c-8d95-521794e3d1db\",\"saga_id\":\"confirmed\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:47:22.137336',NULL),
('01a2f875-837e-7c3c-acf0-6071100479ab','trip','doubled','moontide:step','01a2f875-5079-7c00-9a88-a5d166c93423','2020-01-01 13:47:27.949294','{\"step\":\"pack\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e2ae-7c3d-a058-c965b3ee6e91\",\"causation_id\":\"016f60ee-1475-7c0c-85c6-12f0807a47b6\",\"saga_id\":\"doubled\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:47:27.949294',NULL),
('01a2f875-9a86-7c3b-a386-11c3f8c2a913','sale','pay-busy','moontide:step','01a2f875-9a86-7c3b-a2f1-b6e19ae89174','2020-01-02 11:47:02.376307','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b172-46a2e1c8b1e2\",\"causation_id\":\"016f60ee-2d66-7c01-b172-46a2e1c8b1e2\",\"saga_id\":\"pay-busy\",\"saga_type\":\"sale\"}',1,'PENDING',0,'2020-01-02 11:47:02.376307',NULL),
('01a2f875-9a86-7c3b-a76c-e5c64a6c4788','sale','pay-down','moontide:step','01a2f875-9a86-7c3b-a698-bfd221368220','2020-01-02 11:47:02.376357','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b367-656802d42405\",\"causation_id\":\"016f60ee-2d66-7c01-b367-656802d42405\",\"saga_id\":\"pay-down\",\"saga_type\":\"sale\"}',0,'PENDING',0,'2020-01-02 11:47:02.376357',NULL),
('01a2f875-9a86-7c3b-bfd6-c7079f675bd1','sale','ship-down','moontide:step','01a2f875-9a86-7c3b-ae44-d0721a3d1831','2020-01-02 11:47:03.071013','{\"step\":\"ship\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b7cd-822559bb2c29\",\"causation_id\":\"01a2f875-9a86-7c3b-bcaa-48019dc43ab5\",\"saga_id\":\"ship-down\",\"saga_type\":\"sale\",\"built_from\":\"\"}',0,'PENDING',0,'2020-01-02 11:47:03.071013',NULL),
('01a2f875-9a86-7c3c-8a13-1eda920c0c29','sale','ship-declined.refund-down','moontide:step','01a2f875-9a86-7c3b-ac35-5525780c58c5','2020-01-02 11:47:03.281748','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b6f1-8d4b4445ef10\",\"causation_id\":\"01a2f875-9a86-7c3c-8861-c0fba795b2d3\",\"saga_id\":\"ship-declined.refund-down\",\"saga_type\":\"sale\",\"built_from\":\"\"}',1,'PENDING',0,'2020-01-02 11:47:03.281748',NULL),
('01a2f875-ae75-7c0e-9ca8-4ed6a6f0a6c9','sale','pay-down.fresh','moontide:step','01a2f875-9a86-7c3b-a8e1-6022c0e9bf99','2020-01-02 11:47:06.931607','{\"step\":\"pay\",\"round\":2,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-2d66-7c01-b4d4-c068e7120632\",\"causation_id\":\"016f60ee-2d66-7c01-b4d4-c068e7120632\",\"saga_id\":\"pay-down.fresh\",\"saga_type\":\"sale\"}',0,'PENDING',0,'2020-01-02 11:47:06.931607',NULL),
('01a2f876-39da-7c3d-90d6-7e766826d632','visit','V-1','remind','01a2f876-39da-7c3d-8f0c-fe268aae7b73','2020-01-01 11:48:23.779784',NULL,'{\"causation_id\":\"016f60ee-8006-7c33-a594-7b8a72eef55c\",\"correlation_id\":\"016f60ee-8006-7c33-a594-7b8a72eef55c\",\"saga_id\":\"V-1\",\"saga_type\":\"visit\"}',1,'PENDING',0,'2020-01-01 11:56:55.631636','rollback: only later scripts handle this deadline; deploy them again'),
('01a2f876-39da-7c3d-9157-d567aa6c168a','visit','V-1','moontide:step','01a2f876-39da-7c3d-8f0c-fe268aae7b73','2020-01-31 11:47:23.779817','{\"step\":\"greet\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-8006-7c33-a594-7b8a72eef55c\",\"causation_id\":\"016f60ee-8006-7c33-a594-7b8a72eef55c\",\"saga_id\":\"V-1\",\"saga_type\":\"visit\"}',1,'PENDING',0,'2020-01-31 11:47:23.779817',NULL),
('01a2f876-39da-7c3d-9530-f972d4bae205','tour','T-1','moontide:step','01a2f876-39da-7c3d-9461-a09e5a33bb5e','2020-01-31 11:47:23.807850','{\"step\":\"stay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-80ec-7c0e-b3cc-c086151cabde\",\"causation_id\":\"016f60ee-80ec-7c0e-b3cc-c086151cabde\",\"saga_id\":\"T-1\",\"saga_type\":\"tour\"}',1,'PENDING',0,'2020-01-31 11:47:23.807850',NULL);
CREATE TABLE `SAGA_INSTANCES` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `saga_type` varchar(255) NOT NULL,
  `saga_id` varchar(255) NOT NULL,
  `state_json` longtext NOT NULL,
  `version` bigint(20) NOT NULL,
  `completed_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_SAGA_INSTANCES` (`saga_type`,`saga_id`),
  KEY `idx_SAGA_INSTANCES_completed_at` (`completed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `SAGA_INSTANCES` VALUES
('01a2f874-810d-7c07-b6a9-9e16dca8608b','fine','N-1','{\"euros\":1}',3938853170140700811,NULL),
('01a2f874-9850-7c10-a25d-fc0a33058db8','fine','N-2','{\"cents\":200}',2476412490859515320,NULL),
('01a2f874-a9c7-7c0e-9eea-e92af9b2652a','fine','N-3','{\"cents\":300}',2227849336475247914,NULL),
('01a2f874-c780-7c06-8351-067bc1f93793','trip','declined-late','{\"receipt\":\"R-1\"}',238979383832426390,NULL),
('01a2f874-c780-7c06-8704-264a09173547','trip','overdue','{\"receipt\":\"R-1\"}',505571157594289482,NULL),
('01a2f874-c780-7c06-8b8d-2768ecfd22b5','trip','timed-out','{}',832364837739504312,NULL),
('01a2f875-06c1-7c27-94d8-d60ba7c04c75','sale','mail-down.early','{}',1502185821275442295,NULL),
('01a2f875-06c1-7c27-967a-436623f6dd82','sale','pay-down.early','{}',1619681121962220930,NULL),
('01a2f875-06c1-7c27-9826-137999faab73','sale','ship-declined.refund-down.early','{}',1740099719020587893,NULL),
('01a2f875-06c1-7c27-9aa9-aab149e82c7b','sale','ship-down.early','{}',1921254394476113020,NULL),
('01a2f875-1c30-7c1e-abe4-590b176020e9','alarm','failed','{}',3162750742492618985,NULL),
('01a2f875-1c30-7c1e-ad40-cd4878c80efe','alarm','held','{}',3260831841363955454,NULL),
('01a2f875-1c30-7c1e-af8b-c545f8fe8984','alarm','pending','{}',3426048845866240388,NULL),
('01a2f875-5079-7c00-8ac1-4af35c271075','trip','bounced','{\"receipt\":\"R-1\"}',774983019968008310,NULL),
('01a2f875-5079-7c00-8ec1-98fd31c35457','trip','cancelled','{}',1063299200265180248,NULL),
('01a2f875-5079-7c00-92ff-e57d1bf63733','trip','confirmed','{\"receipt\":\"R-2\"}',1369065137246713653,NULL),
('01a2f875-5079-7c00-9654-f9d42bbf54ce','trip','cut','{}',1609185656540452055,NULL),
('01a2f875-5079-7c00-9a88-a5d166c93423','trip','doubled','{\"receipt\":\"R-1\"}',1911960360609985574,NULL),
('01a2f875-5079-7c00-9e1f-df013638945c','trip','rejected','{}',2170698741713507420,'2020-01-01 11:46:43.227501'),
('01a2f875-5079-7c00-a06e-0ae83b93f2ea','trip','replaced','{}',2336817249200108268,NULL),
('01a2f875-5079-7c00-a40c-30773c58d75e','trip','replaced-declined','{}',2597504373757630305,NULL),
('01a2f875-5079-7c00-a8c2-e7e7728fa54e','trip','replaced-undo','{\"receipt\":\"R-1\"}',2937164888244462929,NULL),
('01a2f875-5079-7c00-acb4-2ed083340c63','trip','stopped','{}',3221251106566048870,'2020-01-01 11:46:58.333223'),
('01a2f875-5079-7c00-b06a-6a2ac896eda8','trip','to-cancel','{}',3488717593338375594,NULL),
('01a2f875-5079-7c00-b4f6-a6122596bb1f','trip','to-confirm','{}',3816420331113331487,NULL),
('01a2f875-5079-7c00-b8c2-35bcca975db7','trip','to-replace','{}',4089890496574873016,NULL),
('01a2f875-5079-7c00-bc7b-6f88ad59e997','trip','to-retry','{}',4358199697225673111,NULL),
('01a2f875-5079-7c01-80b5-1229f732bb18','trip','to-supply','{}',50966942234884889,NULL),
('01a2f875-9a86-7c3b-a02f-e72beef12a5a','sale','done','{}',2319326508997487197,'2020-01-01 11:47:03.498123'),
('01a2f875-9a86-7c3b-a2f1-b6e19ae89174','sale','pay-busy','{}',2517994746759647604,NULL),
('01a2f875-9a86-7c3b-a445-2a12eeaac52b','sale','pay-declined','{}',2613541419560387884,'2020-01-01 11:47:03.071080'),
('01a2f875-9a86-7c3b-a698-bfd221368220','sale','pay-down','{}',2781183679122539040,NULL),
('01a2f875-9a86-7c3b-a8e1-6022c0e9bf99','sale','pay-down.fresh','{}',2945741333658714011,NULL),
('01a2f875-9a86-7c3b-aae3-937ad03013d4','sale','pay-down.stopped','{}',3090475924994397142,'2020-01-01 11:47:07.008932'),
('01a2f875-9a86-7c3b-ac35-5525780c58c5','sale','ship-declined.refund-down','{}',3185545930850719943,NULL),
('01a2f875-9a86-7c3b-ae44-d0721a3d1831','sale','ship-down','{}',3334018812646070322,NULL),
('01a2f876-39da-7c3d-8f0c-fe268aae7b73','visit','V-1','{}',1084521051778349939,NULL),
('01a2f876-39da-7c3d-9461-a09e5a33bb5e','tour','T-1','{}',1468631555478109022,NULL),
('01a2f876-8dae-7c32-8ce9-fd3bfcc7dade','shipping','B-1','{\"scans\":\"1\"}',930553232114571998,NULL),
('01a2f876-8dae-7c32-8d95-0671aa4d8044','shipping','B-2','{\"scans\":\"\"}',978695579281227844,NULL);
CREATE TABLE `SAGA_STEPS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `instance_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `saga_type` varchar(255) NOT NULL,
  `saga_id` varchar(255) NOT NULL,
  `step_no` int(11) NOT NULL,
  `step_name` varchar(255) NOT NULL,
  `round` int(11) NOT NULL DEFAULT 1,
  `state` varchar(32) NOT NULL,
  `command_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `compensation_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `sends` int(11) NOT NULL DEFAULT 1,
  `compensation_sends` int(11) NOT NULL DEFAULT 0,
  `message_json` longtext DEFAULT NULL,
  `deadline_at` datetime(6) DEFAULT NULL,
  `failure_reason` varchar(1000) DEFAULT NULL,
  `sent_at` datetime(6) NOT NULL,
  `answered_at` datetime(6) DEFAULT NULL,
  `compensation_sent_at` datetime(6) DEFAULT NULL,
  `compensated_at` datetime(6) DEFAULT NULL,
  `updated_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_SAGA_STEPS` (`instance_id`,`step_name`,`round`),
  KEY `idx_SAGA_STEPS_saga` (`saga_type`,`saga_id`,`step_no`,`round`),
  KEY `idx_SAGA_STEPS_alarm` (`state`,`saga_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `SAGA_STEPS` VALUES
('01a2f874-c780-7c06-8f25-20aeb410ae3b','01a2f874-c780-7c06-8351-067bc1f93793','trip','declined-late',1,'seat',1,'SUCCEEDED','da20838e-77c9-59de-b3da-20838e4c2b46',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:31.159064','2020-01-01 09:00:31.159064',NULL,NULL,'2020-01-01 09:00:31.169422'),
('01a2f874-c780-7c06-90d1-ec1c8e8af463','01a2f874-c780-7c06-8351-067bc1f93793','trip','declined-late',2,'pay',1,'SUCCEEDED','b0f3a5c4-e4e6-56b8-bab0-f3a5c4208af0',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:31.159064','2020-01-01 09:00:41.655034',NULL,NULL,'2020-01-01 09:00:41.655307'),
('01a2f874-c780-7c06-9164-b79811d753a1','01a2f874-c780-7c06-8704-264a09173547','trip','overdue',1,'seat',1,'SUCCEEDED','5b6541ff-2ab7-56ae-9c5b-6541ff691bff',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:31.166461','2020-01-01 09:00:31.166461',NULL,NULL,'2020-01-01 09:00:31.169422'),
('01a2f874-c780-7c06-926b-5ef30169f015','01a2f874-c780-7c06-8704-264a09173547','trip','overdue',2,'pay',1,'SUCCEEDED','733a5949-5234-5652-8473-3a5949fa8e85',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:31.166461','2020-01-01 09:00:41.655221',NULL,NULL,'2020-01-01 09:00:41.655307'),
('01a2f874-c780-7c06-9338-9367073877c2','01a2f874-c780-7c06-8b8d-2768ecfd22b5','trip','timed-out',1,'seat',1,'SUCCEEDED','57926981-3dc7-5111-a857-926981931104',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:31.169347','2020-01-01 09:00:31.169347',NULL,NULL,'2020-01-01 09:00:31.169422'),
('01a2f874-c780-7c06-9438-33c4fe1a22b8','01a2f874-c780-7c06-8b8d-2768ecfd22b5','trip','timed-out',2,'pay',1,'COMPENSATING','4e5474a0-2ce1-53eb-af4e-5474a034f7ce','ef98e8dc-d7e1-509c-91ef-98e8dc52b9e5',2,2,'{\"trip\":\"timed-out\"}','2020-01-01 13:46:52.074568','[operator: retry 2020-01-01T09:00:37.324967Z, retry compensation 2020-01-01T11:46:52.074583Z] no answer within 120 min','2020-01-01 09:00:31.169347',NULL,'2020-01-01 11:45:02.986576',NULL,'2020-01-01 11:46:52.137484'),
('01a2f874-f2d9-7c03-893b-ae5915ce7586','01a2f874-c780-7c06-8351-067bc1f93793','trip','declined-late',3,'pack',1,'COMPENSATING','b3a97b23-124f-5651-aab3-a97b23012afa','1289354d-027b-5f85-a412-89354d0e3f40',1,1,'{\"trip\":\"declined-late\"}','2020-01-01 13:45:32.986485','no answer within 7230 s; declined later','2020-01-01 09:00:41.655034',NULL,'2020-01-01 11:45:02.986705',NULL,'2020-01-01 11:46:45.976661'),
('01a2f874-f2d9-7c03-8adc-3fda0b0f1e4f','01a2f874-c780-7c06-8704-264a09173547','trip','overdue',3,'pack',1,'SUCCEEDED','07e45c18-15f6-5aa1-9407-e45c18fc9d21',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:41.655221','2020-01-01 09:00:41.655275',NULL,NULL,'2020-01-01 09:00:41.655307'),
('01a2f874-f2d9-7c03-8b99-1cb26c04c6cb','01a2f874-c780-7c06-8704-264a09173547','trip','overdue',4,'ship',1,'OVERDUE','218e09e6-bdcc-5680-9421-8e09e6993316',NULL,2,0,'{\"trip\":\"overdue\"}','2020-01-01 13:45:02.986453',NULL,'2020-01-01 09:00:41.655275',NULL,NULL,NULL,'2020-01-01 11:45:02.986736'),
('01a2f875-06c1-7c27-9ced-26a5f335b332','01a2f875-06c1-7c27-94d8-d60ba7c04c75','sale','mail-down.early',1,'pay',1,'SUCCEEDED','2c80d2c9-217a-586c-ae50-37726ee35409',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:47.393182','2020-01-01 09:00:48.120254',NULL,NULL,'2020-01-01 09:00:48.120450'),
('01a2f875-06c1-7c27-9d8b-73ddd22fd442','01a2f875-06c1-7c27-967a-436623f6dd82','sale','pay-down.early',1,'pay',1,'SENT','f1e2cd8a-4423-5b9e-a255-ebd42c105c7c',NULL,1,0,NULL,'2020-01-02 09:00:47.393258',NULL,'2020-01-01 09:00:47.393296',NULL,NULL,NULL,'2020-01-01 09:00:47.393377'),
('01a2f875-06c1-7c27-9e53-857b52bd88d6','01a2f875-06c1-7c27-9826-137999faab73','sale','ship-declined.refund-down.early',1,'pay',1,'COMPENSATING','a2f5cb22-5db6-5604-8268-2d9e30296698','232fcded-c664-50c4-872a-933afb3eebd9',1,1,NULL,'2020-01-02 09:00:48.193094',NULL,'2020-01-01 09:00:47.393326','2020-01-01 09:00:48.120419','2020-01-01 09:00:48.193051',NULL,'2020-01-01 09:00:48.193201'),
('01a2f875-06c1-7c27-9f41-5ae61c79a2d1','01a2f875-06c1-7c27-9aa9-aab149e82c7b','sale','ship-down.early',1,'pay',1,'SUCCEEDED','8a801864-c51e-5625-a254-a2761b18d557',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:47.393358','2020-01-01 09:00:48.120367',NULL,NULL,'2020-01-01 09:00:48.120450'),
('01a2f875-06c1-7c27-a75e-af9d3e4b280e','01a2f875-06c1-7c27-94d8-d60ba7c04c75','sale','mail-down.early',2,'ship',1,'SUCCEEDED','fddee17c-2199-5824-a4ca-10d1b29f0fde',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:48.120254','2020-01-01 09:00:48.193168',NULL,NULL,'2020-01-01 09:00:48.193201'),
('01a2f875-06c1-7c27-a865-3b93244eddd9','01a2f875-06c1-7c27-9aa9-aab149e82c7b','sale','ship-down.early',2,'ship',1,'SENT','fe0fd58a-3455-5c83-ba4d-292bb39be02b',NULL,1,0,NULL,'2020-01-02 09:00:48.120333',NULL,'2020-01-01 09:00:48.120367',NULL,NULL,NULL,'2020-01-01 09:00:48.120450'),
('01a2f875-06c1-7c27-a960-b91a4cd106ff','01a2f875-06c1-7c27-9826-137999faab73','sale','ship-declined.refund-down.early',2,'ship',1,'FAILED','3278d881-3798-5f75-bf0e-cf4903da7ddf',NULL,1,0,NULL,NULL,'declined','2020-01-01 09:00:48.120419','2020-01-01 09:00:48.193051',NULL,NULL,'2020-01-01 09:00:48.193201'),
('01a2f875-06c1-7c27-af36-2f499f2a4085','01a2f875-06c1-7c27-94d8-d60ba7c04c75','sale','mail-down.early',3,'mail',1,'SENT','49c90549-99cb-5674-86aa-5bbb9ccd9d6f',NULL,1,0,NULL,'2020-01-02 09:00:48.193137',NULL,'2020-01-01 09:00:48.193168',NULL,NULL,NULL,'2020-01-01 09:00:48.193201'),
('01a2f875-5079-7c01-84c3-3e91bf5793ab','01a2f875-5079-7c00-8ac1-4af35c271075','trip','bounced',1,'seat',1,'SUCCEEDED','5e9fb3b6-a9c2-5cd2-835e-9fb3b659b6f0',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.196725','2020-01-01 11:46:43.196725',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-85db-17fa820c99b2','01a2f875-5079-7c00-8ac1-4af35c271075','trip','bounced',2,'pay',1,'SUCCEEDED','7f0f9095-0f7a-536a-847f-0f9095151ea7',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.196725','2020-01-01 11:46:45.968743',NULL,NULL,'2020-01-01 11:46:45.976661'),
('01a2f875-5079-7c01-86e6-ff662bf62bfe','01a2f875-5079-7c00-8ec1-98fd31c35457','trip','cancelled',1,'seat',1,'SUCCEEDED','d07263ef-36d6-5996-bfd0-7263ef47398f',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.207335','2020-01-01 11:46:43.207335',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-87ec-190e85ee8581','01a2f875-5079-7c00-8ec1-98fd31c35457','trip','cancelled',2,'pay',1,'COMPENSATING','219fec0d-3148-5945-9721-9fec0dfda4d8','c8c9048a-bea8-507f-a2c8-c9048a1c4555',1,1,'{\"trip\":\"cancelled\"}','2020-01-01 13:46:45.968940','cancelled by trip.Cancelled','2020-01-01 11:46:43.207335',NULL,'2020-01-01 11:46:45.968929',NULL,'2020-01-01 11:46:45.976661'),
('01a2f875-5079-7c01-88ae-d841bd2a5bf6','01a2f875-5079-7c00-92ff-e57d1bf63733','trip','confirmed',1,'seat',1,'SUCCEEDED','4b3b3e43-4488-5dec-ae4b-3b3e43d0c1ce',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.226249','2020-01-01 11:46:43.226249',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-89eb-d6a63312d755','01a2f875-5079-7c00-92ff-e57d1bf63733','trip','confirmed',2,'pay',1,'SUCCEEDED','a839d0a8-b659-5c38-bba8-39d0a895b1a7',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:46:52.137365Z]','2020-01-01 11:46:43.226249','2020-01-01 11:46:52.137365',NULL,NULL,'2020-01-01 11:46:52.137484'),
('01a2f875-5079-7c01-8a97-fa5059bf5a73','01a2f875-5079-7c00-9654-f9d42bbf54ce','trip','cut',1,'seat',1,'STUCK','16f31203-dca2-584c-b916-f31203aeeae4','193d7160-3df4-5b1c-a519-3d7160f3643d',1,9,'{\"args\":{\"trip\":\"cut\"},\"id\":\"cut\"}','2020-01-01 11:58:36.631744','[operator: retry compensation 2020-01-01T11:46:52.074634Z] ééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé','2020-01-01 11:46:43.226370','2020-01-01 11:46:43.226370','2020-01-01 11:46:45.969009',NULL,'2020-01-01 11:56:50.654963'),
('01a2f875-5079-7c01-8b59-938c10bc773c','01a2f875-5079-7c00-9654-f9d42bbf54ce','trip','cut',2,'pay',1,'FAILED','9be175c4-87d2-54ac-ac9b-e175c4ea53fd',NULL,1,0,NULL,NULL,'pay.Refused','2020-01-01 11:46:43.226370','2020-01-01 11:46:45.969009',NULL,NULL,'2020-01-01 11:46:45.976661'),
('01a2f875-5079-7c01-8c62-2a4cc7dc3293','01a2f875-5079-7c00-9a88-a5d166c93423','trip','doubled',1,'seat',1,'SUCCEEDED','1151c23f-3341-5dc9-8d11-51c23feb2ba1',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.226476','2020-01-01 11:46:43.226476',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-8d4f-277da10cf34f','01a2f875-5079-7c00-9a88-a5d166c93423','trip','doubled',2,'pay',1,'SKIPPED','0141904e-c815-5e97-b101-41904e861dad',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:52.121239Z] replaced by round 2','2020-01-01 11:46:43.226476',NULL,NULL,NULL,'2020-01-01 11:46:52.137484'),
('01a2f875-5079-7c01-8e0d-477a65584d98','01a2f875-5079-7c00-9e1f-df013638945c','trip','rejected',1,'seat',1,'FAILED','f9373cd4-e3a1-58a3-bef9-373cd431c98c',NULL,1,0,NULL,NULL,'[full] no seat for \"Zoë\", \\ 茶; sorry','2020-01-01 11:46:43.226589','2020-01-01 11:46:43.226589',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-8f07-4dcec760645e','01a2f875-5079-7c00-a06e-0ae83b93f2ea','trip','replaced',1,'seat',1,'SUCCEEDED','4a81b387-1d40-5739-bc4a-81b38762a8cb',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.226716','2020-01-01 11:46:43.226716',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-9001-754b23817af1','01a2f875-5079-7c00-a06e-0ae83b93f2ea','trip','replaced',2,'pay',1,'SKIPPED','5f01b854-b553-5d2f-af5f-01b8549a21cf',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:52.095695Z] replaced by round 2','2020-01-01 11:46:43.226716',NULL,NULL,NULL,'2020-01-01 11:46:52.137484'),
('01a2f875-5079-7c01-9125-9edc2241667f','01a2f875-5079-7c00-a40c-30773c58d75e','trip','replaced-declined',1,'seat',1,'SUCCEEDED','9374969e-69a7-5c83-a893-74969ebbf093',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.226818','2020-01-01 11:46:43.226818',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-923b-7f61dfa32ab5','01a2f875-5079-7c00-a40c-30773c58d75e','trip','replaced-declined',2,'pay',1,'SKIPPED','ea8c6e35-3c2e-5d3a-b7ea-8c6e35e8d205',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:52.100599Z] replaced by round 2; declined later','2020-01-01 11:46:43.226818',NULL,NULL,NULL,'2020-01-01 11:46:57.949752'),
('01a2f875-5079-7c01-93f3-2f18005ddd99','01a2f875-5079-7c00-a8c2-e7e7728fa54e','trip','replaced-undo',1,'seat',1,'SUCCEEDED','089b7cd9-72cf-5c4d-a508-9b7cd959083d',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.226946','2020-01-01 11:46:43.226946',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-9496-cfa3eff4907c','01a2f875-5079-7c00-a8c2-e7e7728fa54e','trip','replaced-undo',2,'pay',1,'SKIPPED','914d34e6-c0fc-53c2-b391-4d34e630a8b4','6b2181b5-92fc-587b-9a6b-2181b5e95421',1,1,NULL,NULL,'[operator: fresh compensation 2020-01-01T11:46:52.115715Z] replaced by round 2','2020-01-01 11:46:43.226946','2020-01-01 11:46:45.976572','2020-01-01 11:46:45.976605',NULL,'2020-01-01 11:46:52.137484'),
('01a2f875-5079-7c01-950e-a7e36c385312','01a2f875-5079-7c00-acb4-2ed083340c63','trip','stopped',1,'seat',1,'COMPENSATED','a31eb942-08ba-568c-ada3-1eb942cae195','91216b23-46d2-575d-ba91-216b2382baca',1,1,NULL,NULL,NULL,'2020-01-01 11:46:43.227083','2020-01-01 11:46:43.227083','2020-01-01 11:46:58.310085','2020-01-01 11:46:58.310085','2020-01-01 11:46:58.333433'),
('01a2f875-5079-7c01-9658-715947f110b9','01a2f875-5079-7c00-acb4-2ed083340c63','trip','stopped',2,'pay',1,'COMPENSATED','f29e7e50-ccb3-52c4-8df2-9e7e50abe247','504b1c2c-84d5-563a-9a50-4b1c2ca1d2a3',1,1,NULL,NULL,'[operator: cancel 2020-01-01T11:46:52.137324Z, confirm compensation 2020-01-01T11:46:58.310085Z] cancelled by an operator','2020-01-01 11:46:43.227083',NULL,'2020-01-01 11:46:52.137324','2020-01-01 11:46:58.310085','2020-01-01 11:46:58.333433'),
('01a2f875-5079-7c01-9792-6d582d5ddbb3','01a2f875-5079-7c00-b06a-6a2ac896eda8','trip','to-cancel',1,'seat',1,'SUCCEEDED','2ad9b838-6a7e-5a92-862a-d9b838ceeb5d',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.227170','2020-01-01 11:46:43.227170',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-984f-d860ef87982f','01a2f875-5079-7c00-b06a-6a2ac896eda8','trip','to-cancel',2,'pay',1,'SENT','a885628d-2050-5b73-8ca8-85628d7e57e7',NULL,2,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:52.095634','[operator: retry 2020-01-01T11:46:52.095670Z] cancellation requested','2020-01-01 11:46:43.227170',NULL,NULL,NULL,'2020-01-01 11:46:52.137484'),
('01a2f875-5079-7c01-99df-dd12f0e5d422','01a2f875-5079-7c00-b4f6-a6122596bb1f','trip','to-confirm',1,'seat',1,'SUCCEEDED','fef983cb-1ed3-5d45-87fe-f983cb7452f3',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.227253','2020-01-01 11:46:43.227253',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-9adc-a09fe9c9f6d1','01a2f875-5079-7c00-b4f6-a6122596bb1f','trip','to-confirm',2,'pay',1,'SENT','2c9e4cb2-8c81-5fc5-812c-9e4cb2c45e3c',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:43.227239',NULL,'2020-01-01 11:46:43.227253',NULL,NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-9b18-373593ade781','01a2f875-5079-7c00-b8c2-35bcca975db7','trip','to-replace',1,'seat',1,'SUCCEEDED','a20cedac-5240-524f-88a2-0cedac95ff30',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.227339','2020-01-01 11:46:43.227339',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-9c30-e7ccd2972eaa','01a2f875-5079-7c00-b8c2-35bcca975db7','trip','to-replace',2,'pay',1,'SENT','9fb1ff69-45e3-5a1a-ac9f-b1ff69020ce4',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:43.227314',NULL,'2020-01-01 11:46:43.227339',NULL,NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-9d13-9efd71902b7d','01a2f875-5079-7c00-bc7b-6f88ad59e997','trip','to-retry',1,'seat',1,'SUCCEEDED','738bd0a3-ebe0-58ad-bf73-8bd0a3f0aded',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.227413','2020-01-01 11:46:43.227413',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-9e3b-fa77ba131f84','01a2f875-5079-7c00-bc7b-6f88ad59e997','trip','to-retry',2,'pay',1,'SENT','16369dbb-24e1-5093-ae16-369dbba81512',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:43.227416',NULL,'2020-01-01 11:46:43.227413',NULL,NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-9f30-0fd338351b65','01a2f875-5079-7c01-80b5-1229f732bb18','trip','to-supply',1,'seat',1,'SUCCEEDED','8489782f-fbab-5d86-8084-89782fb15ea3',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:43.227515','2020-01-01 11:46:43.227515',NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5079-7c01-a0bf-0f6385c0eda1','01a2f875-5079-7c01-80b5-1229f732bb18','trip','to-supply',2,'pay',1,'SENT','1dfcf2e5-4c5e-5e77-9c1d-fcf2e582e82a',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:43.227492',NULL,'2020-01-01 11:46:43.227515',NULL,NULL,NULL,'2020-01-01 11:46:43.227601'),
('01a2f875-5d67-7c38-8962-c9408949611c','01a2f875-5079-7c00-8ac1-4af35c271075','trip','bounced',3,'pack',1,'SUCCEEDED','7b3c30a1-1fe7-54ce-8d7b-3c30a108f6b5',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:45.968743','2020-01-01 11:46:45.968863',NULL,NULL,'2020-01-01 11:46:45.976661'),
('01a2f875-5d67-7c38-8a39-a82dd1649821','01a2f875-5079-7c00-8ac1-4af35c271075','trip','bounced',4,'ship',1,'SUCCEEDED','7dfdf6d8-f646-50ca-8f7d-fdf6d8931f83',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:45.968863','2020-01-01 11:46:45.968889',NULL,NULL,'2020-01-01 11:46:45.976661'),
('01a2f875-5d67-7c38-8ba8-8cd60190b44b','01a2f875-5079-7c00-8ac1-4af35c271075','trip','bounced',5,'mail',1,'OVERDUE','26ce89b0-cb1c-5cb0-9826-ce89b0a3f1cf',NULL,1,0,'{\"trip\":\"bounced\"}','2020-01-01 13:46:45.968850','mail.Refused','2020-01-01 11:46:45.968889',NULL,NULL,NULL,'2020-01-01 11:46:45.976661'),
('01a2f875-5d67-7c38-8cd2-b3e7e39a5008','01a2f875-5079-7c00-a8c2-e7e7728fa54e','trip','replaced-undo',3,'pack',1,'FAILED','aa4d3ce3-1085-5128-b4aa-4d3ce3cc6a9a',NULL,1,0,NULL,NULL,'pack.Refused','2020-01-01 11:46:45.976572','2020-01-01 11:46:45.976605',NULL,NULL,'2020-01-01 11:46:45.976661'),
('01a2f875-72e6-7c1a-9cbc-55effaf5881e','01a2f875-5079-7c00-a06e-0ae83b93f2ea','trip','replaced',2,'pay',2,'SENT','c06b594a-c2fa-5425-a5c0-6b594a641890',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:52.100528',NULL,'2020-01-01 11:46:52.095695',NULL,NULL,NULL,'2020-01-01 11:46:52.137484'),
('01a2f875-72e6-7c1a-9d0c-0e1ddadae71c','01a2f875-5079-7c00-a40c-30773c58d75e','trip','replaced-declined',2,'pay',2,'SENT','8de200d2-325a-505f-818d-e200d26250d3',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:52.115640',NULL,'2020-01-01 11:46:52.100599',NULL,NULL,NULL,'2020-01-01 11:46:52.137484'),
('01a2f875-72e6-7c1a-9ef3-832d2ebfe555','01a2f875-5079-7c00-a8c2-e7e7728fa54e','trip','replaced-undo',2,'pay',2,'COMPENSATING','914d34e6-c0fc-53c2-b391-4d34e630a8b4','6f5e0976-eb44-5200-a36f-5e09763af2c6',1,1,'{\"trip\":\"replaced-undo\"}','2020-01-01 13:46:52.121167',NULL,'2020-01-01 11:46:43.226946','2020-01-01 11:46:45.976572','2020-01-01 11:46:52.115715',NULL,'2020-01-01 11:46:52.137484'),
('01a2f875-72e6-7c1a-9f22-a0a6ed1fd989','01a2f875-5079-7c00-9a88-a5d166c93423','trip','doubled',2,'pay',2,'SUCCEEDED','21d5e4f6-32a6-5057-8121-d5e4f6120789',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:52.121239','2020-01-01 11:46:57.946876',NULL,NULL,'2020-01-01 11:46:57.949752'),
('01a2f875-72e6-7c1a-a08e-a4ee44fd0c38','01a2f875-5079-7c00-92ff-e57d1bf63733','trip','confirmed',3,'pack',1,'SENT','c37fa2fa-e0c8-536d-afc3-7fa2fa4f7b8c',NULL,1,0,'{\"receipt\":\"R-2\"}','2020-01-01 13:47:22.137336',NULL,'2020-01-01 11:46:52.137365',NULL,NULL,NULL,'2020-01-01 11:46:52.137484'),
('01a2f875-837e-7c3c-ad11-2a4e3312f287','01a2f875-5079-7c00-9a88-a5d166c93423','trip','doubled',3,'pack',1,'SENT','594cfb02-5637-5151-8959-4cfb02a6e12d',NULL,1,0,'{\"receipt\":\"R-1\"}','2020-01-01 13:47:27.949294',NULL,'2020-01-01 11:46:57.946876',NULL,NULL,NULL,'2020-01-01 11:46:57.949752'),
('01a2f875-837e-7c3c-ae4d-60963672d103','01a2f875-5079-7c00-9a88-a5d166c93423','trip','doubled',2,'pay',3,'SUCCEEDED','0141904e-c815-5e97-b101-41904e861dad',NULL,0,0,NULL,NULL,NULL,'2020-01-01 11:46:43.226476','2020-01-01 11:46:57.949465',NULL,NULL,'2020-01-01 11:46:57.949752'),
('01a2f875-9a86-7c3b-b05f-ec7b7c2467aa','01a2f875-9a86-7c3b-a02f-e72beef12a5a','sale','done',1,'pay',1,'SUCCEEDED','c319104d-3290-50fe-b31e-c9bf39b2cb13',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:47:02.376218','2020-01-01 11:47:03.071127',NULL,NULL,'2020-01-01 11:47:03.071159'),
('01a2f875-9a86-7c3b-b133-e0631a41b81a','01a2f875-9a86-7c3b-a2f1-b6e19ae89174','sale','pay-busy',1,'pay',1,'SENT','150ce4ee-4956-5f49-83fb-763a530200b9',NULL,1,0,NULL,'2020-01-02 11:47:02.376307',NULL,'2020-01-01 11:47:02.376337',NULL,NULL,NULL,'2020-01-01 11:47:02.376496'),
('01a2f875-9a86-7c3b-b2ec-37547e6f2f80','01a2f875-9a86-7c3b-a445-2a12eeaac52b','sale','pay-declined',1,'pay',1,'FAILED','3b4cb558-d40a-5750-95de-828da547faba',NULL,1,0,NULL,NULL,'declined','2020-01-01 11:47:02.376362','2020-01-01 11:47:03.070850',NULL,NULL,'2020-01-01 11:47:03.071159'),
('01a2f875-9a86-7c3b-b30c-dff464b54e99','01a2f875-9a86-7c3b-a698-bfd221368220','sale','pay-down',1,'pay',1,'SENT','63d4ba6c-0b17-5a8d-a1a2-96a4636f66c1',NULL,1,0,NULL,'2020-01-02 11:47:02.376357',NULL,'2020-01-01 11:47:02.376386',NULL,NULL,NULL,'2020-01-01 11:47:02.376496'),
('01a2f875-9a86-7c3b-b458-468b0be0e98a','01a2f875-9a86-7c3b-a8e1-6022c0e9bf99','sale','pay-down.fresh',1,'pay',1,'SKIPPED','8a8e58ee-881c-5285-9a1b-b4cbfe335763',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:47:06.930466Z] replaced by round 2','2020-01-01 11:47:02.376411',NULL,NULL,NULL,'2020-01-01 11:47:06.931723'),
('01a2f875-9a86-7c3b-b524-e5aa26662a3a','01a2f875-9a86-7c3b-aae3-937ad03013d4','sale','pay-down.stopped',1,'pay',1,'COMPENSATED','30c633aa-d108-589a-9609-ec3bac00d4bd','de605a0f-0b54-5d46-b0e3-3d14b1c61f1f',1,1,NULL,NULL,'cancelled by sale.Stopped','2020-01-01 11:47:02.376433',NULL,'2020-01-01 11:47:06.738559','2020-01-01 11:47:07.008839','2020-01-01 11:47:07.009023'),
('01a2f875-9a86-7c3b-b630-e5b914983e50','01a2f875-9a86-7c3b-ac35-5525780c58c5','sale','ship-declined.refund-down',1,'pay',1,'COMPENSATING','8d4c0102-d2e7-525a-baaf-c09e09121720','b4fbc783-375b-5902-aa5b-2a79226a37f3',1,1,NULL,'2020-01-02 11:47:03.281748',NULL,'2020-01-01 11:47:02.376453','2020-01-01 11:47:03.071098','2020-01-01 11:47:03.281794',NULL,'2020-01-01 11:47:03.281827'),
('01a2f875-9a86-7c3b-b79c-b0f31c8fd97f','01a2f875-9a86-7c3b-ae44-d0721a3d1831','sale','ship-down',1,'pay',1,'SUCCEEDED','797d3281-ce73-573e-b7aa-48019dc43ab5',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:47:02.376478','2020-01-01 11:47:03.071050',NULL,NULL,'2020-01-01 11:47:03.071159'),
('01a2f875-9a86-7c3c-82b1-ef6523652c1b','01a2f875-9a86-7c3b-ae44-d0721a3d1831','sale','ship-down',2,'ship',1,'SENT','b42afb63-75dc-5eab-bdbf-d84550ad26ea',NULL,1,0,NULL,'2020-01-02 11:47:03.071013',NULL,'2020-01-01 11:47:03.071050',NULL,NULL,NULL,'2020-01-01 11:47:03.071159'),
('01a2f875-9a86-7c3c-83da-e7d6baf1ce5d','01a2f875-9a86-7c3b-ac35-5525780c58c5','sale','ship-declined.refund-down',2,'ship',1,'FAILED','3a2ad56f-50f4-5117-bb61-c0fba795b2d3',NULL,1,0,NULL,NULL,'declined','2020-01-01 11:47:03.071098','2020-01-01 11:47:03.281794',NULL,NULL,'2020-01-01 11:47:03.281827'),
('01a2f875-9a86-7c3c-8432-d39627e05e59','01a2f875-9a86-7c3b-a02f-e72beef12a5a','sale','done',2,'ship',1,'SUCCEEDED','226e7377-998d-50bf-964e-b10729343322',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:47:03.071127','2020-01-01 11:47:03.281694',NULL,NULL,'2020-01-01 11:47:03.281827'),
('01a2f875-9a86-7c3c-8bc7-399f940e027c','01a2f875-9a86-7c3b-a02f-e72beef12a5a','sale','done',3,'mail',1,'SUCCEEDED','0422eac8-6f8c-5bed-9bce-473cdaefd602',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:47:03.281694','2020-01-01 11:47:03.498087',NULL,NULL,'2020-01-01 11:47:03.498199'),
('01a2f875-ae75-7c0e-9d31-9c4ef44e947a','01a2f875-9a86-7c3b-a8e1-6022c0e9bf99','sale','pay-down.fresh',1,'pay',2,'SENT','1273ee77-1bf6-52f8-998d-b71bbfed032f',NULL,1,0,NULL,'2020-01-02 11:47:06.931607',NULL,'2020-01-01 11:47:06.930466',NULL,NULL,NULL,'2020-01-01 11:47:06.931723'),
('01a2f876-39da-7c3d-92b8-86b3fe32d764','01a2f876-39da-7c3d-8f0c-fe268aae7b73','visit','V-1',1,'greet',1,'SENT','6bd1cdfc-a410-5da2-bb44-be976e8bfe70',NULL,1,0,'{\"visit\":\"V-1\"}','2020-01-31 11:47:23.779817',NULL,'2020-01-01 11:47:23.779909',NULL,NULL,NULL,'2020-01-01 11:47:23.780031'),
('01a2f876-39da-7c3d-966f-e72840776c4a','01a2f876-39da-7c3d-9461-a09e5a33bb5e','tour','T-1',1,'stay',1,'SENT','748e97a2-514d-5ed5-9faa-5757c08dfc4e',NULL,1,0,'{\"tour\":\"T-1\"}','2020-01-31 11:47:23.807850',NULL,'2020-01-01 11:47:23.807985',NULL,NULL,NULL,'2020-01-01 11:47:23.808069');
CREATE TABLE `SCRIPT_VERSIONS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `host_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `host_name` varchar(255) NOT NULL,
  `version` varchar(32) NOT NULL,
  `outcome` varchar(16) NOT NULL,
  `loaded_at` datetime(6) NOT NULL,
  `seen_at` datetime(6) DEFAULT NULL,
  `changes` varchar(4000) NOT NULL,
  `error` varchar(4000) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `idx_SCRIPT_VERSIONS_host_name` (`host_name`,`loaded_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `SCRIPT_VERSIONS` VALUES
('016f6055-8980-7c20-9f76-807a8d8539bc','016f6055-8980-7c20-9f76-807a8d8539bc','','RkZ_hBXWHXfu2FnnZ3y5KXt4','OWNER','2027-01-09 03:18:46.620759',NULL,'',NULL),
('016f60ee-3714-7c11-96a7-65678d0c9acf','016f60ee-3714-7c11-96a7-65678d0c9acf','','RkZ_hfoLHg6gmJ4GhGql9nB~','OWNER','2027-01-09 03:20:30.895752',NULL,'files',NULL),
('016f60f4-047f-7c27-845b-4b0351e4da51','01a2f876-a2d0-7c21-83b1-280c3a52b7c1','old-host','Cb5GYPrDtl7dYYdMJbMkSMt1','LIVE','2027-01-09 03:20:54.295938','2020-01-01 11:59:00.000000','handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener \'charges\' added, listener \'bills\' added, listener \'reminders\' added, projection \'recoded\' added, projection \'rebuilt\' added, projection \'rebuilt-recoded\' added, projection \'new-name\' added, saga \'fine\' added, saga \'toll\' added, listener \'copyist\' added, listener \'mails\' added, listener \'audit\' added, listener \'ledger\' added, listener \'books\' added, listener \'archive\' added, listener \'office\' added, saga \'visit\' added, saga \'tour\' added, listener \'faults\' added, listener \'patient\' added, listener \'halting\' added, projection \'shapes\' added, listener \'callers\' added, listener \'sales\' added, saga \'sale\' added, saga \'shipping\' added, saga \'alarm\' added, listener \'reception\' added, listener \'counter\' added, saga \'trip\' added, job handler \'fees\' added, job handler \'welcome\' added, job handler \'tasks\' added, job handler \'resting\' added, job handler \'ordered\' added, job handler \'retried\' added, job handler \'watched\' added, job handler \'urgent\' added, job handler \'sale:pay\' added, job handler \'sale:pay:compensation\' added, job handler \'sale:ship\' added, job handler \'sale:mail\' added, aggregate \'card\' added, aggregate \'till\' added, aggregate \'kiosk\' added, aggregate \'seat\' added, event type \'customer.Joined\' added, event type \'fault.Typed\' added, event type \'fee.Due\' added, event type \'task.Due\' added, event type \'task.Ordered\' added, event type \'task.Orphaned\' added, event type \'task.Paused\' added, event type \'task.Retried\' added, event type \'task.Urgent\' added, event type \'task.Watched\' added, event type \'welcome.Due\' added, schedule \'hourly\' added, schedule \'nightly\' added, publisher \'partner\' added, publisher \'post\' added, inbox \'letters\' added, source \'shop\' added',NULL),
('016f60f7-1047-7c3d-ae98-1e88d12abfb9','01a2f876-a91c-7c16-a49e-37bcb0fbb792','old-host','Cb5GYPrDtl7dYYdMJbMkSMt1','LIVE','2027-01-09 03:20:55.920319','2020-01-01 11:59:00.000000','handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener \'charges\' added, listener \'bills\' added, listener \'reminders\' added, projection \'recoded\' added, projection \'rebuilt\' added, projection \'rebuilt-recoded\' added, projection \'new-name\' added, saga \'fine\' added, saga \'toll\' added, listener \'copyist\' added, listener \'mails\' added, listener \'audit\' added, listener \'ledger\' added, listener \'books\' added, listener \'archive\' added, listener \'office\' added, saga \'visit\' added, saga \'tour\' added, listener \'faults\' added, listener \'patient\' added, listener \'halting\' added, projection \'shapes\' added, listener \'callers\' added, listener \'sales\' added, saga \'sale\' added, saga \'shipping\' added, saga \'alarm\' added, listener \'reception\' added, listener \'counter\' added, saga \'trip\' added, job handler \'fees\' added, job handler \'welcome\' added, job handler \'tasks\' added, job handler \'resting\' added, job handler \'ordered\' added, job handler \'retried\' added, job handler \'watched\' added, job handler \'urgent\' added, job handler \'sale:pay\' added, job handler \'sale:pay:compensation\' added, job handler \'sale:ship\' added, job handler \'sale:mail\' added, aggregate \'card\' added, aggregate \'till\' added, aggregate \'kiosk\' added, aggregate \'seat\' added, event type \'customer.Joined\' added, event type \'fault.Typed\' added, event type \'fee.Due\' added, event type \'task.Due\' added, event type \'task.Ordered\' added, event type \'task.Orphaned\' added, event type \'task.Paused\' added, event type \'task.Retried\' added, event type \'task.Urgent\' added, event type \'task.Watched\' added, event type \'welcome.Due\' added, schedule \'hourly\' added, schedule \'nightly\' added, publisher \'partner\' added, publisher \'post\' added, inbox \'letters\' added, source \'shop\' added',NULL),
('01a2f874-683b-7c1c-9198-893f545403c5','01a2f874-683b-7c1c-9198-893f545403c5','','RkZ_hk53CgNsTK61-3J0qGDd','OWNER','2027-01-09 03:18:28.222665',NULL,'charges',NULL),
('01a2f874-683b-7c1c-923c-350b07e6f3a8','01a2f874-683b-7c1c-923c-350b07e6f3a8','','RkZ_hGlagEGFTK61-3J0qGDd','OWNER','2027-01-09 03:18:28.278093',NULL,'bills',NULL),
('01a2f874-683b-7c1c-93b2-e2d17b84d9ec','01a2f874-683b-7c1c-93b2-e2d17b84d9ec','','RkZ_hDBlma7fTK61-3J0qGDd','OWNER','2027-01-09 03:18:28.312942',NULL,'reminders',NULL),
('01a2f874-683b-7c1c-9429-3c3f537b0936','01a2f874-683b-7c1c-9429-3c3f537b0936','','RkZ_hPPtaUBs2FnnZ3y5KXt4','OWNER','2027-01-09 03:18:46.608423',NULL,'',NULL),
('01a2f874-683b-7c1c-9565-6e70d8277243','01a2f874-683b-7c1c-9565-6e70d8277243','','Oo8Jfn62v8902FnnZ3y5KXt4','OWNER','2027-01-09 03:18:48.623750',NULL,'',NULL),
('01a2f874-683b-7c1c-96a9-9896a86967f9','01a2f874-683b-7c1c-96a9-9896a86967f9','','Oo8JfOKbtRLn2FnnZ3y5KXt4','OWNER','2027-01-09 03:18:46.619456',NULL,'',NULL),
('01a2f874-683b-7c1c-991d-a77f4a6a3cd3','01a2f874-683b-7c1c-991d-a77f4a6a3cd3','','GqRZj_xDE_mS2FnnZ3y5KXt4','OWNER','2027-01-09 03:18:46.632860',NULL,'fine',NULL),
('01a2f874-683b-7c1c-9a44-c95de5bdd8eb','01a2f874-683b-7c1c-9a44-c95de5bdd8eb','','GqRZj_xDE_mS2FnnZ3y5KXt4','OWNER','2027-01-09 03:18:46.634392',NULL,'toll',NULL),
('01a2f874-683b-7c1c-9b78-a1f71d4e4187','01a2f874-683b-7c1c-9b78-a1f71d4e4187','','RkZ_hNLyMZ3I2FnnZ3y5KXt4','OWNER','2027-01-09 03:18:46.639931',NULL,'scribe',NULL),
('01a2f874-683b-7c1c-9da2-385153550f4f','01a2f874-683b-7c1c-9da2-385153550f4f','','YD3-xpzfYcYXGJK1prZ8KDcs','OWNER','2027-01-09 03:20:30.817476',NULL,'mails',NULL),
('01a2f874-683b-7c1c-9e41-238ecb865dae','01a2f874-683b-7c1c-9e41-238ecb865dae','','RkZ_h9ZSAColGJK1prZ8KDcs','OWNER','2027-01-09 03:20:30.819102',NULL,'audit',NULL),
('01a2f874-683b-7c1c-9f3e-7b346ef4de07','01a2f874-683b-7c1c-9f3e-7b346ef4de07','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-09 03:20:30.819711',NULL,'ledger',NULL),
('01a2f874-683b-7c1c-a005-9bfcfe81a70d','01a2f874-683b-7c1c-a005-9bfcfe81a70d','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-09 03:20:30.820287',NULL,'books',NULL),
('01a2f874-683b-7c1c-a182-ac40b6051cc6','01a2f874-683b-7c1c-a182-ac40b6051cc6','','RkZ_h3Wj2CtLGJK1prZ8KDcs','OWNER','2027-01-09 03:20:30.821892',NULL,'archive',NULL),
('01a2f874-683b-7c1c-a225-57123aeeb3fe','01a2f874-683b-7c1c-a225-57123aeeb3fe','','RkZ_hUuBavkPGJK1prZ8KDcs','OWNER','2027-01-09 03:20:30.895052',NULL,'office',NULL),
('01a2f874-683b-7c1c-a323-a2b008f77922','01a2f874-683b-7c1c-a323-a2b008f77922','','zl0IYXmbFwFaGJK1prZ8KDcs','OWNER','2027-01-09 03:20:30.825873',NULL,'visit',NULL),
('01a2f874-683b-7c1c-a428-95ae197ba160','01a2f874-683b-7c1c-a428-95ae197ba160','','iOjvJ6oMEOECGJK1prZ8KDcs','OWNER','2027-01-09 03:20:30.828680',NULL,'tour',NULL),
('01a2f874-683b-7c1c-a5de-fd1a60852334','01a2f874-683b-7c1c-a5de-fd1a60852334','','RkZ_hUu2O6dDvS3tSK2Y2SKo','OWNER','2027-01-09 03:18:28.954842',NULL,'faults',NULL),
('01a2f874-683b-7c1c-a62f-a648939d7dcc','01a2f874-683b-7c1c-a62f-a648939d7dcc','','RkZ_hMR7JqL8vS3tSK2Y2SKo','OWNER','2027-01-09 03:18:28.981376',NULL,'patient',NULL),
('01a2f874-683b-7c1c-a7dc-02332231c560','01a2f874-683b-7c1c-a7dc-02332231c560','','RkZ_hI-bJCsdvS3tSK2Y2SKo','OWNER','2027-01-09 03:18:28.999926',NULL,'halting',NULL),
('01a2f874-683b-7c1c-a8bd-0a4fc97b0927','01a2f874-683b-7c1c-a8bd-0a4fc97b0927','','gXGR-U-9q1KOvS3tSK2Y2SKo','OWNER','2027-01-09 03:18:29.021102',NULL,'',NULL),
('01a2f874-683b-7c1c-a98c-60716fbb3fec','01a2f874-683b-7c1c-a98c-60716fbb3fec','','RkZ_hgoDI372vS3tSK2Y2SKo','OWNER','2027-01-09 03:18:29.023380',NULL,'callers',NULL),
('01a2f874-683b-7c1c-aa58-9e8af879f947','01a2f874-683b-7c1c-aa58-9e8af879f947','','RkZ_hNvTs-TjvS3tSK2Y2SKo','OWNER','2027-01-09 03:18:29.084379',NULL,'sales',NULL),
('01a2f874-683b-7c1c-abb0-f8d1090c8ab4','01a2f874-683b-7c1c-abb0-f8d1090c8ab4','','HFoznA1t2IfFONDQ9xNKIRyF','OWNER','2027-01-09 03:18:29.116249',NULL,'sale',NULL),
('01a2f874-683b-7c1c-acd7-2715be7c2d32','01a2f874-683b-7c1c-acd7-2715be7c2d32','','6GJ41mUEwSFbONDQ9xNKIRyF','OWNER','2027-01-09 03:18:29.156859',NULL,'shipping',NULL),
('01a2f874-683b-7c1c-ad20-9989ea8fe939','01a2f874-683b-7c1c-ad20-9989ea8fe939','','0rDKpK69tGd3ONDQ9xNKIRyF','OWNER','2027-01-09 03:18:29.201661',NULL,'alarm',NULL),
('01a2f874-683b-7c1c-ae39-f002cfa512a8','01a2f874-683b-7c1c-ae39-f002cfa512a8','','RkZ_hLK1BISYIcwvrNcDuc7q','OWNER','2027-01-09 03:18:29.244237',NULL,'reception',NULL),
('01a2f874-683b-7c1c-af42-03fadc09e1b7','01a2f874-683b-7c1c-af42-03fadc09e1b7','','RkZ_hkBwh87abEsRdK8rMtvu','OWNER','2027-01-09 03:18:29.264652',NULL,'counter',NULL),
('01a2f874-683b-7c1c-b026-12c731e34fac','01a2f874-683b-7c1c-b026-12c731e34fac','','fMFTiUeDFHwF0tzpzptaDHJa','OWNER','2027-01-09 03:18:29.311946',NULL,'trip',NULL);
CREATE TABLE `TOPIC_COMPACTION` (
  `topic_name` varchar(255) NOT NULL,
  `compacted_through` bigint(20) NOT NULL,
  PRIMARY KEY (`topic_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `dropped` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `dropped` VALUES
('N-1','01a2f874-810d-7c07-b584-07b259cb26a3','{\"n\":1}');
CREATE TABLE `kiosk_events` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `aggregate_id` varchar(255) NOT NULL,
  `aggregate_type` varchar(255) NOT NULL,
  `sequence_no` bigint(20) NOT NULL,
  `event_type` varchar(255) NOT NULL,
  `event_revision` int(11) NOT NULL DEFAULT 0,
  `payload` longtext NOT NULL,
  `metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL DEFAULT current_timestamp(6),
  `partition_key` int(11) NOT NULL,
  `global_position` bigint(20) NOT NULL,
  PRIMARY KEY (`global_position`),
  UNIQUE KEY `uq_kiosk_events_id` (`id`),
  UNIQUE KEY `uq_kiosk_events_sequence` (`aggregate_type`,`aggregate_id`,`sequence_no`),
  KEY `idx_kiosk_events_partition` (`partition_key`,`global_position`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `kiosk_events` VALUES
('016f60ee-5194-7c33-b5eb-1ef9c278cb0b','K-1','kiosk',0,'till.Sold',0,'{\"cents\":1}','{\"causation_id\":\"016f60ee-5194-7c33-b49c-8d11766fa9d3\",\"correlation_id\":\"016f60ee-5194-7c33-b49c-8d11766fa9d3\"}','2020-01-01 11:47:08.820160',0,84),
('016f60ee-5249-7c03-a6da-0736ae87f3d3','K-1','kiosk',1,'till.Sold',0,'{\"before\":1,\"cents\":2}','{\"causation_id\":\"016f60ee-5249-7c03-a5b0-e2f0d4339d77\",\"correlation_id\":\"016f60ee-5249-7c03-a5b0-e2f0d4339d77\"}','2020-01-01 11:47:09.001887',0,85),
('016f60ee-532d-7c31-a133-a11c14f376e5','K-1','kiosk',2,'till.Sold',0,'{\"before\":3,\"cents\":3}','{\"causation_id\":\"016f60ee-532d-7c31-a0b1-ac0f0e7f59bb\",\"correlation_id\":\"016f60ee-532d-7c31-a0b1-ac0f0e7f59bb\"}','2020-01-01 11:47:09.229478',0,86);
CREATE TABLE `kiosk_snapshots` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `aggregate_id` varchar(255) NOT NULL,
  `aggregate_type` varchar(255) NOT NULL,
  `sequence_no` bigint(20) NOT NULL,
  `snapshot_version` int(11) NOT NULL DEFAULT 1,
  `payload` longtext NOT NULL,
  `created_at` datetime(6) NOT NULL DEFAULT current_timestamp(6),
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_kiosk_snapshots_sequence` (`aggregate_type`,`aggregate_id`,`snapshot_version`,`sequence_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `kiosk_snapshots` VALUES
('c6324068-532d-8c31-9292-6a44d870464e','K-1','kiosk',1,1,'{\"cents\":3}','2020-01-01 11:47:09.229478');
CREATE TABLE `new_name` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `new_name` VALUES
('N-1','01a2f874-810d-7c07-b4b8-10224a50c13e','{\"n\":1}'),
('N-2','01a2f874-9850-7c10-a1c3-a45125245765','{\"n\":1}'),
('N-3','01a2f874-a9c7-7c0e-9d84-d87ee2731508','{\"n\":1}');
CREATE TABLE `rebuilt` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `rebuilt` VALUES
('1','01a2f874-c780-7c06-8054-3534b68a5102','{\"n\":1}'),
('2','01a2f874-c780-7c06-8110-2bfe545e9d5a','{\"n\":1}'),
('3','01a2f874-c780-7c06-82c5-96bbeaa780d2','{\"n\":1}');
CREATE TABLE `rebuilt_recoded` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `rebuilt_recoded` VALUES
('1','01a2f874-9850-7c10-a0e5-42a753336262','{\"n\":1}'),
('2','01a2f874-9850-7c10-a65f-e55a12971838','{\"n\":1}'),
('3','01a2f874-a9c7-7c0e-9c6b-e334ee42d613','{\"n\":2}');
CREATE TABLE `recoded` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `recoded` VALUES
('N-1','01a2f874-810d-7c07-b13d-3d4361393477','{\"n\":1}'),
('N-2','01a2f874-9850-7c10-9e03-d1aa73d2dcfe','{\"n\":2}'),
('N-3','01a2f874-a9c7-7c0e-9acf-16c185fd71d6','{\"n\":2}');
CREATE TABLE `shapes` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  `n` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`read_model_id`),
  KEY `idx_shapes_n` (`n`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `shop_events` (
  `seq` bigint(20) NOT NULL,
  `stream` varchar(20) DEFAULT NULL,
  `kind` varchar(20) DEFAULT NULL,
  `body` varchar(100) DEFAULT NULL,
  PRIMARY KEY (`seq`)
) ENGINE=InnoDB DEFAULT CHARSET=latin1 COLLATE=latin1_swedish_ci;
INSERT INTO `shop_events` VALUES
(1,'C-1','Sold','{\"n\":1}'),
(2,'C-1','Sold','no JSON'),
(3,'C-1','Sold','{\"n\":3}');
CREATE TABLE `tallies` (
  `name` varchar(20) NOT NULL,
  `n` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `tallies` VALUES
('locked',0);
CREATE TABLE `toll_sagas` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `saga_type` varchar(255) NOT NULL,
  `saga_id` varchar(255) NOT NULL,
  `state_json` longtext NOT NULL,
  `version` bigint(20) NOT NULL,
  `completed_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_toll_sagas` (`saga_type`,`saga_id`),
  KEY `idx_toll_sagas_completed_at` (`completed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `toll_sagas` VALUES
('01a2f874-810d-7c07-b737-2436e35babaa','toll','N-1','{\"euros\":1}',3978688613966392234,NULL),
('01a2f874-9850-7c10-a359-67c437e266a7','toll','N-2','{\"cents\":200}',2547181156703561383,NULL),
('01a2f874-a9c7-7c0e-9f21-c77d97703105','toll','N-3','{\"cents\":300}',2243293431632769285,NULL);
CREATE TABLE `typed_fee_due` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `n` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_fee_due_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_fee_due` VALUES
('00000000-0000-4000-8000-0000000000c1','2020-01-01 11:47:34.928614',NULL,7,NULL,'2020-01-01 11:47:34.919655',0,1);
CREATE TABLE `typed_task_due` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `n` longtext DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_task_due_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_task_due` VALUES
('016f60ee-a2f3-7c34-9291-38675c9cf0fc','2020-01-01 11:47:29.652799',NULL,13,NULL,'2020-01-01 11:47:29.651131',0,'plain'),
('016f60ee-a3eb-7c34-8696-26c19229926d','2020-01-01 11:47:29.900151',NULL,12,NULL,'2020-01-01 11:47:29.899301',0,'fail'),
('016f60ee-a4dc-7c0a-beae-4da0d1a1d6fb','2020-01-01 11:47:30.140601',NULL,14,NULL,'2020-01-01 11:47:30.140364',0,'refuse'),
('016f60ee-a5c0-7c3d-932d-a80f9c52921c','2020-01-01 11:47:30.376141',NULL,13,NULL,'2020-01-01 11:47:30.368723',0,'mimic'),
('016f60ee-a727-7c02-8e13-201727fec6fb','2020-01-01 11:47:30.736273',NULL,13,NULL,'2020-01-01 11:47:30.727926',0,'token'),
('016f60ee-a829-7c17-95a6-12bac1fd3e11','2020-01-01 11:47:30.986129',NULL,14,NULL,'2020-01-01 11:47:30.985875',0,'snooze'),
('016f60ee-ae76-7c26-87fd-8808f51a5609','2020-01-01 11:47:32.599233',NULL,12,NULL,'2020-01-01 11:47:32.598654',0,'kept'),
('016f60ee-b070-7c20-be25-dfe0483c8f3e','2020-01-01 11:47:33.105649',NULL,17,NULL,'2020-01-01 11:47:33.104454',0,'withdrawn'),
('016f60ee-b1f2-7c1e-aa7c-061e293e5c3d','2020-01-01 11:47:33.490667',NULL,14,NULL,'2020-01-01 11:47:33.490408',0,'urgent'),
('016f60f7-3981-7c29-ba67-792af31be683','2020-01-01 11:56:52.483212',NULL,12,NULL,'2020-01-01 11:56:52.481550',0,'lock');
CREATE TABLE `typed_task_ordered` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `n` longtext DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_task_ordered_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_task_ordered` VALUES
('016f60ee-ab80-7c0a-904f-2fcc170f3ea8','2020-01-01 11:47:31.840788','O-1',12,NULL,'2020-01-01 11:47:31.840526',0,'fail'),
('016f60ee-ac91-7c28-8d20-62f1cb583664','2020-01-01 11:47:32.113574','O-1',13,NULL,'2020-01-01 11:47:32.113278',0,'plain');
CREATE TABLE `typed_task_orphaned` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `n` longtext DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_task_orphaned_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_task_orphaned` VALUES
('016f6055-7dce-7c09-a7d2-e73b74127b7a','2020-01-01 09:00:13.140028',NULL,13,NULL,'2020-01-01 09:00:13.134405',0,'plain');
CREATE TABLE `typed_task_paused` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `n` longtext DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_task_paused_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_task_paused` VALUES
('016f60ee-b2f8-7c0d-b1e5-7c2dab32f585','2020-01-01 11:47:33.753905',NULL,13,NULL,'2020-01-01 11:47:33.752991',0,'plain'),
('016f60ee-b406-7c3e-9fac-75f09d317fb8','2020-01-01 11:47:34.022789',NULL,13,NULL,'2020-01-01 11:47:34.022557',0,'first');
CREATE TABLE `typed_task_retried` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `n` longtext DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_task_retried_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_task_retried` VALUES
('016f6056-26ce-7c17-84a6-df7af8ef3734','2020-01-01 09:00:56.398420',NULL,12,NULL,'2020-01-01 09:00:56.398113',0,'fail'),
('016f60ee-b5b3-7c37-b7cb-f25ee2069e50','2020-01-01 11:47:34.451973',NULL,13,NULL,'2020-01-01 11:47:34.451680',0,'token'),
('016f60f7-1109-7c15-841a-1a998d06ce7c','2020-01-01 11:56:42.122784',NULL,12,NULL,'2020-01-01 11:56:42.121668',0,'hang');
CREATE TABLE `typed_task_urgent` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `n` longtext DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_task_urgent_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_task_urgent` VALUES
('016f6056-28eb-7c0a-9512-9cfb4b7c0c3d','2020-01-01 09:00:56.942611',NULL,13,NULL,'2020-01-01 09:00:56.939236',0,'plain'),
('016f60f4-002e-7c19-9f6f-4d9f852aea1d','2020-01-01 11:53:21.199153',NULL,12,NULL,'2020-01-01 11:53:21.198901',0,'spin');
CREATE TABLE `typed_task_watched` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `n` longtext DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_task_watched_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_task_watched` VALUES
('016f60ee-a931-7c3d-be22-e447b4b6dca5','2020-01-01 11:47:31.252236',NULL,12,NULL,'2020-01-01 11:47:31.249972',0,'fail'),
('016f60ee-aa5b-7c08-8342-28675b3fb663','2020-01-01 11:47:31.551954',NULL,14,NULL,'2020-01-01 11:47:31.547555',0,'refuse'),
('016f60f4-0606-7c3e-8c6b-ce0843573a2e','2020-01-01 11:53:22.695420',NULL,12,NULL,'2020-01-01 11:53:22.694528',0,'hang');
CREATE TABLE `typed_welcome_due` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `recipient` longtext DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_welcome_due_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_welcome_due` VALUES
('01a2f875-c63c-7c29-843f-8db3619ae5c6','2020-01-01 11:46:55.184024','C-1',142,'{\"causation_id\":\"016f60ee-0ca5-7c21-9b24-2d2ad644c473\",\"correlation_id\":\"016f60ee-0ca5-7c21-9b24-2d2ad644c473\"}','2020-01-01 11:46:55.183134',0,'ada@example.com'),
('01a2f875-c63c-7c29-8508-b4335a6ae921','2020-01-01 11:46:55.184025','C-2',144,'{\"causation_id\":\"016f60ee-0ca5-7c21-9ca5-5425ce366165\",\"correlation_id\":\"016f60ee-0ca5-7c21-9ca5-5425ce366165\"}','2020-01-01 11:46:55.183207',0,'grace@example.com');
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'PIPES_AS_CONCAT,ANSI_QUOTES,NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,SIMULTANEOUS_ASSIGNMENT' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_nopad_bin */ ;
DELIMITER ;;
CREATE PROCEDURE "append_kiosk_events"(
    IN wanted_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN wanted_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN expected LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN events LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin)
    MODIFIES SQL DATA
    COMMENT 'moontide routine version 5'
BEGIN
    DECLARE alone BOOLEAN DEFAULT @@autocommit = 1 AND @@in_transaction = 0;
    DECLARE has_savepoint, same BOOLEAN DEFAULT FALSE;
    DECLARE same_content, closed, closable, archived BOOLEAN;
    DECLARE fault VARCHAR(500) CHARACTER SET utf8mb4
        COLLATE utf8mb4_nopad_bin;
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE fresh, place, byte_count, depth INT DEFAULT 0;
    DECLARE hash BIGINT UNSIGNED DEFAULT 2166136261;
    DECLARE partition_count, given_year INT;
    DECLARE counter, mark, last_sequence, its_sequence, its_position BIGINT;
    DECLARE shape, marked LONGBLOB;
    DECLARE its_payload, its_metadata, zone LONGTEXT CHARACTER SET utf8mb4
        COLLATE utf8mb4_nopad_bin;
    -- The collation of the id column: any other would bypass its index.
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;
    DECLARE its_time DATETIME(6);
    DECLARE results LONGTEXT CHARACTER SET ascii;

    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        IF alone THEN
            ROLLBACK AND NO CHAIN NO RELEASE;
        ELSEIF has_savepoint AND @@in_transaction THEN
            ROLLBACK TO SAVEPOINT moontide_append;
        END IF;
        RESIGNAL;
    END;

    -- The server's JSON check accepts "1." and unknown escapes, and stops at
    -- 32 levels. This check reduces each string to byte 1 and each other value
    -- to byte 2, one level per pass. In patterns, ~ stands for a backslash,
    -- whose meaning in a literal depends on sql_mode.
    SET shape = REPLACE(REPLACE(CAST(events AS BINARY), CHAR(1), CHAR(0)),
                        CHAR(2), CHAR(0));
    SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
        '~~(?:["~~/bfnrt]|u(?![dD][89a-fA-F])[0-9a-fA-F]{4}',
        '|u[dD][89abAB][0-9a-fA-F]{2}~~u[dD][c-fC-F][0-9a-fA-F]{2})'),
        '~', CHAR(92)), '_');
    SET shape = REGEXP_REPLACE(shape,
        REPLACE('"[^"~~~x00-~x1f]*+"', '~', CHAR(92)), CHAR(1));
    SET shape = REGEXP_REPLACE(shape, CONCAT('true|false|null|',
        '-?(?:0|[1-9][0-9]*+)(?:[.][0-9]++)?+(?:[eE][+-]?[0-9]++)?+'), CHAR(2));
    SET shape = REGEXP_REPLACE(shape,
        REPLACE('[~x20~t~r~n]++', '~', CHAR(92)), '');
    -- The array and the event add two levels to a payload's 512.
    WHILE LENGTH(shape) NOT IN (1, byte_count) AND depth <= 514 DO
        SET byte_count = LENGTH(shape), depth = depth + 1;
        SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
            '~[(?:[~x01~x02](?:,[~x01~x02])*+)?~]',
            '|~{(?:~x01:[~x01~x02](?:,~x01:[~x01~x02])*+)?~}'),
            '~', CHAR(92)), CHAR(2));
        -- Extreme nesting is refused without hundreds of passes.
        IF depth = 8 AND LOCATE(REPEAT('[', 514),
                         REGEXP_REPLACE(shape, '[[{][^][{}]*+', '[')) > 0 THEN
            SET depth = 515;
        END IF;
    END WHILE;

    SET fault = CASE
        WHEN COALESCE(CHAR_LENGTH(wanted_type), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_type must have 1 to 255 characters'
        WHEN COALESCE(CHAR_LENGTH(wanted_id), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_id must have 1 to 255 characters'
        WHEN LOCATE(CHAR(0), wanted_type) > 0 OR LOCATE(CHAR(0), wanted_id) > 0
        THEN
            'aggregate_type or aggregate_id contains a NUL character'
        WHEN expected IS NULL OR expected NOT REGEXP REPLACE(
             '~A(any|none|[0-9]{1,18})~z', '~', CHAR(92 USING ascii)) THEN
            'expected is invalid; use any, none or the last sequence number'
        WHEN depth > 514 THEN
            'JSON nests deeper than 512 levels'
        WHEN shape IS NULL OR shape NOT IN (CHAR(1), CHAR(2)) THEN
            'events is not valid JSON'
        END;
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- Too deep for JSON_TABLE: each nested field value is replaced by its
    -- offset and length in `marked`, as {"":[7,90]} or [{"":[7,90]}].
    IF depth > 30 THEN
        SET marked = REGEXP_REPLACE(CAST(events AS BINARY), REPLACE(CONCAT(
            '("(?:[^"~~]++|~~.)*+")(*SKIP)(*FAIL)',
            '|:~s*+([[{](?:[^][{}"]++|(?1)|(?2))*+[]}])'), '~', CHAR(92)),
            CONCAT(':', CHAR(1, 92), '2', CHAR(1)));
        SET shape = '', place = 1;
        WHILE LOCATE(CHAR(1), marked, place) > 0 DO
            SET byte_count = LOCATE(CHAR(1), marked, place) - place;
            SET shape = CONCAT(shape, SUBSTR(marked, place, byte_count));
            SET place = place + byte_count + 1;
            SET byte_count = LOCATE(CHAR(1), marked, place) - place;
            SET shape = CONCAT(shape, REPLACE(
                IF(SUBSTR(marked, place, 1) = '{', '%', '[%]'), '%',
                CONCAT('{"":[', place, ',', byte_count, ']}')));
            SET place = place + byte_count + 1;
        END WHILE;
        SET events = CONCAT(shape, SUBSTR(marked, place));
    END IF;
    IF NOT JSON_VALID(events) OR JSON_TYPE(events) <> 'ARRAY' THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'events must be a JSON array of objects';
    END IF;

    -- FNV-1a over the bytes of the id, as everywhere.
    FOR i IN 1 .. OCTET_LENGTH(wanted_id) DO
        SET hash = ((hash ^ ORD(SUBSTR(CAST(wanted_id AS BINARY), i, 1)))
                    * 16777619) & 4294967295;
    END FOR;

    IF alone THEN
        -- With a snapshot, innodb_snapshot_isolation would fail the call
        -- whenever it has waited for another writer.
        SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
        START TRANSACTION;
    END IF;
    -- From here on no other writer appends, and locking reads see what the
    -- last one committed, whatever view the caller's transaction has.
    SELECT val INTO counter
      FROM EVENT_STORE_GLOBAL_POSITION WHERE id = 1 FOR UPDATE;
    SELECT partitions INTO partition_count
      FROM PARTITION_METADATA WHERE id = 1;
    -- An older mark does as well, and a lock on it would keep the host from
    -- moving it for as long as the caller's transaction is open.
    SELECT high_water_mark INTO mark
      FROM HIGH_WATER_MARK_STORE
     WHERE topic_name = 'event-store';
    IF counter IS NULL OR partition_count IS NULL OR mark IS NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'the schema is not complete; run `moontide schema upgrade`';
    END IF;
    IF counter < mark THEN
        SET fault = CONCAT('the event store ends at ', counter,
                           ', below its high-water mark ', mark,
                           ': an older copy was restored');
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    SET last_sequence = (
        SELECT sequence_no
          FROM kiosk_events
         WHERE aggregate_type = wanted_type AND aggregate_id = wanted_id
         ORDER BY sequence_no DESC LIMIT 1
           FOR UPDATE);
    SELECT COUNT(*) > 0 INTO archived
      FROM HIGH_WATER_MARK_STORE
     WHERE topic_name = 'event-store:archive' AND topic_start > 0;
    SET closed = (
        SELECT event_type = 'stream.Closed'
          FROM kiosk_events
         WHERE aggregate_type = wanted_type AND aggregate_id = wanted_id
           AND sequence_no = last_sequence
           FOR UPDATE);
    SAVEPOINT moontide_append;
    SET has_savepoint = TRUE;

    FOR e IN (
        SELECT j.n, LEFT(j.element, 1) AS opening, j.payload,
               NULLIF(j.metadata, 'null') AS metadata,
               IF(LEFT(j.type, 1) = '"', j.type_text, NULL) AS type,
               IF(LEFT(j.id, 1) IN ('"', 'n'), j.id_text, j.id) AS id,
               IF(LEFT(j.time, 1) IN ('"', 'n'), j.time_text, j.time) AS time,
               COALESCE(NULLIF(j.revision, 'null'), '0') AS revision,
               JSON_LENGTH(j.element) - (j.type IS NOT NULL)
               - (j.payload IS NOT NULL) - (j.metadata IS NOT NULL)
               - (j.id IS NOT NULL) - (j.revision IS NOT NULL)
               - (j.time IS NOT NULL) AS other_fields
          FROM JSON_TABLE(events, '$[*]' COLUMNS (
                   n FOR ORDINALITY,
                   element JSON PATH '$',
                   type JSON PATH '$.type',
                   payload JSON PATH '$.payload',
                   metadata JSON PATH '$.metadata',
                   id JSON PATH '$.id',
                   revision JSON PATH '$.revision',
                   time JSON PATH '$.occurred_at',
                   type_text LONGTEXT CHARACTER SET utf8mb4
                       COLLATE utf8mb4_nopad_bin PATH '$.type',
                   id_text LONGTEXT CHARACTER SET utf8mb4
                       COLLATE utf8mb4_bin PATH '$.id',
                   time_text LONGTEXT CHARACTER SET utf8mb4
                       COLLATE utf8mb4_bin PATH '$.occurred_at')) AS j
         LIMIT 18446744073709551615) -- overrides sql_select_limit
    DO
        -- The calendar repeats after 400 years. Computing near the year 2000
        -- avoids the server's errors at both ends of its range.
        SET its_time = NULL;
        IF e.time IS NOT NULL AND e.time REGEXP REPLACE(CONCAT(
               '~A[0-9]{4}-(0[1-9]|1[0-2])-[0-9]{2}[Tt~x20]([01][0-9]|2[0-3])',
               '(:[0-5][0-9]){2}([.][0-9]{1,9}0*)?',
               '([Zz]|[+-]([01][0-9]|2[0-3])(:?[0-5][0-9])?)~z'),
               '~', CHAR(92 USING ascii)) THEN
            SET given_year = LEFT(e.time, 4);
            SET its_time = CONCAT(
                2000 + given_year % 400, SUBSTR(e.time, 5, 4), '01 ',
                REGEXP_SUBSTR(SUBSTR(e.time, 12, 15), '^[0-9:.]++'));
            SET zone = REGEXP_SUBSTR(REPLACE(SUBSTR(e.time, 20), ':', ''),
                                     '[+-][0-9]++');
            SET zone = RPAD(zone, 5, '0');
            SET its_time = IF(
                SUBSTR(e.time, 9, 2) + 0 BETWEEN 1 AND DAY(LAST_DAY(its_time)),
                its_time + INTERVAL SUBSTR(e.time, 9, 2) - 1 DAY
                - INTERVAL zone DIV 100 * 60 + zone % 100 MINUTE, NULL);
            SET given_year = given_year DIV 400 * 400 + YEAR(its_time) - 2000;
            SET its_time = IF(given_year BETWEEN 0 AND 9999,
                CONCAT(LPAD(given_year, 4, '0'), SUBSTR(its_time, 5)), NULL);
        END IF;

        SET fault = CONCAT('event ', e.n, ': ', CASE
            WHEN e.opening <> '{' THEN 'it is not an object'
            WHEN COALESCE(CHAR_LENGTH(e.type), 0) NOT BETWEEN 1 AND 255
                 OR LOCATE(CHAR(0), e.type) > 0 THEN
                'type must have 1 to 255 characters and no NUL'
            WHEN e.payload IS NULL THEN 'payload is missing'
            WHEN LEFT(e.metadata, 1) <> '{' THEN 'metadata is not a JSON object'
            WHEN e.id IS NOT NULL AND (LENGTH(e.id) <> 36 OR e.id NOT REGEXP
                 '[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){4}[0-9a-fA-F]{8}') THEN
                'id is not a UUID'
            WHEN e.revision REGEXP '[^0-9]' OR LENGTH(e.revision) > 10
                 OR e.revision + 0 > 2147483647 THEN
                'revision must be a whole number from 0 to 2147483647'
            WHEN e.time IS NOT NULL AND its_time IS NULL THEN
                CONCAT('occurred_at ', LEFT(e.time, 64),
                       ' is not a valid time like 2026-01-31T08:15:00Z')
            WHEN e.other_fields <> 0 THEN
                'the object has a duplicate or unknown field'
            END);
        IF fault IS NOT NULL THEN
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
        END IF;

        SET its_id = LOWER(e.id), its_position = NULL,
            its_payload = e.payload, its_metadata = e.metadata;
        IF marked IS NOT NULL THEN
            SET its_metadata = SUBSTR(marked,
                REGEXP_SUBSTR(e.metadata, '[0-9]++'),
                REGEXP_SUBSTR(e.metadata, '(?<=,)[0-9]++'));
            IF LEFT(e.payload, 1) IN ('{', '[') THEN
                SET its_payload = SUBSTR(marked,
                    REGEXP_SUBSTR(e.payload, '[0-9]++'),
                    REGEXP_SUBSTR(e.payload, '(?<=,)[0-9]++'));
            END IF;
        END IF;

        IF its_id IS NULL THEN
            -- UUID version 7: milliseconds, then random digits.
            SET its_id = CONCAT(
                LOWER(LPAD(HEX(TIMESTAMPDIFF(MICROSECOND, '1970-01-01',
                                             written_at) DIV 1000), 12, '0')),
                LEFT(MD5(CONCAT(UUID(), RAND())), 18));
            SET its_id = CONCAT(LEFT(its_id, 8), '-', SUBSTR(its_id, 9, 4),
                '-7', SUBSTR(its_id, 13, 3), '-a', SUBSTR(its_id, 16, 3), '-',
                SUBSTR(its_id, 19, 12));
        ELSE
            -- MAX returns NULL for a new id, without a "no data" warning.
            SELECT MAX(s.global_position), MAX(s.sequence_no),
                   MAX(s.aggregate_type = wanted_type
                       AND s.aggregate_id = wanted_id AND s.event_type = e.type
                       AND s.event_revision = e.revision
                       AND (its_time IS NULL OR s.occurred_at = its_time)),
                   MAX(s.payload = its_payload AND s.metadata <=> its_metadata)
              INTO its_position, its_sequence, same, same_content
              FROM kiosk_events AS s
             WHERE s.id = its_id
              LOCK IN SHARE MODE;
            IF its_position IS NULL AND archived THEN
                SELECT MAX(x.global_position), MAX(x.sequence_no),
                       MAX(LEFT(x.digest, 16) = LEFT(SHA2(CONCAT_WS(
                               CHAR(10 USING ascii), wanted_type, wanted_id,
                               e.type, CAST(e.revision AS SIGNED)), 256), 16)
                           AND (its_time IS NULL OR x.occurred_at = its_time)),
                       MAX(SUBSTR(x.digest, 17, 32) = CONCAT(
                           LEFT(SHA2(its_payload, 256), 16),
                           LEFT(SHA2(COALESCE(its_metadata, ''), 256), 16)))
                  INTO its_position, its_sequence, same, same_content
                  FROM MOONTIDE_ARCHIVED_EVENTS AS x
                 WHERE x.event_id = its_id
                  LOCK IN SHARE MODE;
            END IF;
            -- The original of an erased event is a repeat. The table of erased
            -- events is optional.
            IF same AND NOT same_content THEN
                BEGIN
                    DECLARE CONTINUE HANDLER FOR 1142, 1146 SET same = FALSE;
                    SELECT COUNT(*) > 0 INTO same
                      FROM MOONTIDE_ERASED_EVENTS AS x
                     WHERE x.event_id = its_id
                      LOCK IN SHARE MODE;
                END;
            END IF;
            -- An event in another table belongs to another aggregate type.
            -- A dropped or unreadable table must not stop this writer.
            /* for each other event table:
            IF its_position IS NULL THEN
                BEGIN
                    DECLARE CONTINUE HANDLER FOR 1142, 1146 BEGIN END;
                    SELECT MAX(s.global_position), FALSE INTO its_position, same
                      FROM OTHER_TABLE AS s
                     WHERE s.id = its_id
                      LOCK IN SHARE MODE;
                END;
            END IF;
            */
            IF its_position IS NULL THEN
                BEGIN
                    DECLARE CONTINUE HANDLER FOR 1142, 1146 BEGIN END;
                    SELECT MAX(s.global_position), FALSE INTO its_position, same
                      FROM EVENT_STORE AS s
                     WHERE s.id = its_id
                      LOCK IN SHARE MODE;
                END;
            END IF;
            
        END IF;

        IF its_position IS NULL THEN
            IF closable IS NULL AND (closed OR e.type = 'stream.Closed') THEN
                BEGIN
                    -- The table is optional.
                    DECLARE CONTINUE HANDLER FOR 1146 SET closable = FALSE;
                    SELECT COUNT(*) > 0 INTO closable
                      FROM MOONTIDE_STATE AS s
                     WHERE s.kind = 'closable' AND s.name = wanted_type
                      LOCK IN SHARE MODE;
                END;
            END IF;
            IF closed AND closable THEN
                SET fault = CONCAT('stream ', LEFT(wanted_type, 30), ' "',
                                   LEFT(wanted_id, 40), '" is closed and ',
                                   'cannot be reopened; use a new id');
                SIGNAL SQLSTATE '45005' SET MESSAGE_TEXT = fault;
            END IF;
            SET closed = e.type = 'stream.Closed';
            IF fresh = 0 AND CASE expected
                   WHEN 'any' THEN FALSE
                   WHEN 'none' THEN last_sequence IS NOT NULL
                   ELSE NOT (last_sequence <=> CAST(expected AS SIGNED)) END
            THEN
                SET fault = CONCAT(
                    'stream ', LEFT(wanted_type, 80), ' "', LEFT(wanted_id, 80),
                    '": expected ',
                    IF(expected = 'none', 'no event',
                       CONCAT('sequence number ', expected)), ', but ',
                    COALESCE(CONCAT('its last event has sequence number ',
                                    last_sequence), 'it has no event yet'),
                    '; reload the stream and try again');
                SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
            END IF;
            SET fresh = fresh + 1;
            SET its_sequence = COALESCE(last_sequence, -1) + fresh;
            INSERT INTO kiosk_events
                   (id, aggregate_id, aggregate_type, sequence_no, event_type,
                    event_revision, payload, metadata, occurred_at,
                    partition_key, global_position)
            VALUES (its_id, wanted_id, wanted_type, its_sequence, e.type,
                    e.revision, its_payload, its_metadata,
                    COALESCE(its_time, written_at), hash % partition_count,
                    counter + fresh);
            IF closed AND closable THEN
                INSERT INTO MOONTIDE_CLOSED_STREAMS
                       (global_position, aggregate_type, aggregate_id, closed_at)
                VALUES (counter + fresh, wanted_type, wanted_id,
                        COALESCE(its_time, written_at));
            END IF;
        ELSEIF NOT same THEN
            SET fault = CONCAT('event id ', its_id, ' is ',
                IF(its_position > counter, 'used earlier in the same batch',
                   CONCAT('stored at position ', its_position)),
                ' with other content; use a new id');
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
        END IF;
        SET results = CONCAT_WS(',', results, CONCAT('["', its_id, '",',
            its_sequence, ',', COALESCE(its_position, counter + fresh), ',',
            its_position IS NOT NULL, ']'));
    END FOR;

    UPDATE EVENT_STORE_GLOBAL_POSITION
       SET val = val + fresh WHERE id = 1;
    IF alone THEN
        COMMIT AND NO CHAIN NO RELEASE;
    END IF;
    SELECT r.id, r.sequence_no, r.global_position, r.repeated
      FROM JSON_TABLE(CONCAT_WS('', '[', results, ']'), '$[*]' COLUMNS (
               id CHAR(36) CHARACTER SET ascii PATH '$[0]',
               sequence_no BIGINT PATH '$[1]',
               global_position BIGINT PATH '$[2]',
               repeated INT PATH '$[3]')) AS r;
END
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'PIPES_AS_CONCAT,ANSI_QUOTES,NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,SIMULTANEOUS_ASSIGNMENT' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_nopad_bin */ ;
DELIMITER ;;
CREATE PROCEDURE "moontide_append"(
    IN wanted_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN wanted_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN expected LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN events LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin)
    MODIFIES SQL DATA
    COMMENT 'moontide routine version 5'
BEGIN
    DECLARE alone BOOLEAN DEFAULT @@autocommit = 1 AND @@in_transaction = 0;
    DECLARE has_savepoint, same BOOLEAN DEFAULT FALSE;
    DECLARE same_content, closed, closable, archived BOOLEAN;
    DECLARE fault VARCHAR(500) CHARACTER SET utf8mb4
        COLLATE utf8mb4_nopad_bin;
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE fresh, place, byte_count, depth INT DEFAULT 0;
    DECLARE hash BIGINT UNSIGNED DEFAULT 2166136261;
    DECLARE partition_count, given_year INT;
    DECLARE counter, mark, last_sequence, its_sequence, its_position BIGINT;
    DECLARE shape, marked LONGBLOB;
    DECLARE its_payload, its_metadata, zone LONGTEXT CHARACTER SET utf8mb4
        COLLATE utf8mb4_nopad_bin;
    -- The collation of the id column: any other would bypass its index.
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;
    DECLARE its_time DATETIME(6);
    DECLARE results LONGTEXT CHARACTER SET ascii;

    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        IF alone THEN
            ROLLBACK AND NO CHAIN NO RELEASE;
        ELSEIF has_savepoint AND @@in_transaction THEN
            ROLLBACK TO SAVEPOINT moontide_append;
        END IF;
        RESIGNAL;
    END;

    -- The server's JSON check accepts "1." and unknown escapes, and stops at
    -- 32 levels. This check reduces each string to byte 1 and each other value
    -- to byte 2, one level per pass. In patterns, ~ stands for a backslash,
    -- whose meaning in a literal depends on sql_mode.
    SET shape = REPLACE(REPLACE(CAST(events AS BINARY), CHAR(1), CHAR(0)),
                        CHAR(2), CHAR(0));
    SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
        '~~(?:["~~/bfnrt]|u(?![dD][89a-fA-F])[0-9a-fA-F]{4}',
        '|u[dD][89abAB][0-9a-fA-F]{2}~~u[dD][c-fC-F][0-9a-fA-F]{2})'),
        '~', CHAR(92)), '_');
    SET shape = REGEXP_REPLACE(shape,
        REPLACE('"[^"~~~x00-~x1f]*+"', '~', CHAR(92)), CHAR(1));
    SET shape = REGEXP_REPLACE(shape, CONCAT('true|false|null|',
        '-?(?:0|[1-9][0-9]*+)(?:[.][0-9]++)?+(?:[eE][+-]?[0-9]++)?+'), CHAR(2));
    SET shape = REGEXP_REPLACE(shape,
        REPLACE('[~x20~t~r~n]++', '~', CHAR(92)), '');
    -- The array and the event add two levels to a payload's 512.
    WHILE LENGTH(shape) NOT IN (1, byte_count) AND depth <= 514 DO
        SET byte_count = LENGTH(shape), depth = depth + 1;
        SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
            '~[(?:[~x01~x02](?:,[~x01~x02])*+)?~]',
            '|~{(?:~x01:[~x01~x02](?:,~x01:[~x01~x02])*+)?~}'),
            '~', CHAR(92)), CHAR(2));
        -- Extreme nesting is refused without hundreds of passes.
        IF depth = 8 AND LOCATE(REPEAT('[', 514),
                         REGEXP_REPLACE(shape, '[[{][^][{}]*+', '[')) > 0 THEN
            SET depth = 515;
        END IF;
    END WHILE;

    SET fault = CASE
        WHEN COALESCE(CHAR_LENGTH(wanted_type), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_type must have 1 to 255 characters'
        WHEN COALESCE(CHAR_LENGTH(wanted_id), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_id must have 1 to 255 characters'
        WHEN LOCATE(CHAR(0), wanted_type) > 0 OR LOCATE(CHAR(0), wanted_id) > 0
        THEN
            'aggregate_type or aggregate_id contains a NUL character'
        WHEN expected IS NULL OR expected NOT REGEXP REPLACE(
             '~A(any|none|[0-9]{1,18})~z', '~', CHAR(92 USING ascii)) THEN
            'expected is invalid; use any, none or the last sequence number'
        WHEN depth > 514 THEN
            'JSON nests deeper than 512 levels'
        WHEN shape IS NULL OR shape NOT IN (CHAR(1), CHAR(2)) THEN
            'events is not valid JSON'
        END;
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- Too deep for JSON_TABLE: each nested field value is replaced by its
    -- offset and length in `marked`, as {"":[7,90]} or [{"":[7,90]}].
    IF depth > 30 THEN
        SET marked = REGEXP_REPLACE(CAST(events AS BINARY), REPLACE(CONCAT(
            '("(?:[^"~~]++|~~.)*+")(*SKIP)(*FAIL)',
            '|:~s*+([[{](?:[^][{}"]++|(?1)|(?2))*+[]}])'), '~', CHAR(92)),
            CONCAT(':', CHAR(1, 92), '2', CHAR(1)));
        SET shape = '', place = 1;
        WHILE LOCATE(CHAR(1), marked, place) > 0 DO
            SET byte_count = LOCATE(CHAR(1), marked, place) - place;
            SET shape = CONCAT(shape, SUBSTR(marked, place, byte_count));
            SET place = place + byte_count + 1;
            SET byte_count = LOCATE(CHAR(1), marked, place) - place;
            SET shape = CONCAT(shape, REPLACE(
                IF(SUBSTR(marked, place, 1) = '{', '%', '[%]'), '%',
                CONCAT('{"":[', place, ',', byte_count, ']}')));
            SET place = place + byte_count + 1;
        END WHILE;
        SET events = CONCAT(shape, SUBSTR(marked, place));
    END IF;
    IF NOT JSON_VALID(events) OR JSON_TYPE(events) <> 'ARRAY' THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'events must be a JSON array of objects';
    END IF;

    -- FNV-1a over the bytes of the id, as everywhere.
    FOR i IN 1 .. OCTET_LENGTH(wanted_id) DO
        SET hash = ((hash ^ ORD(SUBSTR(CAST(wanted_id AS BINARY), i, 1)))
                    * 16777619) & 4294967295;
    END FOR;

    IF alone THEN
        -- With a snapshot, innodb_snapshot_isolation would fail the call
        -- whenever it has waited for another writer.
        SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
        START TRANSACTION;
    END IF;
    -- From here on no other writer appends, and locking reads see what the
    -- last one committed, whatever view the caller's transaction has.
    SELECT val INTO counter
      FROM EVENT_STORE_GLOBAL_POSITION WHERE id = 1 FOR UPDATE;
    SELECT partitions INTO partition_count
      FROM PARTITION_METADATA WHERE id = 1;
    -- An older mark does as well, and a lock on it would keep the host from
    -- moving it for as long as the caller's transaction is open.
    SELECT high_water_mark INTO mark
      FROM HIGH_WATER_MARK_STORE
     WHERE topic_name = 'event-store';
    IF counter IS NULL OR partition_count IS NULL OR mark IS NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'the schema is not complete; run `moontide schema upgrade`';
    END IF;
    IF counter < mark THEN
        SET fault = CONCAT('the event store ends at ', counter,
                           ', below its high-water mark ', mark,
                           ': an older copy was restored');
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    SET last_sequence = (
        SELECT sequence_no
          FROM EVENT_STORE
         WHERE aggregate_type = wanted_type AND aggregate_id = wanted_id
         ORDER BY sequence_no DESC LIMIT 1
           FOR UPDATE);
    SELECT COUNT(*) > 0 INTO archived
      FROM HIGH_WATER_MARK_STORE
     WHERE topic_name = 'event-store:archive' AND topic_start > 0;
    SET closed = (
        SELECT event_type = 'stream.Closed'
          FROM EVENT_STORE
         WHERE aggregate_type = wanted_type AND aggregate_id = wanted_id
           AND sequence_no = last_sequence
           FOR UPDATE);
    SAVEPOINT moontide_append;
    SET has_savepoint = TRUE;

    FOR e IN (
        SELECT j.n, LEFT(j.element, 1) AS opening, j.payload,
               NULLIF(j.metadata, 'null') AS metadata,
               IF(LEFT(j.type, 1) = '"', j.type_text, NULL) AS type,
               IF(LEFT(j.id, 1) IN ('"', 'n'), j.id_text, j.id) AS id,
               IF(LEFT(j.time, 1) IN ('"', 'n'), j.time_text, j.time) AS time,
               COALESCE(NULLIF(j.revision, 'null'), '0') AS revision,
               JSON_LENGTH(j.element) - (j.type IS NOT NULL)
               - (j.payload IS NOT NULL) - (j.metadata IS NOT NULL)
               - (j.id IS NOT NULL) - (j.revision IS NOT NULL)
               - (j.time IS NOT NULL) AS other_fields
          FROM JSON_TABLE(events, '$[*]' COLUMNS (
                   n FOR ORDINALITY,
                   element JSON PATH '$',
                   type JSON PATH '$.type',
                   payload JSON PATH '$.payload',
                   metadata JSON PATH '$.metadata',
                   id JSON PATH '$.id',
                   revision JSON PATH '$.revision',
                   time JSON PATH '$.occurred_at',
                   type_text LONGTEXT CHARACTER SET utf8mb4
                       COLLATE utf8mb4_nopad_bin PATH '$.type',
                   id_text LONGTEXT CHARACTER SET utf8mb4
                       COLLATE utf8mb4_bin PATH '$.id',
                   time_text LONGTEXT CHARACTER SET utf8mb4
                       COLLATE utf8mb4_bin PATH '$.occurred_at')) AS j
         LIMIT 18446744073709551615) -- overrides sql_select_limit
    DO
        -- The calendar repeats after 400 years. Computing near the year 2000
        -- avoids the server's errors at both ends of its range.
        SET its_time = NULL;
        IF e.time IS NOT NULL AND e.time REGEXP REPLACE(CONCAT(
               '~A[0-9]{4}-(0[1-9]|1[0-2])-[0-9]{2}[Tt~x20]([01][0-9]|2[0-3])',
               '(:[0-5][0-9]){2}([.][0-9]{1,9}0*)?',
               '([Zz]|[+-]([01][0-9]|2[0-3])(:?[0-5][0-9])?)~z'),
               '~', CHAR(92 USING ascii)) THEN
            SET given_year = LEFT(e.time, 4);
            SET its_time = CONCAT(
                2000 + given_year % 400, SUBSTR(e.time, 5, 4), '01 ',
                REGEXP_SUBSTR(SUBSTR(e.time, 12, 15), '^[0-9:.]++'));
            SET zone = REGEXP_SUBSTR(REPLACE(SUBSTR(e.time, 20), ':', ''),
                                     '[+-][0-9]++');
            SET zone = RPAD(zone, 5, '0');
            SET its_time = IF(
                SUBSTR(e.time, 9, 2) + 0 BETWEEN 1 AND DAY(LAST_DAY(its_time)),
                its_time + INTERVAL SUBSTR(e.time, 9, 2) - 1 DAY
                - INTERVAL zone DIV 100 * 60 + zone % 100 MINUTE, NULL);
            SET given_year = given_year DIV 400 * 400 + YEAR(its_time) - 2000;
            SET its_time = IF(given_year BETWEEN 0 AND 9999,
                CONCAT(LPAD(given_year, 4, '0'), SUBSTR(its_time, 5)), NULL);
        END IF;

        SET fault = CONCAT('event ', e.n, ': ', CASE
            WHEN e.opening <> '{' THEN 'it is not an object'
            WHEN COALESCE(CHAR_LENGTH(e.type), 0) NOT BETWEEN 1 AND 255
                 OR LOCATE(CHAR(0), e.type) > 0 THEN
                'type must have 1 to 255 characters and no NUL'
            WHEN e.payload IS NULL THEN 'payload is missing'
            WHEN LEFT(e.metadata, 1) <> '{' THEN 'metadata is not a JSON object'
            WHEN e.id IS NOT NULL AND (LENGTH(e.id) <> 36 OR e.id NOT REGEXP
                 '[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){4}[0-9a-fA-F]{8}') THEN
                'id is not a UUID'
            WHEN e.revision REGEXP '[^0-9]' OR LENGTH(e.revision) > 10
                 OR e.revision + 0 > 2147483647 THEN
                'revision must be a whole number from 0 to 2147483647'
            WHEN e.time IS NOT NULL AND its_time IS NULL THEN
                CONCAT('occurred_at ', LEFT(e.time, 64),
                       ' is not a valid time like 2026-01-31T08:15:00Z')
            WHEN e.other_fields <> 0 THEN
                'the object has a duplicate or unknown field'
            END);
        IF fault IS NOT NULL THEN
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
        END IF;

        SET its_id = LOWER(e.id), its_position = NULL,
            its_payload = e.payload, its_metadata = e.metadata;
        IF marked IS NOT NULL THEN
            SET its_metadata = SUBSTR(marked,
                REGEXP_SUBSTR(e.metadata, '[0-9]++'),
                REGEXP_SUBSTR(e.metadata, '(?<=,)[0-9]++'));
            IF LEFT(e.payload, 1) IN ('{', '[') THEN
                SET its_payload = SUBSTR(marked,
                    REGEXP_SUBSTR(e.payload, '[0-9]++'),
                    REGEXP_SUBSTR(e.payload, '(?<=,)[0-9]++'));
            END IF;
        END IF;

        IF its_id IS NULL THEN
            -- UUID version 7: milliseconds, then random digits.
            SET its_id = CONCAT(
                LOWER(LPAD(HEX(TIMESTAMPDIFF(MICROSECOND, '1970-01-01',
                                             written_at) DIV 1000), 12, '0')),
                LEFT(MD5(CONCAT(UUID(), RAND())), 18));
            SET its_id = CONCAT(LEFT(its_id, 8), '-', SUBSTR(its_id, 9, 4),
                '-7', SUBSTR(its_id, 13, 3), '-a', SUBSTR(its_id, 16, 3), '-',
                SUBSTR(its_id, 19, 12));
        ELSE
            -- MAX returns NULL for a new id, without a "no data" warning.
            SELECT MAX(s.global_position), MAX(s.sequence_no),
                   MAX(s.aggregate_type = wanted_type
                       AND s.aggregate_id = wanted_id AND s.event_type = e.type
                       AND s.event_revision = e.revision
                       AND (its_time IS NULL OR s.occurred_at = its_time)),
                   MAX(s.payload = its_payload AND s.metadata <=> its_metadata)
              INTO its_position, its_sequence, same, same_content
              FROM EVENT_STORE AS s
             WHERE s.id = its_id
              LOCK IN SHARE MODE;
            IF its_position IS NULL AND archived THEN
                SELECT MAX(x.global_position), MAX(x.sequence_no),
                       MAX(LEFT(x.digest, 16) = LEFT(SHA2(CONCAT_WS(
                               CHAR(10 USING ascii), wanted_type, wanted_id,
                               e.type, CAST(e.revision AS SIGNED)), 256), 16)
                           AND (its_time IS NULL OR x.occurred_at = its_time)),
                       MAX(SUBSTR(x.digest, 17, 32) = CONCAT(
                           LEFT(SHA2(its_payload, 256), 16),
                           LEFT(SHA2(COALESCE(its_metadata, ''), 256), 16)))
                  INTO its_position, its_sequence, same, same_content
                  FROM MOONTIDE_ARCHIVED_EVENTS AS x
                 WHERE x.event_id = its_id
                  LOCK IN SHARE MODE;
            END IF;
            -- The original of an erased event is a repeat. The table of erased
            -- events is optional.
            IF same AND NOT same_content THEN
                BEGIN
                    DECLARE CONTINUE HANDLER FOR 1142, 1146 SET same = FALSE;
                    SELECT COUNT(*) > 0 INTO same
                      FROM MOONTIDE_ERASED_EVENTS AS x
                     WHERE x.event_id = its_id
                      LOCK IN SHARE MODE;
                END;
            END IF;
            -- An event in another table belongs to another aggregate type.
            -- A dropped or unreadable table must not stop this writer.
            /* for each other event table:
            IF its_position IS NULL THEN
                BEGIN
                    DECLARE CONTINUE HANDLER FOR 1142, 1146 BEGIN END;
                    SELECT MAX(s.global_position), FALSE INTO its_position, same
                      FROM OTHER_TABLE AS s
                     WHERE s.id = its_id
                      LOCK IN SHARE MODE;
                END;
            END IF;
            */
            IF its_position IS NULL THEN
                BEGIN
                    DECLARE CONTINUE HANDLER FOR 1142, 1146 BEGIN END;
                    SELECT MAX(s.global_position), FALSE INTO its_position, same
                      FROM kiosk_events AS s
                     WHERE s.id = its_id
                      LOCK IN SHARE MODE;
                END;
            END IF;
            
        END IF;

        IF its_position IS NULL THEN
            IF closable IS NULL AND (closed OR e.type = 'stream.Closed') THEN
                BEGIN
                    -- The table is optional.
                    DECLARE CONTINUE HANDLER FOR 1146 SET closable = FALSE;
                    SELECT COUNT(*) > 0 INTO closable
                      FROM MOONTIDE_STATE AS s
                     WHERE s.kind = 'closable' AND s.name = wanted_type
                      LOCK IN SHARE MODE;
                END;
            END IF;
            IF closed AND closable THEN
                SET fault = CONCAT('stream ', LEFT(wanted_type, 30), ' "',
                                   LEFT(wanted_id, 40), '" is closed and ',
                                   'cannot be reopened; use a new id');
                SIGNAL SQLSTATE '45005' SET MESSAGE_TEXT = fault;
            END IF;
            SET closed = e.type = 'stream.Closed';
            IF fresh = 0 AND CASE expected
                   WHEN 'any' THEN FALSE
                   WHEN 'none' THEN last_sequence IS NOT NULL
                   ELSE NOT (last_sequence <=> CAST(expected AS SIGNED)) END
            THEN
                SET fault = CONCAT(
                    'stream ', LEFT(wanted_type, 80), ' "', LEFT(wanted_id, 80),
                    '": expected ',
                    IF(expected = 'none', 'no event',
                       CONCAT('sequence number ', expected)), ', but ',
                    COALESCE(CONCAT('its last event has sequence number ',
                                    last_sequence), 'it has no event yet'),
                    '; reload the stream and try again');
                SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
            END IF;
            SET fresh = fresh + 1;
            SET its_sequence = COALESCE(last_sequence, -1) + fresh;
            INSERT INTO EVENT_STORE
                   (id, aggregate_id, aggregate_type, sequence_no, event_type,
                    event_revision, payload, metadata, occurred_at,
                    partition_key, global_position)
            VALUES (its_id, wanted_id, wanted_type, its_sequence, e.type,
                    e.revision, its_payload, its_metadata,
                    COALESCE(its_time, written_at), hash % partition_count,
                    counter + fresh);
            IF closed AND closable THEN
                INSERT INTO MOONTIDE_CLOSED_STREAMS
                       (global_position, aggregate_type, aggregate_id, closed_at)
                VALUES (counter + fresh, wanted_type, wanted_id,
                        COALESCE(its_time, written_at));
            END IF;
        ELSEIF NOT same THEN
            SET fault = CONCAT('event id ', its_id, ' is ',
                IF(its_position > counter, 'used earlier in the same batch',
                   CONCAT('stored at position ', its_position)),
                ' with other content; use a new id');
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
        END IF;
        SET results = CONCAT_WS(',', results, CONCAT('["', its_id, '",',
            its_sequence, ',', COALESCE(its_position, counter + fresh), ',',
            its_position IS NOT NULL, ']'));
    END FOR;

    UPDATE EVENT_STORE_GLOBAL_POSITION
       SET val = val + fresh WHERE id = 1;
    IF alone THEN
        COMMIT AND NO CHAIN NO RELEASE;
    END IF;
    SELECT r.id, r.sequence_no, r.global_position, r.repeated
      FROM JSON_TABLE(CONCAT_WS('', '[', results, ']'), '$[*]' COLUMNS (
               id CHAR(36) CHARACTER SET ascii PATH '$[0]',
               sequence_no BIGINT PATH '$[1]',
               global_position BIGINT PATH '$[2]',
               repeated INT PATH '$[3]')) AS r;
END
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'PIPES_AS_CONCAT,ANSI_QUOTES,NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,SIMULTANEOUS_ASSIGNMENT' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_nopad_bin */ ;
DELIMITER ;;
CREATE PROCEDURE "moontide_emit"(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_key LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_metadata LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN given_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_revision BIGINT,
    IN its_time DATETIME(6))
    MODIFIES SQL DATA
BEGIN
    DECLARE alone, was_stored BOOLEAN DEFAULT FALSE;
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;
    DECLARE its_position BIGINT;
    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        IF alone THEN
            ROLLBACK AND NO CHAIN NO RELEASE;
        END IF;
        RESIGNAL;
    END;

    -- A savepoint exists only inside a transaction.
    BEGIN
        DECLARE CONTINUE HANDLER FOR 1305 SET alone = TRUE;
        SAVEPOINT moontide_emit;
        RELEASE SAVEPOINT moontide_emit;
    END;
    IF alone THEN
        -- With a snapshot, innodb_snapshot_isolation would fail the call
        -- whenever it has waited for another writer.
        SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
        START TRANSACTION;
    END IF;
    CALL moontide_emit_body(its_type, its_payload, its_key, its_metadata,
        given_id, its_revision, its_time, its_id, its_position, was_stored);
    IF alone THEN
        COMMIT AND NO CHAIN NO RELEASE;
    END IF;
    SELECT its_id AS id, its_position AS global_position, was_stored AS repeated;
END
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'PIPES_AS_CONCAT,ANSI_QUOTES,NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,SIMULTANEOUS_ASSIGNMENT' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_nopad_bin */ ;
DELIMITER ;;
CREATE PROCEDURE "moontide_emit_body"(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_key LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_metadata LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN given_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_revision BIGINT,
    IN its_time DATETIME(6),
    OUT its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin,
    OUT its_position BIGINT,
    OUT was_stored BOOLEAN)
    MODIFIES SQL DATA
    COMMENT 'moontide routine version 1'
BEGIN
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE fault VARCHAR(500) CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
    DECLARE document LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin;
    DECLARE shape, hashed LONGBLOB;
    DECLARE has_savepoint, valid, same, typed BOOLEAN DEFAULT FALSE;
    DECLARE place, byte_count, depth, partition_count INT DEFAULT 0;
    DECLARE hash BIGINT UNSIGNED DEFAULT 2166136261;
    DECLARE counter, mark BIGINT;
    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        -- A deadlock has already removed the savepoint.
        DECLARE CONTINUE HANDLER FOR 1305 BEGIN END;
        IF has_savepoint THEN
            ROLLBACK TO SAVEPOINT moontide_emit;
        END IF;
        RESIGNAL;
    END;

    SET its_revision = COALESCE(its_revision, 0);
    -- The listeners of a typed event would never see a captured one.
    BEGIN
        DECLARE CONTINUE HANDLER FOR 1142, 1146 BEGIN END;
        SELECT COUNT(*) INTO typed FROM MOONTIDE_TYPED_TYPES AS t
         WHERE t.event_type = its_type;
    END;
    SET fault = CASE
        WHEN COALESCE(CHAR_LENGTH(its_type), 0) NOT BETWEEN 1 AND 255
             OR LOCATE(CHAR(0), CAST(its_type AS BINARY)) > 0 THEN
            'type must have 1 to 255 characters and no NUL'
        WHEN CHAR_LENGTH(its_key) NOT BETWEEN 1 AND 255
             OR LOCATE(CHAR(0), CAST(its_key AS BINARY)) > 0 THEN
            'key must be NULL or have 1 to 255 characters and no NUL'
        WHEN its_payload IS NULL THEN 'payload is missing'
        WHEN its_metadata NOT REGEXP '^[[:space:]]*[{]' THEN
            'metadata is not a JSON object'
        WHEN LENGTH(given_id) <> 36 OR given_id NOT REGEXP
             '[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){4}[0-9a-fA-F]{8}' THEN
            'id is not a UUID'
        WHEN its_revision NOT BETWEEN 0 AND 2147483647 THEN
            'revision must be a whole number from 0 to 2147483647'
        WHEN MONTH(its_time) = 0 OR DAYOFMONTH(its_time) = 0
             OR DAYOFMONTH(its_time) > DAYOFMONTH(LAST_DAY(its_time)) THEN
            'occurred_at is not a valid time'
        WHEN typed THEN
            CONCAT(LEFT(its_type, 40), ' is a typed event; use moontide_enqueue')
        END;

    -- In patterns, ~ stands for a backslash, whose meaning in a literal depends
    -- on sql_mode.
    WHILE fault IS NULL AND place < 2 DO
        SET document = IF(place = 0, its_payload, COALESCE(its_metadata, '{}'));
        IF @@version LIKE '%MariaDB%' THEN
            -- MariaDB's JSON_VALID accepts "1." and unknown escapes. This check
            -- reduces each string to byte 1 and each other value to byte 2, one
            -- level per pass.
            SET shape = REPLACE(REPLACE(CAST(document AS BINARY),
                                        CHAR(1), CHAR(0)), CHAR(2), CHAR(0));
            SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
                '~~(?:["~~/bfnrt]|u(?![dD][89a-fA-F])[0-9a-fA-F]{4}',
                '|u[dD][89abAB][0-9a-fA-F]{2}~~u[dD][c-fC-F][0-9a-fA-F]{2})'),
                '~', CHAR(92)), '_');
            SET shape = REGEXP_REPLACE(shape,
                REPLACE('"[^"~~~x00-~x1f]*+"', '~', CHAR(92)), CHAR(1));
            SET shape = REGEXP_REPLACE(shape, CONCAT('true|false|null|',
                '-?(?:0|[1-9][0-9]*+)(?:[.][0-9]++)?+(?:[eE][+-]?[0-9]++)?+'),
                CHAR(2));
            SET shape = REGEXP_REPLACE(shape,
                REPLACE('[~x20~t~r~n]++', '~', CHAR(92)), '');
            SET byte_count = 0, depth = 0;
            WHILE LENGTH(shape) NOT IN (1, byte_count) AND depth < 100 DO
                SET byte_count = LENGTH(shape), depth = depth + 1;
                SET shape = REGEXP_REPLACE(shape, REPLACE(CONCAT(
                    '~[(?:[~x01~x02](?:,[~x01~x02])*+)?~]',
                    '|~{(?:~x01:[~x01~x02](?:,~x01:[~x01~x02])*+)?~}'),
                    '~', CHAR(92)), CHAR(2));
            END WHILE;
            SET valid = shape IN (CHAR(1), CHAR(2));
        ELSE
            -- MySQL's JSON_VALID stops at a NUL, and accepts a lone low surrogate.
            BEGIN
                DECLARE EXIT HANDLER FOR 3157 SET valid = FALSE;
                SET valid = JSON_VALID(document)
                    AND LOCATE(CHAR(0), CAST(document AS BINARY)) = 0
                    AND REPLACE(document, CHAR(92, 92 USING ascii), '_') NOT REGEXP
                        REPLACE('(?<!~~u[dD][89abAB]..)~~u[dD][c-fC-F]', '~',
                                CHAR(92 USING ascii));
            END;
        END IF;
        IF valid IS NOT TRUE THEN
            SET fault = CONCAT(IF(place = 0, 'payload', 'metadata'),
                ' is not valid JSON, or nests deeper than 100 levels');
        END IF;
        SET place = place + 1;
    END WHILE;
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- With autocommit, the counter could advance before its event is stored, and
    -- consumers would skip the event.
    BEGIN
        DECLARE EXIT HANDLER FOR 1305 BEGIN END;
        SAVEPOINT moontide_emit;
        RELEASE SAVEPOINT moontide_emit;
        SAVEPOINT moontide_emit;
        SET has_savepoint = TRUE;
    END;
    IF NOT has_savepoint THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'the quiet form needs a trigger or a transaction; call moontide_emit';
    END IF;

    -- This lock excludes other writers. The mark is read without a lock, which
    -- would keep hosts from advancing it.
    SELECT val INTO counter
      FROM EVENT_CAPTURE_GLOBAL_POSITION WHERE id = 1 FOR UPDATE;
    SELECT partitions INTO partition_count
      FROM PARTITION_METADATA WHERE id = 1;
    SELECT high_water_mark INTO mark
      FROM HIGH_WATER_MARK_STORE WHERE topic_name = 'event-capture';
    IF counter IS NULL OR partition_count = 0 OR mark IS NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'the schema is not complete; run `moontide schema upgrade`';
    END IF;
    IF counter < mark THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'the capture topic ends below its high-water mark: an older copy was restored';
    END IF;

    SET its_id = LOWER(given_id);
    IF its_id IS NULL THEN
        -- UUID version 7: milliseconds, then random digits.
        SET its_id = CONCAT(
            LOWER(LPAD(HEX(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', written_at)
                           DIV 1000), 12, '0')),
            LEFT(SHA2(CONCAT(UUID(), RAND()), 256), 18));
        SET its_id = CONCAT(LEFT(its_id, 8), '-', SUBSTR(its_id, 9, 4), '-7',
            SUBSTR(its_id, 13, 3), '-a', SUBSTR(its_id, 16, 3), '-', SUBSTR(its_id, 19, 12));
    ELSE
        -- MAX returns NULL for a new id, without a "no data" warning.
        SELECT MAX(s.global_position),
               MAX(s.event_type = its_type AND s.message_key <=> its_key
                   AND s.event_revision = its_revision AND s.payload = its_payload
                   AND s.metadata <=> its_metadata
                   AND (its_time IS NULL OR s.occurred_at = its_time))
          INTO its_position, same
          FROM EVENT_CAPTURE_RECORDS AS s
         WHERE s.id = its_id
          LOCK IN SHARE MODE;
    END IF;
    SET was_stored = its_position IS NOT NULL;
    IF was_stored AND NOT same THEN
        SET fault = CONCAT('id ', its_id, ' is stored at position ', its_position,
                           ' with other content; use a new id');
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    ELSEIF NOT was_stored THEN
        -- 32-bit FNV-1a, as in every host. An event without a key uses its id.
        SET hashed = COALESCE(CAST(its_key AS BINARY), CAST(its_id AS BINARY));
        SET place = 0, its_position = counter + 1;
        WHILE place < LENGTH(hashed) DO
            SET place = place + 1;
            SET hash = ((hash ^ ORD(SUBSTR(hashed, place, 1))) * 16777619)
                       & 4294967295;
        END WHILE;
        INSERT INTO EVENT_CAPTURE_RECORDS
               (id, global_position, partition_key, event_type, event_revision,
                payload, metadata, occurred_at, message_key)
        VALUES (its_id, its_position, hash % partition_count, its_type,
                its_revision, its_payload, its_metadata,
                COALESCE(its_time, written_at), its_key);
        UPDATE EVENT_CAPTURE_GLOBAL_POSITION
           SET val = its_position WHERE id = 1;
    END IF;
    RELEASE SAVEPOINT moontide_emit;
END
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'PIPES_AS_CONCAT,ANSI_QUOTES,NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,SIMULTANEOUS_ASSIGNMENT' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_nopad_bin */ ;
DELIMITER ;;
CREATE PROCEDURE "moontide_emit_quiet"(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_key LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_metadata LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN given_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_revision BIGINT,
    IN its_time DATETIME(6))
    MODIFIES SQL DATA
BEGIN
    DECLARE was_stored BOOLEAN;
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;
    DECLARE its_position BIGINT;

    CALL moontide_emit_body(its_type, its_payload, its_key, its_metadata,
        given_id, its_revision, its_time, its_id, its_position, was_stored);
END
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'PIPES_AS_CONCAT,ANSI_QUOTES,NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,SIMULTANEOUS_ASSIGNMENT' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_nopad_bin */ ;
DELIMITER ;;
CREATE PROCEDURE "moontide_enqueue"(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_options LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin)
    MODIFIES SQL DATA
BEGIN
    CALL moontide_enqueue_body(its_type, its_payload, its_options);
END
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'PIPES_AS_CONCAT,ANSI_QUOTES,NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,SIMULTANEOUS_ASSIGNMENT' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_nopad_bin */ ;
DELIMITER ;;
CREATE PROCEDURE "moontide_enqueue_body"(
    IN its_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_payload LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN its_options LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin)
    MODIFIES SQL DATA
    COMMENT 'moontide routine version 1'
BEGIN
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE its_id CHAR(36) CHARACTER SET ascii COLLATE ascii_bin;

    IF COALESCE(CHAR_LENGTH(its_type), 0) NOT BETWEEN 1 AND 255 THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
            'type must have 1 to 255 characters';
    END IF;
    IF its_payload IS NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'payload is missing';
    END IF;
    -- UUID version 7: milliseconds, then random digits.
    SET its_id = CONCAT(
        LOWER(LPAD(HEX(TIMESTAMPDIFF(MICROSECOND, '1970-01-01', written_at)
                       DIV 1000), 12, '0')),
        LEFT(SHA2(CONCAT(UUID(), RAND()), 256), 18));
    SET its_id = CONCAT(LEFT(its_id, 8), '-', SUBSTR(its_id, 9, 4), '-7',
        SUBSTR(its_id, 13, 3), '-a', SUBSTR(its_id, 16, 3), '-', SUBSTR(its_id, 19, 12));
    INSERT INTO MOONTIDE_JOB_REQUESTS
           (id, event_type, payload, options, requested_at)
    VALUES (its_id, its_type, its_payload, its_options, written_at);
END
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
