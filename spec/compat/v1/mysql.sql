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
('00000000-0000-4000-8000-0000000000c1','bank.account','A-1','deposit','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-1\",\"sequence\":1}}}','2020-01-01 12:00:02.418812'),
('016f60fa-1f22-716d-8cae-58ed53cbfce7','bank.account','A-1','open','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-1\",\"sequence\":0}}}','2020-01-01 12:00:02.342830'),
('016f60fa-2009-72aa-ba6f-06d08c0e795f','bank.account','A-1','withdraw','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-1\",\"sequence\":2}}}','2020-01-01 12:00:02.579668'),
('016f60fa-2068-77a0-8024-4a919cc5c829','bank.account','A-2','open','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-2\",\"sequence\":0}}}','2020-01-01 12:00:02.674334'),
('016f60fa-2135-7793-a88c-f2615ed4082a','shop.order','O-1','place','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"shop.order\",\"aggregate_id\":\"O-1\",\"sequence\":0}}}','2020-01-01 12:00:02.874100'),
('016f60fa-21ba-712b-9908-559b4e80a4f2','shop.order','O-2','place','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"shop.order\",\"aggregate_id\":\"O-2\",\"sequence\":0}}}','2020-01-01 12:00:03.009108'),
('016f60fa-2225-7072-b8db-fd10d030b7af','shop.order','O-3','place','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"shop.order\",\"aggregate_id\":\"O-3\",\"sequence\":0}}}','2020-01-01 12:00:03.120549'),
('016f60fa-266f-774b-a28d-421789c3b988','bank.account','A-2','close','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-2\",\"sequence\":1}}}','2020-01-01 12:00:04.217484'),
('016f60fa-26f8-743a-8f9d-68b0152c5b9d','meter','M-1','read','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":0}}}','2020-01-01 12:00:04.351203'),
('016f60fa-278f-75c6-90bc-422fbb00ab28','meter','M-1','read','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}}}','2020-01-01 12:00:04.503264'),
('016f60fa-27f0-73d7-91ea-1b35e57da388','meter','M-1','read','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":2}}}','2020-01-01 12:00:04.597351'),
('016f60fa-2ce0-73a3-8ab0-0e8102e3e8e2','bank.account','A-1','deposit','{\"version\":3,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-1\",\"sequence\":3}}}','2020-01-01 12:00:05.867795');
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
('01a2ab8e-2755-739e-aa62-0863da06d975','projection','account-summary',NULL,NULL,NULL,'b_P6L4s_H2WGM76T0BdvSLgd,RkZ_hHpburSH3H2JsAQfv1G9,xK55L1Do4oGAU1G87LPFaelt,1.5Xn46OyYPONuGeXZIT2MJ_jA','2020-01-01 12:00:01.845965'),
('01a2ab8e-2755-739e-ab4d-5eebe960000b','projection','daily-turnover',NULL,NULL,NULL,'KrPK6ajKEtgAwMPRjKcbC7g4,XCIDHYa7y_in2XgTWLCZQrit,QBA1yRiniOz_XDYS_K18pxSm,1.of0fCha3UylbMfE8L9zcnPd9','2020-01-01 12:00:01.864335'),
('01a2ab8e-2755-739e-ac45-4db8aabfda20','saga','delivery-watch',NULL,NULL,NULL,NULL,'2020-01-01 12:00:01.868178'),
('01a2ab8e-2755-739e-ad6b-3245d6dc520f','listener','large-withdrawals',NULL,NULL,NULL,NULL,'2020-01-01 12:00:01.878122'),
('01a2ab8e-2755-739e-ae24-f36029c43f15','saga','order-fulfilment',NULL,NULL,NULL,NULL,'2020-01-01 12:00:01.884175'),
('01a2ab8e-2755-739e-afbd-53c024a0c965','projection','order-status',NULL,NULL,1,'FWXJlDgt2OP1Sfuvzk1DHVRp,9xpGzGOHs-3zBnMmepeLUZgJ,pLtzksXlql-zT4Sja2K0-F0P,1.qjmIzMCdecsIFhIyL2tDAVQI','2020-01-01 12:00:04.074426'),
('01a2ab8e-2755-739e-b0f4-e1af745b3a11','projection','samples',NULL,NULL,NULL,'LfMgnsguGQDLVXhvo1SH7xci,yGWFIc33_9mJoJOXKgQ2MwM6,iFe3jgzZAu1ABx5CEnmw8Pth,4.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:01.900241'),
('01a2ab8e-2755-739e-b1e9-3309ffb46aca','projection','groups',NULL,NULL,NULL,'A4NPAWIVxqSScvh3UdgmGwxm,H9DgfjwA2-cU_Kh8kCWiOXNO,MbpXI-i4lO8qGSAU78y_N0pk,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:01.914971'),
('01a2ab8e-2755-739e-b25d-e057924d44a7','projection','mirror',NULL,NULL,NULL,'9rKySxido5iyoHuvRmxx6RIt,RkZ_hHpburSH3H2JsAQfv1G9,7b5vKpg2THZmT7-3IPzPaivj,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:01.946108'),
('01a2ab8e-2755-739e-b3a9-7184ff4bb333','projection','paused','PAUSED',NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,db_8TVr4xQWWVFIL2TX8PGEU,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:02.262692'),
('01a2ab8e-2755-739e-b4f2-709d9267d953','projection','blocked',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:01.973956'),
('01a2ab8e-2755-739e-b5a6-abae17a43b8f','projection','buried',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:01.976054'),
('01a2ab8e-2755-739e-b67d-908b424b4faf','projection','skipping',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:01.980341'),
('01a2ab8e-2755-739e-b76a-a7755ae455e8','projection','halted','HALTED','APPLY_ERROR',NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:05.380579'),
('01a2ab8e-2755-739e-b8f4-5c72bd720511','projection','retrying',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:01.995950');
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
('01a2ab8e-2755-739e-aa62-0863da06d975','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-aa62-0863da06d975','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-ab4d-5eebe960000b','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-ab4d-5eebe960000b','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-ac45-4db8aabfda20','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-ac45-4db8aabfda20','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-ad6b-3245d6dc520f','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-ad6b-3245d6dc520f','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-ae24-f36029c43f15','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-ae24-f36029c43f15','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-afbd-53c024a0c965','event-store',0,18,NULL,NULL,1),
('01a2ab8e-2755-739e-afbd-53c024a0c965','event-store',1,18,NULL,NULL,1),
('01a2ab8e-2755-739e-b0f4-e1af745b3a11','event-capture',0,2,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b0f4-e1af745b3a11','event-capture',1,2,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b1e9-3309ffb46aca','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b1e9-3309ffb46aca','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b25d-e057924d44a7','read-model:account-summary',0,3,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b25d-e057924d44a7','read-model:account-summary',1,3,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b3a9-7184ff4bb333','event-store',0,NULL,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b3a9-7184ff4bb333','event-store',1,NULL,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b4f2-709d9267d953','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b4f2-709d9267d953','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b5a6-abae17a43b8f','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b5a6-abae17a43b8f','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b67d-908b424b4faf','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b67d-908b424b4faf','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b76a-a7755ae455e8','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b76a-a7755ae455e8','event-store',1,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b8f4-5c72bd720511','event-store',0,18,NULL,NULL,NULL),
('01a2ab8e-2755-739e-b8f4-5c72bd720511','event-store',1,18,NULL,NULL,NULL);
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
('e5413c4b-0214-864f-ab81-39241de5dac8','01a2ab8e-2755-739e-b67d-908b424b4faf','event-store',0,17,'M-1',0);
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
('01a2ab8e-32d0-758d-b4c2-789e368057b1','01a2ab8e-2755-739e-b4f2-709d9267d953','event-store','M-1',2103532980103391994,17,0,'DEAD_LETTER_KEY',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01 12:00:04.929366',0,'{\"position\":17,\"id\":\"016f60fa-278f-75c6-918c-88e2362eb94f\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":12,\\\"n\\\":13}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-278f-75c6-90bc-422fbb00ab28\\\",\\\"correlation_id\\\":\\\"016f60fa-278f-75c6-90bc-422fbb00ab28\\\"}\",\"occurred_at\":\"2020-01-01T12:00:04.495672Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}'),
('01a2ab8e-32d0-758d-b532-06627d33f5ef','01a2ab8e-2755-739e-b4f2-709d9267d953','event-store','M-1',2103532980103391994,18,0,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01 12:00:04.929366',0,'{\"position\":18,\"id\":\"016f60fa-27f0-73d7-927a-426a314430e6\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":25,\\\"n\\\":14}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-27f0-73d7-91ea-1b35e57da388\\\",\\\"correlation_id\\\":\\\"016f60fa-27f0-73d7-91ea-1b35e57da388\\\"}\",\"occurred_at\":\"2020-01-01T12:00:04.592241Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":2}'),
('01a2ab8e-32d0-758d-b654-91c36693c8b2','01a2ab8e-2755-739e-b5a6-abae17a43b8f','event-store','M-1',2103532980103391994,17,0,'DEAD_LETTER',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01 12:00:04.937929',0,'{\"position\":17,\"id\":\"016f60fa-278f-75c6-918c-88e2362eb94f\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":12,\\\"n\\\":13}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-278f-75c6-90bc-422fbb00ab28\\\",\\\"correlation_id\\\":\\\"016f60fa-278f-75c6-90bc-422fbb00ab28\\\"}\",\"occurred_at\":\"2020-01-01T12:00:04.495672Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}'),
('01a2ab8e-32d0-758d-b788-5cb7facc810b','01a2ab8e-2755-739e-b76a-a7755ae455e8','event-store','M-1',2103532980103391994,17,0,'HALTED',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01 12:00:04.954137',0,'{\"position\":17,\"id\":\"016f60fa-278f-75c6-918c-88e2362eb94f\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":12,\\\"n\\\":13}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-278f-75c6-90bc-422fbb00ab28\\\",\\\"correlation_id\\\":\\\"016f60fa-278f-75c6-90bc-422fbb00ab28\\\"}\",\"occurred_at\":\"2020-01-01T12:00:04.495672Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}'),
('01a2ab8e-32d0-758d-b890-befe21cb85ee','01a2ab8e-2755-739e-b76a-a7755ae455e8','event-store','M-1',2103532980103391994,18,0,'WAITING',0,NULL,NULL,'2020-01-01 12:00:04.954137',0,'{\"position\":18,\"id\":\"016f60fa-27f0-73d7-927a-426a314430e6\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":25,\\\"n\\\":14}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-27f0-73d7-91ea-1b35e57da388\\\",\\\"correlation_id\\\":\\\"016f60fa-27f0-73d7-91ea-1b35e57da388\\\"}\",\"occurred_at\":\"2020-01-01T12:00:04.592241Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":2}'),
('01a2ab8e-32d0-758d-b98f-39ab90cf96cd','01a2ab8e-2755-739e-b8f4-5c72bd720511','event-store','M-1',2103532980103391994,17,0,'FAILED',1,'2020-01-01 12:53:07.093483','error: handlers/variety.lua:17: unlucky','2020-01-01 12:00:04.962742',0,'{\"position\":17,\"id\":\"016f60fa-278f-75c6-918c-88e2362eb94f\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":12,\\\"n\\\":13}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-278f-75c6-90bc-422fbb00ab28\\\",\\\"correlation_id\\\":\\\"016f60fa-278f-75c6-90bc-422fbb00ab28\\\"}\",\"occurred_at\":\"2020-01-01T12:00:04.495672Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}'),
('01a2ab8e-32d0-758d-ba3c-1a1f80bc044a','01a2ab8e-2755-739e-b8f4-5c72bd720511','event-store','M-1',2103532980103391994,18,0,'WAITING',0,NULL,NULL,'2020-01-01 12:00:04.962742',0,'{\"position\":18,\"id\":\"016f60fa-27f0-73d7-927a-426a314430e6\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":25,\\\"n\\\":14}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-27f0-73d7-91ea-1b35e57da388\\\",\\\"correlation_id\\\":\\\"016f60fa-27f0-73d7-91ea-1b35e57da388\\\"}\",\"occurred_at\":\"2020-01-01T12:00:04.592241Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":2}');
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
  KEY `idx_EVENT_CAPTURE_RECORDS_key` (`message_key`,`global_position`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_CAPTURE_RECORDS` VALUES
('016f60fa-20e6-76a9-bc2b-c3166c9e5e5a',1,0,'sample.Taken',0,'{\"amount\":4,\"junk\":1}',NULL,'2020-01-01 12:00:02.790933',NULL),
('01a2ab8e-2e03-72a7-a5a0-7b32e92d90b4',2,0,'watch.LargeWithdrawal',0,'{\"account\":\"A-1\",\"amount\":1000000}','{\"causation_id\":\"016f60fa-2009-72aa-bb9a-613de5a5dee8\",\"correlation_id\":\"016f60fa-2009-72aa-ba6f-06d08c0e795f\"}','2020-01-01 12:00:03.681723','A-1');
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
('016f60fa-1f22-716d-8d32-a548cafc587c','A-1','bank.account',0,'account.Opened',0,'{\"iban\":\"DE01\"}','{\"causation_id\":\"016f60fa-1f22-716d-8cae-58ed53cbfce7\",\"correlation_id\":\"016f60fa-1f22-716d-8cae-58ed53cbfce7\"}','2020-01-01 12:00:02.338593',0,1),
('016f60fa-1f6c-73c6-a577-9b8f0a250923','A-1','bank.account',1,'account.Deposited',0,'{\"amount\":3000000}','{\"causation_id\":\"00000000-0000-4000-8000-0000000000c1\",\"correlation_id\":\"00000000-0000-4000-8000-0000000000c1\"}','2020-01-01 12:00:02.412523',0,2),
('016f60fa-2009-72aa-bb9a-613de5a5dee8','A-1','bank.account',2,'account.Withdrawn',0,'{\"amount\":1000000}','{\"by\":\"Zoë\",\"causation_id\":\"016f60fa-2009-72aa-ba6f-06d08c0e795f\",\"correlation_id\":\"016f60fa-2009-72aa-ba6f-06d08c0e795f\"}','2020-01-01 12:00:02.569925',0,3),
('016f60fa-2068-77a0-81bc-56ae980a5c9b','A-2','bank.account',0,'account.Opened',0,'{\"iban\":\"DE02\"}','{\"causation_id\":\"016f60fa-2068-77a0-8024-4a919cc5c829\",\"correlation_id\":\"016f60fa-2068-77a0-8024-4a919cc5c829\"}','2020-01-01 12:00:02.664794',1,4),
('016f60fa-2135-7793-a992-ed042070a0a0','O-1','shop.order',0,'order.Placed',0,'{\"customer\":\"Ada\",\"item\":\"tea\",\"order_id\":\"O-1\",\"total\":450}','{\"causation_id\":\"016f60fa-2135-7793-a88c-f2615ed4082a\",\"correlation_id\":\"016f60fa-2135-7793-a88c-f2615ed4082a\"}','2020-01-01 12:00:02.869500',0,5),
('016f60fa-21ba-712b-9ae6-e6f43cfef92d','O-2','shop.order',0,'order.Placed',0,'{\"customer\":\"Ada\",\"item\":\"tea\",\"order_id\":\"O-2\",\"total\":450}','{\"causation_id\":\"016f60fa-21ba-712b-9908-559b4e80a4f2\",\"correlation_id\":\"016f60fa-21ba-712b-9908-559b4e80a4f2\"}','2020-01-01 12:00:03.002310',1,6),
('016f60fa-2225-7072-b99a-3dc868a91dea','O-3','shop.order',0,'order.Placed',0,'{\"customer\":\"Ada\",\"item\":\"tea\",\"order_id\":\"O-3\",\"total\":450}','{\"causation_id\":\"016f60fa-2225-7072-b8db-fd10d030b7af\",\"correlation_id\":\"016f60fa-2225-7072-b8db-fd10d030b7af\"}','2020-01-01 12:00:03.109639',0,7),
('016f60fa-22a2-70fa-a332-f1629648dcad','O-1','service',0,'payment.Authorized',0,'{\"order_id\":\"O-1\",\"authorization\":\"auth-O-1\"}',NULL,'2020-01-01 12:00:03.234040',0,8),
('016f60fa-22a2-70fa-a4bd-be7adffbad38','O-1','service',1,'stock.Reserved',0,'{\"order_id\":\"O-1\",\"authorization\":\"auth-O-1\"}',NULL,'2020-01-01 12:00:03.234040',0,9),
('016f60fa-22a2-70fa-a5de-891332c35456','O-1','service',2,'shipment.Accepted',0,'{\"order_id\":\"O-1\",\"authorization\":\"auth-O-1\"}',NULL,'2020-01-01 12:00:03.234040',0,10),
('016f60fa-22f9-7742-bd8d-c060a8843e56','O-2','service',0,'payment.Authorized',0,'{\"order_id\":\"O-2\",\"authorization\":\"auth-O-2\"}',NULL,'2020-01-01 12:00:03.321847',1,11),
('016f60fa-2365-770a-8054-81b839f5a240','O-3','service',0,'payment.Authorized',0,'{\"order_id\":\"O-3\",\"authorization\":\"auth-O-3\"}',NULL,'2020-01-01 12:00:03.429323',0,12),
('016f60fa-2365-770a-8157-ed6dd2ac985d','O-3','service',1,'stock.SoldOut',0,'{\"order_id\":\"O-3\",\"authorization\":\"auth-O-3\"}',NULL,'2020-01-01 12:00:03.429323',0,13),
('01a2ab8e-2e03-72a7-aaa0-da90d6a48a01','O-1','shop.order',1,'order.Completed',0,'{\"order_id\":\"O-1\"}','{\"causation_id\":\"016f60fa-22a2-70fa-a5de-891332c35456\",\"correlation_id\":\"016f60fa-22a2-70fa-a5de-891332c35456\",\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\"}','2020-01-01 12:00:03.709152',0,14),
('016f60fa-266f-774b-a35f-ae7c0bba0787','A-2','bank.account',1,'account.Closed',0,'{}','{\"causation_id\":\"016f60fa-266f-774b-a28d-421789c3b988\",\"correlation_id\":\"016f60fa-266f-774b-a28d-421789c3b988\"}','2020-01-01 12:00:04.207179',1,15),
('016f60fa-2ce0-73a3-8b8d-c65cef71faf3','A-1','bank.account',3,'account.Deposited',0,'{\"amount\":5}','{\"causation_id\":\"016f60fa-2ce0-73a3-8ab0-0e8102e3e8e2\",\"correlation_id\":\"016f60fa-2ce0-73a3-8ab0-0e8102e3e8e2\"}','2020-01-01 12:00:05.856225',0,19);
CREATE TABLE `EVENT_STORE_GLOBAL_POSITION` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_STORE_GLOBAL_POSITION` VALUES
(1,19);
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
('event-store',18,NULL,NULL,0,NULL,NULL);
CREATE TABLE `MOONTIDE_SCHEMA` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `version` int(11) NOT NULL,
  `installed_at` datetime(6) NOT NULL,
  `upgraded_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SCHEMA` VALUES
(1,1,'2026-12-25 04:55:49.362316',NULL);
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
('01a2ab8e-2e03-72a7-b5e0-547918afd75c','payments','625b0b11-bc5b-5387-a9b1-bb083d5e435e','payment.Authorize',NULL,NULL,'016f60fa-2135-7793-a88c-f2615ed4082a','016f60fa-2135-7793-a992-ed042070a0a0','2020-01-01 12:00:03.709073','{\"amount\":450,\"order_id\":\"O-1\"}','pending','2020-01-01 12:00:03.717735',NULL,NULL,NULL,0,'2020-01-01 12:00:03.717735','O-1',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\",\"step\":\"payment\",\"kind\":\"command\",\"round\":1}'),
('01a2ab8e-2e03-72a7-b685-457bd0a3a96a','payments','8f857118-47ae-56a0-aef9-44661e034d89','payment.Authorize',NULL,NULL,'016f60fa-21ba-712b-9908-559b4e80a4f2','016f60fa-21ba-712b-9ae6-e6f43cfef92d','2020-01-01 12:00:03.709101','{\"amount\":450,\"order_id\":\"O-2\"}','pending','2020-01-01 12:00:03.717735',NULL,NULL,NULL,0,'2020-01-01 12:00:03.717735','O-2',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-2\",\"saga_type\":\"order-fulfilment\",\"step\":\"payment\",\"kind\":\"command\",\"round\":1}'),
('01a2ab8e-2e03-72a7-b7f2-78dfddb9b9a1','payments','a5f7578b-8410-588c-ae34-a05e76da6648','payment.Authorize',NULL,NULL,'016f60fa-2225-7072-b8db-fd10d030b7af','016f60fa-2225-7072-b99a-3dc868a91dea','2020-01-01 12:00:03.709111','{\"amount\":450,\"order_id\":\"O-3\"}','pending','2020-01-01 12:00:03.717735',NULL,NULL,NULL,0,'2020-01-01 12:00:03.717735','O-3',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-3\",\"saga_type\":\"order-fulfilment\",\"step\":\"payment\",\"kind\":\"command\",\"round\":1}'),
('01a2ab8e-2e03-72a7-b8a1-6a835a64f9f9','warehouse','aff2f4d2-ccfa-584c-91d5-218bfa7a9341','stock.Reserve',NULL,NULL,'016f60fa-22a2-70fa-a332-f1629648dcad','016f60fa-22a2-70fa-a332-f1629648dcad','2020-01-01 12:00:03.709120','{\"item\":\"tea\",\"order_id\":\"O-1\"}','pending','2020-01-01 12:00:03.717735',NULL,NULL,NULL,0,'2020-01-01 12:00:03.717735','O-1',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\",\"step\":\"stock\",\"kind\":\"command\",\"round\":1}'),
('01a2ab8e-2e03-72a7-b9c4-e5f8197ad08c','carrier','118e7217-5b58-55cb-bd65-d382f7847e7f','shipment.Request',NULL,NULL,'016f60fa-22a2-70fa-a4bd-be7adffbad38','016f60fa-22a2-70fa-a4bd-be7adffbad38','2020-01-01 12:00:03.709129','{\"customer\":\"Ada\",\"order_id\":\"O-1\"}','pending','2020-01-01 12:00:03.717735',NULL,NULL,NULL,0,'2020-01-01 12:00:03.717735','O-1',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\",\"step\":\"shipment\",\"kind\":\"command\",\"round\":1}'),
('01a2ab8e-2e03-72a7-babb-6e8839f2b56c','mail','18e8551e-b2bd-59d9-aafe-ed2b37256cff','mail.ConfirmOrder',NULL,NULL,'016f60fa-22a2-70fa-a5de-891332c35456','016f60fa-22a2-70fa-a5de-891332c35456','2020-01-01 12:00:03.709135','{\"customer\":\"Ada\",\"order_id\":\"O-1\"}','pending','2020-01-01 12:00:03.717735',NULL,NULL,NULL,0,'2020-01-01 12:00:03.717735','O-1',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\",\"step\":\"confirmation\",\"kind\":\"command\",\"round\":1}'),
('01a2ab8e-2e03-72a7-bb99-d6218bdd1ed7','warehouse','bc7c2307-036b-5b73-81c3-24f770b0f06f','stock.Reserve',NULL,NULL,'016f60fa-22f9-7742-bd8d-c060a8843e56','016f60fa-22f9-7742-bd8d-c060a8843e56','2020-01-01 12:00:03.710819','{\"item\":\"tea\",\"order_id\":\"O-2\"}','pending','2020-01-01 12:00:03.717735',NULL,NULL,NULL,0,'2020-01-01 12:00:03.717735','O-2',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-2\",\"saga_type\":\"order-fulfilment\",\"step\":\"stock\",\"kind\":\"command\",\"round\":1}'),
('01a2ab8e-2e03-72a7-bcae-1ca9ad6e923b','warehouse','22a932aa-12a6-5d93-b79a-4e7af1900ba3','stock.Reserve',NULL,NULL,'016f60fa-2365-770a-8054-81b839f5a240','016f60fa-2365-770a-8054-81b839f5a240','2020-01-01 12:00:03.710943','{\"item\":\"tea\",\"order_id\":\"O-3\"}','pending','2020-01-01 12:00:03.717735',NULL,NULL,NULL,0,'2020-01-01 12:00:03.717735','O-3',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-3\",\"saga_type\":\"order-fulfilment\",\"step\":\"stock\",\"kind\":\"command\",\"round\":1}'),
('01a2ab8e-2e03-72a7-bd62-4cd398d3592b','payments','44185185-5c88-5829-b337-513434690268','payment.Void',NULL,NULL,'016f60fa-2365-770a-8157-ed6dd2ac985d','016f60fa-2365-770a-8157-ed6dd2ac985d','2020-01-01 12:00:03.711096','{\"authorization\":\"auth-O-3\",\"order_id\":\"O-3\"}','pending','2020-01-01 12:00:03.717735',NULL,NULL,NULL,0,'2020-01-01 12:00:03.717735','O-3',NULL,NULL,NULL,NULL,'{\"saga_id\":\"O-3\",\"saga_type\":\"order-fulfilment\",\"step\":\"payment\",\"kind\":\"compensation\",\"round\":1}');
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
('listener','large-withdrawals',0,NULL,4),
('listener','large-withdrawals',1,NULL,4),
('projection','account-summary',0,NULL,4),
('projection','account-summary',1,NULL,4),
('projection','blocked',0,NULL,4),
('projection','blocked',1,NULL,4),
('projection','buried',0,NULL,4),
('projection','buried',1,NULL,4),
('projection','daily-turnover',0,NULL,4),
('projection','daily-turnover',1,NULL,4),
('projection','groups',0,NULL,4),
('projection','groups',1,NULL,4),
('projection','halted',0,NULL,4),
('projection','halted',1,NULL,4),
('projection','mirror',0,NULL,4),
('projection','mirror',1,NULL,4),
('projection','order-status',0,NULL,4),
('projection','order-status',1,NULL,4),
('projection','paused',0,NULL,4),
('projection','paused',1,NULL,4),
('projection','retrying',0,NULL,4),
('projection','retrying',1,NULL,4),
('projection','samples',0,NULL,4),
('projection','samples',1,NULL,4),
('projection','skipping',0,NULL,4),
('projection','skipping',1,NULL,4),
('saga','delivery-watch',0,NULL,4),
('saga','delivery-watch',1,NULL,4),
('saga','order-fulfilment',0,NULL,4),
('saga','order-fulfilment',1,NULL,4);
CREATE TABLE `READ_MODEL_CAPTURE_POSITIONS` (
  `topic` varchar(255) NOT NULL,
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`topic`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `READ_MODEL_CAPTURE_POSITIONS` VALUES
('account-summary',3),
('groups',10);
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
('016f60fa-2c5a-7500-8c9f-d36478e902e1','groups',7,0,'all','groups',0,'{\"total\":39}',NULL,1,1,'2020-01-01 12:00:05.722726'),
('016f60fa-2c65-7680-8afa-9e71a8802dbd','groups',8,0,'all','groups',0,'{\"total\":12}','{\"causation_id\":\"016f60fa-26f8-743a-8f9d-68b0152c5b9d\",\"correlation_id\":\"016f60fa-26f8-743a-8f9d-68b0152c5b9d\"}',1,0,'2020-01-01 12:00:05.733252'),
('016f60fa-2c65-7680-8bb1-74f9d3e3ace6','groups',9,0,'all','groups',0,'{\"total\":25}','{\"causation_id\":\"016f60fa-278f-75c6-90bc-422fbb00ab28\",\"correlation_id\":\"016f60fa-278f-75c6-90bc-422fbb00ab28\"}',1,0,'2020-01-01 12:00:05.733252'),
('016f60fa-2c65-7680-8c10-c91c0548db1a','groups',10,0,'all','groups',0,'{\"total\":39}','{\"causation_id\":\"016f60fa-27f0-73d7-91ea-1b35e57da388\",\"correlation_id\":\"016f60fa-27f0-73d7-91ea-1b35e57da388\"}',1,0,'2020-01-01 12:00:05.733252'),
('01a2ab8e-2e03-72a7-a3e5-2da515427833','account-summary',1,0,'A-1','account-summary',0,'{\"balance\":2000000,\"iban\":\"DE01\"}','{\"by\":\"Zoë\",\"causation_id\":\"016f60fa-2009-72aa-ba6f-06d08c0e795f\",\"correlation_id\":\"016f60fa-2009-72aa-ba6f-06d08c0e795f\"}',1,0,'2020-01-01 12:00:03.633716'),
('01a2ab8e-32d0-758d-aad2-1b6c8a34a8b0','account-summary',3,1,'A-2','account-summary',0,'{\"balance\":0,\"iban\":\"DE02\"}','{\"causation_id\":\"016f60fa-266f-774b-a28d-421789c3b988\",\"correlation_id\":\"016f60fa-266f-774b-a28d-421789c3b988\"}',1,1,'2020-01-01 12:00:04.879021'),
('01a2ab8e-32d0-758d-b0f0-d3049369440f','groups',3,0,'group-1','groups',0,'{\"total\":13}','{\"causation_id\":\"016f60fa-278f-75c6-90bc-422fbb00ab28\",\"correlation_id\":\"016f60fa-278f-75c6-90bc-422fbb00ab28\"}',1,0,'2020-01-01 12:00:04.914292'),
('01a2ab8e-32d0-758d-b2f5-80fba7c49056','groups',5,1,'group-0','groups',0,'{\"total\":26}','{\"causation_id\":\"016f60fa-27f0-73d7-91ea-1b35e57da388\",\"correlation_id\":\"016f60fa-27f0-73d7-91ea-1b35e57da388\"}',1,0,'2020-01-01 12:00:04.914292'),
('01a2ab8e-32d0-758d-b3bf-9d30bb6585a4','groups',6,0,'all','groups',0,'{\"total\":39}','{\"causation_id\":\"016f60fa-27f0-73d7-91ea-1b35e57da388\",\"correlation_id\":\"016f60fa-27f0-73d7-91ea-1b35e57da388\"}',1,0,'2020-01-01 12:00:04.914292');
CREATE TABLE `READ_MODEL_EPOCHS` (
  `projection` varchar(255) NOT NULL,
  `read_model_key` varchar(255) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  PRIMARY KEY (`projection`,`read_model_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `READ_MODEL_EPOCHS` VALUES
('account-summary','A-1',0),
('groups','all',0),
('groups','group-0',0),
('groups','group-1',0),
('mirror','A-1',0),
('order-status','O-1',1),
('order-status','O-2',1),
('order-status','O-3',1),
('samples','g',0);
CREATE TABLE `READ_MODEL_TOPICS` (
  `topic` varchar(255) NOT NULL,
  `switched_on_at` datetime(6) NOT NULL,
  `filled_through` varchar(255) DEFAULT NULL,
  `filled_at` datetime(6) DEFAULT NULL,
  `switched_off_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`topic`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `READ_MODEL_TOPICS` VALUES
('account-summary','2020-01-01 12:00:01.939797',NULL,'2020-01-01 12:00:02.099798',NULL),
('groups','2020-01-01 12:00:01.930368',NULL,'2020-01-01 12:00:02.046852',NULL);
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
('01a2ab8e-2e03-72a7-b350-f0297b89126c','order-fulfilment','O-2','moontide:step','01a2ab8e-2e03-72a7-a74a-793fb22e88c7','2020-01-01 12:05:03.710699','{\"step\":\"stock\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60fa-22f9-7742-bd8d-c060a8843e56\",\"causation_id\":\"016f60fa-22f9-7742-bd8d-c060a8843e56\",\"saga_id\":\"O-2\",\"saga_type\":\"order-fulfilment\"}',1,'PENDING',0,'2020-01-01 12:05:03.710699',NULL),
('01a2ab8e-2e03-72a7-b45b-fa869362daf6','order-fulfilment','O-3','moontide:step','01a2ab8e-2e03-72a7-a8a2-223da1a53de8','2020-01-01 12:10:03.710976','{\"step\":\"payment\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60fa-2365-770a-8157-ed6dd2ac985d\",\"causation_id\":\"016f60fa-2365-770a-8157-ed6dd2ac985d\",\"saga_id\":\"O-3\",\"saga_type\":\"order-fulfilment\"}',0,'PENDING',0,'2020-01-01 12:10:03.710976',NULL),
('01a2ab8e-2e03-72a8-8323-f742613b4b81','delivery-watch','O-1','delivery','01a2ab8e-2e03-72a8-8207-b35e6244ab19','2020-01-08 12:00:03.810216',NULL,'{\"causation_id\":\"01a2ab8e-2e03-72a7-aaa0-da90d6a48a01\",\"correlation_id\":\"016f60fa-22a2-70fa-a5de-891332c35456\",\"saga_id\":\"O-1\",\"saga_type\":\"delivery-watch\"}',0,'PENDING',0,'2020-01-08 12:00:03.810216',NULL);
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
('01a2ab8e-2e03-72a7-a639-7d762d19c5c6','order-fulfilment','O-1','{\"authorization\":\"auth-O-1\",\"customer\":\"Ada\",\"item\":\"tea\",\"total\":450}',2754370593630045638,'2020-01-01 12:00:03.711031'),
('01a2ab8e-2e03-72a7-a74a-793fb22e88c7','order-fulfilment','O-2','{\"authorization\":\"auth-O-2\",\"customer\":\"Ada\",\"item\":\"tea\",\"total\":450}',2831208630235072711,NULL),
('01a2ab8e-2e03-72a7-a8a2-223da1a53de8','order-fulfilment','O-3','{\"authorization\":\"auth-O-3\",\"customer\":\"Ada\",\"item\":\"tea\",\"total\":450}',2927940355844554216,NULL),
('01a2ab8e-2e03-72a8-8207-b35e6244ab19','delivery-watch','O-1','{\"asked\":0}',146282730869795609,NULL);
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
('016f60fa-2acc-7785-a88d-81efac5bb73c','01a2ab8e-34d6-70b6-b323-f5d36ab194e7','old-host','CT5XVM_jOP4Bfw1YJ1RNQGMG','LIVE','2026-12-25 04:55:53.324657',NULL,'handlers/account.lua added, handlers/account_summary.lua added, handlers/daily_turnover.lua added, handlers/delivery_watch.lua added, handlers/large_withdrawals.lua added, handlers/order.lua added, handlers/order_fulfilment.lua added, handlers/order_status.lua added, handlers/publishers.lua added, handlers/variety.lua added, sql/daily_turnover.sql added, sql/seen.sql added; projection \'account-summary\' added, sql_projection \'daily-turnover\' added, saga \'delivery-watch\' added, listener \'large-withdrawals\' added, saga \'order-fulfilment\' added, projection \'order-status\' added, projection \'samples\' added, projection \'groups\' added, projection \'mirror\' added, projection \'paused\' added, sql_projection \'blocked\' added, sql_projection \'buried\' added, sql_projection \'skipping\' added, sql_projection \'halted\' added, sql_projection \'retrying\' added',NULL);
CREATE TABLE `TOPIC_COMPACTION` (
  `topic_name` varchar(255) NOT NULL,
  `compacted_through` bigint(20) NOT NULL,
  PRIMARY KEY (`topic_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `TOPIC_COMPACTION` VALUES
('read-model:account-summary',3),
('read-model:groups',6);
CREATE TABLE `account_summary` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  `balance` bigint(20) DEFAULT NULL,
  `iban` varchar(255) DEFAULT NULL,
  PRIMARY KEY (`read_model_id`),
  UNIQUE KEY `idx_account_summary_iban` (`iban`),
  KEY `idx_account_summary_balance` (`balance`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `account_summary` VALUES
('A-1','01a2ab8e-2e03-72a7-a3e5-2da515427833','{\"balance\":2000000,\"iban\":\"DE01\"}',2000000,'DE01');
CREATE TABLE `all_types` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  `absent` varchar(255) DEFAULT NULL,
  `at_time` time(6) DEFAULT NULL,
  `good` tinyint(1) DEFAULT NULL,
  `grade` varchar(255) DEFAULT NULL,
  `label` varchar(255) DEFAULT NULL,
  `on_day` date DEFAULT NULL,
  `price` decimal(10,2) DEFAULT NULL,
  `ratio` double DEFAULT NULL,
  `raw` longblob DEFAULT NULL,
  `ref` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `taken` datetime(6) DEFAULT NULL,
  `total` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`read_model_id`),
  UNIQUE KEY `idx_all_types_label` (`label`),
  KEY `idx_all_types_absent` (`absent`),
  KEY `idx_all_types_at_time` (`at_time`),
  KEY `idx_all_types_good` (`good`),
  KEY `idx_all_types_grade` (`grade`),
  KEY `idx_all_types_on_day` (`on_day`),
  KEY `idx_all_types_price` (`price`),
  KEY `idx_all_types_ratio` (`ratio`),
  KEY `idx_all_types_raw` (`raw`(191)),
  KEY `idx_all_types_ref` (`ref`),
  KEY `idx_all_types_taken` (`taken`),
  KEY `idx_all_types_total` (`total`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `all_types` VALUES
('g','01a2ab8e-2e03-72a8-8115-ca09e51e6bf5','{\"at_time\":\"23:59:01\",\"good\":true,\"grade\":\"b\",\"label\":\"Zoë\'s \\\\ 茶 🍵\",\"large\":9007199254740993,\"on_day\":\"2019-02-28\",\"place\":{\"city\":\"Köln\"},\"price\":\"12.50\",\"ratio\":0.25,\"raw\":\"AP8=\",\"ref\":\"00000000-0000-4000-8000-000000000001\",\"sizes\":[3,1],\"tags\":[\"x\"],\"taken\":\"2019-02-28T23:59:01.000001Z\",\"total\":40}',NULL,'23:59:01.000000',1,'b','Zoë\'s \\ 茶 🍵','2019-02-28',12.50,0.25,0x00FF,'00000000-0000-4000-8000-000000000001','2019-02-28 23:59:01.000001',40);
CREATE TABLE `daily_turnover` (
  `day` varchar(10) NOT NULL,
  `cents` bigint(20) NOT NULL,
  `movements` bigint(20) NOT NULL,
  PRIMARY KEY (`day`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `daily_turnover` VALUES
('2020-01-01',4000000,2);
CREATE TABLE `groups` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `groups` VALUES
('all','016f60fa-2c65-7680-8c10-c91c0548db1a','{\"total\":39}'),
('group-0','01a2ab8e-32d0-758d-b2f5-80fba7c49056','{\"total\":26}'),
('group-1','01a2ab8e-32d0-758d-b0f0-d3049369440f','{\"total\":13}');
CREATE TABLE `meter_events` (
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
  UNIQUE KEY `uq_meter_events_id` (`id`),
  UNIQUE KEY `uq_meter_events_sequence` (`aggregate_type`,`aggregate_id`,`sequence_no`),
  KEY `idx_meter_events_partition` (`partition_key`,`global_position`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `meter_events` VALUES
('016f60fa-26f8-743a-9048-ff80bddf4b51','M-1','meter',0,'meter.Read',0,'{\"before\":0,\"n\":12}','{\"causation_id\":\"016f60fa-26f8-743a-8f9d-68b0152c5b9d\",\"correlation_id\":\"016f60fa-26f8-743a-8f9d-68b0152c5b9d\"}','2020-01-01 12:00:04.344830',0,16),
('016f60fa-278f-75c6-918c-88e2362eb94f','M-1','meter',1,'meter.Read',0,'{\"before\":12,\"n\":13}','{\"causation_id\":\"016f60fa-278f-75c6-90bc-422fbb00ab28\",\"correlation_id\":\"016f60fa-278f-75c6-90bc-422fbb00ab28\"}','2020-01-01 12:00:04.495672',0,17),
('016f60fa-27f0-73d7-927a-426a314430e6','M-1','meter',2,'meter.Read',0,'{\"before\":25,\"n\":14}','{\"causation_id\":\"016f60fa-27f0-73d7-91ea-1b35e57da388\",\"correlation_id\":\"016f60fa-27f0-73d7-91ea-1b35e57da388\"}','2020-01-01 12:00:04.592241',0,18);
CREATE TABLE `meter_snapshots` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `aggregate_id` varchar(255) NOT NULL,
  `aggregate_type` varchar(255) NOT NULL,
  `sequence_no` bigint(20) NOT NULL,
  `snapshot_version` int(11) NOT NULL DEFAULT 1,
  `payload` longtext NOT NULL,
  `created_at` datetime(6) NOT NULL DEFAULT current_timestamp(6),
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_meter_snapshots_sequence` (`aggregate_type`,`aggregate_id`,`snapshot_version`,`sequence_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `meter_snapshots` VALUES
('016f60fa-27f0-73d7-9388-9a776ded7a26','M-1','meter',1,3,'{\"total\":25}','2020-01-01 12:00:04.592241');
CREATE TABLE `mirror` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `mirror` VALUES
('A-1','01a2ab8e-2e03-72a8-8518-d4e229cb0c12','{\"balance\":2000000}');
CREATE TABLE `order_status` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  `status` varchar(255) DEFAULT NULL,
  `total` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`read_model_id`),
  KEY `idx_order_status_status` (`status`),
  KEY `idx_order_status_total` (`total`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `order_status` VALUES
('O-1','01a2ab8e-32d0-758d-ab9e-193a78d6097e','{\"status\":\"completed\",\"total\":450}','completed',450),
('O-2','01a2ab8e-32d0-758d-ac99-3d62b6e9a708','{\"status\":\"paid\",\"total\":450}','paid',450),
('O-3','01a2ab8e-32d0-758d-ad09-4ff6e4b4c336','{\"status\":\"paid\",\"total\":450}','paid',450);
CREATE TABLE `paused` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
CREATE TABLE `renamed_steps` (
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
  UNIQUE KEY `uq_renamed_steps` (`instance_id`,`step_name`,`round`),
  KEY `idx_renamed_steps_saga` (`saga_type`,`saga_id`,`step_no`,`round`),
  KEY `idx_renamed_steps_alarm` (`state`,`saga_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `renamed_steps` VALUES
('01a2ab8e-2e03-72a7-abbf-89d3b8ad61a2','01a2ab8e-2e03-72a7-a639-7d762d19c5c6','order-fulfilment','O-1',1,'payment',1,'SUCCEEDED','625b0b11-bc5b-5387-a9b1-bb083d5e435e',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:03.709033','2020-01-01 12:00:03.709113',NULL,NULL,'2020-01-01 12:00:03.711153'),
('01a2ab8e-2e03-72a7-acb9-879c5e817a03','01a2ab8e-2e03-72a7-a639-7d762d19c5c6','order-fulfilment','O-1',2,'stock',1,'SUCCEEDED','aff2f4d2-ccfa-584c-91d5-218bfa7a9341',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:03.709113','2020-01-01 12:00:03.709121',NULL,NULL,'2020-01-01 12:00:03.711153'),
('01a2ab8e-2e03-72a7-add5-ded00cd3a2d5','01a2ab8e-2e03-72a7-a639-7d762d19c5c6','order-fulfilment','O-1',3,'shipment',1,'SUCCEEDED','118e7217-5b58-55cb-bd65-d382f7847e7f',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:03.709121','2020-01-01 12:00:03.709130',NULL,NULL,'2020-01-01 12:00:03.711153'),
('01a2ab8e-2e03-72a7-aea8-b284e4cabf93','01a2ab8e-2e03-72a7-a639-7d762d19c5c6','order-fulfilment','O-1',4,'confirmation',1,'SUCCEEDED','18e8551e-b2bd-59d9-aafe-ed2b37256cff',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:03.709130','2020-01-01 12:00:03.709130',NULL,NULL,'2020-01-01 12:00:03.711153'),
('01a2ab8e-2e03-72a7-afb2-57aa194d3866','01a2ab8e-2e03-72a7-a74a-793fb22e88c7','order-fulfilment','O-2',1,'payment',1,'SUCCEEDED','8f857118-47ae-56a0-aef9-44661e034d89',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:03.709091','2020-01-01 12:00:03.710802',NULL,NULL,'2020-01-01 12:00:03.711153'),
('01a2ab8e-2e03-72a7-b085-d40f487c2a15','01a2ab8e-2e03-72a7-a74a-793fb22e88c7','order-fulfilment','O-2',2,'stock',1,'SENT','bc7c2307-036b-5b73-81c3-24f770b0f06f',NULL,1,0,'{\"item\":\"tea\",\"order_id\":\"O-2\"}','2020-01-01 12:05:03.710699',NULL,'2020-01-01 12:00:03.710802',NULL,NULL,NULL,'2020-01-01 12:00:03.711153'),
('01a2ab8e-2e03-72a7-b193-9f6cb01ee13d','01a2ab8e-2e03-72a7-a8a2-223da1a53de8','order-fulfilment','O-3',1,'payment',1,'COMPENSATING','a5f7578b-8410-588c-ae34-a05e76da6648','44185185-5c88-5829-b337-513434690268',1,1,'{\"authorization\":\"auth-O-3\",\"order_id\":\"O-3\"}','2020-01-01 12:10:03.710976',NULL,'2020-01-01 12:00:03.709106','2020-01-01 12:00:03.710928','2020-01-01 12:00:03.711086',NULL,'2020-01-01 12:00:03.711153'),
('01a2ab8e-2e03-72a7-b297-af2621866cd0','01a2ab8e-2e03-72a7-a8a2-223da1a53de8','order-fulfilment','O-3',2,'stock',1,'FAILED','22a932aa-12a6-5d93-b79a-4e7af1900ba3',NULL,1,0,NULL,NULL,'stock.SoldOut','2020-01-01 12:00:03.710928','2020-01-01 12:00:03.711086',NULL,NULL,'2020-01-01 12:00:03.711153');
CREATE TABLE `seen` (
  `name` varchar(20) NOT NULL,
  `digits` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `seen` VALUES
('blocked',12),
('buried',1214),
('halted',12),
('retrying',12),
('skipping',1214);
/*!50003 SET @saved_sql_mode       = @@sql_mode */ ;
/*!50003 SET sql_mode              = 'PIPES_AS_CONCAT,ANSI_QUOTES,NO_BACKSLASH_ESCAPES,STRICT_ALL_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION,SIMULTANEOUS_ASSIGNMENT' */ ;
/*!50003 SET @saved_cs_client      = @@character_set_client */ ;
/*!50003 SET @saved_cs_results     = @@character_set_results */ ;
/*!50003 SET @saved_col_connection = @@collation_connection */ ;
/*!50003 SET character_set_client  = utf8mb4 */ ;
/*!50003 SET character_set_results = utf8mb4 */ ;
/*!50003 SET collation_connection  = utf8mb4_nopad_bin */ ;
DELIMITER ;;
CREATE PROCEDURE "append_meter_events"(
    IN wanted_type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN wanted_id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN expected LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin,
    IN events LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin)
    MODIFIES SQL DATA
BEGIN
    DECLARE alone BOOLEAN DEFAULT @@autocommit = 1 AND @@in_transaction = 0;
    DECLARE fault VARCHAR(500) CHARACTER SET utf8mb4
        COLLATE utf8mb4_nopad_bin;
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE event_count, fresh, place, byte_count INT DEFAULT 0;
    DECLARE hash BIGINT UNSIGNED DEFAULT 2166136261;
    DECLARE partition_count INT;
    DECLARE counter, mark, last_sequence BIGINT;

    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        IF alone THEN
            ROLLBACK;
        END IF;
        RESIGNAL;
    END;

    -- The stream and the document as a whole.
    SET fault = CASE
        WHEN COALESCE(CHAR_LENGTH(wanted_type), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_type takes 1 to 255 characters'
        WHEN COALESCE(CHAR_LENGTH(wanted_id), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_id takes 1 to 255 characters'
        WHEN LOCATE(CHAR(0), wanted_type) > 0 OR LOCATE(CHAR(0), wanted_id) > 0
        THEN
            'aggregate_type or aggregate_id contains a NUL character'
        WHEN expected IS NULL OR expected NOT REGEXP
             '^(any|none|0|[1-9][0-9]{0,17})$' THEN
            'expected is any, none or the sequence number of the last event'
        WHEN NOT COALESCE(JSON_VALID(events), 0) THEN
            CONCAT('events is not valid JSON, or nested more than 30 levels',
                   ' deep, which this server cannot read')
        -- What the server's own check lets through: "1.", "1e", "-", unknown
        -- escapes, halves of surrogate pairs. ~ stands for a backslash, which
        -- is a letter or an escape by the mode of the session.
        WHEN events NOT REGEXP REPLACE(CONCAT(
             '^(?>[^".eE-]++|[.-](?=[0-9])|(?<![0-9])e|[eE](?=[+-]?[0-9])',
             '|"(?>[^"~~]++|~~["~~/bfnrt]|~~u(?![dD][89a-fA-F])',
             '|~~u[dD][89abAB]..~~u[dD][c-fC-F])*+")*+$'), '~', CHAR(92)) THEN
            'events has a number or an escape that is not valid JSON'
        WHEN JSON_TYPE(events) <> 'ARRAY' THEN
            'events is not a JSON array'
        END;
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- The first event that breaks a rule.
    SELECT COUNT(*), MIN(CASE
               WHEN LEFT(e.element, 1) <> '{' THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'it is not an object')
               WHEN e.type IS NULL OR LEFT(e.type, 1) <> '"'
                    OR CHAR_LENGTH(JSON_VALUE(e.element, '$.type'))
                       NOT BETWEEN 1 AND 255
                    OR LOCATE(CHAR(0), JSON_VALUE(e.element, '$.type')) > 0
               THEN
                   CONCAT(LPAD(e.n, 9, '0'),
                          'type takes 1 to 255 characters and no NUL')
               WHEN e.payload IS NULL THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'payload is missing')
               WHEN LEFT(e.metadata, 1) NOT IN ('{', 'n') THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'metadata is not a JSON object')
               WHEN e.id NOT REGEXP CONCAT('^("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4})',
                    '{3}-[0-9a-fA-F]{12}"|null)$') THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'id is not a UUID')
               WHEN e.revision NOT REGEXP '^(0|[1-9][0-9]{0,9})$'
                    OR e.revision + 0 > 2147483647 THEN
                   CONCAT(LPAD(e.n, 9, '0'),
                          'revision is not a whole number from 0 on')
               WHEN e.occurred_at <> 'null'
                    AND (e.occurred_at NOT REGEXP CONCAT(
                             '^"[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt ][0-9]{2}:',
                             '[0-9]{2}:[0-9]{2}([.][0-9]{1,6})?',
                             '([Zz]|[+-][0-9]{2}:[0-9]{2})"$')
                         OR CAST(CONCAT(SUBSTR(e.occurred_at, 2, 10), ' ',
                                        SUBSTR(e.occurred_at, 13, 8))
                                 AS DATETIME) IS NULL) THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'occurred_at is not a time like ',
                          '2026-01-31T08:15:00.000000Z')
               WHEN JSON_LENGTH(e.element) <>
                    (e.type IS NOT NULL) + (e.payload IS NOT NULL)
                    + (e.metadata IS NOT NULL) + (e.id IS NOT NULL)
                    + (e.revision IS NOT NULL) + (e.occurred_at IS NOT NULL)
               THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'it has an unknown field, or one',
                          ' twice')
               END)
      INTO event_count, fault
      FROM JSON_TABLE(events, '$[*]' COLUMNS (
               n FOR ORDINALITY,
               element JSON PATH '$',
               type JSON PATH '$.type',
               payload JSON PATH '$.payload',
               metadata JSON PATH '$.metadata',
               id JSON PATH '$.id',
               revision JSON PATH '$.revision',
               occurred_at JSON PATH '$.occurred_at')) AS e;
    IF fault IS NOT NULL THEN
        SET fault = CONCAT('event ', LEFT(fault, 9) + 0, ': ',
                           SUBSTR(fault, 10));
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- FNV-1a over the bytes of the id, as everywhere.
    SET byte_count = OCTET_LENGTH(wanted_id);
    WHILE place < byte_count DO
        SET place = place + 1;
        SET hash = ((hash ^ ORD(SUBSTR(CAST(wanted_id AS BINARY), place, 1)))
                    * 16777619) & 4294967295;
    END WHILE;

    IF alone THEN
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

    -- An id that stands for other content, stored or earlier in the array.
    SELECT MIN(CONCAT('event id ', e.id, ' is ',
                      IF(s.id IS NULL, 'used earlier in the same batch',
                         CONCAT('stored at position ', s.global_position)),
                      ' with other content; give the new event an id of its',
                      ' own'))
      INTO fault
      FROM JSON_TABLE(events, '$[*]' COLUMNS (
               n FOR ORDINALITY,
               type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin
                   PATH '$.type',
               payload JSON PATH '$.payload',
               metadata JSON PATH '$.metadata',
               id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin
                   PATH '$.id',
               revision INT PATH '$.revision' DEFAULT '0' ON EMPTY,
               occurred_at JSON PATH '$.occurred_at')) AS e
      LEFT JOIN meter_events AS s ON s.id = LOWER(e.id)
      LEFT JOIN JSON_TABLE(events, '$[*]' COLUMNS (
               n FOR ORDINALITY,
               type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin
                   PATH '$.type',
               payload JSON PATH '$.payload',
               metadata JSON PATH '$.metadata',
               id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin
                   PATH '$.id',
               revision INT PATH '$.revision' DEFAULT '0' ON EMPTY,
               occurred_at JSON PATH '$.occurred_at')) AS b
        ON s.id IS NULL AND LOWER(b.id) = LOWER(e.id) AND b.n < e.n
     WHERE e.id IS NOT NULL
       AND (s.id IS NOT NULL AND NOT (
                s.aggregate_type = wanted_type AND s.aggregate_id = wanted_id
                AND s.event_type = e.type AND s.event_revision = e.revision
                AND s.payload = e.payload COLLATE utf8mb4_nopad_bin
                AND s.metadata <=> NULLIF(e.metadata, 'null')
                    COLLATE utf8mb4_nopad_bin
                AND (COALESCE(e.occurred_at, 'null') = 'null'
                     OR s.occurred_at =
                        CAST(CONCAT(SUBSTR(e.occurred_at, 2, 10), ' ',
                                    REGEXP_SUBSTR(SUBSTR(e.occurred_at, 13),
                                                  '^[0-9:.]+'))
                             AS DATETIME(6))
                        - INTERVAL COALESCE(TIME_TO_SEC(NULLIF(REGEXP_SUBSTR(
                              e.occurred_at,
                              '[+-][0-9]{2}:[0-9]{2}(?="$)'), '')), 0) SECOND))
            OR b.id IS NOT NULL AND NOT (
                b.type = e.type AND b.revision = e.revision
                AND b.payload = e.payload COLLATE utf8mb4_nopad_bin
                AND NULLIF(b.metadata, 'null') <=> NULLIF(e.metadata, 'null')
                    COLLATE utf8mb4_nopad_bin
                AND COALESCE(b.occurred_at, 'null')
                    = COALESCE(e.occurred_at, 'null')
                      COLLATE utf8mb4_nopad_bin));
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    SELECT COUNT(*) INTO fresh
      FROM (SELECT e.n, e.id,
                   ROW_NUMBER() OVER (PARTITION BY COALESCE(LOWER(e.id), e.n)
                                      ORDER BY e.n) AS nth
              FROM JSON_TABLE(events, '$[*]' COLUMNS (
                       n FOR ORDINALITY,
                       id LONGTEXT CHARACTER SET utf8mb4
                           COLLATE utf8mb4_nopad_bin PATH '$.id')) AS e) AS e
     WHERE e.nth = 1
       AND NOT EXISTS (SELECT 1 FROM meter_events AS s
                        WHERE s.id = LOWER(e.id));

    IF fresh > 0 THEN
        SET last_sequence = (
            SELECT sequence_no
              FROM meter_events
             WHERE aggregate_type = wanted_type AND aggregate_id = wanted_id
             ORDER BY sequence_no DESC LIMIT 1
               FOR UPDATE);
        IF expected = 'none' AND last_sequence IS NOT NULL
           OR expected NOT IN ('any', 'none')
              AND NOT (last_sequence <=> CAST(expected AS SIGNED)) THEN
            SET fault = CONCAT(
                'stream ', LEFT(wanted_type, 80), ' "', LEFT(wanted_id, 80),
                '": expected ',
                IF(expected = 'none', 'no event',
                   CONCAT('sequence number ', expected)), ', but ',
                COALESCE(CONCAT('its last event has sequence number ',
                                last_sequence), 'it has no event yet'),
                '; read the stream again and decide anew');
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
        END IF;
        UPDATE EVENT_STORE_GLOBAL_POSITION
           SET val = val + fresh WHERE id = 1;
        INSERT INTO meter_events
               (id, aggregate_id, aggregate_type, sequence_no, event_type,
                event_revision, payload, metadata, occurred_at, partition_key,
                global_position)
        SELECT COALESCE(LOWER(e.id),
                        CONCAT_WS('-', LEFT(e.moment, 8), RIGHT(e.moment, 4),
                                  CONCAT('7', SUBSTR(e.noise, 1, 3)),
                                  CONCAT('a', SUBSTR(e.noise, 4, 3)),
                                  SUBSTR(e.noise, 7, 12))),
               wanted_id, wanted_type,
               COALESCE(last_sequence, -1) + e.rank, e.type, e.revision,
               e.payload, e.metadata, COALESCE(e.occurred_at, written_at),
               hash % partition_count, counter + e.rank
          FROM (SELECT f.*, ROW_NUMBER() OVER (ORDER BY f.n) AS rank,
                       LOWER(LPAD(HEX(CAST(UNIX_TIMESTAMP(NOW(3)) * 1000
                                           AS UNSIGNED)), 12, '0')) AS moment,
                       MD5(CONCAT(UUID(), RAND())) AS noise
                  FROM (SELECT j.n, j.id, j.type, j.revision, j.payload,
                               NULLIF(j.metadata, 'null') AS metadata,
                               IF(COALESCE(j.occurred_at, 'null') = 'null',
                                  NULL,
                                  CAST(CONCAT(SUBSTR(j.occurred_at, 2, 10), ' ',
                                              REGEXP_SUBSTR(
                                                  SUBSTR(j.occurred_at, 13),
                                                  '^[0-9:.]+'))
                                       AS DATETIME(6))
                                  - INTERVAL COALESCE(TIME_TO_SEC(NULLIF(
                                        REGEXP_SUBSTR(j.occurred_at,
                                            '[+-][0-9]{2}:[0-9]{2}(?="$)'),
                                        '')), 0) SECOND) AS occurred_at,
                               ROW_NUMBER() OVER (
                                   PARTITION BY COALESCE(LOWER(j.id), j.n)
                                   ORDER BY j.n) AS nth
                          FROM JSON_TABLE(events, '$[*]' COLUMNS (
                                   n FOR ORDINALITY,
                                   type LONGTEXT CHARACTER SET utf8mb4
                                       COLLATE utf8mb4_nopad_bin PATH '$.type',
                                   payload JSON PATH '$.payload',
                                   metadata JSON PATH '$.metadata',
                                   id LONGTEXT CHARACTER SET utf8mb4
                                       COLLATE utf8mb4_nopad_bin PATH '$.id',
                                   revision INT PATH '$.revision'
                                       DEFAULT '0' ON EMPTY,
                                   occurred_at JSON PATH '$.occurred_at'))
                               AS j) AS f
                 WHERE f.nth = 1
                   AND NOT EXISTS (SELECT 1 FROM meter_events AS s
                                    WHERE s.id = LOWER(f.id))) AS e;
    END IF;

    -- One row per event, in the order of the array.
    SELECT s.id, s.sequence_no, s.global_position,
           s.global_position <= counter OR e.nth > 1 AS repeated
      FROM (SELECT f.*,
                   SUM(f.nth = 1 AND (f.id IS NULL OR NOT EXISTS (
                           SELECT 1 FROM meter_events AS o
                            WHERE o.id = LOWER(f.id)
                              AND o.global_position <= counter)))
                       OVER (ORDER BY f.n) AS rank
              FROM (SELECT j.n, j.id,
                           ROW_NUMBER() OVER (
                               PARTITION BY COALESCE(LOWER(j.id), j.n)
                               ORDER BY j.n) AS nth
                      FROM JSON_TABLE(events, '$[*]' COLUMNS (
                               n FOR ORDINALITY,
                               id LONGTEXT CHARACTER SET utf8mb4
                                   COLLATE utf8mb4_nopad_bin PATH '$.id'))
                           AS j) AS f) AS e
      JOIN meter_events AS s
        ON s.global_position = counter + e.rank AND e.id IS NULL
           OR s.id = LOWER(e.id)
     ORDER BY e.n;
    IF alone THEN
        COMMIT;
    END IF;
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
BEGIN
    DECLARE alone BOOLEAN DEFAULT @@autocommit = 1 AND @@in_transaction = 0;
    DECLARE fault VARCHAR(500) CHARACTER SET utf8mb4
        COLLATE utf8mb4_nopad_bin;
    DECLARE written_at DATETIME(6) DEFAULT UTC_TIMESTAMP(6);
    DECLARE event_count, fresh, place, byte_count INT DEFAULT 0;
    DECLARE hash BIGINT UNSIGNED DEFAULT 2166136261;
    DECLARE partition_count INT;
    DECLARE counter, mark, last_sequence BIGINT;

    DECLARE EXIT HANDLER FOR SQLEXCEPTION
    BEGIN
        IF alone THEN
            ROLLBACK;
        END IF;
        RESIGNAL;
    END;

    -- The stream and the document as a whole.
    SET fault = CASE
        WHEN COALESCE(CHAR_LENGTH(wanted_type), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_type takes 1 to 255 characters'
        WHEN COALESCE(CHAR_LENGTH(wanted_id), 0) NOT BETWEEN 1 AND 255 THEN
            'aggregate_id takes 1 to 255 characters'
        WHEN LOCATE(CHAR(0), wanted_type) > 0 OR LOCATE(CHAR(0), wanted_id) > 0
        THEN
            'aggregate_type or aggregate_id contains a NUL character'
        WHEN expected IS NULL OR expected NOT REGEXP
             '^(any|none|0|[1-9][0-9]{0,17})$' THEN
            'expected is any, none or the sequence number of the last event'
        WHEN NOT COALESCE(JSON_VALID(events), 0) THEN
            CONCAT('events is not valid JSON, or nested more than 30 levels',
                   ' deep, which this server cannot read')
        -- What the server's own check lets through: "1.", "1e", "-", unknown
        -- escapes, halves of surrogate pairs. ~ stands for a backslash, which
        -- is a letter or an escape by the mode of the session.
        WHEN events NOT REGEXP REPLACE(CONCAT(
             '^(?>[^".eE-]++|[.-](?=[0-9])|(?<![0-9])e|[eE](?=[+-]?[0-9])',
             '|"(?>[^"~~]++|~~["~~/bfnrt]|~~u(?![dD][89a-fA-F])',
             '|~~u[dD][89abAB]..~~u[dD][c-fC-F])*+")*+$'), '~', CHAR(92)) THEN
            'events has a number or an escape that is not valid JSON'
        WHEN JSON_TYPE(events) <> 'ARRAY' THEN
            'events is not a JSON array'
        END;
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- The first event that breaks a rule.
    SELECT COUNT(*), MIN(CASE
               WHEN LEFT(e.element, 1) <> '{' THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'it is not an object')
               WHEN e.type IS NULL OR LEFT(e.type, 1) <> '"'
                    OR CHAR_LENGTH(JSON_VALUE(e.element, '$.type'))
                       NOT BETWEEN 1 AND 255
                    OR LOCATE(CHAR(0), JSON_VALUE(e.element, '$.type')) > 0
               THEN
                   CONCAT(LPAD(e.n, 9, '0'),
                          'type takes 1 to 255 characters and no NUL')
               WHEN e.payload IS NULL THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'payload is missing')
               WHEN LEFT(e.metadata, 1) NOT IN ('{', 'n') THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'metadata is not a JSON object')
               WHEN e.id NOT REGEXP CONCAT('^("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4})',
                    '{3}-[0-9a-fA-F]{12}"|null)$') THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'id is not a UUID')
               WHEN e.revision NOT REGEXP '^(0|[1-9][0-9]{0,9})$'
                    OR e.revision + 0 > 2147483647 THEN
                   CONCAT(LPAD(e.n, 9, '0'),
                          'revision is not a whole number from 0 on')
               WHEN e.occurred_at <> 'null'
                    AND (e.occurred_at NOT REGEXP CONCAT(
                             '^"[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt ][0-9]{2}:',
                             '[0-9]{2}:[0-9]{2}([.][0-9]{1,6})?',
                             '([Zz]|[+-][0-9]{2}:[0-9]{2})"$')
                         OR CAST(CONCAT(SUBSTR(e.occurred_at, 2, 10), ' ',
                                        SUBSTR(e.occurred_at, 13, 8))
                                 AS DATETIME) IS NULL) THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'occurred_at is not a time like ',
                          '2026-01-31T08:15:00.000000Z')
               WHEN JSON_LENGTH(e.element) <>
                    (e.type IS NOT NULL) + (e.payload IS NOT NULL)
                    + (e.metadata IS NOT NULL) + (e.id IS NOT NULL)
                    + (e.revision IS NOT NULL) + (e.occurred_at IS NOT NULL)
               THEN
                   CONCAT(LPAD(e.n, 9, '0'), 'it has an unknown field, or one',
                          ' twice')
               END)
      INTO event_count, fault
      FROM JSON_TABLE(events, '$[*]' COLUMNS (
               n FOR ORDINALITY,
               element JSON PATH '$',
               type JSON PATH '$.type',
               payload JSON PATH '$.payload',
               metadata JSON PATH '$.metadata',
               id JSON PATH '$.id',
               revision JSON PATH '$.revision',
               occurred_at JSON PATH '$.occurred_at')) AS e;
    IF fault IS NOT NULL THEN
        SET fault = CONCAT('event ', LEFT(fault, 9) + 0, ': ',
                           SUBSTR(fault, 10));
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    -- FNV-1a over the bytes of the id, as everywhere.
    SET byte_count = OCTET_LENGTH(wanted_id);
    WHILE place < byte_count DO
        SET place = place + 1;
        SET hash = ((hash ^ ORD(SUBSTR(CAST(wanted_id AS BINARY), place, 1)))
                    * 16777619) & 4294967295;
    END WHILE;

    IF alone THEN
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

    -- An id that stands for other content, stored or earlier in the array.
    SELECT MIN(CONCAT('event id ', e.id, ' is ',
                      IF(s.id IS NULL, 'used earlier in the same batch',
                         CONCAT('stored at position ', s.global_position)),
                      ' with other content; give the new event an id of its',
                      ' own'))
      INTO fault
      FROM JSON_TABLE(events, '$[*]' COLUMNS (
               n FOR ORDINALITY,
               type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin
                   PATH '$.type',
               payload JSON PATH '$.payload',
               metadata JSON PATH '$.metadata',
               id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin
                   PATH '$.id',
               revision INT PATH '$.revision' DEFAULT '0' ON EMPTY,
               occurred_at JSON PATH '$.occurred_at')) AS e
      LEFT JOIN EVENT_STORE AS s ON s.id = LOWER(e.id)
      LEFT JOIN JSON_TABLE(events, '$[*]' COLUMNS (
               n FOR ORDINALITY,
               type LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin
                   PATH '$.type',
               payload JSON PATH '$.payload',
               metadata JSON PATH '$.metadata',
               id LONGTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin
                   PATH '$.id',
               revision INT PATH '$.revision' DEFAULT '0' ON EMPTY,
               occurred_at JSON PATH '$.occurred_at')) AS b
        ON s.id IS NULL AND LOWER(b.id) = LOWER(e.id) AND b.n < e.n
     WHERE e.id IS NOT NULL
       AND (s.id IS NOT NULL AND NOT (
                s.aggregate_type = wanted_type AND s.aggregate_id = wanted_id
                AND s.event_type = e.type AND s.event_revision = e.revision
                AND s.payload = e.payload COLLATE utf8mb4_nopad_bin
                AND s.metadata <=> NULLIF(e.metadata, 'null')
                    COLLATE utf8mb4_nopad_bin
                AND (COALESCE(e.occurred_at, 'null') = 'null'
                     OR s.occurred_at =
                        CAST(CONCAT(SUBSTR(e.occurred_at, 2, 10), ' ',
                                    REGEXP_SUBSTR(SUBSTR(e.occurred_at, 13),
                                                  '^[0-9:.]+'))
                             AS DATETIME(6))
                        - INTERVAL COALESCE(TIME_TO_SEC(NULLIF(REGEXP_SUBSTR(
                              e.occurred_at,
                              '[+-][0-9]{2}:[0-9]{2}(?="$)'), '')), 0) SECOND))
            OR b.id IS NOT NULL AND NOT (
                b.type = e.type AND b.revision = e.revision
                AND b.payload = e.payload COLLATE utf8mb4_nopad_bin
                AND NULLIF(b.metadata, 'null') <=> NULLIF(e.metadata, 'null')
                    COLLATE utf8mb4_nopad_bin
                AND COALESCE(b.occurred_at, 'null')
                    = COALESCE(e.occurred_at, 'null')
                      COLLATE utf8mb4_nopad_bin));
    IF fault IS NOT NULL THEN
        SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
    END IF;

    SELECT COUNT(*) INTO fresh
      FROM (SELECT e.n, e.id,
                   ROW_NUMBER() OVER (PARTITION BY COALESCE(LOWER(e.id), e.n)
                                      ORDER BY e.n) AS nth
              FROM JSON_TABLE(events, '$[*]' COLUMNS (
                       n FOR ORDINALITY,
                       id LONGTEXT CHARACTER SET utf8mb4
                           COLLATE utf8mb4_nopad_bin PATH '$.id')) AS e) AS e
     WHERE e.nth = 1
       AND NOT EXISTS (SELECT 1 FROM EVENT_STORE AS s
                        WHERE s.id = LOWER(e.id));

    IF fresh > 0 THEN
        SET last_sequence = (
            SELECT sequence_no
              FROM EVENT_STORE
             WHERE aggregate_type = wanted_type AND aggregate_id = wanted_id
             ORDER BY sequence_no DESC LIMIT 1
               FOR UPDATE);
        IF expected = 'none' AND last_sequence IS NOT NULL
           OR expected NOT IN ('any', 'none')
              AND NOT (last_sequence <=> CAST(expected AS SIGNED)) THEN
            SET fault = CONCAT(
                'stream ', LEFT(wanted_type, 80), ' "', LEFT(wanted_id, 80),
                '": expected ',
                IF(expected = 'none', 'no event',
                   CONCAT('sequence number ', expected)), ', but ',
                COALESCE(CONCAT('its last event has sequence number ',
                                last_sequence), 'it has no event yet'),
                '; read the stream again and decide anew');
            SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = fault;
        END IF;
        UPDATE EVENT_STORE_GLOBAL_POSITION
           SET val = val + fresh WHERE id = 1;
        INSERT INTO EVENT_STORE
               (id, aggregate_id, aggregate_type, sequence_no, event_type,
                event_revision, payload, metadata, occurred_at, partition_key,
                global_position)
        SELECT COALESCE(LOWER(e.id),
                        CONCAT_WS('-', LEFT(e.moment, 8), RIGHT(e.moment, 4),
                                  CONCAT('7', SUBSTR(e.noise, 1, 3)),
                                  CONCAT('a', SUBSTR(e.noise, 4, 3)),
                                  SUBSTR(e.noise, 7, 12))),
               wanted_id, wanted_type,
               COALESCE(last_sequence, -1) + e.rank, e.type, e.revision,
               e.payload, e.metadata, COALESCE(e.occurred_at, written_at),
               hash % partition_count, counter + e.rank
          FROM (SELECT f.*, ROW_NUMBER() OVER (ORDER BY f.n) AS rank,
                       LOWER(LPAD(HEX(CAST(UNIX_TIMESTAMP(NOW(3)) * 1000
                                           AS UNSIGNED)), 12, '0')) AS moment,
                       MD5(CONCAT(UUID(), RAND())) AS noise
                  FROM (SELECT j.n, j.id, j.type, j.revision, j.payload,
                               NULLIF(j.metadata, 'null') AS metadata,
                               IF(COALESCE(j.occurred_at, 'null') = 'null',
                                  NULL,
                                  CAST(CONCAT(SUBSTR(j.occurred_at, 2, 10), ' ',
                                              REGEXP_SUBSTR(
                                                  SUBSTR(j.occurred_at, 13),
                                                  '^[0-9:.]+'))
                                       AS DATETIME(6))
                                  - INTERVAL COALESCE(TIME_TO_SEC(NULLIF(
                                        REGEXP_SUBSTR(j.occurred_at,
                                            '[+-][0-9]{2}:[0-9]{2}(?="$)'),
                                        '')), 0) SECOND) AS occurred_at,
                               ROW_NUMBER() OVER (
                                   PARTITION BY COALESCE(LOWER(j.id), j.n)
                                   ORDER BY j.n) AS nth
                          FROM JSON_TABLE(events, '$[*]' COLUMNS (
                                   n FOR ORDINALITY,
                                   type LONGTEXT CHARACTER SET utf8mb4
                                       COLLATE utf8mb4_nopad_bin PATH '$.type',
                                   payload JSON PATH '$.payload',
                                   metadata JSON PATH '$.metadata',
                                   id LONGTEXT CHARACTER SET utf8mb4
                                       COLLATE utf8mb4_nopad_bin PATH '$.id',
                                   revision INT PATH '$.revision'
                                       DEFAULT '0' ON EMPTY,
                                   occurred_at JSON PATH '$.occurred_at'))
                               AS j) AS f
                 WHERE f.nth = 1
                   AND NOT EXISTS (SELECT 1 FROM EVENT_STORE AS s
                                    WHERE s.id = LOWER(f.id))) AS e;
    END IF;

    -- One row per event, in the order of the array.
    SELECT s.id, s.sequence_no, s.global_position,
           s.global_position <= counter OR e.nth > 1 AS repeated
      FROM (SELECT f.*,
                   SUM(f.nth = 1 AND (f.id IS NULL OR NOT EXISTS (
                           SELECT 1 FROM EVENT_STORE AS o
                            WHERE o.id = LOWER(f.id)
                              AND o.global_position <= counter)))
                       OVER (ORDER BY f.n) AS rank
              FROM (SELECT j.n, j.id,
                           ROW_NUMBER() OVER (
                               PARTITION BY COALESCE(LOWER(j.id), j.n)
                               ORDER BY j.n) AS nth
                      FROM JSON_TABLE(events, '$[*]' COLUMNS (
                               n FOR ORDINALITY,
                               id LONGTEXT CHARACTER SET utf8mb4
                                   COLLATE utf8mb4_nopad_bin PATH '$.id'))
                           AS j) AS f) AS e
      JOIN EVENT_STORE AS s
        ON s.global_position = counter + e.rank AND e.id IS NULL
           OR s.id = LOWER(e.id)
     ORDER BY e.n;
    IF alone THEN
        COMMIT;
    END IF;
END
;;
DELIMITER ;
/*!50003 SET sql_mode              = @saved_sql_mode */ ;
/*!50003 SET character_set_client  = @saved_cs_client */ ;
/*!50003 SET character_set_results = @saved_cs_results */ ;
/*!50003 SET collation_connection  = @saved_col_connection */ ;
