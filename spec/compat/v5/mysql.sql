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
('e9415140-23f6-83bb-927b-9606ee584a5f','K-1','card',1,1,'{\"points\":4}','2020-01-01 12:00:03.574165');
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
('016f60fa-1db1-730a-83e7-baf963786854','card','K-1','use','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"card\",\"aggregate_id\":\"K-1\",\"sequence\":0}}}','2020-01-01 12:00:01.978057'),
('016f60fa-1df9-77a5-928e-09518042d71e','card','K-1','use','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"card\",\"aggregate_id\":\"K-1\",\"sequence\":1}}}','2020-01-01 12:00:02.045483'),
('016f60fa-23f6-73bb-b05c-77b12168a18d','card','K-1','use','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"card\",\"aggregate_id\":\"K-1\",\"sequence\":2}}}','2020-01-01 12:00:03.580043');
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
('016f60fa-1b56-7745-b50c-4125a9c05ccc','listener','files',NULL,NULL,NULL,NULL,'2020-01-01 12:00:01.500379'),
('01a2cf23-5eba-771c-a574-fac60114c4f2','projection','cards',NULL,NULL,NULL,'HJ-2EvlYH3lrQIFk9zI13F52,RkZ_hHpburSH3H2JsAQfv1G9,Zj6irwTBC7Kx6ormvosBndIC,1.TgU1G2OsDE7c6mCOS7BJPkJN','2020-01-01 12:00:00.452715'),
('01a2cf23-5eba-771c-a6ad-c0ca56e778b6','projection','bands',NULL,NULL,NULL,'HJ-2EvlYH3lrQIFk9zI13F52,ZD2G9-Vkd60PkZKZSp1W0nU2,La_aaQ7E5wS9qs19gjLNcVNO,1.TgU1G2OsDE7c6mCOS7BJPkJN','2020-01-01 12:00:00.456358'),
('01a2cf23-5eba-771c-a709-4f9dcad20d07','projection','days',NULL,NULL,NULL,'Z9iFIW_Mj02uRmpi3drhYZYv.r,S-qVBNi15HM56Zh9lMb1LMiJ,68HKcG_oFB-izVEjMqQ0kGC0,1.TgU1G2OsDE7c6mCOS7BJPkJN','2020-01-01 12:00:00.460244'),
('01a2cf23-5eba-771c-a8f2-0378d23c8ff4','listener','reception',NULL,NULL,NULL,NULL,'2020-01-01 12:00:00.462885'),
('01a2cf23-5eba-771c-a9fa-59574a9712c6','listener','letters',NULL,NULL,NULL,NULL,'2020-01-01 12:00:00.469967'),
('01a2cf23-5eba-771c-aa36-88879580952c','listener','office',NULL,NULL,NULL,NULL,'2020-01-01 12:00:00.476774'),
('01a2cf23-5eba-771c-ab21-38bde260a924','saga','invoice',NULL,NULL,0,'SAGA_INSTANCES (its states have revisions, which need Moontide 0.5.0)','2020-01-01 12:00:00.487429'),
('01a2cf23-5eba-771c-acd2-d187808e89e9','saga','purchase',NULL,NULL,NULL,NULL,'2020-01-01 12:00:00.493632');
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
('016f60fa-1b56-7745-b50c-4125a9c05ccc','event-store',0,12,NULL,NULL,NULL),
('016f60fa-1b56-7745-b50c-4125a9c05ccc','event-store',1,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a574-fac60114c4f2','event-store',0,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a574-fac60114c4f2','event-store',1,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a6ad-c0ca56e778b6','event-store',0,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a6ad-c0ca56e778b6','event-store',1,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a709-4f9dcad20d07','read-model:cards',0,1,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a709-4f9dcad20d07','read-model:cards',1,1,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a8f2-0378d23c8ff4','event-store',0,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a8f2-0378d23c8ff4','event-store',1,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a9fa-59574a9712c6','event-store',0,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-a9fa-59574a9712c6','event-store',1,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-aa36-88879580952c','event-store',0,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-aa36-88879580952c','event-store',1,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-ab21-38bde260a924','event-store',0,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-ab21-38bde260a924','event-store',1,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-acd2-d187808e89e9','event-store',0,12,NULL,NULL,NULL),
('01a2cf23-5eba-771c-acd2-d187808e89e9','event-store',1,12,NULL,NULL,NULL);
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
CREATE TABLE `EVENT_CAPTURE_GLOBAL_POSITION` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_CAPTURE_GLOBAL_POSITION` VALUES
(1,2);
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
('01a2cf23-6072-75d9-8c62-810a6f6890d5',1,0,'order.Filed',0,'{\"value\":\"O-0\"}','{\"causation_id\":\"016f60fa-18af-776f-919c-f8d92fb41f3d\",\"correlation_id\":\"016f60fa-18af-776f-919c-f8d92fb41f3d\"}','2020-01-01 12:00:00.956803',NULL),
('01a2cf23-6072-75d9-8de2-1f1661b52c44',2,1,'order.Filed',0,'{\"value\":\"O-2\"}','{\"causation_id\":\"016f60fa-18af-776f-9244-bc530ffc1378\",\"correlation_id\":\"016f60fa-18af-776f-9244-bc530ffc1378\"}','2020-01-01 12:00:00.956803',NULL);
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
('016f60fa-1876-711e-8434-7207e283db7d','O-0','order',0,'order.Placed',0,'{\"euros\":0,\"order\":\"O-0\"}',NULL,'2020-01-01 12:00:00.630671',1,1),
('016f60fa-1876-711e-85ec-a7bca3691caf','O-1','order',0,'order.Placed',0,'{\"euros\":1,\"order\":\"O-1\"}',NULL,'2020-01-01 12:00:00.630671',0,2),
('016f60fa-1876-711e-86d1-2e772321883b','O-2','order',0,'order.Placed',0,'{\"euros\":2,\"order\":\"O-2\"}',NULL,'2020-01-01 12:00:00.630671',1,3),
('016f60fa-18af-776f-919c-f8d92fb41f3d','O-0','order',1,'order.Closed',0,'{\"euros\":0,\"order\":\"O-0\"}',NULL,'2020-01-01 12:00:00.687285',1,4),
('016f60fa-18af-776f-9244-bc530ffc1378','O-2','order',1,'order.Closed',0,'{\"euros\":2,\"order\":\"O-2\"}',NULL,'2020-01-01 12:00:00.687285',1,5),
('016f60fa-1c9f-70bd-8ddd-10c931eaa916','O-2','order',2,'order.Placed',0,'{\"euros\":2,\"order\":\"O-2\"}',NULL,'2020-01-01 12:00:01.695639',1,6),
('016f60fa-1c9f-70bd-8e5d-49771b3e66e9','O-3','order',0,'order.Placed',0,'{\"euros\":3,\"order\":\"O-3\"}',NULL,'2020-01-01 12:00:01.695639',0,7),
('016f60fa-1d67-7792-8cae-26e865300c4b','C-1','customer',0,'customer.Joined',0,'{\"customer\":\"C-1\",\"email\":\"ada@example.com\"}',NULL,'2020-01-01 12:00:01.895317',0,8),
('016f60fa-1d67-7792-8d44-e125a337aa44','C-2','customer',0,'customer.Joined',0,'{\"customer\":\"C-2\",\"email\":null}',NULL,'2020-01-01 12:00:01.895317',1,9),
('016f60fa-1db1-730a-84bd-dae1f6695c9f','K-1','card',0,'card.Used',0,'{\"cents\":110}','{\"causation_id\":\"016f60fa-1db1-730a-83e7-baf963786854\",\"correlation_id\":\"016f60fa-1db1-730a-83e7-baf963786854\"}','2020-01-01 12:00:01.969358',0,10),
('016f60fa-1df9-77a5-932c-e2f9f1eb6eb8','K-1','card',1,'card.Used',0,'{\"before\":2,\"cents\":120}','{\"causation_id\":\"016f60fa-1df9-77a5-928e-09518042d71e\",\"correlation_id\":\"016f60fa-1df9-77a5-928e-09518042d71e\"}','2020-01-01 12:00:02.041054',0,11),
('016f60fa-20c8-727c-aff3-d0ed0d2e1c5a','C-2','moontide.subject',0,'subject.Forgotten',0,'{\"subject\":\"C-2\",\"tag\":\"customer\",\"customer\":\"C-2\"}',NULL,'2020-01-01 12:00:02.760874',1,12),
('016f60fa-23f6-73bb-b1a0-fa2dc012a541','K-1','card',2,'card.Used',0,'{\"before\":4,\"cents\":130}','{\"causation_id\":\"016f60fa-23f6-73bb-b05c-77b12168a18d\",\"correlation_id\":\"016f60fa-23f6-73bb-b05c-77b12168a18d\"}','2020-01-01 12:00:03.574165',0,13);
CREATE TABLE `EVENT_STORE_GLOBAL_POSITION` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_STORE_GLOBAL_POSITION` VALUES
(1,13);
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
('event-capture',2,NULL,NULL,0,NULL,NULL),
('event-store',12,NULL,NULL,0,NULL,NULL);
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
CREATE TABLE `MOONTIDE_COMMAND_DIGESTS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `digest` varchar(64) NOT NULL,
  `created_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `idx_MOONTIDE_COMMAND_DIGESTS_at` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_ERASED_EVENTS` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `erasure_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  PRIMARY KEY (`event_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_ERASED_EVENTS` VALUES
('016f60fa-1d67-7792-8d44-e125a337aa44','31bffc51-b75a-55d2-a859-faae67bf37be');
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
('31bffc51-b75a-55d2-a859-faae67bf37be','customer','C-2','partial','2020-01-01 12:00:02.563278','2020-01-01 12:00:02.563278','value 11 73f ae0bfe8cb74bb109 2\nvalue 5 a0d df2e4be31fda6c7a 1\nvalue 7 2fb 9b55499b9808f1af 1\nvalue 3 7e2 a37537d2d0d01103 1\nevents 01a2cf23-65bf-7002-ac79-d78d27b9b4e7\n');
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
('a3801e906d0a04550810f03545fe1dc8',9),
('f9adcb44cbfc3ee3572a2d3d07eb43a8',8);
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
(-1,'016f60fa-1d24-73d7-901a-980a83df9f1a','',0,0,4766600043706893355,'handlers/payments.lua:10'),
(-1,'01a2cf23-6072-75d9-8e0c-4107db08f81b','',0,0,4766600043706893355,'handlers/payments.lua:10'),
(-1,'01a2cf23-6072-75d9-8f2e-f83ff7af19b0','',0,0,4766600043706893355,'handlers/payments.lua:10'),
(-1,'01a2cf23-6072-75d9-9011-3ff4323973f0','',0,0,4766600043706893355,'handlers/payments.lua:10'),
(-1,'01a2cf23-65bf-7002-b3fc-20441d8fb279','',0,0,4766600043706893355,'handlers/payments.lua:10'),
(-1,'01a2cf23-65bf-7002-b44e-f0295481cc9e','',0,0,4766600043706893355,'handlers/payments.lua:10'),
(-1,'01a2cf23-65bf-7002-bc1a-980a832077da','',0,0,4766600043706893355,'handlers/payments.lua:10');
CREATE TABLE `MOONTIDE_HLC_CHECKPOINT` (
  `node_key` varchar(255) NOT NULL,
  `hlc` bigint(20) NOT NULL,
  PRIMARY KEY (`node_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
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
CREATE TABLE `MOONTIDE_INBOX_PARTS` (
  `letter_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `part_no` bigint(20) NOT NULL,
  `kind` varchar(255) NOT NULL,
  `name` longblob NOT NULL,
  `content` longblob NOT NULL,
  PRIMARY KEY (`letter_id`,`part_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_INBOX_SOURCES` (
  `inbox_name` varchar(255) NOT NULL,
  `paused_at` datetime(6) DEFAULT NULL,
  `lag_count` bigint(20) DEFAULT NULL,
  `measured_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`inbox_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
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
('016f60fa-1d24-73d7-901a-980a83df9f1a','fees','fee.Due','00000000-0000-4000-8000-0000000000c1',7,NULL,'2020-01-01 12:00:01.828054','failed','2020-01-01 12:00:02.382956',1,NULL,'error: handlers/payments.lua:10: unpaid 1c2cd453-bc67-5567-8a56-efc2e8e92ede','2020-01-01 12:00:02.381155',NULL),
('01a2cf23-6072-75d9-8e0c-4107db08f81b','fees','fee.Due','01a2cf23-6072-75d9-8949-75f2b538ffbb',118,NULL,'2020-01-01 12:00:00.959295','failed','2020-01-01 12:00:00.974292',1,NULL,'error: handlers/payments.lua:10: unpaid 5f47731b-e0a7-5287-ba26-e9f1659580b4','2020-01-01 12:00:00.972713',NULL),
('01a2cf23-6072-75d9-8f2e-f83ff7af19b0','fees','fee.Due','01a2cf23-6072-75d9-8a0e-7fe47ad73521',118,NULL,'2020-01-01 12:00:00.959295','failed','2020-01-01 12:00:01.008953',1,NULL,'error: handlers/payments.lua:10: unpaid 2cebd94c-6411-5f54-b80f-16d8b047ddc7','2020-01-01 12:00:01.007801',NULL),
('01a2cf23-6072-75d9-9011-3ff4323973f0','fees','fee.Due','01a2cf23-6072-75d9-8be2-a0c40a64b19f',118,NULL,'2020-01-01 12:00:00.959295','failed','2020-01-01 12:00:01.013582',1,NULL,'error: handlers/payments.lua:10: unpaid 32ced44b-abd1-5d71-9346-4b9a1ad05494','2020-01-01 12:00:01.011195',NULL),
('01a2cf23-65bf-7002-aded-2106b1f0169e','welcome','welcome.Due','01a2cf23-65bf-7002-ab17-e5a0db2a6e76',142,'C-1','2020-01-01 14:00:02.344873','scheduled','2020-01-01 14:00:02.344873',0,NULL,NULL,NULL,NULL),
('01a2cf23-65bf-7002-ae9a-44f441347afe','welcome','welcome.Due','01a2cf23-65bf-7002-ac79-d78d27b9b4e7',144,'C-2','2020-01-01 14:00:02.344873','scheduled','2020-01-01 14:00:02.344873',0,NULL,NULL,NULL,NULL),
('01a2cf23-65bf-7002-b3fc-20441d8fb279','fees','fee.Due','01a2cf23-65bf-7002-b128-cbf9df38e37b',118,NULL,'2020-01-01 12:00:02.353047','failed','2020-01-01 12:00:02.422804',1,NULL,'error: handlers/payments.lua:10: unpaid cbe7d82c-e197-5cc8-9f0d-8fc0358b38c7','2020-01-01 12:00:02.421746',NULL),
('01a2cf23-65bf-7002-b44e-f0295481cc9e','fees','fee.Due','01a2cf23-65bf-7002-b213-adc0e206e72f',118,NULL,'2020-01-01 12:00:02.353047','failed','2020-01-01 12:00:02.425419',1,NULL,'error: handlers/payments.lua:10: unpaid 44ff2437-591c-5dd2-8236-73886125fc7a','2020-01-01 12:00:02.424441',NULL),
('01a2cf23-65bf-7002-bc1a-980a832077da','fees','fee.Due','01a2cf23-6423-7e01-a91f-4135c1bdb56c',7,NULL,'2020-01-01 12:00:01.836230','failed','2020-01-01 12:00:02.419804',1,NULL,'error: handlers/payments.lua:10: unpaid 33b408e5-5fa6-501a-8d7f-b6a47941783c','2020-01-01 12:00:02.418705',NULL);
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
('016f60fa-1d24-73d7-901a-980a83df9f1a',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T12:00:02.383398Z\",\"error\":\"error: handlers/payments.lua:10: unpaid 1c2cd453-bc67-5567-8a56-efc2e8e92ede\"}\n'),
('01a2cf23-6072-75d9-8e0c-4107db08f81b',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T12:00:00.974851Z\",\"error\":\"error: handlers/payments.lua:10: unpaid 5f47731b-e0a7-5287-ba26-e9f1659580b4\"}\n'),
('01a2cf23-6072-75d9-8f2e-f83ff7af19b0',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T12:00:01.009243Z\",\"error\":\"error: handlers/payments.lua:10: unpaid 2cebd94c-6411-5f54-b80f-16d8b047ddc7\"}\n'),
('01a2cf23-6072-75d9-9011-3ff4323973f0',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T12:00:01.013878Z\",\"error\":\"error: handlers/payments.lua:10: unpaid 32ced44b-abd1-5d71-9346-4b9a1ad05494\"}\n'),
('01a2cf23-65bf-7002-b3fc-20441d8fb279',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T12:00:02.423078Z\",\"error\":\"error: handlers/payments.lua:10: unpaid cbe7d82c-e197-5cc8-9f0d-8fc0358b38c7\"}\n'),
('01a2cf23-65bf-7002-b44e-f0295481cc9e',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T12:00:02.425718Z\",\"error\":\"error: handlers/payments.lua:10: unpaid 44ff2437-591c-5dd2-8236-73886125fc7a\"}\n'),
('01a2cf23-65bf-7002-bc1a-980a832077da',-1,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T12:00:02.420089Z\",\"error\":\"error: handlers/payments.lua:10: unpaid 33b408e5-5fa6-501a-8d7f-b6a47941783c\"}\n');
CREATE TABLE `MOONTIDE_JOB_LISTENERS` (
  `listener` varchar(255) NOT NULL,
  `rate_at` datetime(6) DEFAULT NULL,
  `paused_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`listener`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_JOB_LISTENERS` VALUES
('fees',NULL,NULL),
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
) ENGINE=InnoDB AUTO_INCREMENT=2 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `MOONTIDE_JOB_UNIQUES` (
  `unique_text` varchar(255) NOT NULL,
  `used_at` datetime(6) DEFAULT NULL,
  `job_ids` longtext DEFAULT NULL,
  PRIMARY KEY (`unique_text`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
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
CREATE TABLE `MOONTIDE_OUTBOX_PUBLISHERS` (
  `publisher_name` varchar(255) NOT NULL,
  `paused` tinyint(1) NOT NULL DEFAULT 0,
  `pause_reason` varchar(1000) DEFAULT NULL,
  `outage` varchar(1000) DEFAULT NULL,
  `retry_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`publisher_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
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
CREATE TABLE `MOONTIDE_SAGA_REVISIONS` (
  `instance_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `revision` bigint(20) NOT NULL,
  PRIMARY KEY (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SAGA_REVISIONS` VALUES
('01a2cf23-65bf-7002-b581-c4e7218c90da',1),
('01a2cf23-65bf-7002-b642-b5cd1fde56af',1);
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
CREATE TABLE `MOONTIDE_SCHEMA` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `version` int(11) NOT NULL,
  `installed_at` datetime(6) NOT NULL,
  `upgraded_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SCHEMA` VALUES
(1,1,'2027-01-01 02:45:31.294975',NULL);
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
('delivery-generation','files','listener','0 016f60fa-1b56-7745-b50c-4125a9c05ccc'),
('delivery-generation','invoice','saga','0 01a2cf23-5eba-771c-ab21-38bde260a924'),
('delivery-generation','mails','listener','0 01a2cf23-5eba-771c-a9fa-59574a9712c6'),
('delivery-generation','office','listener','0 01a2cf23-5eba-771c-aa36-88879580952c'),
('delivery-generation','purchase','saga','0 01a2cf23-5eba-771c-acd2-d187808e89e9'),
('delivery-generation','reception','listener','0 01a2cf23-5eba-771c-a8f2-0378d23c8ff4'),
('delivery-keyed','016f60fa-1b56-7745-b50c-4125a9c05ccc','','false'),
('delivery-keyed','01a2cf23-5eba-771c-a8f2-0378d23c8ff4','','false'),
('delivery-keyed','01a2cf23-5eba-771c-a9fa-59574a9712c6','','false'),
('delivery-keyed','01a2cf23-5eba-771c-aa36-88879580952c','','false'),
('installation','','00000000','1577880000319156 shop'),
('job-listener','fees','0pIF7BVnEh5SAIrVU4ZcYglm','20819'),
('job-listener','fees','XnbawMaCOWwQiSVtfJBc5H1X','20819'),
('job-listener','welcome','0pIF7BVnEh5SAIrVU4ZcYglm','20819'),
('job-listener','welcome','XnbawMaCOWwQiSVtfJBc5H1X','20819'),
('job-route','','','marks'),
('job-route','fee.Due','fees','0pIF7BVnEh5SAIrVU4ZcYglm\n'),
('job-route','welcome.Due','welcome','0pIF7BVnEh5SAIrVU4ZcYglm\n'),
('left-type','01a2cf23-5eba-771c-aa36-88879580952c','order.Closed','[\"files\",\"event-store\",\"5\"]'),
('manifest','bands','facts','[\"ZD2G9WkoB-WKnoUyJhc0ttIC\",\"2\",\"true\",\"cbf0016fec69a1265ce2baf3201b9e63\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"La_aaQ7E5wS9qs19gjLNcVNO\",\"card.Used\"]'),
('manifest','bands','inputs','b112a64d729ff333e01275c2419a0120'),
('manifest','bands','key','e30e1c61f3128d1be2e9f2012a6ff92b'),
('manifest','bands','release','2'),
('manifest','bands','sources','[\"event-store\"]'),
('manifest','bands','strict','false'),
('manifest','bands','types HJ-2EvlYH3lrQIFk9zI13F52','[\"card.Used\"]'),
('manifest','bands','version','ZD2G9WkoB-WKnoUyJhc0ttIC'),
('manifest','card','release','2'),
('manifest','cards','facts','[\"RkZ_hahMkiYFnoUyJhc0ttIC\",\"2\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"Zj6irwTBC7Kx6ormvosBndIC\",\"card.Used\"]'),
('manifest','cards','inputs','5706ec2991fed516e4c714c4d46c142b'),
('manifest','cards','key',''),
('manifest','cards','release','2'),
('manifest','cards','sources','[\"event-store\"]'),
('manifest','cards','strict','false'),
('manifest','cards','types HJ-2EvlYH3lrQIFk9zI13F52','[\"card.Used\"]'),
('manifest','cards','version','RkZ_hahMkiYFnoUyJhc0ttIC'),
('manifest','days','facts','[\"S-qVBMKhtiSSnoUyJhc0ttIC\",\"2\",\"true\",\"c4a40ed987327ac1fc50ebd6dde0815e\",\"OKxGiZcsTuSNZWay4Zw311aN\",\"68HKcG_oFB-izVEjMqQ0kGC0\",\"read-model.Changed\",\"read-model.Retracted\",\"read-model.Deleted\"]'),
('manifest','days','inputs','0bd17f1f900a87ce30a12339d61ffcb1'),
('manifest','days','key','432c1f6a288ff474df33da09fdd3a477'),
('manifest','days','release','2'),
('manifest','days','sources','[\"read-model:cards\"]'),
('manifest','days','strict','false'),
('manifest','days','types Z9iFIW_Mj02uRmpi3drhYZYv.r','[\"read-model.Changed\",\"read-model.Retracted\",\"read-model.Deleted\"]'),
('manifest','days','version','S-qVBMKhtiSSnoUyJhc0ttIC'),
('manifest','fees','release','2'),
('manifest','files','facts','[\"RkZ_hfoLHg6gEUwRKFqHMWXh\",\"2\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Closed\"]'),
('manifest','files','key',''),
('manifest','files','release','2'),
('manifest','files','script','handlers/orders.lua'),
('manifest','files','start','now'),
('manifest','files','strict','false'),
('manifest','files','version','RkZ_hfoLHg6gEUwRKFqHMWXh'),
('manifest','invoice','deadlines','[]'),
('manifest','invoice','facts','[\"C8SjIJc3cmxHEUwRKFqHMWXh\",\"2\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Closed\",\"order.Placed\"]'),
('manifest','invoice','key',''),
('manifest','invoice','release','2'),
('manifest','invoice','replies','[]'),
('manifest','invoice','script','handlers/orders.lua'),
('manifest','invoice','start','beginning'),
('manifest','invoice','strict','false'),
('manifest','invoice','version','C8SjIJc3cmxHEUwRKFqHMWXh'),
('manifest','letters','facts','[\"RkZ_h9ZSAColEUwRKFqHMWXh\",\"2\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Placed\"]'),
('manifest','letters','key',''),
('manifest','letters','release','2'),
('manifest','letters','script','handlers/orders.lua'),
('manifest','letters','start','beginning'),
('manifest','letters','strict','false'),
('manifest','letters','version','RkZ_h9ZSAColEUwRKFqHMWXh'),
('manifest','mails','facts','[\"RkZ_h9ZSAColDU6d3YeLyTsy\",\"1\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Placed\"]'),
('manifest','mails','key',''),
('manifest','mails','release','1'),
('manifest','mails','script','handlers/orders.lua'),
('manifest','mails','start','beginning'),
('manifest','mails','strict','false'),
('manifest','mails','version','RkZ_h9ZSAColDU6d3YeLyTsy'),
('manifest','office','facts','[\"RkZ_h9ZSAColEUwRKFqHMWXh\",\"2\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Placed\"]'),
('manifest','office','key',''),
('manifest','office','release','2'),
('manifest','office','script','handlers/orders.lua'),
('manifest','office','start','beginning'),
('manifest','office','strict','false'),
('manifest','office','version','RkZ_h9ZSAColEUwRKFqHMWXh'),
('manifest','purchase','deadlines','[]'),
('manifest','purchase','facts','[\"C8SjIgjkSCm-wAAR9RdIPQvt\",\"2\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Placed\",\"parcel.Refused\",\"parcel.Sent\",\"payment.Refunded\",\"payment.Taken\"]'),
('manifest','purchase','key',''),
('manifest','purchase','release','2'),
('manifest','purchase','replies','[\"pay\",\"payment.Taken\",\"pay\",\"payment.Refunded\",\"ship\",\"parcel.Sent\",\"ship\",\"parcel.Refused\"]'),
('manifest','purchase','script','handlers/payments.lua'),
('manifest','purchase','start','beginning'),
('manifest','purchase','strict','false'),
('manifest','purchase','version','C8SjIgjkSCm-wAAR9RdIPQvt'),
('manifest','reception','facts','[\"RkZ_hLK1BISYhPqpkcrBxtS7\",\"2\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"customer.Joined\"]'),
('manifest','reception','key',''),
('manifest','reception','release','2'),
('manifest','reception','script','handlers/customers.lua'),
('manifest','reception','start','beginning'),
('manifest','reception','strict','false'),
('manifest','reception','version','RkZ_hLK1BISYhPqpkcrBxtS7'),
('manifest','subject.Forgotten','personal','[\"customer\",\"customer.Joined\",\"email\"]'),
('manifest','welcome','release','2'),
('release','0pIF7BVnEh5SAIrVU4ZcYglm','','2'),
('release','XnbawMaCOWwQiSVtfJBc5H1X','','1');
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
('','',0,'0e6680777d5ab68bca214f2640b1daf2','',0,0),
('customer.Joined','customer',0,'{\"0\":[\"customer\"]}','?7b3f1af03c0630341af304f22ddffda',12,0);
CREATE TABLE `MOONTIDE_TYPED_TYPES` (
  `event_type` varchar(255) NOT NULL,
  `digest` varchar(255) NOT NULL,
  PRIMARY KEY (`event_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_TYPED_TYPES` VALUES
('fee.Due','MeJ5zJlkYFm0xMXyb2aYzHm8'),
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
('01a2cf23-6072-75d9-863e-482daba043df','partner','8dde1d8a-b922-55d3-8aa1-61b955752d34','mail.Send',NULL,NULL,'016f60fa-1876-711e-8434-7207e283db7d','016f60fa-1876-711e-8434-7207e283db7d','2020-01-01 12:00:00.953484','{\"euros\":0,\"order\":\"O-0\"}','pending','2020-01-01 12:00:00.953524',NULL,NULL,NULL,0,'2020-01-01 12:00:00.953524','O-0',NULL,NULL,NULL,NULL,NULL),
('01a2cf23-6072-75d9-87c1-bf3345f14b57','partner','97d63b4f-0d4d-51e3-82a2-8ce7e9dc6add','mail.Send',NULL,NULL,'016f60fa-1876-711e-85ec-a7bca3691caf','016f60fa-1876-711e-85ec-a7bca3691caf','2020-01-01 12:00:00.953520','{\"euros\":1,\"order\":\"O-1\"}','pending','2020-01-01 12:00:00.953524',NULL,NULL,NULL,0,'2020-01-01 12:00:00.953524','O-1',NULL,NULL,NULL,NULL,NULL),
('01a2cf23-6072-75d9-88c7-3e1ba422379a','partner','e0078f79-b895-5bfb-a7af-c0bd630495c4','mail.Send',NULL,NULL,'016f60fa-1876-711e-86d1-2e772321883b','016f60fa-1876-711e-86d1-2e772321883b','2020-01-01 12:00:00.953527','{\"euros\":2,\"order\":\"O-2\"}','pending','2020-01-01 12:00:00.953524',NULL,NULL,NULL,0,'2020-01-01 12:00:00.953524','O-2',NULL,NULL,NULL,NULL,NULL),
('01a2cf23-6072-75d9-9ea9-1ea11e22fa97','partner','b8d0d7a6-9cf2-5720-a1be-f0d305f90516','parcel.Send',NULL,NULL,'016f60fa-1876-711e-8434-7207e283db7d','016f60fa-1876-711e-8434-7207e283db7d','2020-01-01 12:00:00.967315','{\"order\":\"O-0\"}','pending','2020-01-01 12:00:00.969612',NULL,NULL,NULL,0,'2020-01-01 12:00:00.969612','O-0',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-0\",\"saga_type\":\"purchase\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}'),
('01a2cf23-6072-75d9-9f85-883c7698b7fe','partner','823fa62a-2732-5b79-8e10-4d6cd6fb4550','payment.Take',NULL,NULL,'016f60fa-1876-711e-85ec-a7bca3691caf','016f60fa-1876-711e-85ec-a7bca3691caf','2020-01-01 12:00:00.967361','{\"order\":\"O-1\"}','pending','2020-01-01 12:00:00.969612',NULL,NULL,NULL,0,'2020-01-01 12:00:00.969612','O-1',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-1\",\"saga_type\":\"purchase\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2cf23-6072-75d9-a0ae-a157c9d96399','partner','18a9027e-df4f-5571-8150-8bdb000dbadd','payment.Take',NULL,NULL,'016f60fa-1876-711e-86d1-2e772321883b','016f60fa-1876-711e-86d1-2e772321883b','2020-01-01 12:00:00.967390','{\"order\":\"O-2\"}','pending','2020-01-01 12:00:00.969612',NULL,NULL,NULL,0,'2020-01-01 12:00:00.969612','O-2',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-2\",\"saga_type\":\"purchase\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2cf23-65bf-7002-af79-af16e8141d0f','partner','09bc6a6e-a3c5-56af-b72e-b44b62ccc43c','mail.Send',NULL,NULL,'016f60fa-1c9f-70bd-8ddd-10c931eaa916','016f60fa-1c9f-70bd-8ddd-10c931eaa916','2020-01-01 12:00:02.348406','{\"euros\":2,\"order\":\"O-2\"}','pending','2020-01-01 12:00:02.348834',NULL,NULL,NULL,0,'2020-01-01 12:00:02.348834','O-2',NULL,NULL,NULL,NULL,NULL),
('01a2cf23-65bf-7002-b0bc-88646741a973','partner','dc197023-8d4c-5079-800b-acd7307a4ec5','mail.Send',NULL,NULL,'016f60fa-1c9f-70bd-8e5d-49771b3e66e9','016f60fa-1c9f-70bd-8e5d-49771b3e66e9','2020-01-01 12:00:02.348869','{\"euros\":3,\"order\":\"O-3\"}','pending','2020-01-01 12:00:02.348834',NULL,NULL,NULL,0,'2020-01-01 12:00:02.348834','O-3',NULL,NULL,NULL,NULL,NULL),
('01a2cf23-65bf-7002-ba0c-5c46fd20b097','partner','81014cd0-9f6f-541c-ae67-9f875978704c','payment.Take',NULL,NULL,'016f60fa-1c9f-70bd-8e5d-49771b3e66e9','016f60fa-1c9f-70bd-8e5d-49771b3e66e9','2020-01-01 12:00:02.376640','{\"order\":\"O-3\"}','pending','2020-01-01 12:00:02.377510',NULL,NULL,NULL,0,'2020-01-01 12:00:02.377510','O-3',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-3\",\"saga_type\":\"purchase\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}');
CREATE TABLE `PARTITION_INSTANCES` (
  `instance_id` varchar(255) NOT NULL,
  `host_name` varchar(255) DEFAULT NULL,
  `started_at` datetime(6) NOT NULL,
  `last_heartbeat` datetime(6) NOT NULL,
  `expires_at` datetime(6) NOT NULL,
  PRIMARY KEY (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `PARTITION_MEMBERS` (
  `consumer_type` varchar(32) NOT NULL,
  `consumer_name` varchar(255) NOT NULL,
  `instance_id` varchar(255) NOT NULL,
  PRIMARY KEY (`consumer_type`,`consumer_name`,`instance_id`),
  KEY `idx_PARTITION_MEMBERS_instance_id` (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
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
('listener','files',0,NULL,5),
('listener','files',1,NULL,5),
('listener','letters',0,NULL,5),
('listener','letters',1,NULL,5),
('listener','office',0,NULL,8),
('listener','office',1,NULL,8),
('listener','reception',0,NULL,6),
('listener','reception',1,NULL,6),
('projection','bands',0,NULL,6),
('projection','bands',1,NULL,6),
('projection','cards',0,NULL,6),
('projection','cards',1,NULL,6),
('projection','days',0,NULL,6),
('projection','days',1,NULL,6),
('saga','invoice',0,NULL,7),
('saga','invoice',1,NULL,7),
('saga','purchase',0,NULL,6),
('saga','purchase',1,NULL,6);
CREATE TABLE `READ_MODEL_CAPTURE_POSITIONS` (
  `topic` varchar(255) NOT NULL,
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`topic`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `READ_MODEL_CAPTURE_POSITIONS` VALUES
('cards',1);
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
INSERT INTO `READ_MODEL_CAPTURE_RECORDS` VALUES
('01a2cf23-65bf-7002-a94d-33a818e6171a','cards',1,0,'K-1','cards',0,'{\"at\":\"2020-01-01T12:00:02.041054Z\",\"cents\":120}','{\"causation_id\":\"016f60fa-1df9-77a5-928e-09518042d71e\",\"correlation_id\":\"016f60fa-1df9-77a5-928e-09518042d71e\"}',1,0,'2020-01-01 12:00:02.334893');
CREATE TABLE `READ_MODEL_EPOCHS` (
  `projection` varchar(255) NOT NULL,
  `read_model_key` varchar(255) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  PRIMARY KEY (`projection`,`read_model_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `READ_MODEL_EPOCHS` VALUES
('@former:HB7dNgKqtX0RUfcXVwVlqTqM','letters',-1),
('bands','band-1',0),
('cards','K-1',0),
('days','2020-01-01',0);
CREATE TABLE `READ_MODEL_TOPICS` (
  `topic` varchar(255) NOT NULL,
  `switched_on_at` datetime(6) NOT NULL,
  `filled_through` varchar(255) DEFAULT NULL,
  `filled_at` datetime(6) DEFAULT NULL,
  `switched_off_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`topic`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `READ_MODEL_TOPICS` VALUES
('cards','2020-01-01 12:00:00.458895',NULL,'2020-01-01 12:00:00.524123',NULL);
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
('01a2cf23-6072-75d9-956c-d4caed78b6ae','purchase','O-0','moontide:step','01a2cf23-6072-75d9-9479-e588953d7a75','2020-01-02 12:00:00.967294','{\"step\":\"ship\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60fa-1876-711e-8434-7207e283db7d\",\"causation_id\":\"016f60fa-1876-711e-8434-7207e283db7d\",\"saga_id\":\"O-0\",\"saga_type\":\"purchase\"}',1,'PENDING',0,'2020-01-02 12:00:00.967294',NULL),
('01a2cf23-6072-75d9-973d-e351fc814635','purchase','O-1','moontide:step','01a2cf23-6072-75d9-961f-2993c0cf5d2f','2020-01-02 12:00:00.967330','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60fa-1876-711e-85ec-a7bca3691caf\",\"causation_id\":\"016f60fa-1876-711e-85ec-a7bca3691caf\",\"saga_id\":\"O-1\",\"saga_type\":\"purchase\"}',0,'PENDING',0,'2020-01-02 12:00:00.967330',NULL),
('01a2cf23-6072-75d9-998e-5ed135b01379','purchase','O-2','moontide:step','01a2cf23-6072-75d9-9882-c53ef2434282','2020-01-02 12:00:00.967359','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60fa-1876-711e-86d1-2e772321883b\",\"causation_id\":\"016f60fa-1876-711e-86d1-2e772321883b\",\"saga_id\":\"O-2\",\"saga_type\":\"purchase\"}',1,'PENDING',0,'2020-01-02 12:00:00.967359',NULL),
('01a2cf23-65bf-7002-b894-0f9c640c7d92','purchase','O-3','moontide:step','01a2cf23-65bf-7002-b75a-5e4d4a73219a','2020-01-02 12:00:02.376632','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60fa-1c9f-70bd-8e5d-49771b3e66e9\",\"causation_id\":\"016f60fa-1c9f-70bd-8e5d-49771b3e66e9\",\"saga_id\":\"O-3\",\"saga_type\":\"purchase\"}',0,'PENDING',0,'2020-01-02 12:00:02.376632',NULL);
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
('01a2cf23-6072-75d9-91ce-8e755279e062','invoice','O-0','{\"euros\":0}',1283119578393206882,'2020-01-01 12:00:00.963002'),
('01a2cf23-6072-75d9-9285-93ee003c4ce3','invoice','O-1','{\"euros\":1}',1334635515000671459,NULL),
('01a2cf23-6072-75d9-9479-e588953d7a75','purchase','O-0','{}',1475462727722695285,NULL),
('01a2cf23-6072-75d9-961f-2993c0cf5d2f','purchase','O-1','{}',1594038507684191535,NULL),
('01a2cf23-6072-75d9-9882-c53ef2434282','purchase','O-2','{}',1766190878025794178,NULL),
('01a2cf23-65bf-7002-b581-c4e7218c90da','invoice','O-2','{\"cents\":200}',3855579252985204954,NULL),
('01a2cf23-65bf-7002-b642-b5cd1fde56af','invoice','O-3','{\"cents\":300}',3909887319118599855,NULL),
('01a2cf23-65bf-7002-b75a-5e4d4a73219a','purchase','O-3','{}',3988604106044547482,NULL);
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
('01a2cf23-6072-75d9-9ad1-db679c55893d','01a2cf23-6072-75d9-9479-e588953d7a75','purchase','O-0',1,'pay',1,'SKIPPED','ddb74a13-853e-5bf2-91f8-38238806a2b3',NULL,0,0,NULL,NULL,NULL,'2020-01-01 12:00:00.967242','2020-01-01 12:00:00.967242',NULL,NULL,'2020-01-01 12:00:00.967396'),
('01a2cf23-6072-75d9-9baa-119ecc59791b','01a2cf23-6072-75d9-9479-e588953d7a75','purchase','O-0',2,'ship',1,'SENT','b8d0d7a6-9cf2-5720-a1be-f0d305f90516',NULL,1,0,'{\"order\":\"O-0\"}','2020-01-02 12:00:00.967294',NULL,'2020-01-01 12:00:00.967242',NULL,NULL,NULL,'2020-01-01 12:00:00.967396'),
('01a2cf23-6072-75d9-9c8d-3c0ce87feb25','01a2cf23-6072-75d9-961f-2993c0cf5d2f','purchase','O-1',1,'pay',1,'SENT','823fa62a-2732-5b79-8e10-4d6cd6fb4550',NULL,1,0,'{\"order\":\"O-1\"}','2020-01-02 12:00:00.967330',NULL,'2020-01-01 12:00:00.967341',NULL,NULL,NULL,'2020-01-01 12:00:00.967396'),
('01a2cf23-6072-75d9-9d4c-cbe189a9ba4a','01a2cf23-6072-75d9-9882-c53ef2434282','purchase','O-2',1,'pay',1,'SENT','18a9027e-df4f-5571-8150-8bdb000dbadd',NULL,1,0,'{\"order\":\"O-2\"}','2020-01-02 12:00:00.967359',NULL,'2020-01-01 12:00:00.967369',NULL,NULL,NULL,'2020-01-01 12:00:00.967396'),
('01a2cf23-65bf-7002-b9b0-482aa938afaf','01a2cf23-65bf-7002-b75a-5e4d4a73219a','purchase','O-3',1,'pay',1,'SENT','81014cd0-9f6f-541c-ae67-9f875978704c',NULL,1,0,'{\"order\":\"O-3\"}','2020-01-02 12:00:02.376632',NULL,'2020-01-01 12:00:02.376561',NULL,NULL,NULL,'2020-01-01 12:00:02.376690');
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
('016f60fa-1b56-7745-b50c-4125a9c05ccc','016f60fa-1b56-7745-b50c-4125a9c05ccc','','RkZ_hfoLHg6gEUwRKFqHMWXh','OWNER','2027-01-01 02:45:32.500246',NULL,'files',NULL),
('016f60fa-1c14-712d-84c8-68b40bf56e86','01a2cf23-62e3-71cf-a8ca-3a9f9cda33c9','old-host','0pIF7BVnEh5SAIrVU4ZcYglm','LIVE','2027-01-01 02:45:32.551928',NULL,'handlers/cards.lua added, handlers/customers.lua added, handlers/lib/rates.lua added, handlers/orders.lua added, handlers/payments.lua added; projection \'cards\' added, projection \'bands\' added, projection \'days\' added, listener \'reception\' added, listener \'letters\' added, listener \'office\' added, listener \'files\' added, saga \'invoice\' added, saga \'purchase\' added',NULL),
('01a2cf23-5eba-771c-a574-fac60114c4f2','01a2cf23-5eba-771c-a574-fac60114c4f2','','RkZ_hahMkiYFnoUyJhc0ttIC','OWNER','2027-01-01 02:45:31.454808',NULL,'',NULL),
('01a2cf23-5eba-771c-a6ad-c0ca56e778b6','01a2cf23-5eba-771c-a6ad-c0ca56e778b6','','ZD2G9WkoB-WKnoUyJhc0ttIC','OWNER','2027-01-01 02:45:31.457637',NULL,'',NULL),
('01a2cf23-5eba-771c-a709-4f9dcad20d07','01a2cf23-5eba-771c-a709-4f9dcad20d07','','S-qVBMKhtiSSnoUyJhc0ttIC','OWNER','2027-01-01 02:45:31.461294',NULL,'',NULL),
('01a2cf23-5eba-771c-a8f2-0378d23c8ff4','01a2cf23-5eba-771c-a8f2-0378d23c8ff4','','RkZ_hLK1BISYhPqpkcrBxtS7','OWNER','2027-01-01 02:45:31.463495',NULL,'reception',NULL),
('01a2cf23-5eba-771c-a9fa-59574a9712c6','01a2cf23-5eba-771c-a9fa-59574a9712c6','','RkZ_h9ZSAColEUwRKFqHMWXh','OWNER','2027-01-01 02:45:32.485630',NULL,'mails',NULL),
('01a2cf23-5eba-771c-aa36-88879580952c','01a2cf23-5eba-771c-aa36-88879580952c','','RkZ_h9ZSAColEUwRKFqHMWXh','OWNER','2027-01-01 02:45:32.487217',NULL,'office',NULL),
('01a2cf23-5eba-771c-ab21-38bde260a924','01a2cf23-5eba-771c-ab21-38bde260a924','','C8SjIJc3cmxHEUwRKFqHMWXh','OWNER','2027-01-01 02:45:32.488099',NULL,'invoice',NULL),
('01a2cf23-5eba-771c-acd2-d187808e89e9','01a2cf23-5eba-771c-acd2-d187808e89e9','','C8SjIgjkSCm-wAAR9RdIPQvt','OWNER','2027-01-01 02:45:31.494204',NULL,'purchase',NULL);
CREATE TABLE `TOPIC_COMPACTION` (
  `topic_name` varchar(255) NOT NULL,
  `compacted_through` bigint(20) NOT NULL,
  PRIMARY KEY (`topic_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `TOPIC_COMPACTION` VALUES
('read-model:cards',0),
('reader:01a2cf23-5eba-771c-a709-4f9dcad20d07',0);
CREATE TABLE `bands` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `bands` VALUES
('band-1','01a2cf23-65bf-7002-aa29-4bff374bb54f','{\"n\":2}');
CREATE TABLE `cards` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  `cents` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`read_model_id`),
  KEY `idx_cards_cents` (`cents`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `cards` VALUES
('K-1','01a2cf23-65bf-7002-a94d-33a818e6171a','{\"at\":\"2020-01-01T12:00:02.041054Z\",\"cents\":120}',120);
CREATE TABLE `days` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `days` VALUES
('2020-01-01','01a2cf23-65bf-7002-bda8-d0ca44ec63b9','{\"n\":1}');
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
('00000000-0000-4000-8000-0000000000c1','2020-01-01 12:00:01.828054',NULL,7,NULL,'2020-01-01 12:00:01.827466',0,8),
('01a2cf23-6072-75d9-8949-75f2b538ffbb','2020-01-01 12:00:00.959295',NULL,118,'{\"causation_id\":\"016f60fa-1876-711e-8434-7207e283db7d\",\"correlation_id\":\"016f60fa-1876-711e-8434-7207e283db7d\"}','2020-01-01 12:00:00.956715',0,0),
('01a2cf23-6072-75d9-8a0e-7fe47ad73521','2020-01-01 12:00:00.959296',NULL,118,'{\"causation_id\":\"016f60fa-1876-711e-85ec-a7bca3691caf\",\"correlation_id\":\"016f60fa-1876-711e-85ec-a7bca3691caf\"}','2020-01-01 12:00:00.956769',0,1),
('01a2cf23-6072-75d9-8be2-a0c40a64b19f','2020-01-01 12:00:00.959297',NULL,118,'{\"causation_id\":\"016f60fa-1876-711e-86d1-2e772321883b\",\"correlation_id\":\"016f60fa-1876-711e-86d1-2e772321883b\"}','2020-01-01 12:00:00.956780',0,2),
('01a2cf23-6423-7e01-a91f-4135c1bdb56c','2020-01-01 12:00:02.396468',NULL,7,NULL,'2020-01-01 12:00:01.835230',0,9),
('01a2cf23-65bf-7002-b128-cbf9df38e37b','2020-01-01 12:00:02.353047',NULL,118,'{\"causation_id\":\"016f60fa-1c9f-70bd-8ddd-10c931eaa916\",\"correlation_id\":\"016f60fa-1c9f-70bd-8ddd-10c931eaa916\"}','2020-01-01 12:00:02.352962',0,2),
('01a2cf23-65bf-7002-b213-adc0e206e72f','2020-01-01 12:00:02.353048',NULL,118,'{\"causation_id\":\"016f60fa-1c9f-70bd-8e5d-49771b3e66e9\",\"correlation_id\":\"016f60fa-1c9f-70bd-8e5d-49771b3e66e9\"}','2020-01-01 12:00:02.353010',0,3);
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
('01a2cf23-65bf-7002-ab17-e5a0db2a6e76','2020-01-01 12:00:02.344873','C-1',142,'{\"causation_id\":\"016f60fa-1d67-7792-8cae-26e865300c4b\",\"correlation_id\":\"016f60fa-1d67-7792-8cae-26e865300c4b\"}','2020-01-01 12:00:02.344618',0,'ada@example.com'),
('01a2cf23-65bf-7002-ac79-d78d27b9b4e7','2020-01-01 12:00:02.344874','C-2',144,'{\"causation_id\":\"016f60fa-1d67-7792-8d44-e125a337aa44\",\"correlation_id\":\"016f60fa-1d67-7792-8d44-e125a337aa44\"}','2020-01-01 12:00:02.344681',0,'grace@example.com');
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
