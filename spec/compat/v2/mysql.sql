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
('00000000-0000-4000-8000-0000000000c1','bank.account','A-1','deposit','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-1\",\"sequence\":1}}}','2020-01-01 12:00:21.302391'),
('016f60fa-68d3-7078-84d3-bb2dfd9760a6','bank.account','A-1','open','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-1\",\"sequence\":0}}}','2020-01-01 12:00:21.215810'),
('016f60fa-6993-70b5-969c-c8a87a05bfc1','bank.account','A-1','withdraw','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-1\",\"sequence\":2}}}','2020-01-01 12:00:21.400508'),
('016f60fa-69d5-7338-982b-56ceda57fd0c','bank.account','A-2','open','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-2\",\"sequence\":0}}}','2020-01-01 12:00:21.463485'),
('016f60fa-6abd-7518-b5c4-f1750c2c4986','shop.order','O-1','place','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"shop.order\",\"aggregate_id\":\"O-1\",\"sequence\":0}}}','2020-01-01 12:00:21.696385'),
('016f60fa-6b06-775a-af9f-435f7cb8b605','shop.order','O-2','place','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"shop.order\",\"aggregate_id\":\"O-2\",\"sequence\":0}}}','2020-01-01 12:00:21.772686'),
('016f60fa-6b54-76de-8308-be953c7eaf20','shop.order','O-3','place','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"shop.order\",\"aggregate_id\":\"O-3\",\"sequence\":0}}}','2020-01-01 12:00:21.847305'),
('016f60fa-6e79-7164-b672-d03f4748c673','bank.account','A-2','close','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-2\",\"sequence\":1}}}','2020-01-01 12:00:22.656229'),
('016f60fa-6ed9-7197-8837-c368155afe10','meter','M-1','read','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":0}}}','2020-01-01 12:00:22.747229'),
('016f60fa-6f09-72b6-8927-0c1a76381a4d','meter','M-1','read','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}}}','2020-01-01 12:00:22.795215'),
('016f60fa-6f8a-73e2-8544-083076d04e20','meter','M-1','read','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":2}}}','2020-01-01 12:00:22.931273'),
('016f60fa-72d8-76f2-bfe9-df25ba7a0554','bank.account','A-1','deposit','{\"version\":3,\"events\":{\"0\":{\"aggregate_type\":\"bank.account\",\"aggregate_id\":\"A-1\",\"sequence\":3}}}','2020-01-01 12:00:23.770473');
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
('016f60fa-1c8c-7524-a82c-24367ebd813a','projection','note-totals',NULL,NULL,2,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,wMC85A31xERWnM3Z50Ec6iIa,1.oLg3dXIBR0ESv7mByHBdjfnX','2020-01-01 12:00:01.933583'),
('01a2af7f-a3b6-70b5-b3ff-dded5bc276e4','projection','account-summary',NULL,NULL,NULL,'b_P6L4s_H2WGM76T0BdvSLgd,RkZ_hHpburSH3H2JsAQfv1G9,xK55L1Do4oGAU1G87LPFaelt,1.5Xn46OyYPONuGeXZIT2MJ_jA','2020-01-01 12:00:00.516264'),
('01a2af7f-a3b6-70b5-b4eb-f23fee5c802f','projection','daily-turnover',NULL,NULL,NULL,'KrPK6ajKEtgAwMPRjKcbC7g4,XCIDHYa7y_in2XgTWLCZQrit,QBA1yRiniOz_XDYS_K18pxSm,1.of0fCha3UylbMfE8L9zcnPd9','2020-01-01 12:00:00.518312'),
('01a2af7f-a3b6-70b5-b593-7cc7729687ed','saga','delivery-watch',NULL,NULL,1,'watch_sagas','2020-01-01 12:00:00.520636'),
('01a2af7f-a3b6-70b5-b6a3-46568a84fb6c','listener','large-withdrawals',NULL,NULL,NULL,NULL,'2020-01-01 12:00:00.522844'),
('01a2af7f-a3b6-70b5-b731-077bba7ea8d5','listener','notes',NULL,NULL,NULL,NULL,'2020-01-01 12:00:00.523574'),
('01a2af7f-a3b6-70b5-b88b-72fd67c6c66a','route','note-feed',NULL,NULL,NULL,NULL,'2020-01-01 12:00:00.524456'),
('01a2af7f-a3b6-70b5-b947-70bc3747957a','projection','note-totals@shadow','PAUSED',NULL,2,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,g7fx-uhnes-bh_4O7V0hmaC-,1.k_9yR1HqrsVOpTBWYha9Hjjy','2020-01-01 12:00:01.933583'),
('01a2af7f-a3b6-70b5-bac9-de3ef60558be','saga','order-fulfilment',NULL,NULL,NULL,NULL,'2020-01-01 12:00:00.531980'),
('01a2af7f-a3b6-70b5-bb57-a700392a9f40','projection','order-status',NULL,NULL,1,'FWXJlDgt2OP1Sfuvzk1DHVRp,9xpGzGOHs-3zBnMmepeLUZgJ,pLtzksXlql-zT4Sja2K0-F0P,1.qjmIzMCdecsIFhIyL2tDAVQI','2020-01-01 12:00:22.545781'),
('01a2af7f-a3b6-70b5-bc49-169c0219e215','projection','samples',NULL,NULL,NULL,'LfMgnsguGQDLVXhvo1SH7xci,yGWFIc33_9mJoJOXKgQ2MwM6,iFe3jgzZAu1ABx5CEnmw8Pth,4.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:00.533478'),
('01a2af7f-a3b6-70b5-bd52-0bb6cf425a52','projection','groups',NULL,NULL,NULL,'A4NPAWIVxqSScvh3UdgmGwxm,H9DgfjwA2-cU_Kh8kCWiOXNO,MbpXI-i4lO8qGSAU78y_N0pk,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:00.534240'),
('01a2af7f-a3b6-70b5-be31-373c70d48a31','projection','mirror',NULL,NULL,NULL,'9rKySxido5iyoHuvRmxx6RIt,RkZ_hHpburSH3H2JsAQfv1G9,7b5vKpg2THZmT7-3IPzPaivj,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:00.538055'),
('01a2af7f-a3b6-70b5-bf6a-b9b84153913f','projection','paused','PAUSED',NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,db_8TVr4xQWWVFIL2TX8PGEU,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:21.112351'),
('01a2af7f-a3b6-70b6-80a6-6d370d5b9dab','projection','blocked',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:00.554664'),
('01a2af7f-a3b6-70b6-81c6-d4795e65c013','projection','buried',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:00.560635'),
('01a2af7f-a3b6-70b6-82f1-6790b75a4c80','projection','skipping',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:00.561305'),
('01a2af7f-a3b6-70b6-836a-9e8af8403037','projection','halted','HALTED','APPLY_ERROR',NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:23.541396'),
('01a2af7f-a3b6-70b6-8420-44f53e4f482e','projection','retrying',NULL,NULL,NULL,'wNEIxs0rbxM-NTVzNPOpqvmQ,RkZ_hHpburSH3H2JsAQfv1G9,xw2F5DB-FSyt5jyZjvk0AGO7,1.hn3qdhWL3ljZmuH7WHubmopL','2020-01-01 12:00:00.562828');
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
('016f60fa-1c8c-7524-a82c-24367ebd813a','event-store',0,22,NULL,NULL,1),
('016f60fa-1c8c-7524-a82c-24367ebd813a','event-store',1,22,NULL,NULL,1),
('01a2af7f-a3b6-70b5-b3ff-dded5bc276e4','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b3ff-dded5bc276e4','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b4eb-f23fee5c802f','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b4eb-f23fee5c802f','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b593-7cc7729687ed','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b593-7cc7729687ed','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b6a3-46568a84fb6c','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b6a3-46568a84fb6c','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b731-077bba7ea8d5','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b731-077bba7ea8d5','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b88b-72fd67c6c66a','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b88b-72fd67c6c66a','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b947-70bc3747957a','event-store',0,2,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-b947-70bc3747957a','event-store',1,2,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-bac9-de3ef60558be','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-bac9-de3ef60558be','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-bb57-a700392a9f40','event-store',0,22,NULL,NULL,1),
('01a2af7f-a3b6-70b5-bb57-a700392a9f40','event-store',1,22,NULL,NULL,1),
('01a2af7f-a3b6-70b5-bc49-169c0219e215','event-capture',0,2,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-bc49-169c0219e215','event-capture',1,2,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-bd52-0bb6cf425a52','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-bd52-0bb6cf425a52','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-be31-373c70d48a31','read-model:account-summary',0,3,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-be31-373c70d48a31','read-model:account-summary',1,3,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-bf6a-b9b84153913f','event-store',0,4,NULL,NULL,NULL),
('01a2af7f-a3b6-70b5-bf6a-b9b84153913f','event-store',1,4,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-80a6-6d370d5b9dab','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-80a6-6d370d5b9dab','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-81c6-d4795e65c013','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-81c6-d4795e65c013','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-82f1-6790b75a4c80','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-82f1-6790b75a4c80','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-836a-9e8af8403037','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-836a-9e8af8403037','event-store',1,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-8420-44f53e4f482e','event-store',0,22,NULL,NULL,NULL),
('01a2af7f-a3b6-70b6-8420-44f53e4f482e','event-store',1,22,NULL,NULL,NULL);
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
('7d99940f-2aaa-81be-9414-2d9619d72bc1','01a2af7f-a3b6-70b6-82f1-6790b75a4c80','event-store',0,21,'M-1',0);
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
('01a2af7f-b967-70d7-af11-09b12c023741','01a2af7f-a3b6-70b6-80a6-6d370d5b9dab','event-store','M-1',2103532980103391994,21,0,'DEAD_LETTER_KEY',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01 12:00:23.147037',0,'{\"position\":21,\"id\":\"016f60fa-6f09-72b6-8aaa-d0cba786b37a\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":12,\\\"n\\\":13}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-6f09-72b6-8927-0c1a76381a4d\\\",\\\"correlation_id\\\":\\\"016f60fa-6f09-72b6-8927-0c1a76381a4d\\\"}\",\"occurred_at\":\"2020-01-01T12:00:22.793407Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}'),
('01a2af7f-b967-70d7-b009-95700584a6f1','01a2af7f-a3b6-70b6-80a6-6d370d5b9dab','event-store','M-1',2103532980103391994,22,0,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01 12:00:23.147037',0,'{\"position\":22,\"id\":\"016f60fa-6f8a-73e2-8659-e0ef998a2f90\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":25,\\\"n\\\":14}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-6f8a-73e2-8544-083076d04e20\\\",\\\"correlation_id\\\":\\\"016f60fa-6f8a-73e2-8544-083076d04e20\\\"}\",\"occurred_at\":\"2020-01-01T12:00:22.922587Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":2}'),
('01a2af7f-b967-70d7-b144-66bb1d790ed0','01a2af7f-a3b6-70b6-81c6-d4795e65c013','event-store','M-1',2103532980103391994,21,0,'DEAD_LETTER',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01 12:00:23.149494',0,'{\"position\":21,\"id\":\"016f60fa-6f09-72b6-8aaa-d0cba786b37a\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":12,\\\"n\\\":13}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-6f09-72b6-8927-0c1a76381a4d\\\",\\\"correlation_id\\\":\\\"016f60fa-6f09-72b6-8927-0c1a76381a4d\\\"}\",\"occurred_at\":\"2020-01-01T12:00:22.793407Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}'),
('01a2af7f-b967-70d7-b2a1-0ca73be9db94','01a2af7f-a3b6-70b6-836a-9e8af8403037','event-store','M-1',2103532980103391994,21,0,'HALTED',1,NULL,'error: handlers/variety.lua:17: unlucky','2020-01-01 12:00:23.153498',0,'{\"position\":21,\"id\":\"016f60fa-6f09-72b6-8aaa-d0cba786b37a\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":12,\\\"n\\\":13}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-6f09-72b6-8927-0c1a76381a4d\\\",\\\"correlation_id\\\":\\\"016f60fa-6f09-72b6-8927-0c1a76381a4d\\\"}\",\"occurred_at\":\"2020-01-01T12:00:22.793407Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}'),
('01a2af7f-b967-70d7-b3d7-ad9a6e5cd1ef','01a2af7f-a3b6-70b6-836a-9e8af8403037','event-store','M-1',2103532980103391994,22,0,'WAITING',0,NULL,NULL,'2020-01-01 12:00:23.153498',0,'{\"position\":22,\"id\":\"016f60fa-6f8a-73e2-8659-e0ef998a2f90\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":25,\\\"n\\\":14}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-6f8a-73e2-8544-083076d04e20\\\",\\\"correlation_id\\\":\\\"016f60fa-6f8a-73e2-8544-083076d04e20\\\"}\",\"occurred_at\":\"2020-01-01T12:00:22.922587Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":2}'),
('01a2af7f-b967-70d7-b467-1a1119bab4f4','01a2af7f-a3b6-70b6-8420-44f53e4f482e','event-store','M-1',2103532980103391994,21,0,'FAILED',1,'2020-01-01 13:00:23.156604','error: handlers/variety.lua:17: unlucky','2020-01-01 12:00:23.156636',0,'{\"position\":21,\"id\":\"016f60fa-6f09-72b6-8aaa-d0cba786b37a\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":12,\\\"n\\\":13}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-6f09-72b6-8927-0c1a76381a4d\\\",\\\"correlation_id\\\":\\\"016f60fa-6f09-72b6-8927-0c1a76381a4d\\\"}\",\"occurred_at\":\"2020-01-01T12:00:22.793407Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":1}'),
('01a2af7f-b967-70d7-b56d-8ea196c7ae93','01a2af7f-a3b6-70b6-8420-44f53e4f482e','event-store','M-1',2103532980103391994,22,0,'WAITING',0,NULL,NULL,'2020-01-01 12:00:23.156636',0,'{\"position\":22,\"id\":\"016f60fa-6f8a-73e2-8659-e0ef998a2f90\",\"key\":\"M-1\",\"partition\":0,\"type\":\"meter.Read\",\"revision\":0,\"payload\":\"{\\\"before\\\":25,\\\"n\\\":14}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60fa-6f8a-73e2-8544-083076d04e20\\\",\\\"correlation_id\\\":\\\"016f60fa-6f8a-73e2-8544-083076d04e20\\\"}\",\"occurred_at\":\"2020-01-01T12:00:22.922587Z\",\"aggregate_type\":\"meter\",\"aggregate_id\":\"M-1\",\"sequence\":2}');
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
('016f60fa-6a58-70bc-b5ed-503401a0c7e3',1,1,'sample.Taken',0,'{\"amount\":4,\"junk\":1}',NULL,'2020-01-01 12:00:21.592462',NULL),
('01a2af7f-b65b-741a-a3ce-4a253c3b0eae',2,0,'watch.LargeWithdrawal',0,'{\"account\":\"A-1\",\"amount\":1000000}','{\"causation_id\":\"016f60fa-6993-70b5-977b-31eb15514267\",\"correlation_id\":\"016f60fa-6993-70b5-969c-c8a87a05bfc1\"}','2020-01-01 12:00:22.381954','A-1');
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
('016f60fa-1a52-714a-9e39-7f25dd0184dd','N-1','note',0,'note.Written',0,'{\"n\":1}',NULL,'2020-01-01 12:00:01.106803',1,1),
('016f60fa-1a99-707e-96a8-d9bcb83172e7','N-1','note',1,'note.Written',0,'{\"n\":2}',NULL,'2020-01-01 12:00:01.177196',1,2),
('016f60fa-1eaf-744d-aea8-34aa21a2a7d7','N-1','note',2,'note.Written',0,'{\"n\":3}',NULL,'2020-01-01 12:00:02.223416',1,3),
('f941e0ea-d88c-575b-980c-62a6a20ad580','L-1','letter',0,'letter.Received',0,'{\"n\":1}','{\"inbox\":\"letters\",\"message_id\":\"m-1\"}','2020-01-01 12:00:10.567816',1,4),
('016f60fa-68d3-7078-859f-d0e071049750','A-1','bank.account',0,'account.Opened',0,'{\"iban\":\"DE01\"}','{\"causation_id\":\"016f60fa-68d3-7078-84d3-bb2dfd9760a6\",\"correlation_id\":\"016f60fa-68d3-7078-84d3-bb2dfd9760a6\"}','2020-01-01 12:00:21.203841',0,5),
('016f60fa-692c-76a8-a480-f7b744763d5b','A-1','bank.account',1,'account.Deposited',0,'{\"amount\":3000000}','{\"causation_id\":\"00000000-0000-4000-8000-0000000000c1\",\"correlation_id\":\"00000000-0000-4000-8000-0000000000c1\"}','2020-01-01 12:00:21.292826',0,6),
('016f60fa-6993-70b5-977b-31eb15514267','A-1','bank.account',2,'account.Withdrawn',0,'{\"amount\":1000000}','{\"by\":\"Zoë\",\"causation_id\":\"016f60fa-6993-70b5-969c-c8a87a05bfc1\",\"correlation_id\":\"016f60fa-6993-70b5-969c-c8a87a05bfc1\"}','2020-01-01 12:00:21.395826',0,7),
('016f60fa-69d5-7338-9921-efeb9971a094','A-2','bank.account',0,'account.Opened',0,'{\"iban\":\"DE02\"}','{\"causation_id\":\"016f60fa-69d5-7338-982b-56ceda57fd0c\",\"correlation_id\":\"016f60fa-69d5-7338-982b-56ceda57fd0c\"}','2020-01-01 12:00:21.461778',1,8),
('016f60fa-6abd-7518-b6e8-a0117421a0de','O-1','shop.order',0,'order.Placed',0,'{\"customer\":\"Ada\",\"item\":\"tea\",\"order_id\":\"O-1\",\"total\":450}','{\"causation_id\":\"016f60fa-6abd-7518-b5c4-f1750c2c4986\",\"correlation_id\":\"016f60fa-6abd-7518-b5c4-f1750c2c4986\"}','2020-01-01 12:00:21.693619',0,9),
('016f60fa-6b06-775a-b0fe-ae2b35a903ef','O-2','shop.order',0,'order.Placed',0,'{\"customer\":\"Ada\",\"item\":\"tea\",\"order_id\":\"O-2\",\"total\":450}','{\"causation_id\":\"016f60fa-6b06-775a-af9f-435f7cb8b605\",\"correlation_id\":\"016f60fa-6b06-775a-af9f-435f7cb8b605\"}','2020-01-01 12:00:21.766380',1,10),
('016f60fa-6b54-76de-84ae-bfd0e61a24c9','O-3','shop.order',0,'order.Placed',0,'{\"customer\":\"Ada\",\"item\":\"tea\",\"order_id\":\"O-3\",\"total\":450}','{\"causation_id\":\"016f60fa-6b54-76de-8308-be953c7eaf20\",\"correlation_id\":\"016f60fa-6b54-76de-8308-be953c7eaf20\"}','2020-01-01 12:00:21.844137',0,11),
('016f60fa-6bb5-72c6-9938-01088155c330','O-1','service',0,'payment.Authorized',0,'{\"order_id\":\"O-1\",\"authorization\":\"auth-O-1\"}',NULL,'2020-01-01 12:00:21.941638',0,12),
('016f60fa-6bb5-72c6-9aac-40d38022b84d','O-1','service',1,'stock.Reserved',0,'{\"order_id\":\"O-1\",\"authorization\":\"auth-O-1\"}',NULL,'2020-01-01 12:00:21.941638',0,13),
('016f60fa-6bb5-72c6-9bea-a2ca975a666b','O-1','service',2,'shipment.Accepted',0,'{\"order_id\":\"O-1\",\"authorization\":\"auth-O-1\"}',NULL,'2020-01-01 12:00:21.941638',0,14),
('016f60fa-6c1b-7332-977f-ebbc91251cc1','O-2','service',0,'payment.Authorized',0,'{\"order_id\":\"O-2\",\"authorization\":\"auth-O-2\"}',NULL,'2020-01-01 12:00:22.043238',1,15),
('016f60fa-6c74-7693-8553-cab3fe489428','O-3','service',0,'payment.Authorized',0,'{\"order_id\":\"O-3\",\"authorization\":\"auth-O-3\"}',NULL,'2020-01-01 12:00:22.132207',0,16),
('016f60fa-6c74-7693-868f-9830b1b92dfa','O-3','service',1,'stock.SoldOut',0,'{\"order_id\":\"O-3\",\"authorization\":\"auth-O-3\"}',NULL,'2020-01-01 12:00:22.132207',0,17),
('01a2af7f-b65b-741a-addf-1209463a58ca','O-1','shop.order',1,'order.Completed',0,'{\"order_id\":\"O-1\"}','{\"causation_id\":\"016f60fa-6bb5-72c6-9bea-a2ca975a666b\",\"correlation_id\":\"016f60fa-6bb5-72c6-9bea-a2ca975a666b\",\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\"}','2020-01-01 12:00:22.393811',0,18),
('016f60fa-6e79-7164-b7de-1184b65dbb6f','A-2','bank.account',1,'account.Closed',0,'{}','{\"causation_id\":\"016f60fa-6e79-7164-b672-d03f4748c673\",\"correlation_id\":\"016f60fa-6e79-7164-b672-d03f4748c673\"}','2020-01-01 12:00:22.649480',1,19),
('016f60fa-72d8-76f3-801d-60c0f9ab989f','A-1','bank.account',3,'account.Deposited',0,'{\"amount\":5}','{\"causation_id\":\"016f60fa-72d8-76f2-bfe9-df25ba7a0554\",\"correlation_id\":\"016f60fa-72d8-76f2-bfe9-df25ba7a0554\"}','2020-01-01 12:00:23.768588',0,23),
('016f60fa-72fc-75c9-8cba-ebcaddd1e77a','N-1','note',3,'note.Written',0,'{\"n\":4}',NULL,'2020-01-01 12:00:23.804521',1,24);
CREATE TABLE `EVENT_STORE_GLOBAL_POSITION` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_STORE_GLOBAL_POSITION` VALUES
(1,24);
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
('event-store',22,NULL,NULL,0,NULL,NULL);
CREATE TABLE `MOONTIDE_HLC_CHECKPOINT` (
  `node_key` varchar(255) NOT NULL,
  `hlc` bigint(20) NOT NULL,
  PRIMARY KEY (`node_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_HLC_CHECKPOINT` VALUES
('moontide-41',103407945147809801),
('moontide-55',103407943776141316),
('moontide-9',103407944368652290);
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
('f941e0ea-d88c-575b-980c-62a6a20ad580','letters',NULL,'m-1',0,'2020-01-01 12:00:10.567566');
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
('a6db532e-b2b4-5f29-abbc-7a8434f22594','01a2af7f-af0c-77e2-844a-acb4e70e300a','letters','map failed: handlers/messaging.lua:29: unlucky',7,'2020-01-01 12:00:10.567566');
CREATE TABLE `MOONTIDE_INBOX_PARTS` (
  `letter_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `part_no` bigint(20) NOT NULL,
  `kind` varchar(255) NOT NULL,
  `name` longblob NOT NULL,
  `content` longblob NOT NULL,
  PRIMARY KEY (`letter_id`,`part_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_INBOX_PARTS` VALUES
('a6db532e-b2b4-5f29-abbc-7a8434f22594',0,'position','',0x313739383234303731303232342D30),
('a6db532e-b2b4-5f29-abbc-7a8434f22594',1,'header',0x776562686F6F6B2D6964,0x6D2D32),
('a6db532e-b2b4-5f29-abbc-7a8434f22594',2,'header',0x6576656E742D74797065,0x6C65747465722E5265636569766564),
('a6db532e-b2b4-5f29-abbc-7a8434f22594',3,'body','',0x7B226E223A327D);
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
('letters','2020-01-01 12:00:10.567566',NULL,1,0,0,0,1);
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
('016f60fa-1f1b-70e3-b1d5-06d6d7147b7a','resting','parcel.Moved','00000000-0000-4000-8000-000000000001',313,'P-1','2020-01-01 12:00:02.331861','pending','2020-01-01 12:00:02.331861',0,NULL,NULL,NULL,NULL),
('016f60fa-1f1b-70e3-b2e7-ec06cda3fad5','failing','parcel.Moved','00000000-0000-4000-8000-000000000001',313,'P-1','2020-01-01 12:00:02.331861','done','2020-01-01 12:00:10.549148',1,NULL,NULL,'2020-01-01 12:00:10.541601',NULL),
('016f60fa-1f1b-70e3-b3d5-5fd3d6217627','delayed','parcel.Moved','00000000-0000-4000-8000-000000000001',313,'P-1','2020-01-01 12:00:02.331861','done','2020-01-01 12:00:10.554831',1,NULL,NULL,'2020-01-01 12:00:10.553079',NULL),
('016f60fa-1fb3-70e2-a0df-d92aad359095','resting','parcel.Moved','00000000-0000-4000-8000-000000000002',20,'P-1','2020-01-01 12:00:02.483974','pending','2020-01-01 12:00:02.483974',0,NULL,NULL,NULL,NULL),
('016f60fa-1fb3-70e2-a16e-1ce83b797cc4','failing','parcel.Moved','00000000-0000-4000-8000-000000000002',20,'P-1','2020-01-01 12:00:02.483974','failed','2020-01-01 12:00:10.577648',1,NULL,'error: handlers/parcels.lua:16: unlucky','2020-01-01 12:00:10.575464',NULL),
('016f60fa-1fb3-70e2-a294-c1e79d461fa0','delayed','parcel.Moved','00000000-0000-4000-8000-000000000002',20,'P-1','2020-01-01 12:00:02.483974','delayed','2020-01-01 13:00:10.579275',1,NULL,'error: handlers/parcels.lua:16: unlucky','2020-01-01 12:00:10.577901',NULL),
('016f60fa-2013-7254-9d74-7fa7bfd2bb5e','resting','parcel.Moved','00000000-0000-4000-8000-000000000003',20,'P-1','2020-01-01 12:00:02.579667','pending','2020-01-01 12:00:02.579667',0,NULL,NULL,NULL,NULL),
('016f60fa-2013-7254-9e43-9f49f0abebe2','failing','parcel.Moved','00000000-0000-4000-8000-000000000003',20,'P-1','2020-01-01 12:00:02.579667','held','2020-01-01 12:00:02.579667',0,NULL,NULL,NULL,NULL),
('016f60fa-2013-7254-9f23-f912ef174a8f','delayed','parcel.Moved','00000000-0000-4000-8000-000000000003',20,'P-1','2020-01-01 12:00:02.579667','held','2020-01-01 12:00:02.579667',0,NULL,NULL,NULL,NULL),
('016f60fa-7334-70fa-8d2b-fffce04910e2','scales','parcel.Weighed','016f60fa-7334-70fa-8c21-3f31c4364300',7,NULL,'2020-01-01 12:00:23.860408','pending','2020-01-01 12:00:23.860408',0,NULL,NULL,NULL,NULL);
CREATE TABLE `MOONTIDE_JOB_LISTENERS` (
  `listener` varchar(255) NOT NULL,
  `rate_at` datetime(6) DEFAULT NULL,
  `paused_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`listener`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_JOB_LISTENERS` VALUES
('delayed',NULL,NULL),
('failing',NULL,NULL),
('resting',NULL,'2020-01-01 12:00:00.984516'),
('scales',NULL,NULL);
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
CREATE TABLE `MOONTIDE_OUTBOX_PUBLISHERS` (
  `publisher_name` varchar(255) NOT NULL,
  `paused` tinyint(1) NOT NULL DEFAULT 0,
  `pause_reason` varchar(1000) DEFAULT NULL,
  `outage` varchar(1000) DEFAULT NULL,
  `retry_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`publisher_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_OUTBOX_PUBLISHERS` VALUES
('archive',1,NULL,NULL,NULL),
('feed',0,NULL,NULL,NULL),
('partner',0,NULL,NULL,NULL);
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
INSERT INTO `MOONTIDE_REBUILDS` VALUES
('note-totals','KEPT','note_totals','note_totals__2',NULL,0,315360000000000,'2020-01-01 12:00:01.933583',NULL,NULL,'');
CREATE TABLE `MOONTIDE_SCHEMA` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `version` int(11) NOT NULL,
  `installed_at` datetime(6) NOT NULL,
  `upgraded_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SCHEMA` VALUES
(1,1,'2026-12-25 23:18:27.390658',NULL);
CREATE TABLE `MOONTIDE_TYPED_TYPES` (
  `event_type` varchar(255) NOT NULL,
  `digest` varchar(255) NOT NULL,
  PRIMARY KEY (`event_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_TYPED_TYPES` VALUES
('parcel.Moved','rkGxbF55YZjAaHjAnYCHqj77'),
('parcel.Weighed','DFCQpKiXr7WwszuWK7rTfgyr');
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
('01a2af7f-a6e7-75fd-af66-bb5a7cfd2217','partner','01a2af7f-a6e7-75fd-ab80-10cc8278087c','note.Shared',NULL,NULL,'016f60fa-1a52-714a-9e39-7f25dd0184dd','016f60fa-1a52-714a-9e39-7f25dd0184dd','2020-01-01 12:00:01.468008','{\"n\":1}','published','2020-01-01 12:00:01.467992','2020-01-01 12:00:01.515858','2020-01-01 12:00:01.496651',NULL,1,'2020-01-01 12:00:01.467992','N-1',NULL,NULL,103407943776141313,NULL,NULL),
('01a2af7f-a6e7-75fd-b0be-31bc0ee722de','archive','01a2af7f-a6e7-75fd-ac74-6f1973b3ee24','note.Kept',NULL,NULL,'016f60fa-1a52-714a-9e39-7f25dd0184dd','016f60fa-1a52-714a-9e39-7f25dd0184dd','2020-01-01 12:00:01.468018','{\"n\":1}','pending','2020-01-01 12:00:01.467992',NULL,NULL,NULL,0,'2020-01-01 12:00:01.467992','N-1',NULL,NULL,103407943776141314,NULL,NULL),
('01a2af7f-a6e7-75fd-b1b2-b43fa829c6cc','partner','01a2af7f-a6e7-75fd-ad40-b07a69fcef4d','note.Shared',NULL,NULL,'016f60fa-1a99-707e-96a8-d9bcb83172e7','016f60fa-1a99-707e-96a8-d9bcb83172e7','2020-01-01 12:00:01.468023','{\"n\":2}','parked','2020-01-01 12:00:01.467992',NULL,NULL,'handlers/messaging.lua:6: unlucky',1,'2020-01-01 12:00:02.553070','N-1',NULL,NULL,103407943776141315,NULL,NULL),
('01a2af7f-a6e7-75fd-b264-540148245d45','archive','01a2af7f-a6e7-75fd-aeac-798d0208ad49','note.Kept',NULL,NULL,'016f60fa-1a99-707e-96a8-d9bcb83172e7','016f60fa-1a99-707e-96a8-d9bcb83172e7','2020-01-01 12:00:01.468025','{\"n\":2}','pending','2020-01-01 12:00:01.467992',NULL,NULL,NULL,0,'2020-01-01 12:00:01.467992','N-1',NULL,NULL,103407943776141316,NULL,NULL),
('01a2af7f-af0c-77e1-bfbe-b1a24fee0ad2','partner','01a2af7f-af0c-77e1-bd04-013416cc750f','note.Shared',NULL,NULL,'016f60fa-1eaf-744d-aea8-34aa21a2a7d7','016f60fa-1eaf-744d-aea8-34aa21a2a7d7','2020-01-01 12:00:10.508102','{\"n\":3}','pending','2020-01-01 12:00:10.508079',NULL,NULL,NULL,0,'2020-01-01 12:00:10.508079','N-1',NULL,NULL,103407944368652289,NULL,NULL),
('01a2af7f-af0c-77e2-808c-cbd6d8f7e31a','archive','01a2af7f-af0c-77e1-bed1-baef35d1d620','note.Kept',NULL,NULL,'016f60fa-1eaf-744d-aea8-34aa21a2a7d7','016f60fa-1eaf-744d-aea8-34aa21a2a7d7','2020-01-01 12:00:10.508109','{\"n\":3}','pending','2020-01-01 12:00:10.508079',NULL,NULL,NULL,0,'2020-01-01 12:00:10.508079','N-1',NULL,NULL,103407944368652290,NULL,NULL),
('01a2af7f-b65b-741a-b95f-2add8fb2c25a','payments','345b22e4-f969-5bb6-a28a-d8a6dbbda8b9','payment.Authorize',NULL,NULL,'016f60fa-6abd-7518-b5c4-f1750c2c4986','016f60fa-6abd-7518-b6e8-a0117421a0de','2020-01-01 12:00:22.393611','{\"amount\":450,\"order_id\":\"O-1\"}','pending','2020-01-01 12:00:22.397307',NULL,NULL,NULL,0,'2020-01-01 12:00:22.397307','O-1',NULL,NULL,103407945147809793,NULL,'{\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\",\"step\":\"payment\",\"kind\":\"command\",\"round\":1}'),
('01a2af7f-b65b-741a-ba12-336742778ed7','payments','b6d040a5-db77-5860-87ee-7aa12f7db85e','payment.Authorize',NULL,NULL,'016f60fa-6b06-775a-af9f-435f7cb8b605','016f60fa-6b06-775a-b0fe-ae2b35a903ef','2020-01-01 12:00:22.393712','{\"amount\":450,\"order_id\":\"O-2\"}','pending','2020-01-01 12:00:22.397307',NULL,NULL,NULL,0,'2020-01-01 12:00:22.397307','O-2',NULL,NULL,103407945147809794,NULL,'{\"saga_id\":\"O-2\",\"saga_type\":\"order-fulfilment\",\"step\":\"payment\",\"kind\":\"command\",\"round\":1}'),
('01a2af7f-b65b-741a-bb77-93553deaa4d0','payments','0418d63a-bc57-5b14-9cf7-dbcc3b3b8ae9','payment.Authorize',NULL,NULL,'016f60fa-6b54-76de-8308-be953c7eaf20','016f60fa-6b54-76de-84ae-bfd0e61a24c9','2020-01-01 12:00:22.393742','{\"amount\":450,\"order_id\":\"O-3\"}','pending','2020-01-01 12:00:22.397307',NULL,NULL,NULL,0,'2020-01-01 12:00:22.397307','O-3',NULL,NULL,103407945147809795,NULL,'{\"saga_id\":\"O-3\",\"saga_type\":\"order-fulfilment\",\"step\":\"payment\",\"kind\":\"command\",\"round\":1}'),
('01a2af7f-b65b-741a-bc57-1ea6ce0fc2c6','warehouse','a7231c12-c232-5fb0-8ea8-68266292a727','stock.Reserve',NULL,NULL,'016f60fa-6bb5-72c6-9938-01088155c330','016f60fa-6bb5-72c6-9938-01088155c330','2020-01-01 12:00:22.393763','{\"item\":\"tea\",\"order_id\":\"O-1\"}','pending','2020-01-01 12:00:22.397307',NULL,NULL,NULL,0,'2020-01-01 12:00:22.397307','O-1',NULL,NULL,103407945147809796,NULL,'{\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\",\"step\":\"stock\",\"kind\":\"command\",\"round\":1}'),
('01a2af7f-b65b-741a-bd91-fe7d7a8226ba','carrier','48d0ebbb-0c8b-5924-a0eb-e799fede6dd1','shipment.Request',NULL,NULL,'016f60fa-6bb5-72c6-9aac-40d38022b84d','016f60fa-6bb5-72c6-9aac-40d38022b84d','2020-01-01 12:00:22.393782','{\"customer\":\"Ada\",\"order_id\":\"O-1\"}','pending','2020-01-01 12:00:22.397307',NULL,NULL,NULL,0,'2020-01-01 12:00:22.397307','O-1',NULL,NULL,103407945147809797,NULL,'{\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\",\"step\":\"shipment\",\"kind\":\"command\",\"round\":1}'),
('01a2af7f-b65b-741a-bede-9c3e589b0812','mail','21fd10b7-e38c-58f9-a584-8d5aee7008b8','mail.ConfirmOrder',NULL,NULL,'016f60fa-6bb5-72c6-9bea-a2ca975a666b','016f60fa-6bb5-72c6-9bea-a2ca975a666b','2020-01-01 12:00:22.393788','{\"customer\":\"Ada\",\"order_id\":\"O-1\"}','pending','2020-01-01 12:00:22.397307',NULL,NULL,NULL,0,'2020-01-01 12:00:22.397307','O-1',NULL,NULL,103407945147809798,NULL,'{\"saga_id\":\"O-1\",\"saga_type\":\"order-fulfilment\",\"step\":\"confirmation\",\"kind\":\"command\",\"round\":1}'),
('01a2af7f-b65b-741a-bf7f-6d7dfc5f897f','warehouse','5ddb4c2d-978d-5e5b-ab96-1c8c35d9d204','stock.Reserve',NULL,NULL,'016f60fa-6c1b-7332-977f-ebbc91251cc1','016f60fa-6c1b-7332-977f-ebbc91251cc1','2020-01-01 12:00:22.395788','{\"item\":\"tea\",\"order_id\":\"O-2\"}','pending','2020-01-01 12:00:22.397307',NULL,NULL,NULL,0,'2020-01-01 12:00:22.397307','O-2',NULL,NULL,103407945147809799,NULL,'{\"saga_id\":\"O-2\",\"saga_type\":\"order-fulfilment\",\"step\":\"stock\",\"kind\":\"command\",\"round\":1}'),
('01a2af7f-b65b-741b-8044-ccd493ba6a74','warehouse','3012f3b5-7075-5a26-babc-9683dee96a8b','stock.Reserve',NULL,NULL,'016f60fa-6c74-7693-8553-cab3fe489428','016f60fa-6c74-7693-8553-cab3fe489428','2020-01-01 12:00:22.395875','{\"item\":\"tea\",\"order_id\":\"O-3\"}','pending','2020-01-01 12:00:22.397307',NULL,NULL,NULL,0,'2020-01-01 12:00:22.397307','O-3',NULL,NULL,103407945147809800,NULL,'{\"saga_id\":\"O-3\",\"saga_type\":\"order-fulfilment\",\"step\":\"stock\",\"kind\":\"command\",\"round\":1}'),
('01a2af7f-b65b-741b-812c-21b702d5f209','payments','858902d2-d9e7-54fd-bbbb-1629fb8d3915','payment.Void',NULL,NULL,'016f60fa-6c74-7693-868f-9830b1b92dfa','016f60fa-6c74-7693-868f-9830b1b92dfa','2020-01-01 12:00:22.395933','{\"authorization\":\"auth-O-3\",\"order_id\":\"O-3\"}','pending','2020-01-01 12:00:22.397307',NULL,NULL,NULL,0,'2020-01-01 12:00:22.397307','O-3',NULL,NULL,103407945147809801,NULL,'{\"saga_id\":\"O-3\",\"saga_type\":\"order-fulfilment\",\"step\":\"payment\",\"kind\":\"compensation\",\"round\":1}');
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
('inbox','letters',0,NULL,1),
('inbox','letters',1,NULL,1),
('listener','large-withdrawals',0,NULL,8),
('listener','large-withdrawals',1,NULL,8),
('listener','notes',0,NULL,8),
('listener','notes',1,NULL,8),
('projection','account-summary',0,NULL,8),
('projection','account-summary',1,NULL,8),
('projection','blocked',0,NULL,8),
('projection','blocked',1,NULL,8),
('projection','buried',0,NULL,8),
('projection','buried',1,NULL,8),
('projection','daily-turnover',0,NULL,8),
('projection','daily-turnover',1,NULL,8),
('projection','groups',0,NULL,8),
('projection','groups',1,NULL,8),
('projection','halted',0,NULL,8),
('projection','halted',1,NULL,8),
('projection','mirror',0,NULL,8),
('projection','mirror',1,NULL,8),
('projection','note-totals',0,NULL,8),
('projection','note-totals',1,NULL,8),
('projection','note-totals@shadow',0,NULL,1),
('projection','note-totals@shadow',1,NULL,1),
('projection','order-status',0,NULL,8),
('projection','order-status',1,NULL,8),
('projection','paused',0,NULL,8),
('projection','paused',1,NULL,8),
('projection','retrying',0,NULL,8),
('projection','retrying',1,NULL,8),
('projection','samples',0,NULL,8),
('projection','samples',1,NULL,8),
('projection','skipping',0,NULL,8),
('projection','skipping',1,NULL,8),
('publisher','archive',0,NULL,8),
('publisher','archive',1,NULL,8),
('publisher','feed',0,NULL,8),
('publisher','feed',1,NULL,8),
('publisher','partner',0,NULL,8),
('publisher','partner',1,NULL,8),
('route','note-feed',0,NULL,8),
('route','note-feed',1,NULL,8),
('saga','delivery-watch',0,NULL,8),
('saga','delivery-watch',1,NULL,8),
('saga','order-fulfilment',0,NULL,8),
('saga','order-fulfilment',1,NULL,8);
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
('016f60fa-72ab-74f2-ba74-b29e72b920c7','groups',7,0,'all','groups',0,'{\"total\":39}',NULL,1,1,'2020-01-01 12:00:23.723601'),
('016f60fa-72ad-77ed-8533-58e55e6c0a8d','groups',8,0,'all','groups',0,'{\"total\":12}','{\"causation_id\":\"016f60fa-6ed9-7197-8837-c368155afe10\",\"correlation_id\":\"016f60fa-6ed9-7197-8837-c368155afe10\"}',1,0,'2020-01-01 12:00:23.725504'),
('016f60fa-72ad-77ed-86d1-43a13948dc1d','groups',9,0,'all','groups',0,'{\"total\":25}','{\"causation_id\":\"016f60fa-6f09-72b6-8927-0c1a76381a4d\",\"correlation_id\":\"016f60fa-6f09-72b6-8927-0c1a76381a4d\"}',1,0,'2020-01-01 12:00:23.725504'),
('016f60fa-72ad-77ed-87f5-a0fa6eff1600','groups',10,0,'all','groups',0,'{\"total\":39}','{\"causation_id\":\"016f60fa-6f8a-73e2-8544-083076d04e20\",\"correlation_id\":\"016f60fa-6f8a-73e2-8544-083076d04e20\"}',1,0,'2020-01-01 12:00:23.725504'),
('01a2af7f-b65b-741a-a1a3-d03733151ba7','account-summary',1,0,'A-1','account-summary',0,'{\"balance\":2000000,\"iban\":\"DE01\"}','{\"by\":\"Zoë\",\"causation_id\":\"016f60fa-6993-70b5-969c-c8a87a05bfc1\",\"correlation_id\":\"016f60fa-6993-70b5-969c-c8a87a05bfc1\"}',1,0,'2020-01-01 12:00:22.366626'),
('01a2af7f-b967-70d7-a5c8-1cd759f1ad58','account-summary',3,1,'A-2','account-summary',0,'{\"balance\":0,\"iban\":\"DE02\"}','{\"causation_id\":\"016f60fa-6e79-7164-b672-d03f4748c673\",\"correlation_id\":\"016f60fa-6e79-7164-b672-d03f4748c673\"}',1,1,'2020-01-01 12:00:23.125509'),
('01a2af7f-b967-70d7-ab85-1a1f02d79ca6','groups',3,0,'group-1','groups',0,'{\"total\":13}','{\"causation_id\":\"016f60fa-6f09-72b6-8927-0c1a76381a4d\",\"correlation_id\":\"016f60fa-6f09-72b6-8927-0c1a76381a4d\"}',1,0,'2020-01-01 12:00:23.138069'),
('01a2af7f-b967-70d7-ad01-5228177aca7d','groups',5,1,'group-0','groups',0,'{\"total\":26}','{\"causation_id\":\"016f60fa-6f8a-73e2-8544-083076d04e20\",\"correlation_id\":\"016f60fa-6f8a-73e2-8544-083076d04e20\"}',1,0,'2020-01-01 12:00:23.138069'),
('01a2af7f-b967-70d7-ae5d-92254f56f6c3','groups',6,0,'all','groups',0,'{\"total\":39}','{\"causation_id\":\"016f60fa-6f8a-73e2-8544-083076d04e20\",\"correlation_id\":\"016f60fa-6f8a-73e2-8544-083076d04e20\"}',1,0,'2020-01-01 12:00:23.138069');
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
('note-totals','N-1',0),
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
('account-summary','2020-01-01 12:00:00.536904',NULL,'2020-01-01 12:00:00.759991',NULL),
('groups','2020-01-01 12:00:00.535365',NULL,'2020-01-01 12:00:00.691307',NULL);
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
('01a2af7f-b65b-741a-ae81-f7aeede0bde4','order-fulfilment','O-2','moontide:step','01a2af7f-b65b-741a-a6fc-8547d77272ec','2020-01-01 12:05:22.395764','{\"step\":\"stock\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60fa-6c1b-7332-977f-ebbc91251cc1\",\"causation_id\":\"016f60fa-6c1b-7332-977f-ebbc91251cc1\",\"saga_id\":\"O-2\",\"saga_type\":\"order-fulfilment\"}',1,'PENDING',0,'2020-01-01 12:05:22.395764',NULL),
('01a2af7f-b65b-741a-b00b-f444fb49df84','order-fulfilment','O-3','moontide:step','01a2af7f-b65b-741a-a874-3d36e9f45cc2','2020-01-01 12:10:22.395906','{\"step\":\"payment\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60fa-6c74-7693-868f-9830b1b92dfa\",\"causation_id\":\"016f60fa-6c74-7693-868f-9830b1b92dfa\",\"saga_id\":\"O-3\",\"saga_type\":\"order-fulfilment\"}',0,'PENDING',0,'2020-01-01 12:10:22.395906',NULL),
('01a2af7f-b65b-741b-8737-c5806c948040','delivery-watch','O-1','delivery','01a2af7f-b65b-741b-86f3-fd5aed45c7ea','2020-01-08 12:00:22.431894',NULL,'{\"causation_id\":\"01a2af7f-b65b-741a-addf-1209463a58ca\",\"correlation_id\":\"016f60fa-6bb5-72c6-9bea-a2ca975a666b\",\"saga_id\":\"O-1\",\"saga_type\":\"delivery-watch\"}',0,'PENDING',0,'2020-01-08 12:00:22.431894',NULL);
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
('01a2af7f-b65b-741a-a46c-9cd3c81361c6','order-fulfilment','O-1','{\"authorization\":\"auth-O-1\",\"customer\":\"Ada\",\"item\":\"tea\",\"total\":450}',2624645116258902470,'2020-01-01 12:00:22.395929'),
('01a2af7f-b65b-741a-a6fc-8547d77272ec','order-fulfilment','O-2','{\"authorization\":\"auth-O-2\",\"customer\":\"Ada\",\"item\":\"tea\",\"total\":450}',2809266811176121068,NULL),
('01a2af7f-b65b-741a-a874-3d36e9f45cc2','order-fulfilment','O-3','{\"authorization\":\"auth-O-3\",\"customer\":\"Ada\",\"item\":\"tea\",\"total\":450}',2915022164878187714,NULL);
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
('016f60fa-71d9-721a-908c-a8cac6796bcb','01a2af7f-bb18-714b-a92d-fe1d5ea02989','old-host','qAsHqEsBSXs7uMFE3rmVubpa','LIVE','2026-12-25 23:18:33.513632',NULL,'handlers/account.lua added, handlers/account_summary.lua added, handlers/daily_turnover.lua added, handlers/delivery_watch.lua added, handlers/large_withdrawals.lua added, handlers/messaging.lua added, handlers/note_totals.lua added, handlers/order.lua added, handlers/order_fulfilment.lua added, handlers/order_status.lua added, handlers/parcels.lua added, handlers/publishers.lua added, handlers/variety.lua added, sql/daily_turnover.sql added, sql/moves.sql added, sql/seen.sql added; projection \'account-summary\' added, sql_projection \'daily-turnover\' added, saga \'delivery-watch\' added, listener \'large-withdrawals\' added, listener \'notes\' added, route \'note-feed\' added, projection \'note-totals\' added, saga \'order-fulfilment\' added, projection \'order-status\' added, projection \'samples\' added, projection \'groups\' added, projection \'mirror\' added, projection \'paused\' added, sql_projection \'blocked\' added, sql_projection \'buried\' added, sql_projection \'skipping\' added, sql_projection \'halted\' added, sql_projection \'retrying\' added',NULL);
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
('A-1','01a2af7f-b65b-741a-a1a3-d03733151ba7','{\"balance\":2000000,\"iban\":\"DE01\"}',2000000,'DE01');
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
('g','01a2af7f-b65b-741b-850c-322e55699860','{\"at_time\":\"23:59:01\",\"good\":true,\"grade\":\"b\",\"label\":\"Zoë\'s \\\\ 茶 🍵\",\"large\":9007199254740993,\"on_day\":\"2019-02-28\",\"place\":{\"city\":\"Köln\"},\"price\":\"12.50\",\"ratio\":0.25,\"raw\":\"AP8=\",\"ref\":\"00000000-0000-4000-8000-000000000001\",\"sizes\":[3,1],\"tags\":[\"x\"],\"taken\":\"2019-02-28T23:59:01.000001Z\",\"total\":40}',NULL,'23:59:01.000000',1,'b','Zoë\'s \\ 茶 🍵','2019-02-28',12.50,0.25,0x00FF,'00000000-0000-4000-8000-000000000001','2019-02-28 23:59:01.000001',40);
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
('all','016f60fa-72ad-77ed-87f5-a0fa6eff1600','{\"total\":39}'),
('group-0','01a2af7f-b967-70d7-ad01-5228177aca7d','{\"total\":26}'),
('group-1','01a2af7f-b967-70d7-ab85-1a1f02d79ca6','{\"total\":13}');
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
('016f60fa-6ed9-7197-8981-80f981a9e51b','M-1','meter',0,'meter.Read',0,'{\"before\":0,\"n\":12}','{\"causation_id\":\"016f60fa-6ed9-7197-8837-c368155afe10\",\"correlation_id\":\"016f60fa-6ed9-7197-8837-c368155afe10\"}','2020-01-01 12:00:22.745487',0,20),
('016f60fa-6f09-72b6-8aaa-d0cba786b37a','M-1','meter',1,'meter.Read',0,'{\"before\":12,\"n\":13}','{\"causation_id\":\"016f60fa-6f09-72b6-8927-0c1a76381a4d\",\"correlation_id\":\"016f60fa-6f09-72b6-8927-0c1a76381a4d\"}','2020-01-01 12:00:22.793407',0,21),
('016f60fa-6f8a-73e2-8659-e0ef998a2f90','M-1','meter',2,'meter.Read',0,'{\"before\":25,\"n\":14}','{\"causation_id\":\"016f60fa-6f8a-73e2-8544-083076d04e20\",\"correlation_id\":\"016f60fa-6f8a-73e2-8544-083076d04e20\"}','2020-01-01 12:00:22.922587',0,22);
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
('016f60fa-6f8a-83e2-a773-d227b8374545','M-1','meter',1,3,'{\"total\":25}','2020-01-01 12:00:22.922587');
CREATE TABLE `mirror` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `mirror` VALUES
('A-1','01a2af7f-b65b-741b-89e3-d463829c8d60','{\"balance\":2000000}');
CREATE TABLE `moves` (
  `name` varchar(20) NOT NULL,
  `digits` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `moves` VALUES
('at-once',123),
('delayed',1),
('failing',1);
CREATE TABLE `note_totals` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  `notes` bigint(20) DEFAULT NULL,
  `total` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`read_model_id`),
  KEY `idx_note_totals__1_notes` (`notes`),
  KEY `idx_note_totals__1_total` (`total`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `note_totals` VALUES
('N-1','01a2af7f-af0c-77e2-817d-7df1fbb16aaf','{\"notes\":3,\"total\":6}',3,6);
CREATE TABLE `note_totals__2` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  `total` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`read_model_id`),
  KEY `idx_note_totals_total` (`total`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `note_totals__2` VALUES
('N-1','01a2af7f-a6e7-75fd-b31b-2bef1784e7c0','{\"total\":3}',3);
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
('O-1','01a2af7f-b967-70d7-a6b1-a23d869d2cdc','{\"status\":\"completed\",\"total\":450}','completed',450),
('O-2','01a2af7f-b967-70d7-a734-30c5898f94fb','{\"status\":\"paid\",\"total\":450}','paid',450),
('O-3','01a2af7f-b967-70d7-a818-9a8e8bf13584','{\"status\":\"paid\",\"total\":450}','paid',450);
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
('01a2af7f-b65b-741a-b1f5-c80001e403eb','01a2af7f-b65b-741a-a46c-9cd3c81361c6','order-fulfilment','O-1',1,'payment',1,'SUCCEEDED','345b22e4-f969-5bb6-a28a-d8a6dbbda8b9',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:22.393536','2020-01-01 12:00:22.393755',NULL,NULL,'2020-01-01 12:00:22.395959'),
('01a2af7f-b65b-741a-b21c-91e1f53e2eab','01a2af7f-b65b-741a-a46c-9cd3c81361c6','order-fulfilment','O-1',2,'stock',1,'SUCCEEDED','a7231c12-c232-5fb0-8ea8-68266292a727',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:22.393755','2020-01-01 12:00:22.393766',NULL,NULL,'2020-01-01 12:00:22.395959'),
('01a2af7f-b65b-741a-b307-7285659d621c','01a2af7f-b65b-741a-a46c-9cd3c81361c6','order-fulfilment','O-1',3,'shipment',1,'SUCCEEDED','48d0ebbb-0c8b-5924-a0eb-e799fede6dd1',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:22.393766','2020-01-01 12:00:22.393783',NULL,NULL,'2020-01-01 12:00:22.395959'),
('01a2af7f-b65b-741a-b4ee-5c993090c3ba','01a2af7f-b65b-741a-a46c-9cd3c81361c6','order-fulfilment','O-1',4,'confirmation',1,'SUCCEEDED','21fd10b7-e38c-58f9-a584-8d5aee7008b8',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:22.393783','2020-01-01 12:00:22.393783',NULL,NULL,'2020-01-01 12:00:22.395959'),
('01a2af7f-b65b-741a-b5a5-57c369999121','01a2af7f-b65b-741a-a6fc-8547d77272ec','order-fulfilment','O-2',1,'payment',1,'SUCCEEDED','b6d040a5-db77-5860-87ee-7aa12f7db85e',NULL,1,0,NULL,NULL,NULL,'2020-01-01 12:00:22.393690','2020-01-01 12:00:22.395735',NULL,NULL,'2020-01-01 12:00:22.395959'),
('01a2af7f-b65b-741a-b600-10ca306f87a6','01a2af7f-b65b-741a-a6fc-8547d77272ec','order-fulfilment','O-2',2,'stock',1,'SENT','5ddb4c2d-978d-5e5b-ab96-1c8c35d9d204',NULL,1,0,'{\"item\":\"tea\",\"order_id\":\"O-2\"}','2020-01-01 12:05:22.395764',NULL,'2020-01-01 12:00:22.395735',NULL,NULL,NULL,'2020-01-01 12:00:22.395959'),
('01a2af7f-b65b-741a-b789-4bf3d6b17b5e','01a2af7f-b65b-741a-a874-3d36e9f45cc2','order-fulfilment','O-3',1,'payment',1,'COMPENSATING','0418d63a-bc57-5b14-9cf7-dbcc3b3b8ae9','858902d2-d9e7-54fd-bbbb-1629fb8d3915',1,1,'{\"authorization\":\"auth-O-3\",\"order_id\":\"O-3\"}','2020-01-01 12:10:22.395906',NULL,'2020-01-01 12:00:22.393735','2020-01-01 12:00:22.395851','2020-01-01 12:00:22.395926',NULL,'2020-01-01 12:00:22.395959'),
('01a2af7f-b65b-741a-b83c-98fced40f811','01a2af7f-b65b-741a-a874-3d36e9f45cc2','order-fulfilment','O-3',2,'stock',1,'FAILED','3012f3b5-7075-5a26-babc-9683dee96a8b',NULL,1,0,NULL,NULL,'stock.SoldOut','2020-01-01 12:00:22.395851','2020-01-01 12:00:22.395926',NULL,NULL,'2020-01-01 12:00:22.395959');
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
CREATE TABLE `typed_parcel_moved` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `detail_present` tinyint(1) DEFAULT NULL,
  `detail_absent` longtext DEFAULT NULL,
  `detail_at` time(6) DEFAULT NULL,
  `detail_at_nanos` bigint(20) DEFAULT NULL,
  `detail_boxes_present` tinyint(1) DEFAULT NULL,
  `detail_day` date DEFAULT NULL,
  `detail_good` tinyint(1) DEFAULT NULL,
  `detail_grade` longtext DEFAULT NULL,
  `detail_label` longtext DEFAULT NULL,
  `detail_price` decimal(10,2) DEFAULT NULL,
  `detail_ratio` double DEFAULT NULL,
  `detail_raw` longblob DEFAULT NULL,
  `detail_ref` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `detail_tags_present` tinyint(1) DEFAULT NULL,
  `detail_taken` datetime(6) DEFAULT NULL,
  `detail_taken_nanos` bigint(20) DEFAULT NULL,
  `n` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_typed_parcel_moved_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_parcel_moved` VALUES
('00000000-0000-4000-8000-000000000001','2020-01-01 12:00:02.331861','P-1',313,'{\"by\":\"Zoë\"}','2020-01-01 12:00:02.323482',0,1,NULL,'23:59:01.000000',2,1,'2019-02-28',1,'b','Zoë\'s \\ 茶 🍵',12.50,0.25,0x00FF,'00000000-0000-4000-8000-000000000001',1,'2019-02-28 23:59:01.000001',3,1),
('00000000-0000-4000-8000-000000000002','2020-01-01 12:00:02.483974','P-1',20,'{\"by\":\"Zoë\"}','2020-01-01 12:00:02.478457',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2),
('00000000-0000-4000-8000-000000000003','2020-01-01 12:00:02.579667','P-1',20,'{\"by\":\"Zoë\"}','2020-01-01 12:00:02.573355',0,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,3);
CREATE TABLE `typed_parcel_moved_detail_boxes` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_item` bigint(20) NOT NULL,
  `event_parent` bigint(20) NOT NULL,
  `item_present` tinyint(1) DEFAULT NULL,
  `item_sizes_present` tinyint(1) DEFAULT NULL,
  PRIMARY KEY (`event_id`,`event_item`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_parcel_moved_detail_boxes` VALUES
('00000000-0000-4000-8000-000000000001',1,0,1,1),
('00000000-0000-4000-8000-000000000001',2,0,1,1);
CREATE TABLE `typed_parcel_moved_detail_boxes_item_sizes` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_item` bigint(20) NOT NULL,
  `event_parent` bigint(20) NOT NULL,
  `item` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`event_id`,`event_item`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_parcel_moved_detail_boxes_item_sizes` VALUES
('00000000-0000-4000-8000-000000000001',1,1,3),
('00000000-0000-4000-8000-000000000001',2,1,1);
CREATE TABLE `typed_parcel_moved_detail_tags` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_item` bigint(20) NOT NULL,
  `event_parent` bigint(20) NOT NULL,
  `item` longtext DEFAULT NULL,
  PRIMARY KEY (`event_id`,`event_item`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `typed_parcel_moved_detail_tags` VALUES
('00000000-0000-4000-8000-000000000001',1,0,'y'),
('00000000-0000-4000-8000-000000000001',2,0,'x');
CREATE TABLE `watch_sagas` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `saga_type` varchar(255) NOT NULL,
  `saga_id` varchar(255) NOT NULL,
  `state_json` longtext NOT NULL,
  `version` bigint(20) NOT NULL,
  `completed_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `uq_watch_sagas` (`saga_type`,`saga_id`),
  KEY `idx_watch_sagas_completed_at` (`completed_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `watch_sagas` VALUES
('01a2af7f-b65b-741b-86f3-fd5aed45c7ea','delivery-watch','O-1','{\"asked\":0}',501022550537914346,NULL);
CREATE TABLE `weighings` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `event_stored` datetime(6) NOT NULL,
  `event_key` varchar(255) DEFAULT NULL,
  `event_size` bigint(20) NOT NULL,
  `event_metadata` longtext DEFAULT NULL,
  `occurred_at` datetime(6) NOT NULL,
  `occurred_at_nanos` bigint(20) NOT NULL,
  `n` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`event_id`),
  KEY `idx_weighings_event_stored` (`event_stored`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `weighings` VALUES
('016f60fa-7334-70fa-8c21-3f31c4364300','2020-01-01 12:00:23.860408',NULL,7,NULL,'2020-01-01 12:00:23.860295',0,7);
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
    COMMENT 'moontide routine version 3'
BEGIN
    DECLARE alone BOOLEAN DEFAULT @@autocommit = 1 AND @@in_transaction = 0;
    DECLARE has_savepoint, same BOOLEAN DEFAULT FALSE;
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
          FROM meter_events
         WHERE aggregate_type = wanted_type AND aggregate_id = wanted_id
         ORDER BY sequence_no DESC LIMIT 1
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
                       AND s.payload = its_payload
                       AND s.metadata <=> its_metadata
                       AND (its_time IS NULL OR s.occurred_at = its_time))
              INTO its_position, its_sequence, same
              FROM meter_events AS s
             WHERE s.id = its_id
              LOCK IN SHARE MODE;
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
            INSERT INTO meter_events
                   (id, aggregate_id, aggregate_type, sequence_no, event_type,
                    event_revision, payload, metadata, occurred_at,
                    partition_key, global_position)
            VALUES (its_id, wanted_id, wanted_type, its_sequence, e.type,
                    e.revision, its_payload, its_metadata,
                    COALESCE(its_time, written_at), hash % partition_count,
                    counter + fresh);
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
    COMMENT 'moontide routine version 3'
BEGIN
    DECLARE alone BOOLEAN DEFAULT @@autocommit = 1 AND @@in_transaction = 0;
    DECLARE has_savepoint, same BOOLEAN DEFAULT FALSE;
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
                       AND s.payload = its_payload
                       AND s.metadata <=> its_metadata
                       AND (its_time IS NULL OR s.occurred_at = its_time))
              INTO its_position, its_sequence, same
              FROM EVENT_STORE AS s
             WHERE s.id = its_id
              LOCK IN SHARE MODE;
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
                      FROM meter_events AS s
                     WHERE s.id = its_id
                      LOCK IN SHARE MODE;
                END;
            END IF;
            
        END IF;

        IF its_position IS NULL THEN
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
