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
('c6324068-27f3-8c31-98bc-930b2670464e','T-2','till',1,1,'{\"cents\":3}','2020-01-01 11:46:58.163588'),
('c6324068-e4d5-8c2f-91a4-f18a7570464e','T-1','till',2,-1,'{\"cents\":6}','2020-01-01 11:46:40.981248');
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
('00000000-0000-4000-8000-0000000000c1','till','T-1','sell','{\"version\":3,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-1\",\"sequence\":3}}}','2020-01-01 11:46:40.995151'),
('016f60ee-2475-7c1d-934e-1b7aaa9d9671','till','T-1','sell','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-1\",\"sequence\":0}}}','2020-01-01 11:46:57.284536'),
('016f60ee-2518-7c29-ab13-1ae941a0339c','till','T-1','sell','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-1\",\"sequence\":1}}}','2020-01-01 11:46:57.443847'),
('016f60ee-25ea-7c1d-9e75-5f5e50072727','till','T-1','sell','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-1\",\"sequence\":2}}}','2020-01-01 11:46:57.664563'),
('016f60ee-26a4-7c1a-94a1-d9dd067acfec','till','T-2','sell','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-2\",\"sequence\":0}}}','2020-01-01 11:46:57.839097'),
('016f60ee-2740-7c17-9123-b7eefc724cb0','till','T-2','sell','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-2\",\"sequence\":1}}}','2020-01-01 11:46:57.993459'),
('016f60ee-27f3-7c31-b66d-868dbe669134','till','T-2','sell','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"till\",\"aggregate_id\":\"T-2\",\"sequence\":2}}}','2020-01-01 11:46:58.171492'),
('016f60ee-28c0-7c33-87cf-6c91d4e4eb56','kiosk','K-1','sell','{\"version\":0,\"events\":{\"0\":{\"aggregate_type\":\"kiosk\",\"aggregate_id\":\"K-1\",\"sequence\":0}}}','2020-01-01 11:46:58.386401'),
('016f60ee-29ac-7c1c-9fb6-0b72647d74d7','kiosk','K-1','sell','{\"version\":1,\"events\":{\"0\":{\"aggregate_type\":\"kiosk\",\"aggregate_id\":\"K-1\",\"sequence\":1}}}','2020-01-01 11:46:58.615789'),
('016f60ee-2a4a-7c39-9282-d358ddb4483f','kiosk','K-1','sell','{\"version\":2,\"events\":{\"0\":{\"aggregate_type\":\"kiosk\",\"aggregate_id\":\"K-1\",\"sequence\":2}}}','2020-01-01 11:46:58.776328');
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
('016f6055-6376-7c33-81aa-3ab42a9ff467','projection','new-name',NULL,NULL,NULL,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,8GJpkf5S7pCCzESm9zuuqmZj,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2','2020-01-01 09:00:01.831363'),
('016f60ee-1ba6-7c1b-9952-30de51dcde32','listener','files',NULL,NULL,NULL,NULL,'2020-01-01 11:46:55.720053'),
('01a2f869-8594-7c32-b222-17ef647d050f','listener','charges',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.785380'),
('01a2f869-8594-7c32-b3c6-de514276b133','listener','bills',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.798065'),
('01a2f869-8594-7c32-b4df-c43ff10d252f','listener','reminders',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.810067'),
('01a2f869-8594-7c32-b567-321f40e43b31','projection','recoded',NULL,NULL,NULL,'6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,9RZkN2zUNroHhuNG-d7CLS91,1.u6Unx9BHqAjlSpyITgs1lUAq;-,-,-,+2','2020-01-01 09:00:01.817934'),
('01a2f869-8594-7c32-b63c-46ffb69517a0','projection','rebuilt',NULL,NULL,2,'6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.6eLR6cLIlLRL5x4YI9YJQ5sV;6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,50rYH2TdC_1OCLN59X2a_1jB,1.HM_aihrh4u1yOYGsEBQbPiXx','2020-01-01 09:00:10.220270'),
('01a2f869-8594-7c32-b73b-bfcfe54fa356','projection','rebuilt-recoded',NULL,NULL,1,'6OEaLK6qZCn3gJenb8dUsf-6,Oo8JfMh2cP8T-TkZkBac9-Vq,n6qnRAfKywBFSz59IUxp1Fcu,1.HM_aihrh4u1yOYGsEBQbPiXx;6OEaLK6qZCn3gJenb8dUsf-6,RkZ_hHpburSH3H2JsAQfv1G9,n6qnRAfKywBFSz59IUxp1Fcu,+4','2020-01-01 09:00:05.546076'),
('01a2f869-8594-7c32-ba94-0668b1f1be24','saga','fine',NULL,NULL,0,'SAGA_INSTANCES (its states have revisions, which need Moontide 0.5.0)','2020-01-01 09:00:01.837727'),
('01a2f869-8594-7c32-bb62-61abac88ee2d','saga','toll',NULL,NULL,1,'toll_sagas (its states have revisions, which need Moontide 0.5.0)','2020-01-01 09:00:01.845208'),
('01a2f869-8594-7c32-bc71-a72f4c867007','listener','copyist',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.855004'),
('01a2f869-8594-7c32-be9e-741b4921e4ac','listener','mails',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.876469'),
('01a2f869-8594-7c32-bf03-25010d9b68ae','listener','audit','PAUSED',NULL,NULL,NULL,'2020-01-01 11:47:00.069379'),
('01a2f869-8594-7c33-80b3-df23bb3bd04d','listener','ledger',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.897921'),
('01a2f869-8594-7c33-81e5-aac8777065e9','listener','books',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.910089'),
('01a2f869-8594-7c33-824a-47484fd959e2','listener','archive',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.920331'),
('01a2f869-8594-7c33-8334-8f6ec8aedb6f','listener','office','PAUSED',NULL,NULL,NULL,'2020-01-01 11:47:01.569959'),
('01a2f869-8594-7c33-847a-e89927162d74','saga','visit',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.944082'),
('01a2f869-8594-7c33-852e-6dc2bb55fbdd','saga','tour',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.953629'),
('01a2f869-8594-7c33-8640-afed9c8469d5','listener','faults',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.962740'),
('01a2f869-8594-7c33-8706-5b517c0254bb','listener','patient',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.975118'),
('01a2f869-8594-7c33-883d-47a84b487421','listener','halting','HALTED','APPLY_ERROR',NULL,NULL,'2020-01-01 11:56:49.494768'),
('01a2f869-8594-7c33-89b0-ae0071f3b8da','projection','shapes',NULL,NULL,NULL,'8RTbOm6Qb61gJRokuSg9Q0QD,gXGR-JL_aEl6jBFo7iN0lwct,2a4AYD_5HNF8FI9TRBE6cp1P,1.BqYCt7tCL-HKa3b6vGGBTqud','2020-01-01 09:00:02.000779'),
('01a2f869-8594-7c33-8a3f-cbbc98570a5e','listener','callers',NULL,NULL,NULL,NULL,'2020-01-01 09:00:02.005797'),
('01a2f869-8594-7c33-8b6e-84e7cc28423d','listener','sales',NULL,NULL,NULL,NULL,'2020-01-01 09:00:02.060487'),
('01a2f869-8594-7c33-8c23-451de7171901','saga','sale',NULL,NULL,NULL,NULL,'2020-01-01 09:00:02.081876'),
('01a2f869-8594-7c33-8ded-a97938f37e1b','saga','shipping',NULL,NULL,NULL,NULL,'2020-01-01 09:00:02.101174'),
('01a2f869-8594-7c33-8e67-67b504e8723b','saga','alarm',NULL,NULL,NULL,NULL,'2020-01-01 09:00:02.120368'),
('01a2f869-8594-7c33-8fc5-9b071f0f8d99','listener','reception',NULL,NULL,NULL,NULL,'2020-01-01 09:00:02.136876'),
('01a2f869-8594-7c33-903c-98355542a16d','listener','counter',NULL,NULL,NULL,NULL,'2020-01-01 09:00:02.156558'),
('01a2f869-8594-7c33-91de-9c17694cea79','saga','trip',NULL,NULL,NULL,NULL,'2020-01-01 09:00:02.177483');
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
('016f6055-6376-7c33-81aa-3ab42a9ff467','event-store',0,144,NULL,NULL,NULL),
('016f6055-6376-7c33-81aa-3ab42a9ff467','event-store',1,144,NULL,NULL,NULL),
('016f60ee-1ba6-7c1b-9952-30de51dcde32','event-store',0,109,NULL,NULL,NULL),
('016f60ee-1ba6-7c1b-9952-30de51dcde32','event-store',1,109,NULL,NULL,NULL),
('01a2f869-8594-7c32-b222-17ef647d050f','event-capture',0,38,NULL,NULL,NULL),
('01a2f869-8594-7c32-b222-17ef647d050f','event-capture',1,38,NULL,NULL,NULL),
('01a2f869-8594-7c32-b3c6-de514276b133','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-b3c6-de514276b133','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-b4df-c43ff10d252f','event-store',0,164,NULL,NULL,NULL),
('01a2f869-8594-7c32-b4df-c43ff10d252f','event-store',1,164,NULL,NULL,NULL),
('01a2f869-8594-7c32-b567-321f40e43b31','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-b567-321f40e43b31','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-b63c-46ffb69517a0','event-store',0,144,NULL,NULL,2),
('01a2f869-8594-7c32-b63c-46ffb69517a0','event-store',1,144,NULL,NULL,2),
('01a2f869-8594-7c32-b73b-bfcfe54fa356','event-store',0,144,NULL,NULL,1),
('01a2f869-8594-7c32-b73b-bfcfe54fa356','event-store',1,144,NULL,NULL,1),
('01a2f869-8594-7c32-ba94-0668b1f1be24','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-ba94-0668b1f1be24','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-bb62-61abac88ee2d','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-bb62-61abac88ee2d','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-bc71-a72f4c867007','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-bc71-a72f4c867007','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-be9e-741b4921e4ac','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-be9e-741b4921e4ac','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c32-bf03-25010d9b68ae','event-store',0,101,NULL,NULL,NULL),
('01a2f869-8594-7c32-bf03-25010d9b68ae','event-store',1,101,NULL,NULL,NULL),
('01a2f869-8594-7c33-80b3-df23bb3bd04d','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-80b3-df23bb3bd04d','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-81e5-aac8777065e9','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-81e5-aac8777065e9','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-824a-47484fd959e2','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-824a-47484fd959e2','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8334-8f6ec8aedb6f','event-store',0,101,NULL,NULL,NULL),
('01a2f869-8594-7c33-8334-8f6ec8aedb6f','event-store',1,109,NULL,NULL,NULL),
('01a2f869-8594-7c33-847a-e89927162d74','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-847a-e89927162d74','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-852e-6dc2bb55fbdd','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-852e-6dc2bb55fbdd','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8640-afed9c8469d5','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8640-afed9c8469d5','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8706-5b517c0254bb','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8706-5b517c0254bb','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-883d-47a84b487421','event-store',0,143,NULL,NULL,NULL),
('01a2f869-8594-7c33-883d-47a84b487421','event-store',1,143,NULL,NULL,NULL),
('01a2f869-8594-7c33-89b0-ae0071f3b8da','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-89b0-ae0071f3b8da','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8a3f-cbbc98570a5e','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8a3f-cbbc98570a5e','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8b6e-84e7cc28423d','table:shop',0,3,NULL,NULL,NULL),
('01a2f869-8594-7c33-8b6e-84e7cc28423d','table:shop',1,3,NULL,NULL,NULL),
('01a2f869-8594-7c33-8c23-451de7171901','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8c23-451de7171901','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8ded-a97938f37e1b','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8ded-a97938f37e1b','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8e67-67b504e8723b','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8e67-67b504e8723b','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8fc5-9b071f0f8d99','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-8fc5-9b071f0f8d99','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-903c-98355542a16d','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-903c-98355542a16d','event-store',1,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-91de-9c17694cea79','event-store',0,144,NULL,NULL,NULL),
('01a2f869-8594-7c33-91de-9c17694cea79','event-store',1,144,NULL,NULL,NULL);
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
('e4491e27-1ed8-8125-a30c-70bc4a98ac87','01a2f869-8594-7c33-8334-8f6ec8aedb6f','event-store',0,104,'',1);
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
('01a2f869-da4b-7c01-ae39-97a2c6e1c60d','01a2f869-8594-7c33-8e67-67b504e8723b','event-store','absent',-6642563417970592104,20,0,'DEAD_LETTER',1,NULL,'unknown: handlers/sagas.lua:43: there is no saga \'absent\' for alarm.Touched, and this type does not start one (unknown = \"dead_letter\")','2020-01-01 09:00:24.876095',0,'{\"position\":20,\"id\":\"016f6055-a28a-7c16-b56e-123b373a4982\",\"key\":\"absent\",\"partition\":0,\"type\":\"alarm.Touched\",\"revision\":0,\"payload\":\"{\\\"alarm\\\":\\\"absent\\\",\\\"receipt\\\":\\\"R-1\\\"}\",\"occurred_at\":\"2020-01-01T09:00:22.538011Z\",\"aggregate_type\":\"alarm\",\"aggregate_id\":\"absent\",\"sequence\":0}'),
('01a2f869-da4b-7c01-af51-559965c35032','01a2f869-8594-7c33-8e67-67b504e8723b','event-store','held',763646887640320190,21,0,'DEAD_LETTER_KEY',1,NULL,'error: handlers/sagas.lua:46: too early','2020-01-01 09:00:24.876095',0,'{\"position\":21,\"id\":\"016f6055-a28a-7c16-b676-a0f8b5ab1081\",\"key\":\"held\",\"partition\":0,\"type\":\"alarm.Touched\",\"revision\":0,\"payload\":\"{\\\"alarm\\\":\\\"held\\\",\\\"receipt\\\":\\\"R-1\\\"}\",\"occurred_at\":\"2020-01-01T09:00:22.538011Z\",\"aggregate_type\":\"alarm\",\"aggregate_id\":\"held\",\"sequence\":1}'),
('01a2f869-da4b-7c01-b0f0-e9c26a64590d','01a2f869-8594-7c33-8e67-67b504e8723b','event-store','held',763646887640320190,22,0,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01 09:00:24.876095',0,'{\"position\":22,\"id\":\"016f6055-a28a-7c16-b784-71524e933947\",\"key\":\"held\",\"partition\":0,\"type\":\"alarm.Touched\",\"revision\":0,\"payload\":\"{\\\"alarm\\\":\\\"held\\\",\\\"receipt\\\":\\\"R-1\\\"}\",\"occurred_at\":\"2020-01-01T09:00:22.538011Z\",\"aggregate_type\":\"alarm\",\"aggregate_id\":\"held\",\"sequence\":2}'),
('01a2f86a-67d3-7c3c-8727-5f2900ade780','01a2f869-8594-7c32-be9e-741b4921e4ac','event-store','p98',8700712696360121134,98,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01 11:47:01.113252',0,'{\"position\":98,\"id\":\"016f60ee-2a5e-7c25-8452-c6f97893e97a\",\"key\":\"order2\",\"partition\":1,\"type\":\"order.Refunded\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:46:58.782027Z\",\"aggregate_type\":\"order\",\"aggregate_id\":\"order2\",\"sequence\":1}'),
('01a2f86a-67d3-7c3c-887d-1aeb9013ba5d','01a2f869-8594-7c33-80b3-df23bb3bd04d','event-store','invoice2',7084048663668551078,100,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01 11:47:01.129104',0,'{\"position\":100,\"id\":\"016f60ee-2a5e-7c25-8692-a1300ae5e217\",\"key\":\"invoice2\",\"partition\":0,\"type\":\"Counted\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:46:58.782027Z\",\"aggregate_type\":\"invoice\",\"aggregate_id\":\"invoice2\",\"sequence\":0}'),
('01a2f86a-67d3-7c3c-89ac-91357a65cc7b','01a2f869-8594-7c33-81e5-aac8777065e9','event-store','invoice2',7084048663668551078,100,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01 11:47:01.137331',0,'{\"position\":100,\"id\":\"016f60ee-2a5e-7c25-8692-a1300ae5e217\",\"key\":\"invoice2\",\"partition\":0,\"type\":\"Counted\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:46:58.782027Z\",\"aggregate_type\":\"invoice\",\"aggregate_id\":\"invoice2\",\"sequence\":0}'),
('01a2f86a-67d3-7c3c-8a1d-0931e2534e94','01a2f869-8594-7c33-824a-47484fd959e2','event-store','cart2',-5776872321677172441,101,1,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a deployment had removed its handler; retry it to apply it out of order','2020-01-01 11:47:01.149184',0,'{\"position\":101,\"id\":\"016f60ee-2a5e-7c25-8719-ce02faba577c\",\"key\":\"cart2\",\"partition\":1,\"type\":\"cart.Emptied\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:46:58.782027Z\",\"aggregate_type\":\"cart\",\"aggregate_id\":\"cart2\",\"sequence\":0}'),
('01a2f86a-776e-7c0d-98c3-eaf83d787be4','01a2f869-8594-7c33-852e-6dc2bb55fbdd','event-store','T-1',7795635408622770401,116,1,'FAILED',0,'2020-01-01 11:56:58.628039','held: the saga would skip the step \'fly\', which was moved before \'stay\'; restore the order of these steps, or cancel the saga','2020-01-01 11:47:04.980337',0,'{\"position\":116,\"id\":\"016f60ee-404e-7c19-ba84-82d0f7801812\",\"key\":\"T-1\",\"partition\":1,\"type\":\"stay.Done\",\"revision\":0,\"payload\":\"{\\\"tour\\\":\\\"T-1\\\",\\\"receipt\\\":\\\"R-1\\\"}\",\"occurred_at\":\"2020-01-01T11:47:04.398801Z\",\"aggregate_type\":\"tour\",\"aggregate_id\":\"T-1\",\"sequence\":1}'),
('01a2f86a-8e95-7c1d-8b07-eafb43a46c9f','01a2f869-8594-7c33-8640-afed9c8469d5','event-store','error',-6956844413262410447,122,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: no luck for \"Zoë\", \\ 茶: 1251d2cc-bc9e-8eb7-b783-a75ef5efff09','2020-01-01 11:47:12.776915',0,'{\"position\":122,\"id\":\"016f60ee-52a5-7c12-b0f5-0ef529eb1db4\",\"key\":\"error\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.093460Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"error\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-8c83-513ffb88c68e','01a2f869-8594-7c33-8640-afed9c8469d5','event-store','error',-6956844413262410447,123,1,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01 11:47:12.776915',0,'{\"position\":123,\"id\":\"016f60ee-530e-7c39-a237-8d833d1689eb\",\"key\":\"error\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.198532Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"error\",\"sequence\":1}'),
('01a2f86a-8e95-7c1d-8d40-25d9d96360d7','01a2f869-8594-7c33-8640-afed9c8469d5','event-store','permanent',1260639052295524485,124,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:10: held: only resembles a class','2020-01-01 11:47:12.776915',0,'{\"position\":124,\"id\":\"016f60ee-538d-7c27-b9d9-615b247bea41\",\"key\":\"permanent\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.325117Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"permanent\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-8ef5-5e6f9923e195','01a2f869-8594-7c33-8640-afed9c8469d5','event-store','long',-3609413354578155725,125,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: éééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé','2020-01-01 11:47:12.776915',0,'{\"position\":125,\"id\":\"016f60ee-53e9-7c04-9d0b-732da81744fc\",\"key\":\"long\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.417135Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"long\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-8f1d-756b86f74d3a','01a2f869-8594-7c33-8640-afed9c8469d5','event-store','sql',-9050969604196334177,126,1,'DEAD_LETTER_KEY',1,NULL,'sql: handlers/faults.lua:12: Table \'spec_dev_shm_tmp_JBtcEI.absent\' doesn\'t exist (1146) in: SELECT n FROM absent','2020-01-01 11:47:12.776915',0,'{\"position\":126,\"id\":\"016f60ee-5443-7c2e-b957-704710a41696\",\"key\":\"sql\",\"partition\":1,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.507726Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"sql\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-90fe-ef1c72c3ee8d','01a2f869-8594-7c33-8640-afed9c8469d5','event-store','unique',-1964936607306054778,127,0,'DEAD_LETTER_KEY',1,NULL,'unique: handlers/faults.lua:13: Duplicate entry \'locked\' for key \'PRIMARY\'','2020-01-01 11:47:12.776915',0,'{\"position\":127,\"id\":\"016f60ee-54b8-7c3a-b8a6-4a6f9f2c93b2\",\"key\":\"unique\",\"partition\":0,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.624554Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"unique\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-9125-3e067397cac7','01a2f869-8594-7c33-8640-afed9c8469d5','event-store','limit',8506593440268130132,128,0,'DEAD_LETTER_KEY',1,NULL,'memory: handlers/faults.lua:20: handler needed more than limits.memory = 256MiB','2020-01-01 11:47:12.776915',0,'{\"position\":128,\"id\":\"016f60ee-5520-7c2b-9013-3f1d0d0ac689\",\"key\":\"limit\",\"partition\":0,\"type\":\"fault.Raised\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.728861Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"limit\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-9231-3b90de737ca8','01a2f869-8594-7c33-8640-afed9c8469d5','event-store','upcast',4945551810424718543,129,1,'DEAD_LETTER_KEY',1,NULL,'error: handlers/faults.lua:6: no upcast','2020-01-01 11:47:12.776915',0,'{\"position\":129,\"id\":\"016f60ee-5572-7c13-8538-861f26a04425\",\"key\":\"upcast\",\"partition\":1,\"type\":\"fault.Typed\",\"revision\":0,\"payload\":\"{\\\"n\\\":1}\",\"occurred_at\":\"2020-01-01T11:47:09.810631Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"upcast\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-9343-d2bff8419cd4','01a2f869-8594-7c33-8640-afed9c8469d5','event-store','revision',-2980015416731072936,130,0,'FAILED',0,'2020-01-01 11:56:58.835020','revision: newer revision: fault.Typed is stored with revision 2, and this script knows up to 1 (handlers/faults.lua:26); it waits for a script that knows it: update the scripts','2020-01-01 11:47:12.776915',0,'{\"position\":130,\"id\":\"016f60ee-5572-7c13-86c6-57c547f9f01d\",\"key\":\"revision\",\"partition\":0,\"type\":\"fault.Typed\",\"revision\":2,\"payload\":\"{\\\"n\\\":1}\",\"occurred_at\":\"2020-01-01T11:47:09.810631Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"revision\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-94cc-81e34e006bce','01a2f869-8594-7c33-8706-5b517c0254bb','event-store','error',-6956844413262410447,131,1,'FAILED',1,'2020-01-01 12:36:23.276294','error: handlers/faults.lua:6: no luck for \"Zoë\", \\ 茶: 657f51ca-264c-8a26-be24-c455328faa1a','2020-01-01 11:47:12.793321',0,'{\"position\":131,\"id\":\"016f60ee-55fc-7c02-b5a6-92bb9f479226\",\"key\":\"error\",\"partition\":1,\"type\":\"fault.Passing\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.948437Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"error\",\"sequence\":2}'),
('01a2f86a-8e95-7c1d-9555-3c62dcf0b92c','01a2f869-8594-7c33-883d-47a84b487421','event-store','error',-6956844413262410447,132,1,'HALTED',1,NULL,'error: handlers/faults.lua:6: no luck for \"Zoë\", \\ 茶: 43face27-27b4-8481-bdb9-127b2f9b97b0','2020-01-01 11:47:12.806885',0,'{\"position\":132,\"id\":\"016f60ee-55fc-7c02-b68a-4f9975cb3a3d\",\"key\":\"error\",\"partition\":1,\"type\":\"fault.Fatal\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.948437Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"error\",\"sequence\":3}'),
('01a2f86a-8e95-7c1d-96f0-4b9a56fd4122','01a2f869-8594-7c33-89b0-ae0071f3b8da','event-store','',-3750763034362895579,134,0,'DEAD_LETTER',1,NULL,'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer','2020-01-01 11:47:12.812335',1,'{\"position\":134,\"id\":\"016f60ee-55fc-7c02-b8cb-2cf1ed136332\",\"key\":\"key\",\"partition\":0,\"type\":\"fault.Shaped\",\"revision\":0,\"payload\":\"{\\\"key\\\":true}\",\"occurred_at\":\"2020-01-01T11:47:09.948437Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"key\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-9742-d3f6c3ca2fc2','01a2f869-8594-7c33-89b0-ae0071f3b8da','event-store','',-3750763034362895579,134,1,'DEAD_LETTER',1,NULL,'key: handlers/faults.lua:34: the key function returned a boolean; a key is text of 1 to 255 characters or an integer','2020-01-01 11:47:12.812335',1,'{\"position\":134,\"id\":\"016f60ee-55fc-7c02-b8cb-2cf1ed136332\",\"key\":\"key\",\"partition\":0,\"type\":\"fault.Shaped\",\"revision\":0,\"payload\":\"{\\\"key\\\":true}\",\"occurred_at\":\"2020-01-01T11:47:09.948437Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"key\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-9b7f-faeb65a9d97c','01a2f869-8594-7c33-8ded-a97938f37e1b','event-store','association:parcel=P-2',8794233443579812361,140,1,'DEAD_LETTER_KEY',1,NULL,'association: no saga is associated with parcel=P-2 yet; the event is delivered as soon as a saga is','2020-01-01 11:47:12.879011',0,'{\"position\":140,\"id\":\"016f60ee-55fc-7c02-be71-61bb06de34b5\",\"key\":\"P-2\",\"partition\":0,\"type\":\"parcel.Scanned\",\"revision\":0,\"payload\":\"{\\\"n\\\":2,\\\"parcel\\\":\\\"P-2\\\"}\",\"occurred_at\":\"2020-01-01T11:47:09.948437Z\",\"aggregate_type\":\"parcel\",\"aggregate_id\":\"P-2\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-9c31-9c65ae7fa744','01a2f869-8594-7c33-8ded-a97938f37e1b','event-store','association:parcel=P-2',8794233443579812361,141,1,'DEAD_LETTER_KEY',0,NULL,NULL,'2020-01-01 11:47:12.879011',0,'{\"position\":141,\"id\":\"016f60ee-55fc-7c02-bf6b-4d1f91d38a64\",\"key\":\"P-2\",\"partition\":0,\"type\":\"parcel.Scanned\",\"revision\":0,\"payload\":\"{\\\"n\\\":3,\\\"parcel\\\":\\\"P-2\\\"}\",\"occurred_at\":\"2020-01-01T11:47:09.948437Z\",\"aggregate_type\":\"parcel\",\"aggregate_id\":\"P-2\",\"sequence\":1}'),
('01a2f86a-8e95-7c1d-9d81-32b10a2445ff','01a2f869-8594-7c32-b222-17ef647d050f','event-capture','01a2f86a-8e95-7c1d-89f0-c89d3d4a2909',-3549779265578319231,34,1,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 43e8e341-3338-856a-867b-3ec09fdd1f14','2020-01-01 11:47:13.172726',0,'{\"position\":34,\"id\":\"01a2f86a-8e95-7c1d-89f0-c89d3d4a2909\",\"partition\":1,\"type\":\"bill.Sent\",\"revision\":0,\"payload\":\"{\\\"held\\\":true}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60ee-55fc-7c03-804f-0bbaed2cc948\\\",\\\"correlation_id\\\":\\\"016f60ee-55fc-7c03-804f-0bbaed2cc948\\\"}\",\"occurred_at\":\"2020-01-01T11:47:11.167303Z\",\"sequence\":-1}'),
('01a2f86a-8e95-7c1d-9ebe-0e7a33cc7b06','01a2f869-8594-7c32-b222-17ef647d050f','event-capture','01a2f86a-8e95-7c1d-8ac8-7e3076a5caf2',-1828368019798927710,35,0,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid e7697ad0-43f9-8f57-af09-66936e252d15','2020-01-01 11:47:13.172726',0,'{\"position\":35,\"id\":\"01a2f86a-8e95-7c1d-8ac8-7e3076a5caf2\",\"partition\":0,\"type\":\"bill.Sent\",\"revision\":0,\"payload\":\"{}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60ee-55fc-7c03-8149-297dce2044ed\\\",\\\"correlation_id\\\":\\\"016f60ee-55fc-7c03-8149-297dce2044ed\\\"}\",\"occurred_at\":\"2020-01-01T11:47:11.167303Z\",\"sequence\":-1}'),
('01a2f86a-8e95-7c1d-9f1e-55a32367acf5','01a2f869-8594-7c33-89b0-ae0071f3b8da','event-store','state',-1268983008813010666,135,0,'DEAD_LETTER',1,NULL,'state: handlers/faults.lua:35: field n: expected an integer, got \"text\" (a string)','2020-01-01 11:47:13.209623',0,'{\"position\":135,\"id\":\"016f60ee-55fc-7c02-b90f-d8dce04028cb\",\"key\":\"state\",\"partition\":0,\"type\":\"fault.Shaped\",\"revision\":0,\"payload\":\"{\\\"key\\\":\\\"state\\\",\\\"n\\\":\\\"text\\\"}\",\"occurred_at\":\"2020-01-01T11:47:09.948437Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"state\",\"sequence\":0}'),
('01a2f86a-8e95-7c1d-a2d7-adbca4a9a513','01a2f869-8594-7c33-8b6e-84e7cc28423d','table:shop','C-1',931798831395837748,2,0,'DEAD_LETTER',1,NULL,'row: the row\'s payload is not JSON (expected a value at byte 0)','2020-01-01 11:47:13.219285',0,'{\"position\":2,\"id\":\"d321eb48-196d-544f-baca-a242c7d009ea\",\"key\":\"C-1\",\"partition\":0,\"type\":\"Sold\",\"revision\":0,\"payload\":\"\\\"no JSON\\\"\",\"occurred_at\":\"1970-01-01T00:00:00.000000Z\",\"sequence\":-1,\"flaw\":\"the row\'s payload is not JSON (expected a value at byte 0)\"}'),
('01a2f86a-8e95-7c1d-a331-40339c84a696','01a2f869-8594-7c33-8a3f-cbbc98570a5e','event-store','C-1',931798831395837748,133,0,'DEAD_LETTER',1,NULL,'error: handlers/faults.lua:40: ctx:http: POST to service.invalid:80 returned status 503','2020-01-01 11:47:13.328660',0,'{\"position\":133,\"id\":\"016f60ee-55fc-7c02-b7ee-1e299900481c\",\"key\":\"C-1\",\"partition\":0,\"type\":\"fault.Called\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:47:09.948437Z\",\"aggregate_type\":\"fault\",\"aggregate_id\":\"C-1\",\"sequence\":0}');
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
('01a2f869-8c48-7c17-90c0-78c6d3d03665',1,0,'note.Copied',0,'{\"value\":\"95e6f602-b7c7-88b1-b4ac-ec4522bb6c47\"}','{\"causation_id\":\"016f6055-55d9-7c28-86e1-28858a321938\",\"correlation_id\":\"016f6055-55d9-7c28-86e1-28858a321938\"}','2020-01-01 09:00:04.064326',NULL),
('01a2f869-986c-7c1f-84e5-945a8af71be1',2,1,'note.Copied',0,'{\"value\":\"efb53561-d367-8a3b-92ac-db8a39360b37\"}','{\"causation_id\":\"016f6055-60e8-7c11-8913-5ed03dc3e19b\",\"correlation_id\":\"016f6055-60e8-7c11-8913-5ed03dc3e19b\"}','2020-01-01 09:00:07.458651',NULL),
('01a2f869-a205-7c30-823b-542b9d6bb7a5',3,1,'note.Copied',0,'{\"value\":\"ee9f4c8a-d462-869e-b038-c0a4b4d907df\"}','{\"causation_id\":\"016f6055-6abe-7c04-932c-af54cf9165dd\",\"correlation_id\":\"016f6055-6abe-7c04-932c-af54cf9165dd\"}','2020-01-01 09:00:09.686347',NULL),
('5e09aa12-5107-51a8-b553-cbaa755fef5d',4,0,'clock.Struck',0,'{}','{\"schedule\":\"hourly\"}','2020-01-01 10:00:00.000000','hourly'),
('e760b635-1587-553b-94d5-386a018526e3',5,0,'clock.Struck',0,'{}','{\"schedule\":\"hourly\"}','2020-01-01 11:00:00.000000','hourly'),
('01a2f869-f805-7c3d-bd39-cf756ae6be93',6,0,'trip.Ended',0,'{\"value\":\"rejected Cancelled\"}','{\"causation_id\":\"016f60ed-e190-7c01-a906-ea9d2c433088\",\"correlation_id\":\"016f60ed-e190-7c01-a906-ea9d2c433088\",\"saga_id\":\"rejected\",\"saga_type\":\"trip\"}','2020-01-01 11:46:42.004483',NULL),
('01a2f86a-18fa-7c00-bda4-d326f866e31a',7,0,'trip.Ended',0,'{\"value\":\"stopped Cancelled\"}','{\"causation_id\":\"016f60ee-0213-7c00-888c-a88c428b575c\",\"correlation_id\":\"016f60ed-e190-7c01-ad65-848f33d20790\",\"saga_id\":\"stopped\",\"saga_type\":\"trip\"}','2020-01-01 11:46:50.973864',NULL),
('01a2f86a-243d-7c0c-8b61-af082bf5de64',8,0,'sale.Ended',0,'{\"value\":\"pay-declined Cancelled\"}','{\"causation_id\":\"01a2f86a-243d-7c0c-817a-e829c9e9dc29\",\"correlation_id\":\"016f60ee-0df1-7c0c-abd2-edb8615b8eb9\",\"saga_id\":\"pay-declined\",\"saga_type\":\"sale\"}','2020-01-01 11:46:54.042876',NULL),
('01a2f86a-243d-7c0c-958d-551544580cf1',9,1,'sale.Ended',0,'{\"value\":\"done Completed\"}','{\"causation_id\":\"01a2f86a-243d-7c0c-9443-b671f39a7bba\",\"correlation_id\":\"016f60ee-0df1-7c0c-a930-611fee2e74dd\",\"saga_id\":\"done\",\"saga_type\":\"sale\"}','2020-01-01 11:46:54.139971',NULL),
('01a2f86a-3110-7c2c-833f-5aed9a4688e0',10,0,'sale.Ended',0,'{\"value\":\"pay-down.stopped Cancelled\"}','{\"causation_id\":\"01a2f86a-3110-7c2c-8273-6cb35c89f15d\",\"correlation_id\":\"016f60ee-0df1-7c0c-ae6c-707c58408b98\",\"saga_id\":\"pay-down.stopped\",\"saga_type\":\"sale\"}','2020-01-01 11:46:56.947025',NULL),
('01a2f86a-5901-7c0a-bb4a-beab3a120755',11,1,'mails.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-20dc-7c07-b05c-5b84a4ecc0b5\",\"correlation_id\":\"016f60ee-20dc-7c07-b05c-5b84a4ecc0b5\"}','2020-01-01 11:46:57.293364',NULL),
('01a2f86a-5901-7c0a-bc4e-7660f4398996',12,1,'mails.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-20dc-7c07-b164-a09258c498f4\",\"correlation_id\":\"016f60ee-20dc-7c07-b164-a09258c498f4\"}','2020-01-01 11:46:57.293364',NULL),
('01a2f86a-5901-7c0a-bd33-1266cf566945',13,1,'audit.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-20dc-7c07-b05c-5b84a4ecc0b5\",\"correlation_id\":\"016f60ee-20dc-7c07-b05c-5b84a4ecc0b5\"}','2020-01-01 11:46:57.306690',NULL),
('01a2f86a-5901-7c0a-bef9-0c28d0e9c48b',14,0,'audit.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-20dc-7c07-b164-a09258c498f4\",\"correlation_id\":\"016f60ee-20dc-7c07-b164-a09258c498f4\"}','2020-01-01 11:46:57.306690',NULL),
('01a2f86a-5901-7c0a-bfd4-293a082dc467',15,1,'ledger.Handled',0,'{\"value\":\"invoice1\"}','{\"causation_id\":\"016f60ee-20dc-7c07-b3c3-d094dde4551f\",\"correlation_id\":\"016f60ee-20dc-7c07-b3c3-d094dde4551f\"}','2020-01-01 11:46:57.324119',NULL),
('01a2f86a-5901-7c0b-8068-8d5fef17a56c',16,0,'books.Handled',0,'{\"value\":\"invoice1\"}','{\"causation_id\":\"016f60ee-20dc-7c07-b3c3-d094dde4551f\",\"correlation_id\":\"016f60ee-20dc-7c07-b3c3-d094dde4551f\"}','2020-01-01 11:46:57.334261',NULL),
('01a2f86a-5901-7c0b-813b-21d3d6bac721',17,1,'archive.Handled',0,'{\"value\":\"cart1\"}','{\"causation_id\":\"016f60ee-20dc-7c07-b46a-995677cb947b\",\"correlation_id\":\"016f60ee-20dc-7c07-b46a-995677cb947b\"}','2020-01-01 11:46:57.341524',NULL),
('01a2f86a-5901-7c0b-82c0-31af240bce77',18,1,'office.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-20dc-7c07-b05c-5b84a4ecc0b5\",\"correlation_id\":\"016f60ee-20dc-7c07-b05c-5b84a4ecc0b5\"}','2020-01-01 11:46:57.351651',NULL),
('01a2f86a-5901-7c0b-83d7-592e2df398c1',19,0,'files.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60ee-20dc-7c07-b277-38610793854f\",\"correlation_id\":\"016f60ee-20dc-7c07-b277-38610793854f\"}','2020-01-01 11:46:57.360930',NULL),
('01a2f86a-61eb-7c22-80d9-ab228b9eb4fe',20,1,'mails.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60ee-2a5e-7c25-83a2-b4577331402e\",\"correlation_id\":\"016f60ee-2a5e-7c25-83a2-b4577331402e\"}','2020-01-01 11:46:59.507351',NULL),
('01a2f86a-61eb-7c22-81a9-bb16ee2ad362',21,0,'audit.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60ee-2a5e-7c25-83a2-b4577331402e\",\"correlation_id\":\"016f60ee-2a5e-7c25-83a2-b4577331402e\"}','2020-01-01 11:46:59.525827',NULL),
('01a2f86a-61eb-7c22-8230-f1afa487b6f0',22,1,'office.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60ee-2a5e-7c25-83a2-b4577331402e\",\"correlation_id\":\"016f60ee-2a5e-7c25-83a2-b4577331402e\"}','2020-01-01 11:46:59.560633',NULL),
('01a2f86a-61eb-7c22-8329-453be6b08312',23,1,'office.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60ee-2a5e-7c25-85b2-c0aa51a13b29\",\"correlation_id\":\"016f60ee-2a5e-7c25-85b2-c0aa51a13b29\"}','2020-01-01 11:46:59.560633',NULL),
('01a2f86a-6f29-7c2f-9852-627e466adb1b',24,1,'mails.Handled',0,'{\"value\":\"order3\"}','{\"causation_id\":\"016f60ee-35ee-7c2e-bbaa-704c4bf2f65d\",\"correlation_id\":\"016f60ee-35ee-7c2e-bbaa-704c4bf2f65d\"}','2020-01-01 11:47:02.933531',NULL),
('01a2f86a-6f29-7c2f-9936-9378905fc76b',25,1,'mails.Handled',0,'{\"value\":\"order3\"}','{\"causation_id\":\"016f60ee-35ee-7c2e-bcb9-5b93f25340c2\",\"correlation_id\":\"016f60ee-35ee-7c2e-bcb9-5b93f25340c2\"}','2020-01-01 11:47:02.933531',NULL),
('01a2f86a-6f29-7c2f-9a42-03cf67af28ec',26,1,'ledger.Handled',0,'{\"value\":\"invoice3\"}','{\"causation_id\":\"016f60ee-35ee-7c2e-bebe-2779417eec0c\",\"correlation_id\":\"016f60ee-35ee-7c2e-bebe-2779417eec0c\"}','2020-01-01 11:47:02.943838',NULL),
('01a2f86a-6f29-7c2f-9b60-58fa97da3f6e',27,1,'books.Handled',0,'{\"value\":\"invoice3\"}','{\"causation_id\":\"016f60ee-35ee-7c2e-bebe-2779417eec0c\",\"correlation_id\":\"016f60ee-35ee-7c2e-bebe-2779417eec0c\"}','2020-01-01 11:47:02.951503',NULL),
('01a2f86a-6f29-7c2f-9c64-5fadbeab9943',28,0,'archive.Handled',0,'{\"value\":\"cart3\"}','{\"causation_id\":\"016f60ee-35ee-7c2e-bf67-dd2563c61846\",\"correlation_id\":\"016f60ee-35ee-7c2e-bf67-dd2563c61846\"}','2020-01-01 11:47:02.958879',NULL),
('01a2f86a-6f29-7c2f-9de8-ff4a1b317827',29,1,'files.Handled',0,'{\"value\":\"order3\"}','{\"causation_id\":\"016f60ee-35ee-7c2e-bdfd-4509a0afcc11\",\"correlation_id\":\"016f60ee-35ee-7c2e-bdfd-4509a0afcc11\"}','2020-01-01 11:47:02.965498',NULL),
('01a2f86a-776e-7c0d-9768-2dc81b87b3e4',30,0,'mails.Handled',0,'{\"value\":\"order4\"}','{\"causation_id\":\"016f60ee-3fa1-7c05-8778-f390df8cc077\",\"correlation_id\":\"016f60ee-3fa1-7c05-8778-f390df8cc077\"}','2020-01-01 11:47:04.937373',NULL),
('01a2f86a-85d0-7c00-9be5-36e2a7e8f731',31,0,'task.Done',0,'{\"value\":\"task.Due plain 4931c2dc-d1f2-54bb-b158-895ddacbff4a\"}','{\"causation_id\":\"016f60ee-442d-7c20-9cfb-e7df639613e8\",\"correlation_id\":\"016f60ee-442d-7c20-9cfb-e7df639613e8\"}','2020-01-01 11:47:08.857491',NULL),
('01a2f86a-85d0-7c00-a408-24bbdcdeb5ec',32,1,'task.Abandoned',0,'{\"value\":\"fail error\"}','{\"causation_id\":\"016f60ee-478e-7c11-b4a7-64e9bbf46530\",\"correlation_id\":\"016f60ee-478e-7c11-b4a7-64e9bbf46530\"}','2020-01-01 11:47:08.917132',NULL),
('01a2f86a-85d0-7c00-a6b7-50227ed3c36d',33,1,'task.Abandoned',0,'{\"value\":\"plain expired\"}','{\"causation_id\":\"016f6055-b03f-7c30-b791-655631128c1c\",\"correlation_id\":\"016f6055-b03f-7c30-b791-655631128c1c\"}','2020-01-01 11:47:08.918744',NULL),
('01a2f86a-8e95-7c1d-89f0-c89d3d4a2909',34,1,'bill.Sent',0,'{\"held\":true}','{\"causation_id\":\"016f60ee-55fc-7c03-804f-0bbaed2cc948\",\"correlation_id\":\"016f60ee-55fc-7c03-804f-0bbaed2cc948\"}','2020-01-01 11:47:11.167303',NULL),
('01a2f86a-8e95-7c1d-8ac8-7e3076a5caf2',35,0,'bill.Sent',0,'{}','{\"causation_id\":\"016f60ee-55fc-7c03-8149-297dce2044ed\",\"correlation_id\":\"016f60ee-55fc-7c03-8149-297dce2044ed\"}','2020-01-01 11:47:11.167303',NULL),
('01a2f86a-8e95-7c1d-9aa8-f9a0b315fb08',36,0,'box.Tracked',0,'{\"value\":\"B-1 1\"}','{\"causation_id\":\"016f60ee-55fc-7c02-bd85-2546c539d09c\",\"correlation_id\":\"016f60ee-55fc-7c02-bd85-2546c539d09c\",\"saga_id\":\"B-1\",\"saga_type\":\"shipping\"}','2020-01-01 11:47:12.878759',NULL),
('01a2f86a-8e95-7c1d-a012-318aa8b58622',37,1,'fault.Handled',0,'{\"value\":\"C-1 c09a952d-79df-8ba9-991d-8c0a17fca488\"}','{\"causation_id\":\"74bd6742-46a2-59b1-bb76-8f40952d9410\",\"correlation_id\":\"74bd6742-46a2-59b1-bb76-8f40952d9410\"}','2020-01-01 11:47:13.214520',NULL),
('01a2f86a-8e95-7c1d-a1fa-4dd741adb64f',38,0,'fault.Handled',0,'{\"value\":\"C-1 98aea702-c11b-8cf4-aede-3c9d06137b2e\"}','{\"causation_id\":\"a40d7fdd-9d85-5f25-9141-30b06e76b29e\",\"correlation_id\":\"a40d7fdd-9d85-5f25-9141-30b06e76b29e\"}','2020-01-01 11:47:13.214520',NULL),
('016f60f7-340f-7c33-999e-ca77fe79153a',39,1,'task.Abandoned',0,'{\"value\":\"hang crash\"}','{\"causation_id\":\"016f60f4-0a7b-7c28-960e-1f965a915888\",\"correlation_id\":\"016f60f4-0a7b-7c28-960e-1f965a915888\"}','2020-01-01 11:56:51.087273',NULL);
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
('016f6055-55d9-7c28-86e1-28858a321938','N-1','note',0,'note.Written',0,'{\"euros\":1,\"note\":\"N-1\"}',NULL,'2020-01-01 09:00:02.905407',1,1),
('016f6055-60e8-7c11-8913-5ed03dc3e19b','N-2','note',0,'note.Written',0,'{\"euros\":2,\"note\":\"N-2\"}',NULL,'2020-01-01 09:00:05.736935',0,2),
('016f6055-6abe-7c04-932c-af54cf9165dd','N-3','note',0,'note.Written',0,'{\"euros\":3,\"note\":\"N-3\"}',NULL,'2020-01-01 09:00:08.254919',1,3),
('016f6055-73e2-7c27-b9bc-677ac036709e','declined-late','trip',0,'trip.Booked',0,'{\"trip\":\"declined-late\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:10.594005',0,4),
('016f6055-73e2-7c27-ba25-f9199eeb860d','overdue','trip',0,'trip.Booked',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:10.594005',1,5),
('016f6055-73e2-7c27-bb73-0d4974538686','timed-out','trip',0,'trip.Booked',0,'{\"trip\":\"timed-out\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:10.594005',1,6),
('01a2f869-acf7-7c3c-bd4c-b69a577c0eb4','declined-late','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f6055-73e2-7c27-b9bc-677ac036709e\",\"correlation_id\":\"016f6055-73e2-7c27-b9bc-677ac036709e\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 09:00:12.892814',0,7),
('01a2f869-acf7-7c3d-814b-25dcb4c9f948','overdue','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f6055-73e2-7c27-ba25-f9199eeb860d\",\"correlation_id\":\"016f6055-73e2-7c27-ba25-f9199eeb860d\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 09:00:12.894218',1,8),
('01a2f869-acf7-7c3d-8582-5164d85d0520','timed-out','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f6055-73e2-7c27-bb73-0d4974538686\",\"correlation_id\":\"016f6055-73e2-7c27-bb73-0d4974538686\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 09:00:12.894382',1,9),
('016f6055-8ba4-7c2b-b612-8b4e0e94936f','declined-late','trip',1,'pay.Done',0,'{\"trip\":\"declined-late\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:16.676630',0,10),
('016f6055-8ba4-7c2b-b7cd-1fd9c679e25a','overdue','trip',1,'pay.Done',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:16.676630',1,11),
('016f6055-8ba4-7c2b-b85b-94be32248d18','overdue','trip',2,'pack.Done',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:16.676630',1,12),
('016f6055-9249-7c3b-9605-6354bc606e0c','mail-down.early','sale',0,'sale.Begun',0,'{\"sale\":\"mail-down.early\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:18.377673',0,13),
('016f6055-9249-7c3b-9766-0f34f76519cf','pay-down.early','sale',0,'sale.Begun',0,'{\"sale\":\"pay-down.early\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:18.377673',1,14),
('016f6055-9249-7c3b-984a-992bdbc04c22','ship-declined.refund-down.early','sale',0,'sale.Begun',0,'{\"sale\":\"ship-declined.refund-down.early\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:18.377673',0,15),
('016f6055-9249-7c3b-99bb-afe3e525707d','ship-down.early','sale',0,'sale.Begun',0,'{\"sale\":\"ship-down.early\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:18.377673',1,16),
('016f6055-9941-7c1c-88e2-55faa968620d','failed','alarm',0,'alarm.Set',0,'{\"alarm\":\"failed\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:20.161717',0,17),
('016f6055-9941-7c1c-896f-23310289621d','held','alarm',0,'alarm.Set',0,'{\"alarm\":\"held\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:20.161717',0,18),
('016f6055-9941-7c1c-8a53-60988ecd3267','pending','alarm',0,'alarm.Set',0,'{\"alarm\":\"pending\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:20.161717',0,19),
('016f6055-a28a-7c16-b56e-123b373a4982','absent','alarm',0,'alarm.Touched',0,'{\"alarm\":\"absent\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:22.538011',0,20),
('016f6055-a28a-7c16-b676-a0f8b5ab1081','held','alarm',1,'alarm.Touched',0,'{\"alarm\":\"held\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:22.538011',0,21),
('016f6055-a28a-7c16-b784-71524e933947','held','alarm',2,'alarm.Touched',0,'{\"alarm\":\"held\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:22.538011',0,22),
('f941e0ea-d88c-575b-980c-62a6a20ad580','L-1','letter',0,'letter.Received',0,'{\"n\":1}','{\"inbox\":\"letters\",\"message_id\":\"m-1\"}','2020-01-01 11:45:01.672900',1,23),
('016f60ed-e190-7c01-a436-4a10a7ade75f','bounced','trip',0,'trip.Booked',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',1,24),
('016f60ed-e190-7c01-a546-29e39200e221','cancelled','trip',0,'trip.Booked',0,'{\"trip\":\"cancelled\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',0,25),
('016f60ed-e190-7c01-a67a-2c956fbb9cfd','confirmed','trip',0,'trip.Booked',0,'{\"trip\":\"confirmed\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',0,26),
('016f60ed-e190-7c01-a7ac-dfa26a844872','cut','trip',0,'trip.Booked',0,'{\"trip\":\"cut\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',1,27),
('016f60ed-e190-7c01-a858-746d865dd733','doubled','trip',0,'trip.Booked',0,'{\"trip\":\"doubled\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',0,28),
('016f60ed-e190-7c01-a906-ea9d2c433088','rejected','trip',0,'trip.Booked',0,'{\"trip\":\"rejected\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',1,29),
('016f60ed-e190-7c01-aa54-56495ca33cf1','replaced','trip',0,'trip.Booked',0,'{\"trip\":\"replaced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',1,30),
('016f60ed-e190-7c01-abbc-a089ed362bc0','replaced-declined','trip',0,'trip.Booked',0,'{\"trip\":\"replaced-declined\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',0,31),
('016f60ed-e190-7c01-acb6-9405e77d2642','replaced-undo','trip',0,'trip.Booked',0,'{\"trip\":\"replaced-undo\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',0,32),
('016f60ed-e190-7c01-ad65-848f33d20790','stopped','trip',0,'trip.Booked',0,'{\"trip\":\"stopped\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',0,33),
('016f60ed-e190-7c01-ae7c-4ee2909e5a62','to-cancel','trip',0,'trip.Booked',0,'{\"trip\":\"to-cancel\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',1,34),
('016f60ed-e190-7c01-af2a-ec87a0db1008','to-confirm','trip',0,'trip.Booked',0,'{\"trip\":\"to-confirm\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',1,35),
('016f60ed-e190-7c01-b081-8d22c245d046','to-replace','trip',0,'trip.Booked',0,'{\"trip\":\"to-replace\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',1,36),
('016f60ed-e190-7c01-b176-562589b9f46d','to-retry','trip',0,'trip.Booked',0,'{\"trip\":\"to-retry\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',1,37),
('016f60ed-e190-7c01-b23e-26f2857058f4','to-supply','trip',0,'trip.Booked',0,'{\"trip\":\"to-supply\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:40.144412',0,38),
('01a2f869-f805-7c3c-a871-5892a46f30be','bounced','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-a436-4a10a7ade75f\",\"correlation_id\":\"016f60ed-e190-7c01-a436-4a10a7ade75f\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.952333',1,39),
('01a2f869-f805-7c3c-aca9-f26930a2e647','cancelled','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-a546-29e39200e221\",\"correlation_id\":\"016f60ed-e190-7c01-a546-29e39200e221\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"cancelled\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.970155',0,40),
('01a2f869-f805-7c3c-b06a-69a84fc031da','confirmed','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-a67a-2c956fbb9cfd\",\"correlation_id\":\"016f60ed-e190-7c01-a67a-2c956fbb9cfd\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"confirmed\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.970469',0,41),
('01a2f869-f805-7c3c-b4ed-ba74baa3780a','cut','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-a7ac-dfa26a844872\",\"correlation_id\":\"016f60ed-e190-7c01-a7ac-dfa26a844872\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"cut\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.970585',1,42),
('01a2f869-f805-7c3c-b876-34aac0fe36b2','doubled','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-a858-746d865dd733\",\"correlation_id\":\"016f60ed-e190-7c01-a858-746d865dd733\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.970691',0,43),
('01a2f869-f805-7c3c-be04-d40be8317568','replaced','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-aa54-56495ca33cf1\",\"correlation_id\":\"016f60ed-e190-7c01-aa54-56495ca33cf1\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"replaced\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.970923',1,44),
('01a2f869-f805-7c3d-82c7-b2e9ccca2a96','replaced-declined','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-abbc-a089ed362bc0\",\"correlation_id\":\"016f60ed-e190-7c01-abbc-a089ed362bc0\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.971029',0,45),
('01a2f869-f805-7c3d-8609-80f6e21a4204','replaced-undo','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-acb6-9405e77d2642\",\"correlation_id\":\"016f60ed-e190-7c01-acb6-9405e77d2642\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.971150',0,46),
('01a2f869-f805-7c3d-8a64-dbe29eb3f5b3','stopped','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-ad65-848f33d20790\",\"correlation_id\":\"016f60ed-e190-7c01-ad65-848f33d20790\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.971263',0,47),
('01a2f869-f805-7c3d-8ea7-b7a0182997c1','to-cancel','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-ae7c-4ee2909e5a62\",\"correlation_id\":\"016f60ed-e190-7c01-ae7c-4ee2909e5a62\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.971366',1,48),
('01a2f869-f805-7c3d-9244-ec7a69a68ecf','to-confirm','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-af2a-ec87a0db1008\",\"correlation_id\":\"016f60ed-e190-7c01-af2a-ec87a0db1008\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-confirm\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.971468',1,49),
('01a2f869-f805-7c3d-96e3-89b88ba4ef74','to-replace','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-b081-8d22c245d046\",\"correlation_id\":\"016f60ed-e190-7c01-b081-8d22c245d046\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-replace\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.971555',1,50),
('01a2f869-f805-7c3d-9a56-fde7f312edbd','to-retry','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-b176-562589b9f46d\",\"correlation_id\":\"016f60ed-e190-7c01-b176-562589b9f46d\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-retry\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.971649',1,51),
('01a2f869-f805-7c3d-9ed7-2f26174461b3','to-supply','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ed-e190-7c01-b23e-26f2857058f4\",\"correlation_id\":\"016f60ed-e190-7c01-b23e-26f2857058f4\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-supply\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:41.971736',0,52),
('016f60ed-eaf6-7c12-8f9e-6167f02e6050','bounced','trip',1,'pay.Done',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',1,53),
('016f60ed-eaf6-7c12-901a-9522af710e7d','bounced','trip',2,'pack.Done',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',1,54),
('016f60ed-eaf6-7c12-9198-ceec5eba5c70','bounced','trip',3,'ship.Done',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',1,55),
('016f60ed-eaf6-7c12-92b3-6d3fa7e5c7e4','bounced','trip',4,'mail.Refused',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',1,56),
('016f60ed-eaf6-7c12-9357-077203015d55','cancelled','trip',1,'trip.Cancelled',0,'{\"trip\":\"cancelled\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',0,57),
('016f60ed-eaf6-7c12-94ae-134ce5538437','cut','trip',1,'pay.Refused',0,'{\"trip\":\"cut\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',1,58),
('016f60ed-eaf6-7c12-950a-51c83b46ba7b','declined-late','trip',2,'pack.Refused',0,'{\"trip\":\"declined-late\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',0,59),
('016f60ed-eaf6-7c12-9642-401372c42633','overdue','trip',3,'trip.Cancelled',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',1,60),
('016f60ed-eaf6-7c12-971b-5e3c56ab0fb3','overdue','trip',4,'trip.Booked',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',1,61),
('016f60ed-eaf6-7c12-982c-ef6f7706619c','overdue','trip',5,'mail.Done',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',1,62),
('016f60ed-eaf6-7c12-99de-3bd0dfddd34a','replaced-undo','trip',1,'pay.Done',0,'{\"trip\":\"replaced-undo\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',0,63),
('016f60ed-eaf6-7c12-9a03-c71acab08af5','replaced-undo','trip',2,'pack.Refused',0,'{\"trip\":\"replaced-undo\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:42.550225',0,64),
('016f60ee-02b2-7c0d-b5aa-1b57ce9e3f1f','doubled','trip',1,'pay.Done',0,'{\"trip\":\"doubled\",\"receipt\":\"R-1\"}','{\"command_id\":\"f5c33360-c17d-5b19-94f5-c33360d65e4b\"}','2020-01-01 11:46:48.626939',0,65),
('016f60ee-02b2-7c0d-b689-5b14673743e3','doubled','trip',2,'pay.Done',0,'{\"trip\":\"doubled\",\"receipt\":\"R-1\"}','{\"command_id\":\"a1b003ec-d167-5206-a9a1-b003ec282b71\"}','2020-01-01 11:46:48.626939',0,66),
('016f60ee-02b2-7c0d-b770-e328e90e73c9','replaced-declined','trip',1,'pay.Refused',0,'{\"trip\":\"replaced-declined\",\"receipt\":\"R-1\"}','{\"command_id\":\"7e70ca2b-2185-50e6-897e-70ca2be02745\"}','2020-01-01 11:46:48.626939',0,67),
('01a2f86a-18fa-7c00-baaa-22f2c83e6c9e','stopped','seat',1,'seat.Released',0,'{}','{\"causation_id\":\"016f60ee-0213-7c00-888c-a88c428b575c\",\"correlation_id\":\"016f60ed-e190-7c01-ad65-848f33d20790\",\"kind\":\"compensation\",\"round\":1,\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:46:50.961804',0,68),
('016f60ee-0df1-7c0c-a930-611fee2e74dd','done','sale',0,'sale.Begun',0,'{\"sale\":\"done\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:51.505167',1,69),
('016f60ee-0df1-7c0c-aab8-085483cfc60e','pay-busy','sale',0,'sale.Begun',0,'{\"sale\":\"pay-busy\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:51.505167',1,70),
('016f60ee-0df1-7c0c-abd2-edb8615b8eb9','pay-declined','sale',0,'sale.Begun',0,'{\"sale\":\"pay-declined\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:51.505167',0,71),
('016f60ee-0df1-7c0c-ac72-c665af98b18d','pay-down','sale',0,'sale.Begun',0,'{\"sale\":\"pay-down\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:51.505167',0,72),
('016f60ee-0df1-7c0c-ad5b-936ecac4f0a1','pay-down.fresh','sale',0,'sale.Begun',0,'{\"sale\":\"pay-down.fresh\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:51.505167',0,73),
('016f60ee-0df1-7c0c-ae6c-707c58408b98','pay-down.stopped','sale',0,'sale.Begun',0,'{\"sale\":\"pay-down.stopped\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:51.505167',1,74),
('016f60ee-0df1-7c0c-af95-d1de5a5b6628','ship-declined.refund-down','sale',0,'sale.Begun',0,'{\"sale\":\"ship-declined.refund-down\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:51.505167',1,75),
('016f60ee-0df1-7c0c-b0b5-04638ddae9fb','ship-down','sale',0,'sale.Begun',0,'{\"sale\":\"ship-down\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:51.505167',0,76),
('016f60ee-1a60-7c2f-b8b6-e5d9188951d9','pay-down.stopped','sale',1,'sale.Stopped',0,'{\"sale\":\"pay-down.stopped\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:46:54.688845',1,77),
('016f60ee-2475-7c1d-946b-91f00f196140','T-1','till',0,'till.Sold',0,'{\"cents\":1}','{\"causation_id\":\"016f60ee-2475-7c1d-934e-1b7aaa9d9671\",\"correlation_id\":\"016f60ee-2475-7c1d-934e-1b7aaa9d9671\"}','2020-01-01 11:46:57.269631',1,78),
('016f60ee-2518-7c29-ac6e-a34ab160ee59','T-1','till',1,'till.Sold',0,'{\"before\":1,\"cents\":2}','{\"causation_id\":\"016f60ee-2518-7c29-ab13-1ae941a0339c\",\"correlation_id\":\"016f60ee-2518-7c29-ab13-1ae941a0339c\"}','2020-01-01 11:46:57.432702',1,79),
('016f60ee-25ea-7c1d-9f08-decafe7e310f','T-1','till',2,'till.Sold',0,'{\"before\":3,\"cents\":3}','{\"causation_id\":\"016f60ee-25ea-7c1d-9e75-5f5e50072727\",\"correlation_id\":\"016f60ee-25ea-7c1d-9e75-5f5e50072727\"}','2020-01-01 11:46:57.642527',1,80),
('016f60ee-26a4-7c1a-9509-49eab1c963fe','T-2','till',0,'till.Sold',0,'{\"cents\":1}','{\"causation_id\":\"016f60ee-26a4-7c1a-94a1-d9dd067acfec\",\"correlation_id\":\"016f60ee-26a4-7c1a-94a1-d9dd067acfec\"}','2020-01-01 11:46:57.828452',0,81),
('016f60ee-2740-7c17-927a-bcc7094cea28','T-2','till',1,'till.Sold',0,'{\"before\":1,\"cents\":2}','{\"causation_id\":\"016f60ee-2740-7c17-9123-b7eefc724cb0\",\"correlation_id\":\"016f60ee-2740-7c17-9123-b7eefc724cb0\"}','2020-01-01 11:46:57.984500',0,82),
('016f60ee-27f3-7c31-b75d-209e041f5bef','T-2','till',2,'till.Sold',0,'{\"before\":3,\"cents\":3}','{\"causation_id\":\"016f60ee-27f3-7c31-b66d-868dbe669134\",\"correlation_id\":\"016f60ee-27f3-7c31-b66d-868dbe669134\"}','2020-01-01 11:46:58.163588',0,83),
('016f60ed-e4d5-7c2f-b095-439998050873','T-1','till',3,'till.Sold',0,'{\"before\":6,\"cents\":100}','{\"causation_id\":\"00000000-0000-4000-8000-0000000000c1\",\"correlation_id\":\"00000000-0000-4000-8000-0000000000c1\"}','2020-01-01 11:46:40.981248',1,87),
('016f60ee-08b6-7c34-80b6-dbfeff9bc7e9','T-2','till',3,'stream.Closed',0,'{}',NULL,'2020-01-01 11:46:50.166323',0,88),
('016f60ee-098b-7c29-877d-d1f2e4561d4e','C-1','customer',0,'customer.Joined',0,'{\"customer\":\"C-1\",\"email\":\"ada@example.com\"}',NULL,'2020-01-01 11:46:50.379913',0,89),
('016f60ee-098b-7c29-88ec-75bacd641148','C-2','customer',0,'customer.Joined',0,'{\"customer\":\"C-2\",\"email\":null}',NULL,'2020-01-01 11:46:50.379913',1,90),
('016f60ee-128d-7c32-9742-fe42576df78b','C-2','moontide.subject',0,'subject.Forgotten',0,'{\"subject\":\"C-2\",\"tag\":\"customer\",\"customer\":\"C-2\"}',NULL,'2020-01-01 11:46:52.685813',1,91),
('016f60ee-20dc-7c07-b05c-5b84a4ecc0b5','order1','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:46:56.348465',0,92),
('016f60ee-20dc-7c07-b164-a09258c498f4','order1','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:46:56.348465',0,93),
('016f60ee-20dc-7c07-b277-38610793854f','order1','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:46:56.348465',0,94),
('016f60ee-20dc-7c07-b3c3-d094dde4551f','invoice1','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:46:56.348465',1,95),
('016f60ee-20dc-7c07-b46a-995677cb947b','cart1','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:46:56.348465',0,96),
('016f60ee-2a5e-7c25-83a2-b4577331402e','order2','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:46:58.782027',1,97),
('016f60ee-2a5e-7c25-8452-c6f97893e97a','order2','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:46:58.782027',1,98),
('016f60ee-2a5e-7c25-85b2-c0aa51a13b29','order2','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:46:58.782027',1,99),
('016f60ee-2a5e-7c25-8692-a1300ae5e217','invoice2','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:46:58.782027',0,100),
('016f60ee-2a5e-7c25-8719-ce02faba577c','cart2','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:46:58.782027',1,101),
('016f60ee-35ee-7c2e-bbaa-704c4bf2f65d','order3','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:47:01.742836',0,102),
('016f60ee-35ee-7c2e-bcb9-5b93f25340c2','order3','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:47:01.742836',0,103),
('016f60ee-35ee-7c2e-bdfd-4509a0afcc11','order3','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:47:01.742836',0,104),
('016f60ee-35ee-7c2e-bebe-2779417eec0c','invoice3','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:47:01.742836',1,105),
('016f60ee-35ee-7c2e-bf67-dd2563c61846','cart3','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:47:01.742836',0,106),
('016f60ee-367c-7c05-bda5-01b3583336ee','K-1','card',0,'card.Frozen',0,'{}',NULL,'2020-01-01 11:47:01.884435',0,107),
('016f60ee-36f4-7c15-8703-15bd5341a6d2','V-1','visit',0,'visit.Begun',0,'{\"visit\":\"V-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:47:02.004856',1,108),
('016f60ee-3757-7c22-9593-39945ed0c708','T-1','tour',0,'tour.Begun',0,'{\"tour\":\"T-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:47:02.103334',1,109),
('016f60ee-3fa1-7c05-8778-f390df8cc077','order4','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:47:04.225429',1,110),
('016f60ee-3fa1-7c05-8873-3c7dcb1ea7f2','order4','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:47:04.225429',1,111),
('016f60ee-3fa1-7c05-8990-729d6eff0b1b','order4','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:47:04.225429',1,112),
('016f60ee-3fa1-7c05-8aca-0bf466db3a70','invoice4','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:47:04.225429',0,113),
('016f60ee-3fa1-7c05-8b81-eec56a8e9bc8','cart4','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:47:04.225429',1,114),
('016f60ee-3ff8-7c2b-bc0e-d0a567313d9f','V-1','visit',1,'greet.Done',0,'{\"visit\":\"V-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:47:04.312651',1,115),
('016f60ee-404e-7c19-ba84-82d0f7801812','T-1','tour',1,'stay.Done',0,'{\"tour\":\"T-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:47:04.398801',1,116),
('016f60ee-4dc7-7c21-9fae-2c88cd7e79ca','withdrawn','task',0,'task.Withdrawn',0,'{}',NULL,'2020-01-01 11:47:07.847086',1,117),
('016f60ee-4dc7-7c21-a030-41d6520867b5','P-1','post',0,'post.Wanted',0,'{\"n\":\"plain\"}',NULL,'2020-01-01 11:47:07.847086',1,118),
('016f60ee-4dc7-7c21-a11e-9f772dd9c8fd','P-2','post',0,'post.Wanted',0,'{\"n\":\"refused\"}',NULL,'2020-01-01 11:47:07.847086',0,119),
('016f60ee-4dc7-7c21-a27c-71de57ee36cf','P-2','post',1,'post.Wanted',0,'{\"n\":\"plain\"}',NULL,'2020-01-01 11:47:07.847086',0,120),
('016f60ee-4dc7-7c21-a32a-4c5ab6918c15','P-3','post',0,'post.Wanted',0,'{\"after\":\"3h\",\"n\":\"plain\"}',NULL,'2020-01-01 11:47:07.847086',1,121),
('016f60ee-52a5-7c12-b0f5-0ef529eb1db4','error','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:09.093460',1,122),
('016f60ee-530e-7c39-a237-8d833d1689eb','error','fault',1,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:09.198532',1,123),
('016f60ee-538d-7c27-b9d9-615b247bea41','permanent','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:09.325117',1,124),
('016f60ee-53e9-7c04-9d0b-732da81744fc','long','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:09.417135',1,125),
('016f60ee-5443-7c2e-b957-704710a41696','sql','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:09.507726',1,126),
('016f60ee-54b8-7c3a-b8a6-4a6f9f2c93b2','unique','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:09.624554',0,127),
('016f60ee-5520-7c2b-9013-3f1d0d0ac689','limit','fault',0,'fault.Raised',0,'{}',NULL,'2020-01-01 11:47:09.728861',0,128),
('016f60ee-5572-7c13-8538-861f26a04425','upcast','fault',0,'fault.Typed',0,'{\"n\":1}',NULL,'2020-01-01 11:47:09.810631',1,129),
('016f60ee-5572-7c13-86c6-57c547f9f01d','revision','fault',0,'fault.Typed',2,'{\"n\":1}',NULL,'2020-01-01 11:47:09.810631',0,130),
('016f60ee-55fc-7c02-b5a6-92bb9f479226','error','fault',2,'fault.Passing',0,'{}',NULL,'2020-01-01 11:47:09.948437',1,131),
('016f60ee-55fc-7c02-b68a-4f9975cb3a3d','error','fault',3,'fault.Fatal',0,'{}',NULL,'2020-01-01 11:47:09.948437',1,132),
('016f60ee-55fc-7c02-b7ee-1e299900481c','C-1','fault',0,'fault.Called',0,'{}',NULL,'2020-01-01 11:47:09.948437',0,133),
('016f60ee-55fc-7c02-b8cb-2cf1ed136332','key','fault',0,'fault.Shaped',0,'{\"key\":true}',NULL,'2020-01-01 11:47:09.948437',0,134),
('016f60ee-55fc-7c02-b90f-d8dce04028cb','state','fault',0,'fault.Shaped',0,'{\"key\":\"state\",\"n\":\"text\"}',NULL,'2020-01-01 11:47:09.948437',0,135),
('016f60ee-55fc-7c02-ba47-88aecd0289b8','B-1','box',0,'box.Ordered',0,'{\"shipping\":\"B-1\"}',NULL,'2020-01-01 11:47:09.948437',1,136),
('016f60ee-55fc-7c02-bbfa-78760d7b35ff','B-2','box',0,'box.Ordered',0,'{\"shipping\":\"B-2\"}',NULL,'2020-01-01 11:47:09.948437',0,137),
('016f60ee-55fc-7c02-bce0-90f042e54dd6','B-1','box',1,'box.Packed',0,'{\"parcel\":\"P-1\",\"shipping\":\"B-1\"}',NULL,'2020-01-01 11:47:09.948437',1,138),
('016f60ee-55fc-7c02-bd85-2546c539d09c','P-1','parcel',0,'parcel.Scanned',0,'{\"n\":1,\"parcel\":\"P-1\"}',NULL,'2020-01-01 11:47:09.948437',1,139),
('016f60ee-55fc-7c02-be71-61bb06de34b5','P-2','parcel',0,'parcel.Scanned',0,'{\"n\":2,\"parcel\":\"P-2\"}',NULL,'2020-01-01 11:47:09.948437',0,140),
('016f60ee-55fc-7c02-bf6b-4d1f91d38a64','P-2','parcel',1,'parcel.Scanned',0,'{\"n\":3,\"parcel\":\"P-2\"}',NULL,'2020-01-01 11:47:09.948437',0,141),
('016f60ee-55fc-7c03-804f-0bbaed2cc948','B-1','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01 11:47:09.948437',1,142),
('016f60ee-55fc-7c03-8149-297dce2044ed','rejected','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01 11:47:09.948437',1,143),
('01a2f86a-8e95-7c1d-8730-20fdd6b74958','B-1','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60ee-55fc-7c03-804f-0bbaed2cc948\",\"correlation_id\":\"016f60ee-55fc-7c03-804f-0bbaed2cc948\"}','2020-01-01 11:47:11.164493',1,144),
('016f60f7-3525-7c14-9b8c-d7a2b335bd61','B-1','bill',1,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,145),
('016f60f7-3525-7c14-9c0d-b5ec0a5be2b2','B-1','bill',2,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,146),
('016f60f7-3525-7c14-9dd4-c40686695ba7','B-1','bill',3,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,147),
('016f60f7-3525-7c14-9e51-70e2014bfac5','B-1','bill',4,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,148),
('016f60f7-3525-7c14-9ffb-102ee0e6ed7e','B-1','bill',5,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,149),
('016f60f7-3525-7c14-a0a9-b8d66927a846','B-1','bill',6,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,150),
('016f60f7-3525-7c14-a176-3ff2cffc0a60','B-1','bill',7,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,151),
('016f60f7-3525-7c14-a2fb-8bee6ec3ace2','B-1','bill',8,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,152),
('016f60f7-3525-7c14-a320-016b25d228d1','B-1','bill',9,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,153),
('016f60f7-3525-7c14-a453-94c6fb0935fc','B-1','bill',10,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,154),
('016f60f7-3525-7c14-a547-086d896dbf59','B-1','bill',11,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,155),
('016f60f7-3525-7c14-a619-6fc2e251adfd','B-1','bill',12,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,156),
('016f60f7-3525-7c14-a7b7-632660f56b2e','B-1','bill',13,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,157),
('016f60f7-3525-7c14-a88c-df62c80ad7ac','B-1','bill',14,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,158),
('016f60f7-3525-7c14-a933-3df1b013839a','B-1','bill',15,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,159),
('016f60f7-3525-7c14-aad3-264ed6d4e32d','B-1','bill',16,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,160),
('016f60f7-3525-7c14-ab4f-ef8620b1e79d','B-1','bill',17,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,161),
('016f60f7-3525-7c14-aca7-d1218eb8d4a0','B-1','bill',18,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,162),
('016f60f7-3525-7c14-adb5-d934233cd29a','B-1','bill',19,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,163),
('016f60f7-3525-7c14-aeb4-dad2cde902c1','B-1','bill',20,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:56:51.365834',1,164),
('016f60fa-19f4-7c37-8cf8-49f2df962dac','unprocessed','sale',0,'sale.Begun',0,'{\"sale\":\"unprocessed\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 12:00:01.012158',0,165);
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
('event-capture',39,NULL,NULL,0,'01a2f86a-ab9e-8c2e-9673-629d30a796c9','2027-01-09 03:08:02.107087'),
('event-store',164,NULL,NULL,0,'01a2f86a-ab9e-8c2e-9673-629d30a796c9','2027-01-09 03:08:02.393582');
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
('11383b51-c2cd-598c-a806-028401e30d3f','1 V6zKs8aUHtjSlAzIySUYZyFc r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:54.059792'),
('16e5e8df-d14d-5bee-acaa-8e972909e17d','1 F0Zc0LgYCCYQmwuqCJ1oQPLI OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:19.887019'),
('1c94515b-836b-51dd-8661-07420b7c890b','1 CcRIK3GbRk_ejlUOQzhJm3v_ r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:19.824102'),
('1d3d2ac4-fc9f-56d6-a9da-08d6ba5901b6','1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A\n','2020-01-01 11:56:41.384146'),
('217e28bc-0de5-5ba4-9b65-cb85ed92ce77','1 AVydeznYfd9O7iuy9dwrR0mo r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:54.059792'),
('2be33a4c-7246-5c09-a573-6cb35c89f15d','1 0Gs_92yAYX0zBa0Ny70u9sS1 OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:56.772486'),
('2fef920c-4510-5258-be3c-dcae4b040803','1 eXcaJwwDKW0yYZzAHXqDc54d vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:19.632081'),
('3e33052c-b841-5c21-ae7a-e829c9e9dc29','1 Ep1nATR24tocvwG0pHl7vvQ6 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:53.807441'),
('4c7297aa-e943-596e-983c-1534f3c3058c','1 3HFzRDqOTTZCKjN3Rc6rkSvH r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:19.824102'),
('5189c9f6-6494-566a-af67-aac9aa6b757d','1 N-ik8Lhpi_E8bG4B8-punHM0 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:19.632081'),
('53a9de17-b243-5df9-abef-4510178e624b','1 mqWCTpe2xazPj-ICzm_Fjaat vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:19.632081'),
('628eac0e-006e-568e-92db-d514ab1225df','1 vsKDahQcgRFM8-_AabET2N-6 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:54.059792'),
('69073e49-8580-5e48-b951-943bff49d92d','1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE\n2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR\n','2020-01-01 11:47:08.915498'),
('6b24ec36-76cd-53d9-b752-c38e20d74816','1 gvpcdxz2vGZcw4-reRfN1aC7 r-ShpCxHMhngn_qfoTyrHdNI fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:19.824102'),
('899a6d96-5855-5fce-89d4-81e5447c244a','1 Q8RFkYjf_wV_0EldGQ0bUIlJ vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:53.807441'),
('8dca5ae7-5691-5fcd-b175-769d78629bff','1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:56.892828'),
('94539cb4-9993-54d8-9c32-421bf507a03a','1 Kqjp1R-NU0hL8BKVuoArpsbS vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:53.807441'),
('aa6883e0-3c09-58aa-99bf-0968d4f9b1db','1 okfefC5LT31i4Wv3wkRqOGvG vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:19.632081'),
('ae1c8ea5-dd4f-5606-a118-6ee7e423c6c9','1 fXMGNv6bSw0-HWOAH3HonzDT vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:53.807441'),
('bc0028e9-3fca-8e6f-810d-e84e9b5a15ef','1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj JDgQfTJu_FO-G-91wb0n8c7_\n2 M9R_xVNQbXZnUH-lm038yl4O GvHM4h09IZfqBBcdSELDTjjh b4MdpHKLzCwScg5ft20HSIg1\n','2020-01-01 11:47:13.213628'),
('bc628c63-d514-5c08-ba00-f39bcbcf3235','1 5VbZJMjaD4v9tP17q5LQhBB2 vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:53.807441'),
('bd5b33e2-f7ba-5118-9dcb-933ba840f880','1 ieAj8v1PbVE6iJ7cCzVj3-Jx w5jfCXJxur9Pg-pkzFXBr-uj sPX4ZmOJyQ39POh1vRPdqCWE\n2 zfiOg9_fn1Els5do9qQO-Udc aZH32O_5TciJZa_YAySr7svv 8wFgwTHOFrGEV6ataV-aM1kR\n','2020-01-01 11:47:08.949091'),
('c6fcd289-b696-5544-8e6a-734215fb889d','1 kdWjLpmTSfc0BhQ_z3K5NrFx OcrJNfZ4Pq17kuXX5A5ME3uT fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:54.112411'),
('da41c3bd-59bb-5a16-a6ee-c92c087cc781','1 8p73M4psHihN4NA2UGu78KxV 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 09:00:19.900136'),
('ddc13eee-1522-583c-adae-db343112603f','1 HVLPrV9VMqvnMMb3AtXexitR vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:53.807441'),
('eab34a48-b60e-5f80-a51c-304f8ab33260','1 tTT3OjpGtFapSm0BPe2w2unx aZH32O_5TciJZa_YAySr7svv 1RBwyBgnz4NxsKkbnIHsuK_A\n','2020-01-01 11:53:24.108537'),
('f257a289-a038-5ae8-bfb4-1261a0b51244','1 PBGtHa5EbvrnBoSxYo8Jiyby vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:53.807441'),
('f5733b15-64e0-5e74-9d43-b671f39a7bba','1 19D7j5RDyVEefk7P3PaR6iQx 59AYpd1A91llkuwlZf7jhTo- fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:54.117361'),
('fc098899-2be8-59e2-a2d4-122925f54a35','1 wnlSfvwcBQsybKqGVsFYp60l vZFZpGZYWpebnvnvMnhbBGAP fdyhNnsG-1-G94OL17gcpZfY\n','2020-01-01 11:46:53.807441');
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
(88,'till','T-2','2020-01-01 11:46:50.166323',NULL);
CREATE TABLE `MOONTIDE_COMMAND_DIGESTS` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `digest` varchar(64) NOT NULL,
  `created_at` datetime(6) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `idx_MOONTIDE_COMMAND_DIGESTS_at` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_COMMAND_DIGESTS` VALUES
('00000000-0000-4000-8000-0000000000c1','ZCnbOgJWjJg0cMVM4BI62sCC','2020-01-01 11:46:40.995151');
CREATE TABLE `MOONTIDE_ERASED_EVENTS` (
  `event_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `erasure_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  PRIMARY KEY (`event_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_ERASED_EVENTS` VALUES
('016f60ee-098b-7c29-88ec-75bacd641148','31bffc51-b75a-55d2-a859-faae67bf37be');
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
('31bffc51-b75a-55d2-a859-faae67bf37be','customer','C-2','partial','2020-01-01 11:46:52.249443','2020-01-01 11:46:52.249443','value 11 73f ae0bfe8cb74bb109 2\nvalue 5 a0d df2e4be31fda6c7a 1\nvalue 7 2fb 9b55499b9808f1af 1\nvalue 3 7e2 a37537d2d0d01103 1\nevents 01a2f86a-4214-7c10-8fae-45642a3961fe\n');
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
('ba4d81c410303bcff8bae37efcac0f71',89),
('f21c8706a01675c4a06e6eb696ecb313',90);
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
(-3,'475ff13a-e460-52b5-9ea3-16adeb6d1a9e','',0,0,-1269551680429701713,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:51'),
(-2,'01a2f869-d0a0-7c34-99d3-1f84548fd732','',0,0,-8141773971111521599,'handlers/sagas.lua:49'),
(-1,'016f6055-ae6a-7c03-a0ae-df77b995a97c','',0,0,9152332584506790361,'handlers/tasks.lua:8\nhandlers/tasks.lua:17'),
(-1,'016f60ee-44a8-7c26-9ecb-c81c453a81eb','',0,0,9152332584506790361,'handlers/tasks.lua:8\nhandlers/tasks.lua:17'),
(-1,'016f60ee-4535-7c19-accb-c81c459ec0f2','',0,0,9152331484995162150,'handlers/tasks.lua:9\nhandlers/tasks.lua:17'),
(-1,'016f60ee-45b9-7c2e-88cb-c81c450737c1','',0,0,-7651920776258275254,'handlers/tasks.lua:10\nhandlers/tasks.lua:17'),
(-1,'016f60ee-463b-7c02-a3cb-c81c45752d85','',0,0,-7651929572351300942,'handlers/tasks.lua:18'),
(-1,'016f60ee-478e-7c11-b5e4-7160be7c7fdc','',0,0,9152332584506790361,'handlers/tasks.lua:8\nhandlers/tasks.lua:17'),
(-1,'016f60ee-4823-7c04-a1e4-7160be5f96c7','',0,0,9152331484995162150,'handlers/tasks.lua:9\nhandlers/tasks.lua:17'),
(-1,'016f60ee-48a7-7c01-a0d0-f50fafa159db','',0,0,9152332584506790361,'handlers/tasks.lua:8\nhandlers/tasks.lua:17'),
(-1,'016f60ee-4ce3-7c09-99ae-df77b94302b3','',0,0,-7651929572351300942,'handlers/tasks.lua:18'),
(-1,'016f60ee-4d56-7c29-b1b2-4dd50cbbbf60','',0,0,-4619838219381920570,'handlers/bills.lua:5'),
(-1,'11383b51-c2cd-598c-a806-028401e30d3f','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'16e5e8df-d14d-5bee-acaa-8e972909e17d','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'1c94515b-836b-51dd-8661-07420b7c890b','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'53a9de17-b243-5df9-abef-4510178e624b','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'8dca5ae7-5691-5fcd-b175-769d78629bff','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'94539cb4-9993-54d8-9c32-421bf507a03a','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'ae1c8ea5-dd4f-5606-a118-6ee7e423c6c9','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'c6fcd289-b696-5544-8e6a-734215fb889d','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'da41c3bd-59bb-5a16-a6ee-c92c087cc781','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(-1,'ddc13eee-1522-583c-adae-db343112603f','',0,0,-8144719562762931193,'handlers/sagas.lua:14'),
(21,'01a2f869-8594-7c33-8e67-67b504e8723b','event-store',0,763646887640320190,-8141781667692919076,'handlers/sagas.lua:46'),
(34,'01a2f869-8594-7c32-b222-17ef647d050f','event-capture',1,-3549779265578319231,-4619838219381920570,'handlers/bills.lua:5'),
(35,'01a2f869-8594-7c32-b222-17ef647d050f','event-capture',0,-1828368019798927710,-4619838219381920570,'handlers/bills.lua:5'),
(122,'01a2f869-8594-7c33-8640-afed9c8469d5','event-store',1,-6956844413262410447,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21'),
(124,'01a2f869-8594-7c33-8640-afed9c8469d5','event-store',1,1260639052295524485,1200920825872714725,'handlers/faults.lua:10\nhandlers/faults.lua:21'),
(125,'01a2f869-8594-7c33-8640-afed9c8469d5','event-store',1,-3609413354578155725,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:11\nhandlers/faults.lua:21'),
(126,'01a2f869-8594-7c33-8640-afed9c8469d5','event-store',1,-9050969604196334177,-6560171485704905531,'handlers/faults.lua:12\nhandlers/faults.lua:21'),
(129,'01a2f869-8594-7c33-8640-afed9c8469d5','event-store',1,4945551810424718543,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:27\nhandlers/faults.lua:30'),
(131,'01a2f869-8594-7c33-8706-5b517c0254bb','event-store',1,-6956844413262410447,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21'),
(132,'01a2f869-8594-7c33-883d-47a84b487421','event-store',1,-6956844413262410447,938180946663897886,'handlers/faults.lua:6 in fail\nhandlers/faults.lua:9\nhandlers/faults.lua:21'),
(133,'01a2f869-8594-7c33-8a3f-cbbc98570a5e','event-store',0,931798831395837748,1196137950290943000,'handlers/faults.lua:40');
CREATE TABLE `MOONTIDE_HLC_CHECKPOINT` (
  `node_key` varchar(255) NOT NULL,
  `hlc` bigint(20) NOT NULL,
  PRIMARY KEY (`node_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_HLC_CHECKPOINT` VALUES
('moontide-19',103407237074386947),
('moontide-33',103407892757741569),
('moontide-34',103407891791806470),
('moontide-40',103407891957415937),
('moontide-47',103407891383058446),
('moontide-49',103407891567017990),
('moontide-57',103407893140275203),
('moontide-8',103407236736417795);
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
('f941e0ea-d88c-575b-980c-62a6a20ad580','letters',NULL,'m-1',0,'2020-01-01 11:45:01.671129');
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
('475ff13a-e460-52b5-9ea3-16adeb6d1a9e','01a2f869-efed-7c3e-9442-f66a583f9312','letters','map failed: handlers/faults.lua:6: unreadable',7,'2020-01-01 11:45:01.671129');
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
('letters',0,'redis:letters\nredis\nmoontide-letters',0,2,2736837673052308396,'1799464021377-0');
CREATE TABLE `MOONTIDE_INBOX_PARTS` (
  `letter_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `part_no` bigint(20) NOT NULL,
  `kind` varchar(255) NOT NULL,
  `name` longblob NOT NULL,
  `content` longblob NOT NULL,
  PRIMARY KEY (`letter_id`,`part_no`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_INBOX_PARTS` VALUES
('475ff13a-e460-52b5-9ea3-16adeb6d1a9e',0,'position','',0x313739393436343032313337372D30),
('475ff13a-e460-52b5-9ea3-16adeb6d1a9e',1,'header',0x776562686F6F6B2D6964,0x6D2D32),
('475ff13a-e460-52b5-9ea3-16adeb6d1a9e',2,'header',0x6576656E742D74797065,0x6C65747465722E5265636569766564),
('475ff13a-e460-52b5-9ea3-16adeb6d1a9e',3,'body','',0x7B226E223A327D);
CREATE TABLE `MOONTIDE_INBOX_SOURCES` (
  `inbox_name` varchar(255) NOT NULL,
  `paused_at` datetime(6) DEFAULT NULL,
  `lag_count` bigint(20) DEFAULT NULL,
  `measured_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`inbox_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_INBOX_SOURCES` VALUES
('letters',NULL,0,'2020-01-01 11:45:01.808541');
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
('letters','2020-01-01 11:45:01.671129',NULL,1,0,0,0,1),
('letters#read','2020-01-01 11:45:01.681902',NULL,0,0,0,0,0);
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
('016f6055-5d82-7c37-a6b9-359f509101c5','orphans','task.Orphaned','016f6055-5d82-7c37-a56d-ad6e3a1970ba',13,NULL,'2020-01-01 10:00:04.866687','scheduled','2020-01-01 10:00:04.866687',0,NULL,NULL,NULL,NULL),
('016f6055-ae6a-7c03-a0ae-df77b995a97c','retried','task.Retried','016f6055-ae6a-7c03-9f5d-d813959fa7ad',12,NULL,'2020-01-01 09:00:25.578728','delayed','2020-01-01 12:45:01.548054',2,NULL,'error: handlers/tasks.lua:8: unlucky a3c1e834-e7bc-5648-89a5-6560ae91f019','2020-01-01 11:45:01.546682',NULL),
('016f6055-b03f-7c30-b8f8-9aafb54bcbd1','urgent','task.Urgent','016f6055-b03f-7c30-b791-655631128c1c',13,NULL,'2020-01-01 09:00:26.047779','failed','2020-01-01 11:47:08.918205',0,NULL,'expired: the job is older than max_age; last error: none',NULL,NULL),
('016f60ee-442e-7c04-bbcb-c81c45dc74c7','tasks','task.Due','016f60ee-442d-7c20-9cfb-e7df639613e8',13,NULL,'2020-01-01 11:47:05.390149','done','2020-01-01 11:47:08.856830',1,NULL,NULL,'2020-01-01 11:47:08.856543',NULL),
('016f60ee-44a8-7c26-9ecb-c81c453a81eb','tasks','task.Due','016f60ee-44a8-7c26-9d16-9213578e4110',12,NULL,'2020-01-01 11:47:05.512723','failed','2020-01-01 11:47:08.914458',1,NULL,'error: handlers/tasks.lua:8: unlucky ce7fde9c-07d2-5277-a402-b8959a956c79','2020-01-01 11:47:08.913668',NULL),
('016f60ee-4535-7c19-accb-c81c459ec0f2','tasks','task.Due','016f60ee-4534-7c28-bc54-37b11172ad9d',14,NULL,'2020-01-01 11:47:05.653061','failed','2020-01-01 11:47:08.936597',1,NULL,'error: handlers/tasks.lua:9: never','2020-01-01 11:47:08.935789',NULL),
('016f60ee-45b9-7c2e-88cb-c81c450737c1','tasks','task.Due','016f60ee-45b8-7c1d-9301-50aa6652e155',13,NULL,'2020-01-01 11:47:05.785281','failed','2020-01-01 11:47:08.942749',1,NULL,'error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7','2020-01-01 11:47:08.942054',NULL),
('016f60ee-463b-7c02-a3cb-c81c45752d85','tasks','task.Due','016f60ee-463a-7c05-b92e-95c1c5a4cc07',13,NULL,'2020-01-01 11:47:05.915179','failed','2020-01-01 11:47:08.952974',1,NULL,'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1','2020-01-01 11:47:08.946200',NULL),
('016f60ee-46df-7c00-91cb-c81c45c012ed','tasks','task.Due','016f60ee-46de-7c24-9a8f-b6322193523d',14,NULL,'2020-01-01 11:47:06.079251','delayed','2020-01-01 12:47:08.950742',0,NULL,'snooze: handlers/tasks.lua:11: snoozed for 3600s','2020-01-01 11:47:08.949703',NULL),
('016f60ee-478e-7c11-b5e4-7160be7c7fdc','watched','task.Watched','016f60ee-478e-7c11-b4a7-64e9bbf46530',12,NULL,'2020-01-01 11:47:06.254930','failed','2020-01-01 11:47:08.916696',1,NULL,'error: handlers/tasks.lua:8: unlucky b865a7d6-aae0-59c5-9ce5-7a1bb82903b1','2020-01-01 11:47:08.869828',NULL),
('016f60ee-4823-7c04-a1e4-7160be5f96c7','watched','task.Watched','016f60ee-4822-7c05-88e0-bde42bdf9456',14,NULL,'2020-01-01 11:47:06.403120','failed','2020-01-01 11:47:08.944362',1,NULL,'error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology','2020-01-01 11:47:08.938389',NULL),
('016f60ee-48a7-7c01-a0d0-f50fafa159db','ordered','task.Ordered','016f60ee-48a6-7c14-8027-1d930ceabd1c',12,'O-1','2020-01-01 11:47:06.535138','failed','2020-01-01 11:47:08.866600',1,NULL,'error: handlers/tasks.lua:8: unlucky 6da29bb3-0625-53b9-a073-e0a182b5907d','2020-01-01 11:47:08.865583',NULL),
('016f60ee-494b-7c3e-bad0-f50fafe3c72f','ordered','task.Ordered','016f60ee-494b-7c3e-b996-13a0aa7dcdec',13,'O-1','2020-01-01 11:47:06.699601','held','2020-01-01 11:47:06.699601',0,NULL,NULL,NULL,NULL),
('016f60ee-49f9-7c10-accb-c81c45c4d4df','tasks','task.Due','016f60ee-49f9-7c10-ab7a-25bf388a9c82',12,NULL,'2020-01-01 13:47:06.873670','scheduled','2020-01-01 13:47:06.873670',0,NULL,NULL,NULL,NULL),
('016f60ee-4b3e-7c2f-8fcb-c81c45ad3848','tasks','task.Due','016f60ee-4b3e-7c2f-8ea3-27a645aaed15',14,NULL,'2020-01-01 13:47:07.198561','scheduled','2020-01-01 13:47:07.198561',0,NULL,NULL,NULL,NULL),
('016f60ee-4bde-7c1f-ad7a-9edba94b88d1','resting','task.Paused','016f60ee-4bdd-7c1d-b6ae-75118bb8844c',13,NULL,'2020-01-01 11:47:07.358137','pending','2020-01-01 11:47:07.358137',0,NULL,NULL,NULL,NULL),
('016f60ee-4c64-7c16-a87a-9edba9aab58e','resting','task.Paused','016f60ee-4c64-7c16-a78c-54a08657b3b0',13,NULL,'2020-01-01 11:47:07.492576','pending','2019-07-05 11:47:07.492576',0,NULL,NULL,NULL,NULL),
('016f60ee-4ce3-7c09-99ae-df77b94302b3','retried','task.Retried','016f60ee-4ce3-7c09-980a-2c00cc89da7d',13,NULL,'2020-01-01 11:47:07.619386','delayed','2020-01-01 12:47:08.937666',1,NULL,'error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1','2020-01-01 11:47:08.867398',NULL),
('016f60ee-4d56-7c29-b1b2-4dd50cbbbf60','fees','fee.Due','00000000-0000-4000-8000-0000000000c1',7,NULL,'2020-01-01 11:47:07.734221','failed','2020-01-01 11:47:08.855310',1,NULL,'error: handlers/bills.lua:5: unpaid 35eeedc8-b122-5780-a3f8-154b080ef770','2020-01-01 11:47:08.853512',NULL),
('016f60f4-0023-7c2c-87f8-9aafb59e29b1','urgent','task.Urgent','016f60f4-0020-7c01-a377-0f4a0f83df0f',12,NULL,'2020-01-01 11:53:21.187947','running','2020-01-01 11:57:08.095131',0,'016f60f7-4f6f-7c3a-9f14-90b24ade9ef0','expired: the job is older than max_age; last error: none',NULL,NULL),
('016f60f4-0a7d-7c31-a5e4-7160be0975e4','watched','task.Watched','016f60f4-0a7b-7c28-960e-1f965a915888',12,NULL,'2020-01-01 11:53:23.837608','failed','2020-01-01 11:56:51.086514',1,NULL,'crash: the worker stopped responding during this attempt, and its lease expired','2020-01-01 11:53:24.100260',NULL),
('016f60f7-0e16-7c2b-8cae-df77b96c4060','retried','task.Retried','016f60f7-0e16-7c2b-8bfe-0a3a2fb2621f',12,NULL,'2020-01-01 11:56:41.366308','running','2020-01-01 11:57:08.060712',1,'016f60f7-0e26-7c0b-a628-86ff499730cb',NULL,'2020-01-01 11:56:41.382087',NULL),
('016f60f7-499b-7c01-a0cb-c81c4533fe01','tasks','task.Due','016f60f7-499a-7c03-a4b1-7ebfaeccb038',12,NULL,'2020-01-01 11:56:56.603245','delayed','2020-01-01 11:56:58.410784',0,NULL,'conflict: postponed, wait 4 of 18: Lock wait timeout exceeded; try restarting transaction (1205)',NULL,NULL),
('01a2f86a-4214-7c10-90dc-5cb8afb94bfc','welcome','welcome.Due','01a2f86a-4214-7c10-8e2e-464ae2b03c1d',142,'C-1','2020-01-01 13:46:51.783894','scheduled','2020-01-01 13:46:51.783894',0,NULL,NULL,NULL,NULL),
('01a2f86a-4214-7c10-9105-40e747fc67dc','welcome','welcome.Due','01a2f86a-4214-7c10-8fae-45642a3961fe',144,'C-2','2020-01-01 13:46:51.783894','scheduled','2020-01-01 13:46:51.783894',0,NULL,NULL,NULL,NULL),
('11383b51-c2cd-598c-a806-028401e30d3f','sale:ship','moontide:call','11383b51-c2cd-598c-a806-028401e30d3f',56,'ship-down','2020-01-01 11:46:54.038194','delayed','2020-01-01 12:46:54.078259',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:46:54.056077',NULL),
('16e5e8df-d14d-5bee-acaa-8e972909e17d','sale:pay:compensation','moontide:call','16e5e8df-d14d-5bee-acaa-8e972909e17d',78,'ship-declined.refund-down.early','2020-01-01 09:00:19.868648','delayed','2020-01-01 12:45:01.640840',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:45:01.555590',NULL),
('1c94515b-836b-51dd-8661-07420b7c890b','sale:ship','moontide:call','1c94515b-836b-51dd-8661-07420b7c890b',62,'ship-down.early','2020-01-01 09:00:19.798877','delayed','2020-01-01 12:45:01.642465',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:45:01.558892',NULL),
('217e28bc-0de5-5ba4-9b65-cb85ed92ce77','sale:ship','moontide:call','217e28bc-0de5-5ba4-9b65-cb85ed92ce77',51,'done','2020-01-01 11:46:54.038194','done','2020-01-01 11:46:54.074202',1,NULL,NULL,'2020-01-01 11:46:54.056077',NULL),
('2be33a4c-7246-5c09-a573-6cb35c89f15d','sale:pay:compensation','moontide:call','2be33a4c-7246-5c09-a573-6cb35c89f15d',40,'pay-down.stopped','2020-01-01 11:46:56.606600','done','2020-01-01 11:46:56.893402',1,NULL,NULL,'2020-01-01 11:46:56.757914',NULL),
('2fef920c-4510-5258-be3c-dcae4b040803','sale:pay','moontide:call','2fef920c-4510-5258-be3c-dcae4b040803',55,'ship-declined.refund-down.early','2020-01-01 09:00:19.534123','done','2020-01-01 09:00:19.773149',1,NULL,NULL,'2020-01-01 09:00:19.622885',NULL),
('3e33052c-b841-5c21-ae7a-e829c9e9dc29','sale:pay','moontide:call','3e33052c-b841-5c21-ae7a-e829c9e9dc29',36,'pay-declined','2020-01-01 11:46:53.669514','done','2020-01-01 11:46:53.980450',1,NULL,NULL,'2020-01-01 11:46:53.787883',NULL),
('4c7297aa-e943-596e-983c-1534f3c3058c','sale:ship','moontide:call','4c7297aa-e943-596e-983c-1534f3c3058c',78,'ship-declined.refund-down.early','2020-01-01 09:00:19.798877','done','2020-01-01 09:00:19.835556',1,NULL,NULL,'2020-01-01 09:00:19.805805',NULL),
('5189c9f6-6494-566a-af67-aac9aa6b757d','sale:pay','moontide:call','5189c9f6-6494-566a-af67-aac9aa6b757d',39,'ship-down.early','2020-01-01 09:00:19.534123','done','2020-01-01 09:00:19.773149',1,NULL,NULL,'2020-01-01 09:00:19.622885',NULL),
('53a9de17-b243-5df9-abef-4510178e624b','sale:pay','moontide:call','53a9de17-b243-5df9-abef-4510178e624b',38,'pay-down.early','2020-01-01 09:00:19.534123','delayed','2020-01-01 12:45:01.638895',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:45:01.550466',NULL),
('628eac0e-006e-568e-92db-d514ab1225df','sale:ship','moontide:call','628eac0e-006e-568e-92db-d514ab1225df',72,'ship-declined.refund-down','2020-01-01 11:46:54.038194','done','2020-01-01 11:46:54.074202',1,NULL,NULL,'2020-01-01 11:46:54.056077',NULL),
('6b24ec36-76cd-53d9-b752-c38e20d74816','sale:ship','moontide:call','6b24ec36-76cd-53d9-b752-c38e20d74816',62,'mail-down.early','2020-01-01 09:00:19.798877','done','2020-01-01 09:00:19.835556',1,NULL,NULL,'2020-01-01 09:00:19.805805',NULL),
('899a6d96-5855-5fce-89d4-81e5447c244a','sale:pay','moontide:call','899a6d96-5855-5fce-89d4-81e5447c244a',49,'ship-declined.refund-down','2020-01-01 11:46:53.669514','done','2020-01-01 11:46:53.980450',1,NULL,NULL,'2020-01-01 11:46:53.787883',NULL),
('8dca5ae7-5691-5fcd-b175-769d78629bff','sale:pay','moontide:call','8dca5ae7-5691-5fcd-b175-769d78629bff',38,'pay-down.fresh','2020-01-01 11:46:56.878192','delayed','2020-01-01 12:46:56.928930',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:46:56.884911',NULL),
('94539cb4-9993-54d8-9c32-421bf507a03a','sale:pay','moontide:call','94539cb4-9993-54d8-9c32-421bf507a03a',40,'pay-down.stopped','2020-01-01 11:46:53.669514','done','2020-01-01 11:46:56.606600',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:46:53.787883',NULL),
('aa6883e0-3c09-58aa-99bf-0968d4f9b1db','sale:pay','moontide:call','aa6883e0-3c09-58aa-99bf-0968d4f9b1db',39,'mail-down.early','2020-01-01 09:00:19.534123','done','2020-01-01 09:00:19.773149',1,NULL,NULL,'2020-01-01 09:00:19.622885',NULL),
('ae1c8ea5-dd4f-5606-a118-6ee7e423c6c9','sale:pay','moontide:call','ae1c8ea5-dd4f-5606-a118-6ee7e423c6c9',32,'pay-down','2020-01-01 11:46:53.669514','delayed','2020-01-01 12:46:53.986121',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:46:53.787883',NULL),
('bc628c63-d514-5c08-ba00-f39bcbcf3235','sale:pay','moontide:call','bc628c63-d514-5c08-ba00-f39bcbcf3235',33,'ship-down','2020-01-01 11:46:53.669514','done','2020-01-01 11:46:53.980450',1,NULL,NULL,'2020-01-01 11:46:53.787883',NULL),
('c6fcd289-b696-5544-8e6a-734215fb889d','sale:pay:compensation','moontide:call','c6fcd289-b696-5544-8e6a-734215fb889d',72,'ship-declined.refund-down','2020-01-01 11:46:54.095727','delayed','2020-01-01 12:46:54.128301',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:46:54.106406',NULL),
('da41c3bd-59bb-5a16-a6ee-c92c087cc781','sale:mail','moontide:call','da41c3bd-59bb-5a16-a6ee-c92c087cc781',88,'mail-down.early','2020-01-01 09:00:19.868648','delayed','2020-01-01 12:45:01.644450',2,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:45:01.564985',NULL),
('ddc13eee-1522-583c-adae-db343112603f','sale:pay','moontide:call','ddc13eee-1522-583c-adae-db343112603f',38,'pay-down.fresh','2020-01-01 11:46:53.669514','done','2020-01-01 11:46:56.878192',1,NULL,'error: handlers/sagas.lua:14: 503','2020-01-01 11:46:53.787883',NULL),
('f257a289-a038-5ae8-bfb4-1261a0b51244','sale:pay','moontide:call','f257a289-a038-5ae8-bfb4-1261a0b51244',32,'pay-busy','2020-01-01 11:46:53.669514','delayed','2020-01-01 12:46:53.986121',0,NULL,'snooze: handlers/sagas.lua:13: snoozed for 3600s; requests that had succeeded: 1','2020-01-01 11:46:53.787883',NULL),
('f5733b15-64e0-5e74-9d43-b671f39a7bba','sale:mail','moontide:call','f5733b15-64e0-5e74-9d43-b671f39a7bba',77,'done','2020-01-01 11:46:54.095727','done','2020-01-01 11:46:54.130284',1,NULL,NULL,'2020-01-01 11:46:54.114658',NULL),
('fc098899-2be8-59e2-a2d4-122925f54a35','sale:pay','moontide:call','fc098899-2be8-59e2-a2d4-122925f54a35',28,'done','2020-01-01 11:46:53.669514','done','2020-01-01 11:46:53.980450',1,NULL,NULL,'2020-01-01 11:46:53.787883',NULL);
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
('016f6055-ae6a-7c03-a0ae-df77b995a97c',3,'retried',NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:27.412408Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky a3c1e834-e7bc-5648-89a5-6560ae91f019\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:01.548703Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky a3c1e834-e7bc-5648-89a5-6560ae91f019\"}\n'),
('016f6055-b03f-7c30-b8f8-9aafb54bcbd1',NULL,NULL,NULL,1,'{\"attempt\":0,\"at\":\"2020-01-01T11:47:08.872078Z\",\"error\":\"expired: the job is older than max_age; last error: none\"}\n'),
('016f60ee-44a8-7c26-9ecb-c81c453a81eb',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.914702Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky ce7fde9c-07d2-5277-a402-b8959a956c79\"}\n'),
('016f60ee-4535-7c19-accb-c81c459ec0f2',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.936860Z\",\"error\":\"error: handlers/tasks.lua:9: never\"}\n'),
('016f60ee-45b9-7c2e-88cb-c81c450737c1',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.943026Z\",\"error\":\"error: handlers/tasks.lua:10: conflict: postponed, wait 3; requests that had succeeded: 7\"}\n'),
('016f60ee-463b-7c02-a3cb-c81c45752d85',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.953211Z\",\"error\":\"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1\"}\n'),
('016f60ee-478e-7c11-b5e4-7160be7c7fdc',NULL,NULL,NULL,1,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.871068Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky b865a7d6-aae0-59c5-9ce5-7a1bb82903b1\"}\n'),
('016f60ee-4823-7c04-a1e4-7160be5f96c7',NULL,NULL,NULL,1,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.939299Z\",\"error\":\"error: handlers/tasks.lua:9: never\"}\n{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.944632Z\",\"error\":\"error: handlers/tasks.lua:9: never; on_failed also failed: error: handlers/tasks.lua:25: no apology\"}\n'),
('016f60ee-48a7-7c01-a0d0-f50fafa159db',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.866870Z\",\"error\":\"error: handlers/tasks.lua:8: unlucky 6da29bb3-0625-53b9-a073-e0a182b5907d\"}\n'),
('016f60ee-49f9-7c10-accb-c81c45c4d4df',0,'kept',NULL,NULL,NULL),
('016f60ee-4b3e-7c2f-8fcb-c81c45ad3848',-5,NULL,NULL,NULL,NULL),
('016f60ee-4c64-7c16-a87a-9edba9aab58e',-1,'first',NULL,NULL,NULL),
('016f60ee-4ce3-7c09-99ae-df77b94302b3',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.937952Z\",\"error\":\"error: handlers/tasks.lua:18: ctx:http: POST to service.invalid:80 returned status 503; requests that had succeeded: 1\"}\n'),
('016f60ee-4d56-7c29-b1b2-4dd50cbbbf60',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:47:08.855713Z\",\"error\":\"error: handlers/bills.lua:5: unpaid 35eeedc8-b122-5780-a3f8-154b080ef770\"}\n'),
('016f60f4-0023-7c2c-87f8-9aafb59e29b1',NULL,NULL,'expired: the job is older than max_age; last error: none',1,'{\"attempt\":0,\"at\":\"2020-01-01T11:56:58.084461Z\",\"error\":\"expired: the job is older than max_age; last error: none\"}\n'),
('016f60f4-0a7d-7c31-a5e4-7160be0975e4',NULL,NULL,NULL,1,'{\"attempt\":1,\"at\":\"2020-01-01T11:56:51.084140Z\",\"error\":\"crash: the worker stopped responding during this attempt, and its lease expired\"}\n'),
('11383b51-c2cd-598c-a806-028401e30d3f',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:46:54.078908Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('16e5e8df-d14d-5bee-acaa-8e972909e17d',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:19.911331Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:01.641182Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('1c94515b-836b-51dd-8661-07420b7c890b',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:19.845277Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:01.642788Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('53a9de17-b243-5df9-abef-4510178e624b',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:19.788267Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:01.639355Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('8dca5ae7-5691-5fcd-b175-769d78629bff',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:46:56.929412Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('94539cb4-9993-54d8-9c32-421bf507a03a',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:46:53.988408Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('ae1c8ea5-dd4f-5606-a118-6ee7e423c6c9',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:46:53.988408Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('c6fcd289-b696-5544-8e6a-734215fb889d',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:46:54.129219Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('da41c3bd-59bb-5a16-a6ee-c92c087cc781',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T09:00:19.913335Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n{\"attempt\":2,\"at\":\"2020-01-01T11:45:01.644768Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n'),
('ddc13eee-1522-583c-adae-db343112603f',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:46:53.988408Z\",\"error\":\"error: handlers/sagas.lua:14: 503\"}\n');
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
('resting',NULL,'2020-01-01 11:47:05.279115'),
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
(1,'01a2f86a-835d-743f-a49f-94c1a98100a3','task.Unknown','{\"n\":1}','{\"priority\":-1}','2027-01-09 03:07:39.741182','blocked',0,NULL,'the scripts do not declare this type with store = \"typed\"'),
(2,'01a2f86a-835e-7a61-af3e-6f34cb24cf09','task.Due','{\"n\":2}','{\"priority\":-1}','2027-01-09 03:07:39.742234','failed',0,NULL,'payload.n: expected text, got 2; see event type \"task.Due\" (handlers/tasks.lua:48)'),
(3,'01a2f86a-f125-724c-a53b-bbfd750c6de6','fee.Due','{\"n\":3}','{\"priority\":-1}','2027-01-09 03:08:07.845934','pending',0,NULL,NULL);
CREATE TABLE `MOONTIDE_JOB_UNIQUES` (
  `unique_text` varchar(255) NOT NULL,
  `used_at` datetime(6) DEFAULT NULL,
  `job_ids` longtext DEFAULT NULL,
  PRIMARY KEY (`unique_text`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_JOB_UNIQUES` VALUES
('first','2020-01-01 11:47:07.493032','016f60ee-4c64-7c16-a87a-9edba9aab58e4116bb9a-5fe0-5a6e-bc3f-ec7fdbf20595'),
('kept','2020-01-01 11:47:06.874181','016f60ee-49f9-7c10-accb-c81c45c4d4df7f79912f-8f97-588b-a29b-12b5591089ef'),
('retried','2020-01-01 09:00:25.579527','016f6055-ae6a-7c03-a0ae-df77b995a97c83fac3ea-35cc-5c10-b6e3-e225ab4957ba');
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
('01a2f86a-85d0-7c00-9541-a32249505ce0','post','1dc25cce-b047-5fc9-a795-645db6a6d5d7','post.Send',NULL,NULL,'016f60ee-4dc7-7c21-a32a-4c5ab6918c15','016f60ee-4dc7-7c21-a32a-4c5ab6918c15','2020-01-01 11:47:08.822939','{\"after\":\"3h\",\"n\":\"plain\"}','2020-01-01 11:47:08.825532','2020-01-01 14:47:08.825532','P-3',NULL,NULL);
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
('shipping','parcel','P-1','B-1','01a2f86a-8e95-7c1d-9828-ae113e4c4697',0,'event-store',0);
CREATE TABLE `MOONTIDE_SAGA_REVISIONS` (
  `instance_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `revision` bigint(20) NOT NULL,
  PRIMARY KEY (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SAGA_REVISIONS` VALUES
('01a2f869-986c-7c1f-826b-5cd3bb0005ee',1),
('01a2f869-986c-7c1f-8342-abe74d9a6b9c',1),
('01a2f869-a205-7c30-8020-55400092a447',1),
('01a2f869-a205-7c30-8110-dddccefe1c8f',1);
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
('11383b51-c2cd-598c-a806-028401e30d3f','01a2f86a-243d-7c0b-b4e9-ab8bb750770b','ship',1,'waiting',1,0,NULL,'{\"results\":{\"pay\":{\"receipt\":\"pay\"}},\"sale\":\"ship-down\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-b0b5-04638ddae9fb\",\"causation_id\":\"01a2f86a-243d-7c0c-8300-f39bcbcf3235\",\"saga_id\":\"ship-down\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('16e5e8df-d14d-5bee-acaa-8e972909e17d','01a2f869-c874-7c35-8aa4-0e839329aa3d','pay',2,'waiting',2,0,'2fef920c-4510-5258-be3c-dcae4b040803','{\"results\":{\"pay\":{\"receipt\":\"pay\"}},\"sale\":\"ship-declined.refund-down.early\"}','{\"correlation_id\":\"016f6055-9249-7c3b-984a-992bdbc04c22\",\"causation_id\":\"01a2f869-c874-7c35-9d3c-1534f3c3058c\",\"saga_id\":\"ship-declined.refund-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('1c94515b-836b-51dd-8661-07420b7c890b','01a2f869-c874-7c35-8ce6-e1e815e12cdf','ship',2,'waiting',2,0,NULL,'{\"results\":{\"pay\":{\"receipt\":\"pay\"}},\"sale\":\"ship-down.early\"}','{\"correlation_id\":\"016f6055-9249-7c3b-99bb-afe3e525707d\",\"causation_id\":\"01a2f869-c874-7c35-9467-aac9aa6b757d\",\"saga_id\":\"ship-down.early\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('217e28bc-0de5-5ba4-9b65-cb85ed92ce77','01a2f86a-243d-7c0b-a6cc-c1f347cd0e97','ship',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-a930-611fee2e74dd\",\"causation_id\":\"01a2f86a-243d-7c0c-84d4-122925f54a35\",\"saga_id\":\"done\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"ship\"}',NULL,NULL,NULL,NULL),
('2be33a4c-7246-5c09-a573-6cb35c89f15d','01a2f86a-243d-7c0b-b0dc-4f8428d181be','pay',3,'closed',1,0,'94539cb4-9993-54d8-9c32-421bf507a03a',NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-ae6c-707c58408b98\",\"causation_id\":\"016f60ee-1a60-7c2f-b8b6-e5d9188951d9\",\"saga_id\":\"pay-down.stopped\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}','success','{\"receipt\":\"refund\"}',NULL,NULL,NULL,NULL),
('2fef920c-4510-5258-be3c-dcae4b040803','01a2f869-c874-7c35-8aa4-0e839329aa3d','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f6055-9249-7c3b-984a-992bdbc04c22\",\"causation_id\":\"016f6055-9249-7c3b-984a-992bdbc04c22\",\"saga_id\":\"ship-declined.refund-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('34e9b51b-6dca-514c-b634-e9b51b6e2b30','01a2f869-f805-7c3c-bcb9-7c31c05487a1','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('3e33052c-b841-5c21-ae7a-e829c9e9dc29','01a2f86a-243d-7c0b-aa0a-9e9dcc445c91','pay',3,'closed',0,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-abd2-edb8615b8eb9\",\"causation_id\":\"016f60ee-0df1-7c0c-abd2-edb8615b8eb9\",\"saga_id\":\"pay-declined\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','rejection','\"declined\"',NULL,NULL,NULL,NULL),
('4c7297aa-e943-596e-983c-1534f3c3058c','01a2f869-c874-7c35-8aa4-0e839329aa3d','ship',3,'closed',0,0,NULL,NULL,'{\"correlation_id\":\"016f6055-9249-7c3b-984a-992bdbc04c22\",\"causation_id\":\"01a2f869-c874-7c35-933c-dcae4b040803\",\"saga_id\":\"ship-declined.refund-down.early\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}','rejection','\"declined\"',NULL,NULL,NULL,NULL),
('5189c9f6-6494-566a-af67-aac9aa6b757d','01a2f869-c874-7c35-8ce6-e1e815e12cdf','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f6055-9249-7c3b-99bb-afe3e525707d\",\"causation_id\":\"016f6055-9249-7c3b-99bb-afe3e525707d\",\"saga_id\":\"ship-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('53a9de17-b243-5df9-abef-4510178e624b','01a2f869-c874-7c35-88fc-5c8c8799f75b','pay',2,'waiting',2,0,NULL,'{\"results\":{},\"sale\":\"pay-down.early\"}','{\"correlation_id\":\"016f6055-9249-7c3b-9766-0f34f76519cf\",\"causation_id\":\"016f6055-9249-7c3b-9766-0f34f76519cf\",\"saga_id\":\"pay-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('628eac0e-006e-568e-92db-d514ab1225df','01a2f86a-243d-7c0b-b264-292a51054e45','ship',3,'closed',0,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-af95-d1de5a5b6628\",\"causation_id\":\"01a2f86a-243d-7c0c-82d4-81e5447c244a\",\"saga_id\":\"ship-declined.refund-down\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}','rejection','\"declined\"',NULL,NULL,NULL,NULL),
('6b24ec36-76cd-53d9-b752-c38e20d74816','01a2f869-c874-7c35-86ca-18e96807b1e3','ship',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f6055-9249-7c3b-9605-6354bc606e0c\",\"causation_id\":\"01a2f869-c874-7c35-95bf-0968d4f9b1db\",\"saga_id\":\"mail-down.early\",\"saga_type\":\"sale\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"ship\"}',NULL,NULL,NULL,NULL),
('7e70ca2b-2185-50e6-897e-70ca2be02745','01a2f869-f805-7c3d-808b-abda12bc49dd','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL),
('899a6d96-5855-5fce-89d4-81e5447c244a','01a2f86a-243d-7c0b-b264-292a51054e45','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-af95-d1de5a5b6628\",\"causation_id\":\"016f60ee-0df1-7c0c-af95-d1de5a5b6628\",\"saga_id\":\"ship-declined.refund-down\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('8dca5ae7-5691-5fcd-b175-769d78629bff','01a2f86a-243d-7c0b-ae51-6885fe27124e','pay',1,'waiting',1,0,NULL,'{\"results\":{},\"sale\":\"pay-down.fresh\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-ad5b-936ecac4f0a1\",\"causation_id\":\"016f60ee-0df1-7c0c-ad5b-936ecac4f0a1\",\"saga_id\":\"pay-down.fresh\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}',NULL,NULL,NULL,NULL,NULL,NULL),
('94539cb4-9993-54d8-9c32-421bf507a03a','01a2f86a-243d-7c0b-b0dc-4f8428d181be','pay',2,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-ae6c-707c58408b98\",\"causation_id\":\"016f60ee-0df1-7c0c-ae6c-707c58408b98\",\"saga_id\":\"pay-down.stopped\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('a1b003ec-d167-5206-a9a1-b003ec282b71','01a2f869-f805-7c3c-b6eb-6e7d7ce32dee','pay',0,'closed',1,0,NULL,NULL,NULL,NULL,NULL,'second_success','2020-01-01 11:46:50.764843',NULL,NULL),
('aa6883e0-3c09-58aa-99bf-0968d4f9b1db','01a2f869-c874-7c35-86ca-18e96807b1e3','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f6055-9249-7c3b-9605-6354bc606e0c\",\"causation_id\":\"016f6055-9249-7c3b-9605-6354bc606e0c\",\"saga_id\":\"mail-down.early\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('ae1c8ea5-dd4f-5606-a118-6ee7e423c6c9','01a2f86a-243d-7c0b-acd5-7bc204015540','pay',1,'waiting',1,0,NULL,'{\"results\":{},\"sale\":\"pay-down\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-ac72-c665af98b18d\",\"causation_id\":\"016f60ee-0df1-7c0c-ac72-c665af98b18d\",\"saga_id\":\"pay-down\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('bc628c63-d514-5c08-ba00-f39bcbcf3235','01a2f86a-243d-7c0b-b4e9-ab8bb750770b','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-b0b5-04638ddae9fb\",\"causation_id\":\"016f60ee-0df1-7c0c-b0b5-04638ddae9fb\",\"saga_id\":\"ship-down\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL),
('c6fcd289-b696-5544-8e6a-734215fb889d','01a2f86a-243d-7c0b-b264-292a51054e45','pay',1,'waiting',1,0,'899a6d96-5855-5fce-89d4-81e5447c244a','{\"results\":{\"pay\":{\"receipt\":\"pay\"}},\"sale\":\"ship-declined.refund-down\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-af95-d1de5a5b6628\",\"causation_id\":\"01a2f86a-243d-7c0c-8edb-d514ab1225df\",\"saga_id\":\"ship-declined.refund-down\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('da41c3bd-59bb-5a16-a6ee-c92c087cc781','01a2f869-c874-7c35-86ca-18e96807b1e3','mail',2,'waiting',2,0,NULL,'{\"results\":{\"pay\":{\"receipt\":\"pay\"},\"ship\":{\"receipt\":\"ship\"}},\"sale\":\"mail-down.early\"}','{\"correlation_id\":\"016f6055-9249-7c3b-9605-6354bc606e0c\",\"causation_id\":\"01a2f869-c874-7c35-9e52-c38e20d74816\",\"saga_id\":\"mail-down.early\",\"saga_type\":\"sale\",\"step\":\"mail\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('ddc13eee-1522-583c-adae-db343112603f','01a2f86a-243d-7c0b-ae51-6885fe27124e','pay',2,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-ad5b-936ecac4f0a1\",\"causation_id\":\"016f60ee-0df1-7c0c-ad5b-936ecac4f0a1\",\"saga_id\":\"pay-down.fresh\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('f257a289-a038-5ae8-bfb4-1261a0b51244','01a2f86a-243d-7c0b-a8dd-b08fd51a5bf7','pay',2,'waiting',1,1,NULL,'{\"results\":{},\"sale\":\"pay-busy\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-aab8-085483cfc60e\",\"causation_id\":\"016f60ee-0df1-7c0c-aab8-085483cfc60e\",\"saga_id\":\"pay-busy\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}',NULL,NULL,NULL,NULL,NULL,NULL),
('f5733b15-64e0-5e74-9d43-b671f39a7bba','01a2f86a-243d-7c0b-a6cc-c1f347cd0e97','mail',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-a930-611fee2e74dd\",\"causation_id\":\"01a2f86a-243d-7c0c-8d65-cb85ed92ce77\",\"saga_id\":\"done\",\"saga_type\":\"sale\",\"step\":\"mail\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"mail\"}',NULL,NULL,NULL,NULL),
('fc098899-2be8-59e2-a2d4-122925f54a35','01a2f86a-243d-7c0b-a6cc-c1f347cd0e97','pay',3,'closed',1,0,NULL,NULL,'{\"correlation_id\":\"016f60ee-0df1-7c0c-a930-611fee2e74dd\",\"causation_id\":\"016f60ee-0df1-7c0c-a930-611fee2e74dd\",\"saga_id\":\"done\",\"saga_type\":\"sale\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}','success','{\"receipt\":\"pay\"}',NULL,NULL,NULL,NULL);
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
('hourly','va5WPlf3jpAXb8_Wu4DowQgN','',NULL,'every 1h','clock.Struck','2020-01-01 12:00:00.000000','2020-01-01 11:00:00.000000','2027-01-09 03:07:02.569217',NULL,NULL,0,NULL),
('nightly','47A1mV9lq0ggIN145Pjxrt-B','',NULL,'0 3 * * * Europe/Oslo','clock.Struck','2020-01-02 02:00:00.000000',NULL,'2027-01-09 03:06:35.328870','2020-01-01 09:00:10.468197',NULL,0,NULL);
CREATE TABLE `MOONTIDE_SCHEMA` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `version` int(11) NOT NULL,
  `installed_at` datetime(6) NOT NULL,
  `upgraded_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_SCHEMA` VALUES
(1,2,'2027-01-09 03:06:34.164121',NULL);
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
('delivery-generation','alarm','saga','0 01a2f869-8594-7c33-8e67-67b504e8723b'),
('delivery-generation','archive','listener','0 01a2f869-8594-7c33-824a-47484fd959e2'),
('delivery-generation','audit','listener','0 01a2f869-8594-7c32-bf03-25010d9b68ae'),
('delivery-generation','bills','listener','0 01a2f869-8594-7c32-b3c6-de514276b133'),
('delivery-generation','books','listener','0 01a2f869-8594-7c33-81e5-aac8777065e9'),
('delivery-generation','callers','listener','0 01a2f869-8594-7c33-8a3f-cbbc98570a5e'),
('delivery-generation','charges','listener','0 01a2f869-8594-7c32-b222-17ef647d050f'),
('delivery-generation','counter','listener','0 01a2f869-8594-7c33-903c-98355542a16d'),
('delivery-generation','faults','listener','0 01a2f869-8594-7c33-8640-afed9c8469d5'),
('delivery-generation','files','listener','0 016f60ee-1ba6-7c1b-9952-30de51dcde32'),
('delivery-generation','fine','saga','0 01a2f869-8594-7c32-ba94-0668b1f1be24'),
('delivery-generation','halting','listener','0 01a2f869-8594-7c33-883d-47a84b487421'),
('delivery-generation','ledger','listener','0 01a2f869-8594-7c33-80b3-df23bb3bd04d'),
('delivery-generation','mails','listener','0 01a2f869-8594-7c32-be9e-741b4921e4ac'),
('delivery-generation','office','listener','0 01a2f869-8594-7c33-8334-8f6ec8aedb6f'),
('delivery-generation','patient','listener','0 01a2f869-8594-7c33-8706-5b517c0254bb'),
('delivery-generation','reception','listener','0 01a2f869-8594-7c33-8fc5-9b071f0f8d99'),
('delivery-generation','reminders','listener','0 01a2f869-8594-7c32-b4df-c43ff10d252f'),
('delivery-generation','retired','listener','0 01a2f869-8594-7c32-bd50-e2f9099df06c'),
('delivery-generation','sale','saga','0 01a2f869-8594-7c33-8c23-451de7171901'),
('delivery-generation','sales','listener','0 01a2f869-8594-7c33-8b6e-84e7cc28423d'),
('delivery-generation','scribe','listener','0 01a2f869-8594-7c32-bc71-a72f4c867007'),
('delivery-generation','shipping','saga','0 01a2f869-8594-7c33-8ded-a97938f37e1b'),
('delivery-generation','toll','saga','0 01a2f869-8594-7c32-bb62-61abac88ee2d'),
('delivery-generation','tour','saga','0 01a2f869-8594-7c33-852e-6dc2bb55fbdd'),
('delivery-generation','trip','saga','0 01a2f869-8594-7c33-91de-9c17694cea79'),
('delivery-generation','visit','saga','0 01a2f869-8594-7c33-847a-e89927162d74'),
('delivery-keyed','016f60ee-1ba6-7c1b-9952-30de51dcde32','','false'),
('delivery-keyed','01a2f869-8594-7c32-b222-17ef647d050f','','false'),
('delivery-keyed','01a2f869-8594-7c32-b3c6-de514276b133','','false'),
('delivery-keyed','01a2f869-8594-7c32-b4df-c43ff10d252f','','false'),
('delivery-keyed','01a2f869-8594-7c32-bc71-a72f4c867007','','false'),
('delivery-keyed','01a2f869-8594-7c32-bd50-e2f9099df06c','','false'),
('delivery-keyed','01a2f869-8594-7c32-be9e-741b4921e4ac','','true'),
('delivery-keyed','01a2f869-8594-7c32-bf03-25010d9b68ae','','false'),
('delivery-keyed','01a2f869-8594-7c33-80b3-df23bb3bd04d','','false'),
('delivery-keyed','01a2f869-8594-7c33-81e5-aac8777065e9','','false'),
('delivery-keyed','01a2f869-8594-7c33-824a-47484fd959e2','','false'),
('delivery-keyed','01a2f869-8594-7c33-8334-8f6ec8aedb6f','','false'),
('delivery-keyed','01a2f869-8594-7c33-8640-afed9c8469d5','','false'),
('delivery-keyed','01a2f869-8594-7c33-8706-5b517c0254bb','','false'),
('delivery-keyed','01a2f869-8594-7c33-883d-47a84b487421','','false'),
('delivery-keyed','01a2f869-8594-7c33-8a3f-cbbc98570a5e','','false'),
('delivery-keyed','01a2f869-8594-7c33-8b6e-84e7cc28423d','','false'),
('delivery-keyed','01a2f869-8594-7c33-8fc5-9b071f0f8d99','','false'),
('delivery-keyed','01a2f869-8594-7c33-903c-98355542a16d','','false'),
('figures','activity','','[[\"alarm\",\"database\",\"\",23635,1577879811217294],[\"alarm\",\"database\",\"\",5055,1577879816301418],[\"alarm\",\"host\",\"\",196,1577879811217294],[\"alarm\",\"host\",\"\",62,1577879816301418],[\"alarm\",\"lua\",\"\",5,1577879811217294],[\"alarm\",\"lua\",\"\",12,1577879816301418],[\"alarm\",\"trips\",\"\",33,1577879811217294],[\"alarm\",\"trips\",\"\",9,1577879816301418],[\"faults\",\"database\",\"\",31746,1577879811217294],[\"faults\",\"database\",\"\",60054,1577879816301418],[\"faults\",\"host\",\"\",318,1577879811217294],[\"faults\",\"host\",\"\",466,1577879816301418],[\"faults\",\"lua\",\"\",36,1577879811217294],[\"faults\",\"lua\",\"\",69,1577879816301418],[\"faults\",\"trips\",\"\",29,1577879811217294],[\"faults\",\"trips\",\"\",37,1577879816301418],[\"halting\",\"database\",\"\",11183,1577879811217294],[\"halting\",\"host\",\"\",180,1577879811217294],[\"halting\",\"lua\",\"\",87,1577879811217294],[\"halting\",\"trips\",\"\",20,1577879811217294],[\"reminders\",\"database\",\"\",5325,1577879816301418],[\"reminders\",\"host\",\"\",71,1577879816301418],[\"reminders\",\"key\",\"1 104 164 event-store\",20,1577879816301418],[\"reminders\",\"lua\",\"\",47,1577879816301418],[\"reminders\",\"messages\",\"\",20,1577879816301418],[\"reminders\",\"trips\",\"\",4,1577879816301418],[\"retried\",\"database\",\"\",10045,1577879806128141],[\"retried\",\"database\",\"\",1654,1577879811217294],[\"retried\",\"database\",\"\",6341,1577879816301418],[\"retried\",\"host\",\"\",73,1577879806128141],[\"retried\",\"host\",\"\",10,1577879811217294],[\"retried\",\"host\",\"\",25,1577879816301418],[\"retried\",\"lua\",\"\",365,1577879806128141],[\"retried\",\"services\",\"\",4708223,1577879806128141],[\"retried\",\"services\",\"\",5079229,1577879811217294],[\"retried\",\"services\",\"\",5076969,1577879816301418],[\"retried\",\"trips\",\"\",18,1577879806128141],[\"retried\",\"trips\",\"\",2,1577879811217294],[\"retried\",\"trips\",\"\",4,1577879816301418],[\"tour\",\"database\",\"\",44373,1577879811217294],[\"tour\",\"database\",\"\",70375,1577879816301418],[\"tour\",\"host\",\"\",533,1577879811217294],[\"tour\",\"host\",\"\",643,1577879816301418],[\"tour\",\"lua\",\"\",74,1577879811217294],[\"tour\",\"lua\",\"\",207,1577879816301418],[\"tour\",\"trips\",\"\",49,1577879811217294],[\"tour\",\"trips\",\"\",65,1577879816301418],[\"trip\",\"database\",\"\",28033,1577879811217294],[\"trip\",\"host\",\"\",270,1577879811217294],[\"trip\",\"lua\",\"\",215,1577879811217294],[\"trip\",\"messages\",\"\",1,1577879811217294],[\"trip\",\"trips\",\"\",43,1577879811217294],[\"visit\",\"database\",\"\",34412,1577879811217294],[\"visit\",\"database\",\"\",18646,1577879816301418],[\"visit\",\"host\",\"\",295,1577879811217294],[\"visit\",\"host\",\"\",127,1577879816301418],[\"visit\",\"lua\",\"\",23,1577879811217294],[\"visit\",\"lua\",\"\",28,1577879816301418],[\"visit\",\"trips\",\"\",36,1577879811217294],[\"visit\",\"trips\",\"\",13,1577879816301418],[\"watched\",\"database\",\"\",19665,1577879811217294],[\"watched\",\"host\",\"\",222,1577879811217294],[\"watched\",\"lua\",\"\",100,1577879811217294],[\"watched\",\"trips\",\"\",32,1577879811217294]]'),
('figures','activity','lock',''),
('figures','notes','','[[\"bills\",\"dispatch_rejected\",\"seat.hold\",1,1577879233100004],[\"trip\",\"cancel_refused\",\"trip.Cancelled\",1,1577879204943969],[\"trip\",\"reply_ignored\",\"mail.Done\",1,1577879204943969],[\"trip\",\"start_ignored\",\"trip.Booked\",1,1577879204943969],[\"trip\",\"step_timed_out\",\"pack\",1,1577879101855111],[\"trip\",\"step_timed_out\",\"pay\",1,1577879101855111],[\"trip\",\"step_timed_out\",\"ship\",1,1577879101855111]]'),
('figures','notes','lock',''),
('host-release','01a2f86a-a425-7c27-b025-c89a52b5d760','','0.7.0'),
('host-release','01a2f86a-ab9e-7c0e-bcf6-534e5849d787','','0.7.0'),
('installation','moontide:causes','00000000','0 '),
('job-gap','orphans','088a5eda953d8b21 0','{\"since\":1577869207232711,\"until\":0,\"recorded\":false,\"type\":\"task.Orphaned\"}'),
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
('left-type','016f60ee-1ba6-7c1b-9952-30de51dcde32','order.Closed','[\"office\",\"heir\",\"office\"]'),
('left-type','01a2f869-8594-7c32-be9e-741b4921e4ac','order.Refunded','[\"\",\"event-store\",\"109 109 109\",\"heir\",\"\"]'),
('left-type','01a2f869-8594-7c32-bf03-25010d9b68ae','order.Refunded','[\"\",\"event-store\",\"101 101 101\",\"heir\",\"\"]'),
('left-type','01a2f869-8594-7c33-824a-47484fd959e2','*','[\"\",\"event-store\",\"109 109 109\",\"aggregate\",\"cart\",\"heir\",\"\"]'),
('left-type','01a2f869-8594-7c33-824a-47484fd959e2','order.Closed','[\"office\",\"event-store\",\"109 109 109\",\"aggregate\",\"cart\",\"heir\",\"office\"]'),
('left-type','01a2f869-8594-7c33-847a-e89927162d74','greet.Done','[\"\",\"event-store\",\"109 109 109\",\"heir\",\"\"]'),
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
('missed-events','01a2f869-8594-7c32-bf03-25010d9b68ae 0 event-store','01a2f86a-67d3-7c3c-82fb-ce13ca8414bc','96 101 0 2 96 96 0 2 101 101 14:order.Refunded'),
('passed-type','01a2f869-8594-7c32-be9e-741b4921e4ac 0 event-store','order.Refunded','109 9223372036854775807 737710529943895637 2 109 109 0 0 14:order.Refunded'),
('passed-type','01a2f869-8594-7c32-bf03-25010d9b68ae 0 event-store','order.Refunded','101 9223372036854775807 0 2 101 101 0 0 14:order.Refunded'),
('passed-type','01a2f869-8594-7c33-80b3-df23bb3bd04d 0 event-store','01a2f86a-72f9-7c30-a8bb-4caf07eee72a','109 9223372036854775807 0 2 109 109 0 0 7:Counted^ 5:order'),
('passed-type','01a2f869-8594-7c33-81e5-aac8777065e9 0 event-store','01a2f86a-72f9-7c30-a752-6bb931f87baa','109 9223372036854775807 0 2 109 109 0 0 7:Counted= 7:invoice'),
('passed-type','01a2f869-8594-7c33-824a-47484fd959e2 0 event-store','*','109 9223372036854775807 0 2 109 109 0 0 1:* 7:Counted 12:order.Closed'),
('passed-type','01a2f869-8594-7c33-847a-e89927162d74 0 event-store','greet.Done','109 9223372036854775807 3908611040562091079 2 109 109 0 0 10:greet.Done'),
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
('','',0,'31cc14ffa96f02f42ac99a27d90d6a78','',0,0),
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
('01a2f869-acf7-7c3d-8d29-22f274239888','partner','7515690f-0c3c-5295-bd75-15690fcb1a60','pay.Do',NULL,NULL,'016f6055-73e2-7c27-b9bc-677ac036709e','016f6055-73e2-7c27-b9bc-677ac036709e','2020-01-01 09:00:12.892990','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 09:00:12.897621',NULL,NULL,NULL,0,'2020-01-01 09:00:12.897621','declined-late',NULL,NULL,103407236736417793,NULL,'{\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-acf7-7c3d-8eea-a040b8156556','partner','d07dcef7-911d-5cd0-84d0-7dcef735c5a4','pay.Do',NULL,NULL,'016f6055-73e2-7c27-ba25-f9199eeb860d','016f6055-73e2-7c27-ba25-f9199eeb860d','2020-01-01 09:00:12.894325','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 09:00:12.897621',NULL,NULL,NULL,0,'2020-01-01 09:00:12.897621','overdue',NULL,NULL,103407236736417794,NULL,'{\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-acf7-7c3d-8f88-3a2d3881d728','partner','5cb0c655-905b-5184-b15c-b0c6558e60c3','pay.Do',NULL,NULL,'016f6055-73e2-7c27-bb73-0d4974538686','016f6055-73e2-7c27-bb73-0d4974538686','2020-01-01 09:00:12.894413','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 09:00:12.897621',NULL,NULL,NULL,0,'2020-01-01 09:00:12.897621','timed-out',NULL,NULL,103407236736417795,NULL,'{\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1,\"resend\":1}'),
('01a2f869-c231-7c2a-bdd0-41b52bc7a08b','partner','5065bff0-9b0e-5c34-ba50-65bff09909a9','pack.Do',NULL,NULL,'016f6055-73e2-7c27-b9bc-677ac036709e','016f6055-8ba4-7c2b-b612-8b4e0e94936f','2020-01-01 09:00:18.047822','{\"receipt\":\"R-1\"}','pending','2020-01-01 09:00:18.054026',NULL,NULL,NULL,0,'2020-01-01 09:00:18.054026','declined-late',NULL,NULL,103407237074386945,NULL,'{\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-c231-7c2a-be1f-0914d767cf1b','partner','4e27f880-e25e-5e18-a64e-27f880578d24','pack.Do',NULL,NULL,'016f6055-73e2-7c27-ba25-f9199eeb860d','016f6055-8ba4-7c2b-b7cd-1fd9c679e25a','2020-01-01 09:00:18.047897','{\"receipt\":\"R-1\"}','pending','2020-01-01 09:00:18.054026',NULL,NULL,NULL,0,'2020-01-01 09:00:18.054026','overdue',NULL,NULL,103407237074386946,NULL,'{\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-c231-7c2a-bf45-3c07e8b02f93','partner','4f5fbf52-ae9c-5d26-8a4f-5fbf525a628d','ship.Do',NULL,NULL,'016f6055-73e2-7c27-ba25-f9199eeb860d','016f6055-8ba4-7c2b-b85b-94be32248d18','2020-01-01 09:00:18.047933','{\"trip\":\"overdue\"}','pending','2020-01-01 09:00:18.054026',NULL,NULL,NULL,0,'2020-01-01 09:00:18.054026','overdue',NULL,NULL,103407237074386947,NULL,'{\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1,\"resend\":1}'),
('01a2f869-efed-7c3e-983f-cdb78f2ff3f7','partner','ad8d0daf-95ee-5744-b4ad-8d0dafb31352','pay.Undo',NULL,NULL,'016f6055-73e2-7c27-bb73-0d4974538686','01a2f869-b898-7c0f-96c4-d81cf999fad2','2020-01-01 11:45:01.838054','{\"trip\":\"timed-out\"}','pending','2020-01-01 11:45:01.844346',NULL,NULL,NULL,0,'2020-01-01 11:45:01.844346','timed-out',NULL,NULL,103407884818448385,NULL,'{\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1,\"resend\":1}'),
('01a2f869-efed-7c3e-99d6-04c09146b718','partner','4a241628-840a-586a-974a-2416287c9c9c','pack.Undo',NULL,NULL,'016f6055-73e2-7c27-b9bc-677ac036709e','01a2f869-c231-7c2a-b7f7-9fe8c15ab129','2020-01-01 11:45:01.838110','{\"trip\":\"declined-late\"}','pending','2020-01-01 11:45:01.844346',NULL,NULL,NULL,0,'2020-01-01 11:45:01.844346','declined-late',NULL,NULL,103407884818448386,NULL,'{\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"compensation\",\"round\":1}'),
('01a2f869-f805-7c3d-be17-ef19bc16fdf7','partner','5622bdf3-d4db-58e8-8656-22bdf3d68b5c','pay.Do',NULL,NULL,'016f60ed-e190-7c01-a436-4a10a7ade75f','016f60ed-e190-7c01-a436-4a10a7ade75f','2020-01-01 11:46:41.952551','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','bounced',NULL,NULL,103407891383058433,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3d-bfd0-0a1461bceb46','partner','9c2b1a06-def5-5bb5-b19c-2b1a06e98b45','pay.Do',NULL,NULL,'016f60ed-e190-7c01-a546-29e39200e221','016f60ed-e190-7c01-a546-29e39200e221','2020-01-01 11:46:41.970337','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','cancelled',NULL,NULL,103407891383058434,NULL,'{\"saga_id\":\"cancelled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-80b5-b739918e22af','partner','1da5a7b1-4090-5902-8a1d-a5a7b1a3accf','pay.Do',NULL,NULL,'016f60ed-e190-7c01-a67a-2c956fbb9cfd','016f60ed-e190-7c01-a67a-2c956fbb9cfd','2020-01-01 11:46:41.970524','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','confirmed',NULL,NULL,103407891383058435,NULL,'{\"saga_id\":\"confirmed\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-8155-6dfb9b7f0c3c','partner','339fea8c-d9dd-5882-9f33-9fea8ca08538','pay.Do',NULL,NULL,'016f60ed-e190-7c01-a7ac-dfa26a844872','016f60ed-e190-7c01-a7ac-dfa26a844872','2020-01-01 11:46:41.970627','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','cut',NULL,NULL,103407891383058436,NULL,'{\"saga_id\":\"cut\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-8203-dfba96509feb','partner','a1b003ec-d167-5206-a9a1-b003ec282b71','pay.Do',NULL,NULL,'016f60ed-e190-7c01-a858-746d865dd733','016f60ed-e190-7c01-a858-746d865dd733','2020-01-01 11:46:41.970737','{\"cause\":\"trip.Booked\"}','cancelled','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','doubled',NULL,NULL,103407891383058437,NULL,'{\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-83d8-9a86fd295668','partner','34e9b51b-6dca-514c-b634-e9b51b6e2b30','pay.Do',NULL,NULL,'016f60ed-e190-7c01-aa54-56495ca33cf1','016f60ed-e190-7c01-aa54-56495ca33cf1','2020-01-01 11:46:41.970970','{\"cause\":\"trip.Booked\"}','cancelled','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','replaced',NULL,NULL,103407891383058438,NULL,'{\"saga_id\":\"replaced\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-8423-8efdcea0eb08','partner','7e70ca2b-2185-50e6-897e-70ca2be02745','pay.Do',NULL,NULL,'016f60ed-e190-7c01-abbc-a089ed362bc0','016f60ed-e190-7c01-abbc-a089ed362bc0','2020-01-01 11:46:41.971069','{\"cause\":\"trip.Booked\"}','cancelled','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','replaced-declined',NULL,NULL,103407891383058439,NULL,'{\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-8594-844d9be3fd2b','partner','d960f368-1209-52b7-99d9-60f368c0f242','pay.Do',NULL,NULL,'016f60ed-e190-7c01-acb6-9405e77d2642','016f60ed-e190-7c01-acb6-9405e77d2642','2020-01-01 11:46:41.971210','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','replaced-undo',NULL,NULL,103407891383058440,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-8609-2857a0b95e1f','partner','c3e296e0-4b5f-557d-b9c3-e296e0ff5bc7','pay.Do',NULL,NULL,'016f60ed-e190-7c01-ad65-848f33d20790','016f60ed-e190-7c01-ad65-848f33d20790','2020-01-01 11:46:41.971302','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','stopped',NULL,NULL,103407891383058441,NULL,'{\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-87dc-e62af95ac57d','partner','40ff85b0-ed69-5e81-9640-ff85b0c834f6','pay.Do',NULL,NULL,'016f60ed-e190-7c01-ae7c-4ee2909e5a62','016f60ed-e190-7c01-ae7c-4ee2909e5a62','2020-01-01 11:46:41.971406','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','to-cancel',NULL,NULL,103407891383058442,NULL,'{\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1,\"resend\":1}'),
('01a2f869-f805-7c3e-88d4-e7a991f6d2bd','partner','75c43611-19af-5e87-a875-c4361198683d','pay.Do',NULL,NULL,'016f60ed-e190-7c01-af2a-ec87a0db1008','016f60ed-e190-7c01-af2a-ec87a0db1008','2020-01-01 11:46:41.971505','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','to-confirm',NULL,NULL,103407891383058443,NULL,'{\"saga_id\":\"to-confirm\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-8906-fdcdabaaad28','partner','b403282f-9251-5dd4-9eb4-03282fd579c5','pay.Do',NULL,NULL,'016f60ed-e190-7c01-b081-8d22c245d046','016f60ed-e190-7c01-b081-8d22c245d046','2020-01-01 11:46:41.971591','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','to-replace',NULL,NULL,103407891383058444,NULL,'{\"saga_id\":\"to-replace\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-8adf-bae0454655f4','partner','6a2bf993-1e27-5089-a86a-2bf99310f902','pay.Do',NULL,NULL,'016f60ed-e190-7c01-b176-562589b9f46d','016f60ed-e190-7c01-b176-562589b9f46d','2020-01-01 11:46:41.971692','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','to-retry',NULL,NULL,103407891383058445,NULL,'{\"saga_id\":\"to-retry\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f869-f805-7c3e-8bd2-fb8b88bcad62','partner','28000c2d-4b4e-51c5-ad28-000c2d394a74','pay.Do',NULL,NULL,'016f60ed-e190-7c01-b23e-26f2857058f4','016f60ed-e190-7c01-b23e-26f2857058f4','2020-01-01 11:46:41.971772','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:42.012658',NULL,NULL,NULL,0,'2020-01-01 11:46:42.012658','to-supply',NULL,NULL,103407891383058446,NULL,'{\"saga_id\":\"to-supply\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2f86a-0183-7c21-9b7b-e34ce58257e5','partner','66139495-7a07-5c9f-9166-139495d2349c','pack.Do',NULL,NULL,'016f60ed-e190-7c01-a436-4a10a7ade75f','016f60ed-eaf6-7c12-8f9e-6167f02e6050','2020-01-01 11:46:44.785380','{\"receipt\":\"R-1\"}','pending','2020-01-01 11:46:44.819890',NULL,NULL,NULL,0,'2020-01-01 11:46:44.819890','bounced',NULL,NULL,103407891567017985,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f86a-0183-7c21-9c66-ada015b65927','partner','92c473d3-30cd-5e10-a292-c473d30b86fe','ship.Do',NULL,NULL,'016f60ed-e190-7c01-a436-4a10a7ade75f','016f60ed-eaf6-7c12-901a-9522af710e7d','2020-01-01 11:46:44.785462','{\"trip\":\"bounced\"}','pending','2020-01-01 11:46:44.819890',NULL,NULL,NULL,0,'2020-01-01 11:46:44.819890','bounced',NULL,NULL,103407891567017986,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}'),
('01a2f86a-0183-7c21-9d87-e0062d3e5ce3','partner','f857700b-03c4-52dd-aff8-57700bde05db','mail.Do',NULL,NULL,'016f60ed-e190-7c01-a436-4a10a7ade75f','016f60ed-eaf6-7c12-9198-ceec5eba5c70','2020-01-01 11:46:44.785521','{\"trip\":\"bounced\"}','pending','2020-01-01 11:46:44.819890',NULL,NULL,NULL,0,'2020-01-01 11:46:44.819890','bounced',NULL,NULL,103407891567017987,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"mail\",\"kind\":\"command\",\"round\":1}'),
('01a2f86a-0183-7c21-9e13-2ed661e1ed6f','partner','b1ae5db7-3a2e-5779-85b1-ae5db7686e77','pay.Undo',NULL,NULL,'016f60ed-e190-7c01-a546-29e39200e221','016f60ed-eaf6-7c12-9357-077203015d55','2020-01-01 11:46:44.785645','{\"trip\":\"cancelled\"}','pending','2020-01-01 11:46:44.819890',NULL,NULL,NULL,0,'2020-01-01 11:46:44.819890','cancelled',NULL,NULL,103407891567017988,NULL,'{\"saga_id\":\"cancelled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2f86a-0183-7c21-9fa3-806e5f156025','partner','d5a61504-4cc5-51f9-a4d5-a615042960fc','pack.Do',NULL,NULL,'016f60ed-e190-7c01-acb6-9405e77d2642','016f60ed-eaf6-7c12-99de-3bd0dfddd34a','2020-01-01 11:46:44.804268','{\"receipt\":\"R-1\"}','pending','2020-01-01 11:46:44.819890',NULL,NULL,NULL,0,'2020-01-01 11:46:44.819890','replaced-undo',NULL,NULL,103407891567017989,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f86a-0183-7c21-a0f7-1d4ae25523b0','partner','29b6528f-81c5-55ed-ab29-b6528ff4b431','pay.Undo',NULL,NULL,'016f60ed-e190-7c01-acb6-9405e77d2642','016f60ed-eaf6-7c12-9a03-c71acab08af5','2020-01-01 11:46:44.804335','{\"trip\":\"replaced-undo\"}','cancelled','2020-01-01 11:46:44.819890',NULL,NULL,NULL,0,'2020-01-01 11:46:44.819890','replaced-undo',NULL,NULL,103407891567017990,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2f86a-10a2-7c35-9ab8-ba2baa9c66ff','partner','fa1176f8-ef29-56bc-b7fa-1176f87c1908','pay.Do',NULL,NULL,'016f60ed-e190-7c01-aa54-56495ca33cf1','016f60ed-e190-7c01-aa54-56495ca33cf1','2020-01-01 11:46:48.239073','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:48.249389',NULL,NULL,NULL,0,'2020-01-01 11:46:48.249389','replaced',NULL,NULL,103407891791806465,NULL,'{\"saga_id\":\"replaced\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}'),
('01a2f86a-10a2-7c35-9b45-421e3f091264','partner','f56c3f91-6e6b-5d0d-9df5-6c3f912885c6','pay.Do',NULL,NULL,'016f60ed-e190-7c01-abbc-a089ed362bc0','016f60ed-e190-7c01-abbc-a089ed362bc0','2020-01-01 11:46:48.240574','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:48.249389',NULL,NULL,NULL,0,'2020-01-01 11:46:48.249389','replaced-declined',NULL,NULL,103407891791806466,NULL,'{\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}'),
('01a2f86a-10a2-7c35-9cce-34c23e556e27','partner','d2f66da2-a58f-586e-86d2-f66da2f5983c','pay.Undo',NULL,NULL,'016f60ed-e190-7c01-acb6-9405e77d2642','016f60ed-eaf6-7c12-9a03-c71acab08af5','2020-01-01 11:46:48.241611','{\"trip\":\"replaced-undo\"}','pending','2020-01-01 11:46:48.249389',NULL,NULL,NULL,0,'2020-01-01 11:46:48.249389','replaced-undo',NULL,NULL,103407891791806467,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":2}'),
('01a2f86a-10a2-7c35-9d10-2acfd7a936b1','partner','f5c33360-c17d-5b19-94f5-c33360d65e4b','pay.Do',NULL,NULL,'016f60ed-e190-7c01-a858-746d865dd733','016f60ed-e190-7c01-a858-746d865dd733','2020-01-01 11:46:48.242832','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:46:48.249389',NULL,NULL,NULL,0,'2020-01-01 11:46:48.249389','doubled',NULL,NULL,103407891791806468,NULL,'{\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}'),
('01a2f86a-10a2-7c35-9ef9-6aecf81b3fce','partner','376127ba-ff68-5cb4-ad37-6127ba63febe','pay.Undo',NULL,NULL,'016f60ed-e190-7c01-ad65-848f33d20790','016f60ed-fb05-7c31-9d0f-f2299f9f96b7','2020-01-01 11:46:48.242893','{\"trip\":\"stopped\"}','pending','2020-01-01 11:46:48.249389',NULL,NULL,NULL,0,'2020-01-01 11:46:48.249389','stopped',NULL,NULL,103407891791806469,NULL,'{\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2f86a-10a2-7c35-9f23-5e6a247c8400','partner','6a1c2de7-1b15-5b08-8c6a-1c2de7f9227f','pack.Do',NULL,NULL,'016f60ed-e190-7c01-a67a-2c956fbb9cfd','016f60ed-fbae-7c00-8680-bc54850b5d10','2020-01-01 11:46:48.242942','{\"receipt\":\"R-2\"}','pending','2020-01-01 11:46:48.249389',NULL,NULL,NULL,0,'2020-01-01 11:46:48.249389','confirmed',NULL,NULL,103407891791806470,NULL,'{\"saga_id\":\"confirmed\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f86a-18fa-7c00-b859-237f9bec7741','partner','e9be1947-4013-5c6a-bfe9-be1947cdb0c7','pack.Do',NULL,NULL,'016f60ed-e190-7c01-a858-746d865dd733','016f60ee-02b2-7c0d-b5aa-1b57ce9e3f1f','2020-01-01 11:46:50.764598','{\"receipt\":\"R-1\"}','pending','2020-01-01 11:46:50.776403',NULL,NULL,NULL,0,'2020-01-01 11:46:50.776403','doubled',NULL,NULL,103407891957415937,NULL,'{\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2f86a-6f29-7c2f-a26d-11cdb0be8fb4','partner','c1bffb8e-05d2-5d99-a400-341cb27cc7dc','greet.Do',NULL,NULL,'016f60ee-36f4-7c15-8703-15bd5341a6d2','016f60ee-36f4-7c15-8703-15bd5341a6d2','2020-01-01 11:47:02.976834','{\"visit\":\"V-1\"}','pending','2020-01-01 11:47:02.977453',NULL,NULL,NULL,0,'2020-01-01 11:47:02.977453','V-1',NULL,NULL,103407892757020673,NULL,'{\"saga_id\":\"V-1\",\"saga_type\":\"visit\",\"step\":\"greet\",\"kind\":\"command\",\"round\":1}'),
('01a2f86a-6f29-7c2f-a608-d09ffee6814a','partner','1a6d1ccf-66e6-59e4-b10e-6e32c1157e18','stay.Do',NULL,NULL,'016f60ee-3757-7c22-9593-39945ed0c708','016f60ee-3757-7c22-9593-39945ed0c708','2020-01-01 11:47:02.988558','{\"tour\":\"T-1\"}','pending','2020-01-01 11:47:02.988739',NULL,NULL,NULL,0,'2020-01-01 11:47:02.988739','T-1',NULL,NULL,103407892757741569,NULL,'{\"saga_id\":\"T-1\",\"saga_type\":\"tour\",\"step\":\"stay\",\"kind\":\"command\",\"round\":1}'),
('01a2f86a-85d0-7c00-96a8-9914038de6e0','post','274adbf7-4b41-5854-ac3c-b2793f3a8006','post.Send',NULL,NULL,'016f60ee-4dc7-7c21-a030-41d6520867b5','016f60ee-4dc7-7c21-a030-41d6520867b5','2020-01-01 11:47:08.822901','{\"n\":\"plain\"}','published','2020-01-01 11:47:08.825532','2020-01-01 11:47:08.911028','2020-01-01 11:47:08.843259',NULL,1,'2020-01-01 11:47:08.825532','P-1',NULL,NULL,103407893140275201,NULL,NULL),
('01a2f86a-85d0-7c00-97a6-ef40f9208033','post','aa1f24d3-7eb1-519d-a0e4-f4b204bfee27','post.Send',NULL,NULL,'016f60ee-4dc7-7c21-a11e-9f772dd9c8fd','016f60ee-4dc7-7c21-a11e-9f772dd9c8fd','2020-01-01 11:47:08.822922','{\"n\":\"refused\"}','parked','2020-01-01 11:47:08.825532',NULL,NULL,'handlers/tasks.lua:35: no such address',1,'2020-01-01 11:47:09.758413','P-2',NULL,NULL,103407893140275202,NULL,NULL),
('01a2f86a-85d0-7c00-986e-7bb8ccf5d0af','post','e0800bc1-bd4c-5ac3-ba9e-068e93ccf27c','post.Send',NULL,NULL,'016f60ee-4dc7-7c21-a27c-71de57ee36cf','016f60ee-4dc7-7c21-a27c-71de57ee36cf','2020-01-01 11:47:08.822928','{\"n\":\"plain\"}','pending','2020-01-01 11:47:08.825532',NULL,NULL,NULL,0,'2020-01-01 11:47:08.825532','P-2',NULL,NULL,103407893140275203,NULL,NULL);
CREATE TABLE `PARTITION_INSTANCES` (
  `instance_id` varchar(255) NOT NULL,
  `host_name` varchar(255) DEFAULT NULL,
  `started_at` datetime(6) NOT NULL,
  `last_heartbeat` datetime(6) NOT NULL,
  `expires_at` datetime(6) NOT NULL,
  PRIMARY KEY (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `PARTITION_INSTANCES` VALUES
('01a2f86a-a89b-8c25-8b3d-dd98263b4988','old-host','2027-01-09 03:07:50.036166','2027-01-09 03:08:06.133009','2027-01-09 03:08:16.133009');
CREATE TABLE `PARTITION_MEMBERS` (
  `consumer_type` varchar(32) NOT NULL,
  `consumer_name` varchar(255) NOT NULL,
  `instance_id` varchar(255) NOT NULL,
  PRIMARY KEY (`consumer_type`,`consumer_name`,`instance_id`),
  KEY `idx_PARTITION_MEMBERS_instance_id` (`instance_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `PARTITION_MEMBERS` VALUES
('listener','archive','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','audit','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','bills','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','books','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','callers','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','charges','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','copyist','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','counter','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','faults','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','halting','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','ledger','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','mails','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','office','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','patient','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','reception','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','reminders','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('listener','sales','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('projection','new-name','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('projection','rebuilt','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('projection','rebuilt-recoded','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('projection','recoded','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('projection','shapes','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('publisher','partner','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('publisher','post','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('saga','alarm','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('saga','fine','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('saga','sale','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('saga','shipping','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('saga','toll','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('saga','tour','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('saga','trip','01a2f86a-a89b-8c25-8b3d-dd98263b4988'),
('saga','visit','01a2f86a-a89b-8c25-8b3d-dd98263b4988');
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
('listener','archive',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',44),
('listener','archive',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',44),
('listener','audit',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40),
('listener','audit',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40),
('listener','bills',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','bills',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','books',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40),
('listener','books',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40),
('listener','callers',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','callers',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','charges',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','charges',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','copyist',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','copyist',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','counter',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','counter',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','faults',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','faults',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','files',0,NULL,9),
('listener','files',1,NULL,9),
('listener','halting',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','halting',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','ledger',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40),
('listener','ledger',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40),
('listener','mails',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40),
('listener','mails',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40),
('listener','office',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',43),
('listener','office',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',43),
('listener','patient',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','patient',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','reception',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','reception',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','reminders',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','reminders',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','sales',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('listener','sales',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('projection','new-name',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',32),
('projection','new-name',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',32),
('projection','rebuilt',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',34),
('projection','rebuilt',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',34),
('projection','rebuilt-recoded',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',34),
('projection','rebuilt-recoded',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',34),
('projection','recoded',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',35),
('projection','recoded',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',35),
('projection','shapes',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('projection','shapes',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('publisher','partner',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',32),
('publisher','partner',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',32),
('publisher','post',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',32),
('publisher','post',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',32),
('saga','alarm',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('saga','alarm',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('saga','fine',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',35),
('saga','fine',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',35),
('saga','sale',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('saga','sale',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('saga','shipping',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('saga','shipping',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('saga','toll',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',35),
('saga','toll',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',35),
('saga','tour',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',37),
('saga','tour',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',37),
('saga','trip',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('saga','trip',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',33),
('saga','visit',0,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40),
('saga','visit',1,'01a2f86a-a89b-8c25-8b3d-dd98263b4988',40);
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
('016f60f7-2e90-7c21-8982-388bfe24c0c1','trip','cut','moontide:step','01a2f869-f805-7c3c-b2d7-3200f2e32b4d','2020-01-01 11:57:24.590035','{\"step\":\"seat\",\"round\":1,\"state\":\"STUCK\"}','{\"correlation_id\":\"016f60ed-e190-7c01-a7ac-dfa26a844872\",\"causation_id\":\"01a2f86a-85d0-7c00-a17f-e15f80cf28f0\",\"saga_id\":\"cut\",\"saga_type\":\"trip\",\"built_from\":\"016f60ed-eaf6-7c12-94ae-134ce5538437\"}',1,'PENDING',0,'2020-01-01 11:57:24.590035',NULL),
('016f60fa-1710-7c38-828a-ce326149b47c','trip','to-cancel','moontide:cancel','01a2f869-f805-7c3d-8cc5-724775a240bf','2020-01-01 12:00:00.272971','{\"operator\":\"cancel\",\"step\":\"pay\",\"message_id\":\"40ff85b0-ed69-5e81-9640-ff85b0c834f6\"}','{\"correlation_id\":\"016f60ed-e190-7c01-ae7c-4ee2909e5a62\",\"causation_id\":\"016f60ed-f7e9-7c23-b29c-f287c16b1af6\",\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"built_from\":\"016f60ed-e190-7c01-ae7c-4ee2909e5a62\"}',1,'PENDING',0,'2020-01-01 12:00:00.272971',NULL),
('016f60fa-1798-7c05-872f-f09c5de8fdd6','trip','to-retry','moontide:step','01a2f869-f805-7c3d-9810-c74eda6d9efd','2020-01-01 12:00:00.408665','{\"operator\":\"retry\",\"step\":\"pay\"}','{\"correlation_id\":\"016f60ed-e190-7c01-b176-562589b9f46d\",\"causation_id\":\"016f60ed-e190-7c01-b176-562589b9f46d\",\"saga_id\":\"to-retry\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 12:00:00.408665',NULL),
('016f60fa-1800-7c0a-9ae0-7fe2004ba134','trip','to-confirm','moontide:step','01a2f869-f805-7c3d-9001-f31fabac982b','2020-01-01 12:00:00.512966','{\"operator\":\"confirm\",\"step\":\"pay\"}','{\"correlation_id\":\"016f60ed-e190-7c01-af2a-ec87a0db1008\",\"causation_id\":\"016f60ed-e190-7c01-af2a-ec87a0db1008\",\"saga_id\":\"to-confirm\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 12:00:00.512966',NULL),
('016f60fa-18ba-7c22-8abc-ccccd9408353','trip','to-replace','moontide:repair','01a2f869-f805-7c3d-9435-deb811f663dc','2020-01-01 12:00:00.698033','{\"operator\":\"retry\",\"step\":\"pay\",\"message_id\":\"b403282f-9251-5dd4-9eb4-03282fd579c5\"}','{\"correlation_id\":\"016f60ed-e190-7c01-b081-8d22c245d046\",\"causation_id\":\"016f60ed-e190-7c01-b081-8d22c245d046\",\"saga_id\":\"to-replace\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 12:00:00.698033',NULL),
('016f60fa-193a-7c1d-bc62-1f4bfdad3210','trip','to-supply','moontide:repair','01a2f869-f805-7c3d-9cdd-d73dfbea2f06','2020-01-01 12:00:00.826621','{\"operator\":\"confirm\",\"step\":\"pay\",\"message_id\":\"28000c2d-4b4e-51c5-ad28-000c2d394a74\",\"payload\":{\"receipt\":\"R-3\"}}','{\"correlation_id\":\"016f60ed-e190-7c01-b23e-26f2857058f4\",\"causation_id\":\"016f60ed-e190-7c01-b23e-26f2857058f4\",\"saga_id\":\"to-supply\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 12:00:00.826621',NULL),
('01a2f869-c874-7c35-8908-a84a47bd6e86','sale','pay-down.early','moontide:step','01a2f869-c874-7c35-88fc-5c8c8799f75b','2020-01-02 09:00:19.534059','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f6055-9249-7c3b-9766-0f34f76519cf\",\"causation_id\":\"016f6055-9249-7c3b-9766-0f34f76519cf\",\"saga_id\":\"pay-down.early\",\"saga_type\":\"sale\"}',1,'PENDING',0,'2020-01-02 09:00:19.534059',NULL),
('01a2f869-c874-7c35-979b-16990694229c','sale','ship-down.early','moontide:step','01a2f869-c874-7c35-8ce6-e1e815e12cdf','2020-01-02 09:00:19.798842','{\"step\":\"ship\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f6055-9249-7c3b-99bb-afe3e525707d\",\"causation_id\":\"01a2f869-c874-7c35-9467-aac9aa6b757d\",\"saga_id\":\"ship-down.early\",\"saga_type\":\"sale\",\"built_from\":\"\"}',1,'PENDING',0,'2020-01-02 09:00:19.798842',NULL),
('01a2f869-c874-7c35-9f51-72c4f26fdcb4','sale','ship-declined.refund-down.early','moontide:step','01a2f869-c874-7c35-8aa4-0e839329aa3d','2020-01-02 09:00:19.868591','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f6055-9249-7c3b-984a-992bdbc04c22\",\"causation_id\":\"01a2f869-c874-7c35-9d3c-1534f3c3058c\",\"saga_id\":\"ship-declined.refund-down.early\",\"saga_type\":\"sale\",\"built_from\":\"\"}',0,'PENDING',0,'2020-01-02 09:00:19.868591',NULL),
('01a2f869-c874-7c35-a051-6cc636a37c97','sale','mail-down.early','moontide:step','01a2f869-c874-7c35-86ca-18e96807b1e3','2020-01-02 09:00:19.868635','{\"step\":\"mail\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f6055-9249-7c3b-9605-6354bc606e0c\",\"causation_id\":\"01a2f869-c874-7c35-9e52-c38e20d74816\",\"saga_id\":\"mail-down.early\",\"saga_type\":\"sale\",\"built_from\":\"\"}',0,'PENDING',0,'2020-01-02 09:00:19.868635',NULL),
('01a2f869-d0a0-7c34-99d3-1f84548fd732','alarm','failed','ring','01a2f869-d0a0-7c34-9825-51e618d7a9ee','2020-01-01 09:01:22.065681','{\"n\":1}','{\"causation_id\":\"016f6055-9941-7c1c-88e2-55faa968620d\",\"correlation_id\":\"016f6055-9941-7c1c-88e2-55faa968620d\",\"saga_id\":\"failed\",\"saga_type\":\"alarm\"}',0,'DEAD_LETTER',1,NULL,'error: handlers/sagas.lua:49: no bell'),
('01a2f869-d0a0-7c34-9b46-35d1afefa4f1','alarm','held','ring','01a2f869-d0a0-7c34-9ae9-57ce3eb87061','2020-01-01 09:01:22.065754','{\"n\":1}','{\"causation_id\":\"016f6055-9941-7c1c-896f-23310289621d\",\"correlation_id\":\"016f6055-9941-7c1c-896f-23310289621d\",\"saga_id\":\"held\",\"saga_type\":\"alarm\"}',0,'PENDING',0,'2020-01-01 11:56:59.674259','held: waiting for a dead letter of its saga to be retried or deleted'),
('01a2f869-d0a0-7c34-9dff-264d4acce63b','alarm','pending','ring','01a2f869-d0a0-7c34-9c06-3b42b87ca1a5','2020-01-02 09:00:22.065782','{\"n\":1}','{\"causation_id\":\"016f6055-9941-7c1c-8a53-60988ecd3267\",\"correlation_id\":\"016f6055-9941-7c1c-8a53-60988ecd3267\",\"saga_id\":\"pending\",\"saga_type\":\"alarm\"}',0,'PENDING',0,'2020-01-02 09:00:22.065782',NULL),
('01a2f869-efed-7c3e-96a2-9ba77ea3e4e8','trip','overdue','moontide:step','01a2f869-acf7-7c3c-bfdd-4ff6b591fb99','2020-01-01 13:45:01.838033','{\"step\":\"ship\",\"round\":1,\"state\":\"OVERDUE\"}','{\"correlation_id\":\"016f6055-73e2-7c27-ba25-f9199eeb860d\",\"causation_id\":\"01a2f869-c231-7c2a-b9f0-a1f90d4f0040\",\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"built_from\":\"016f6055-8ba4-7c2b-b85b-94be32248d18\"}',1,'PENDING',0,'2020-01-01 13:45:01.838033',NULL),
('01a2f869-efed-7c3e-9739-0ccc370e81b2','trip','declined-late','moontide:step','01a2f869-acf7-7c3c-bb31-07136e0fffeb','2020-01-01 13:45:31.838063','{\"step\":\"pack\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f6055-73e2-7c27-b9bc-677ac036709e\",\"causation_id\":\"01a2f869-c231-7c2a-b7f7-9fe8c15ab129\",\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"built_from\":\"\"}',0,'PENDING',0,'2020-01-01 13:45:31.838063',NULL),
('01a2f869-f805-7c3d-974c-2a83a8b08d87','trip','to-replace','moontide:step','01a2f869-f805-7c3d-9435-deb811f663dc','2020-01-01 13:46:41.971509','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e190-7c01-b081-8d22c245d046\",\"causation_id\":\"016f60ed-e190-7c01-b081-8d22c245d046\",\"saga_id\":\"to-replace\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 13:46:41.971509',NULL),
('01a2f869-f805-7c3d-9f50-0389faf239a0','trip','to-supply','moontide:step','01a2f869-f805-7c3d-9cdd-d73dfbea2f06','2020-01-01 13:46:41.971690','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e190-7c01-b23e-26f2857058f4\",\"causation_id\":\"016f60ed-e190-7c01-b23e-26f2857058f4\",\"saga_id\":\"to-supply\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:46:41.971690',NULL),
('01a2f86a-0183-7c21-9115-6723bd000b65','trip','bounced','moontide:step','01a2f869-f805-7c3c-a695-457815fb67d5','2020-01-01 13:46:44.785458','{\"step\":\"mail\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e190-7c01-a436-4a10a7ade75f\",\"causation_id\":\"016f60ed-eaf6-7c12-9198-ceec5eba5c70\",\"saga_id\":\"bounced\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 13:46:44.785458',NULL),
('01a2f86a-0183-7c21-9276-8937d0529ff5','trip','cancelled','moontide:step','01a2f869-f805-7c3c-aa2d-8ead7c77e881','2020-01-01 13:46:44.785582','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60ed-e190-7c01-a546-29e39200e221\",\"causation_id\":\"016f60ed-eaf6-7c12-9357-077203015d55\",\"saga_id\":\"cancelled\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:46:44.785582',NULL),
('01a2f86a-10a2-7c35-8b2e-68cd04c8941a','trip','timed-out','moontide:step','01a2f869-acf7-7c3d-8365-dfba5b222b7e','2020-01-01 13:46:48.232408','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f6055-73e2-7c27-bb73-0d4974538686\",\"causation_id\":\"016f60ed-f664-7c00-9da3-c5b25803667c\",\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"built_from\":\"\"}',1,'PENDING',0,'2020-01-01 13:46:48.232408',NULL),
('01a2f86a-10a2-7c35-8e82-74bcad6177af','trip','to-cancel','moontide:step','01a2f869-f805-7c3d-8cc5-724775a240bf','2020-01-01 13:46:48.236113','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e190-7c01-ae7c-4ee2909e5a62\",\"causation_id\":\"016f60ed-f7e9-7c23-b29c-f287c16b1af6\",\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"built_from\":\"016f60ed-e190-7c01-ae7c-4ee2909e5a62\"}',1,'PENDING',0,'2020-01-01 13:46:48.236113',NULL),
('01a2f86a-10a2-7c35-8f98-3fd2915be013','trip','replaced','moontide:step','01a2f869-f805-7c3c-bcb9-7c31c05487a1','2020-01-01 13:46:48.239033','{\"step\":\"pay\",\"round\":2,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e190-7c01-aa54-56495ca33cf1\",\"causation_id\":\"016f60ed-e190-7c01-aa54-56495ca33cf1\",\"saga_id\":\"replaced\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 13:46:48.239033',NULL),
('01a2f86a-10a2-7c35-90ca-fa56c60709fb','trip','replaced-declined','moontide:step','01a2f869-f805-7c3d-808b-abda12bc49dd','2020-01-01 13:46:48.240523','{\"step\":\"pay\",\"round\":2,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e190-7c01-abbc-a089ed362bc0\",\"causation_id\":\"016f60ed-e190-7c01-abbc-a089ed362bc0\",\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:46:48.240523',NULL),
('01a2f86a-10a2-7c35-9130-5600d21be6db','trip','replaced-undo','moontide:step','01a2f869-f805-7c3d-845a-5e80f3a0e361','2020-01-01 13:46:48.241556','{\"step\":\"pay\",\"round\":2,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60ed-e190-7c01-acb6-9405e77d2642\",\"causation_id\":\"016f60ed-eaf6-7c12-9a03-c71acab08af5\",\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:46:48.241556',NULL),
('01a2f86a-10a2-7c35-947c-aa73cf860fff','trip','confirmed','moontide:step','01a2f869-f805-7c3c-ae32-99e876b2c115','2020-01-01 13:47:18.242886','{\"step\":\"pack\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e190-7c01-a67a-2c956fbb9cfd\",\"causation_id\":\"016f60ed-fbae-7c00-8680-bc54850b5d10\",\"saga_id\":\"confirmed\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:47:18.242886',NULL),
('01a2f86a-18fa-7c00-b544-ba693112d6af','trip','doubled','moontide:step','01a2f869-f805-7c3c-b6eb-6e7d7ce32dee','2020-01-01 13:47:20.764567','{\"step\":\"pack\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ed-e190-7c01-a858-746d865dd733\",\"causation_id\":\"016f60ee-02b2-7c0d-b5aa-1b57ce9e3f1f\",\"saga_id\":\"doubled\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:47:20.764567',NULL),
('01a2f86a-243d-7c0b-a93f-795207e51d7c','sale','pay-busy','moontide:step','01a2f86a-243d-7c0b-a8dd-b08fd51a5bf7','2020-01-02 11:46:53.669255','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-aab8-085483cfc60e\",\"causation_id\":\"016f60ee-0df1-7c0c-aab8-085483cfc60e\",\"saga_id\":\"pay-busy\",\"saga_type\":\"sale\"}',1,'PENDING',0,'2020-01-02 11:46:53.669255',NULL),
('01a2f86a-243d-7c0b-ad30-23ce5028f98b','sale','pay-down','moontide:step','01a2f86a-243d-7c0b-acd5-7bc204015540','2020-01-02 11:46:53.669341','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-ac72-c665af98b18d\",\"causation_id\":\"016f60ee-0df1-7c0c-ac72-c665af98b18d\",\"saga_id\":\"pay-down\",\"saga_type\":\"sale\"}',0,'PENDING',0,'2020-01-02 11:46:53.669341',NULL),
('01a2f86a-243d-7c0c-86c7-81b45ae6adff','sale','ship-down','moontide:step','01a2f86a-243d-7c0b-b4e9-ab8bb750770b','2020-01-02 11:46:54.038076','{\"step\":\"ship\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-b0b5-04638ddae9fb\",\"causation_id\":\"01a2f86a-243d-7c0c-8300-f39bcbcf3235\",\"saga_id\":\"ship-down\",\"saga_type\":\"sale\",\"built_from\":\"\"}',0,'PENDING',0,'2020-01-02 11:46:54.038076',NULL),
('01a2f86a-243d-7c0c-903b-537e9ad69414','sale','ship-declined.refund-down','moontide:step','01a2f86a-243d-7c0b-b264-292a51054e45','2020-01-02 11:46:54.095714','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-af95-d1de5a5b6628\",\"causation_id\":\"01a2f86a-243d-7c0c-8edb-d514ab1225df\",\"saga_id\":\"ship-declined.refund-down\",\"saga_type\":\"sale\",\"built_from\":\"\"}',1,'PENDING',0,'2020-01-02 11:46:54.095714',NULL),
('01a2f86a-3110-7c2b-bf68-36a7e889e670','sale','pay-down.fresh','moontide:step','01a2f86a-243d-7c0b-ae51-6885fe27124e','2020-01-02 11:46:56.878167','{\"step\":\"pay\",\"round\":2,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-0df1-7c0c-ad5b-936ecac4f0a1\",\"causation_id\":\"016f60ee-0df1-7c0c-ad5b-936ecac4f0a1\",\"saga_id\":\"pay-down.fresh\",\"saga_type\":\"sale\"}',0,'PENDING',0,'2020-01-02 11:46:56.878167',NULL),
('01a2f86a-6f29-7c2f-9f34-4523b22f0ea4','visit','V-1','remind','01a2f86a-6f29-7c2f-9ec9-a33626d88fdb','2020-01-01 11:48:02.976653',NULL,'{\"causation_id\":\"016f60ee-36f4-7c15-8703-15bd5341a6d2\",\"correlation_id\":\"016f60ee-36f4-7c15-8703-15bd5341a6d2\",\"saga_id\":\"V-1\",\"saga_type\":\"visit\"}',1,'PENDING',0,'2020-01-01 11:56:59.655005','rollback: only later scripts handle this deadline; deploy them again'),
('01a2f86a-6f29-7c2f-a0dc-762c5ae65bde','visit','V-1','moontide:step','01a2f86a-6f29-7c2f-9ec9-a33626d88fdb','2020-01-31 11:47:02.976683','{\"step\":\"greet\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-36f4-7c15-8703-15bd5341a6d2\",\"causation_id\":\"016f60ee-36f4-7c15-8703-15bd5341a6d2\",\"saga_id\":\"V-1\",\"saga_type\":\"visit\"}',1,'PENDING',0,'2020-01-31 11:47:02.976683',NULL),
('01a2f86a-6f29-7c2f-a403-700e2bdea032','tour','T-1','moontide:step','01a2f86a-6f29-7c2f-a399-1413f0912170','2020-01-31 11:47:02.988409','{\"step\":\"stay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60ee-3757-7c22-9593-39945ed0c708\",\"causation_id\":\"016f60ee-3757-7c22-9593-39945ed0c708\",\"saga_id\":\"T-1\",\"saga_type\":\"tour\"}',1,'PENDING',0,'2020-01-31 11:47:02.988409',NULL);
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
('01a2f869-8c48-7c17-8ee9-947803eec044','fine','N-1','{\"euros\":1}',1074553229287538756,NULL),
('01a2f869-986c-7c1f-826b-5cd3bb0005ee','fine','N-2','{\"cents\":200}',174335075029091822,NULL),
('01a2f869-a205-7c30-8020-55400092a447','fine','N-3','{\"cents\":300}',9100932630619207,NULL),
('01a2f869-acf7-7c3c-bb31-07136e0fffeb','trip','declined-late','{\"receipt\":\"R-1\"}',4265198102128885742,NULL),
('01a2f869-acf7-7c3c-bfdd-4ff6b591fb99','trip','overdue','{\"receipt\":\"R-1\"}',4601922315269307292,NULL),
('01a2f869-acf7-7c3d-8365-dfba5b222b7e','trip','timed-out','{}',244847746247437185,NULL),
('01a2f869-c874-7c35-86ca-18e96807b1e3','sale','mail-down.early','{}',489230900274901477,NULL),
('01a2f869-c874-7c35-88fc-5c8c8799f75b','sale','pay-down.early','{}',647494205074700123,NULL),
('01a2f869-c874-7c35-8aa4-0e839329aa3d','sale','ship-declined.refund-down.early','{}',766753794832312895,NULL),
('01a2f869-c874-7c35-8ce6-e1e815e12cdf','sale','ship-down.early','{}',929678760014327008,NULL),
('01a2f869-d0a0-7c34-9825-51e618d7a9ee','alarm','failed','{}',1739886879749679598,NULL),
('01a2f869-d0a0-7c34-9ae9-57ce3eb87061','alarm','held','{}',1939177657886863457,NULL),
('01a2f869-d0a0-7c34-9c06-3b42b87ca1a5','alarm','pending','{}',2019366640671302053,NULL),
('01a2f869-f805-7c3c-a695-457815fb67d5','trip','bounced','{\"receipt\":\"R-1\"}',2780204727038339030,NULL),
('01a2f869-f805-7c3c-aa2d-8ead7c77e881','trip','cancelled','{}',3039242199313672322,NULL),
('01a2f869-f805-7c3c-ae32-99e876b2c115','trip','confirmed','{\"receipt\":\"R-2\"}',3328892298283106583,NULL),
('01a2f869-f805-7c3c-b2d7-3200f2e32b4d','trip','cut','{}',3663451801545550676,NULL),
('01a2f869-f805-7c3c-b6eb-6e7d7ce32dee','trip','doubled','{\"receipt\":\"R-1\"}',3957378182820343281,NULL),
('01a2f869-f805-7c3c-bab0-6b22b24cb55c','trip','rejected','{}',4228997846865327452,'2020-01-01 11:46:41.971698'),
('01a2f869-f805-7c3c-bcb9-7c31c05487a1','trip','replaced','{}',4375665066089154467,NULL),
('01a2f869-f805-7c3d-808b-abda12bc49dd','trip','replaced-declined','{}',39313974868330976,NULL),
('01a2f869-f805-7c3d-845a-5e80f3a0e361','trip','replaced-undo','{\"receipt\":\"R-1\"}',313667031991903076,NULL),
('01a2f869-f805-7c3d-881e-55fbb9e206ae','trip','stopped','{}',584999541248493233,'2020-01-01 11:46:50.962405'),
('01a2f869-f805-7c3d-8cc5-724775a240bf','trip','to-cancel','{}',920267350108946625,NULL),
('01a2f869-f805-7c3d-9001-f31fabac982b','trip','to-confirm','{}',1153470296933308459,NULL),
('01a2f869-f805-7c3d-9435-deb811f663dc','trip','to-replace','{}',1456314936680932317,NULL),
('01a2f869-f805-7c3d-9810-c74eda6d9efd','trip','to-retry','{}',1734104998023634685,NULL),
('01a2f869-f805-7c3d-9cdd-d73dfbea2f06','trip','to-supply','{}',2080055264134442759,NULL),
('01a2f86a-243d-7c0b-a6cc-c1f347cd0e97','sale','done','{}',2795822719316070042,'2020-01-01 11:46:54.138487'),
('01a2f86a-243d-7c0b-a8dd-b08fd51a5bf7','sale','pay-busy','{}',2944703863172258807,NULL),
('01a2f86a-243d-7c0b-aa0a-9e9dcc445c91','sale','pay-declined','{}',3029408099934166162,'2020-01-01 11:46:54.038180'),
('01a2f86a-243d-7c0b-acd5-7bc204015540','sale','pay-down','{}',3230624380929267008,NULL),
('01a2f86a-243d-7c0b-ae51-6885fe27124e','sale','pay-down.fresh','{}',3337563723562160720,NULL),
('01a2f86a-243d-7c0b-b0dc-4f8428d181be','sale','pay-down.stopped','{}',3520776437735981504,'2020-01-01 11:46:56.935312'),
('01a2f86a-243d-7c0b-b264-292a51054e45','sale','ship-declined.refund-down','{}',3631072461292129863,NULL),
('01a2f86a-243d-7c0b-b4e9-ab8bb750770b','sale','ship-down','{}',3812767176110143244,NULL),
('01a2f86a-6f29-7c2f-9ec9-a33626d88fdb','visit','V-1','{}',2218483744431968219,NULL),
('01a2f86a-6f29-7c2f-a399-1413f0912170','tour','T-1','{}',2565103538637185392,NULL),
('01a2f86a-8e95-7c1d-9828-ae113e4c4697','shipping','B-1','{\"scans\":\"1\"}',1740832645061559959,NULL),
('01a2f86a-8e95-7c1d-99f9-c312bebc6474','shipping','B-2','{\"scans\":\"\"}',1871741605425996916,NULL);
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
('01a2f869-acf7-7c3d-87c5-e5caccd41f8b','01a2f869-acf7-7c3c-bb31-07136e0fffeb','trip','declined-late',1,'seat',1,'SUCCEEDED','2e5f6efa-b781-5c9a-872e-5f6efa4aa7a4',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:12.876458','2020-01-01 09:00:12.876458',NULL,NULL,'2020-01-01 09:00:12.894421'),
('01a2f869-acf7-7c3d-8868-2a866506da0a','01a2f869-acf7-7c3c-bb31-07136e0fffeb','trip','declined-late',2,'pay',1,'SUCCEEDED','7515690f-0c3c-5295-bd75-15690fcb1a60',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:12.876458','2020-01-01 09:00:18.047767',NULL,NULL,'2020-01-01 09:00:18.047940'),
('01a2f869-acf7-7c3d-8943-1a7b5c5e8811','01a2f869-acf7-7c3c-bfdd-4ff6b591fb99','trip','overdue',1,'seat',1,'SUCCEEDED','99944ead-af21-5196-8a99-944eadf1d5d3',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:12.893041','2020-01-01 09:00:12.893041',NULL,NULL,'2020-01-01 09:00:12.894421'),
('01a2f869-acf7-7c3d-8a09-ab3a81bb4488','01a2f869-acf7-7c3c-bfdd-4ff6b591fb99','trip','overdue',2,'pay',1,'SUCCEEDED','d07dcef7-911d-5cd0-84d0-7dcef735c5a4',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:12.893041','2020-01-01 09:00:18.047884',NULL,NULL,'2020-01-01 09:00:18.047940'),
('01a2f869-acf7-7c3d-8b1b-b3eafd4d5104','01a2f869-acf7-7c3d-8365-dfba5b222b7e','trip','timed-out',1,'seat',1,'SUCCEEDED','c4ae488b-cc79-53cf-a2c4-ae488b0fadd1',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:12.894352','2020-01-01 09:00:12.894352',NULL,NULL,'2020-01-01 09:00:12.894421'),
('01a2f869-acf7-7c3d-8c28-2a19bb3f7bd5','01a2f869-acf7-7c3d-8365-dfba5b222b7e','trip','timed-out',2,'pay',1,'COMPENSATING','5cb0c655-905b-5184-b15c-b0c6558e60c3','ad8d0daf-95ee-5744-b4ad-8d0dafb31352',2,2,'{\"trip\":\"timed-out\"}','2020-01-01 13:46:48.232408','[operator: retry 2020-01-01T09:00:16.382349Z, retry compensation 2020-01-01T11:46:48.232426Z] no answer within 120 min','2020-01-01 09:00:12.894352',NULL,'2020-01-01 11:45:01.837981',NULL,'2020-01-01 11:46:48.243034'),
('01a2f869-c231-7c2a-ba67-cdc67bbbd8b5','01a2f869-acf7-7c3c-bb31-07136e0fffeb','trip','declined-late',3,'pack',1,'COMPENSATING','5065bff0-9b0e-5c34-ba50-65bff09909a9','4a241628-840a-586a-974a-2416287c9c9c',1,1,'{\"trip\":\"declined-late\"}','2020-01-01 13:45:31.838063','no answer within 7230 s; declined later','2020-01-01 09:00:18.047767',NULL,'2020-01-01 11:45:01.838092',NULL,'2020-01-01 11:46:44.804401'),
('01a2f869-c231-7c2a-bb5b-1c2cc15ceedb','01a2f869-acf7-7c3c-bfdd-4ff6b591fb99','trip','overdue',3,'pack',1,'SUCCEEDED','4e27f880-e25e-5e18-a64e-27f880578d24',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:18.047884','2020-01-01 09:00:18.047918',NULL,NULL,'2020-01-01 09:00:18.047940'),
('01a2f869-c231-7c2a-bca5-104f4e30b66a','01a2f869-acf7-7c3c-bfdd-4ff6b591fb99','trip','overdue',4,'ship',1,'OVERDUE','4f5fbf52-ae9c-5d26-8a4f-5fbf525a628d',NULL,2,0,'{\"trip\":\"overdue\"}','2020-01-01 13:45:01.838033',NULL,'2020-01-01 09:00:18.047918',NULL,NULL,NULL,'2020-01-01 11:45:01.838125'),
('01a2f869-c874-7c35-8ea1-2525e7320282','01a2f869-c874-7c35-86ca-18e96807b1e3','sale','mail-down.early',1,'pay',1,'SUCCEEDED','aa6883e0-3c09-58aa-99bf-0968d4f9b1db',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:19.533984','2020-01-01 09:00:19.798892',NULL,NULL,'2020-01-01 09:00:19.798918'),
('01a2f869-c874-7c35-8f7a-e6dffa378a5e','01a2f869-c874-7c35-88fc-5c8c8799f75b','sale','pay-down.early',1,'pay',1,'SENT','53a9de17-b243-5df9-abef-4510178e624b',NULL,1,0,NULL,'2020-01-02 09:00:19.534059',NULL,'2020-01-01 09:00:19.534082',NULL,NULL,NULL,'2020-01-01 09:00:19.534161'),
('01a2f869-c874-7c35-90d8-03c87c1d960d','01a2f869-c874-7c35-8aa4-0e839329aa3d','sale','ship-declined.refund-down.early',1,'pay',1,'COMPENSATING','2fef920c-4510-5258-be3c-dcae4b040803','16e5e8df-d14d-5bee-acaa-8e972909e17d',1,1,NULL,'2020-01-02 09:00:19.868591',NULL,'2020-01-01 09:00:19.534112','2020-01-01 09:00:19.798757','2020-01-01 09:00:19.868547',NULL,'2020-01-01 09:00:19.868686'),
('01a2f869-c874-7c35-9116-21e554285952','01a2f869-c874-7c35-8ce6-e1e815e12cdf','sale','ship-down.early',1,'pay',1,'SUCCEEDED','5189c9f6-6494-566a-af67-aac9aa6b757d',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:19.534141','2020-01-01 09:00:19.798863',NULL,NULL,'2020-01-01 09:00:19.798918'),
('01a2f869-c874-7c35-99d7-4dd9f54c86b8','01a2f869-c874-7c35-8aa4-0e839329aa3d','sale','ship-declined.refund-down.early',2,'ship',1,'FAILED','4c7297aa-e943-596e-983c-1534f3c3058c',NULL,1,0,NULL,NULL,'declined','2020-01-01 09:00:19.798757','2020-01-01 09:00:19.868547',NULL,NULL,'2020-01-01 09:00:19.868686'),
('01a2f869-c874-7c35-9ab3-e40e44de9953','01a2f869-c874-7c35-8ce6-e1e815e12cdf','sale','ship-down.early',2,'ship',1,'SENT','1c94515b-836b-51dd-8661-07420b7c890b',NULL,1,0,NULL,'2020-01-02 09:00:19.798842',NULL,'2020-01-01 09:00:19.798863',NULL,NULL,NULL,'2020-01-01 09:00:19.798918'),
('01a2f869-c874-7c35-9b65-a1358f3974fa','01a2f869-c874-7c35-86ca-18e96807b1e3','sale','mail-down.early',2,'ship',1,'SUCCEEDED','6b24ec36-76cd-53d9-b752-c38e20d74816',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:19.798892','2020-01-01 09:00:19.868651',NULL,NULL,'2020-01-01 09:00:19.868686'),
('01a2f869-c874-7c35-a1a4-b465723e08c9','01a2f869-c874-7c35-86ca-18e96807b1e3','sale','mail-down.early',3,'mail',1,'SENT','da41c3bd-59bb-5a16-a6ee-c92c087cc781',NULL,1,0,NULL,'2020-01-02 09:00:19.868635',NULL,'2020-01-01 09:00:19.868651',NULL,NULL,NULL,'2020-01-01 09:00:19.868686'),
('01a2f869-f805-7c3d-a07c-7c0e3dfc44d3','01a2f869-f805-7c3c-a695-457815fb67d5','trip','bounced',1,'seat',1,'SUCCEEDED','c2bc4128-766d-5b92-92c2-bc4128b4a91a',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.939297','2020-01-01 11:46:41.939297',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-a10a-26f903f71d3c','01a2f869-f805-7c3c-a695-457815fb67d5','trip','bounced',2,'pay',1,'SUCCEEDED','5622bdf3-d4db-58e8-8656-22bdf3d68b5c',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.939297','2020-01-01 11:46:44.785269',NULL,NULL,'2020-01-01 11:46:44.804401'),
('01a2f869-f805-7c3d-a23a-f240cd11033c','01a2f869-f805-7c3c-aa2d-8ead7c77e881','trip','cancelled',1,'seat',1,'SUCCEEDED','f40123f1-7fe5-5557-aff4-0123f1dac5bf',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.952607','2020-01-01 11:46:41.952607',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-a3ae-d0818047395d','01a2f869-f805-7c3c-aa2d-8ead7c77e881','trip','cancelled',2,'pay',1,'COMPENSATING','9c2b1a06-def5-5bb5-b19c-2b1a06e98b45','b1ae5db7-3a2e-5779-85b1-ae5db7686e77',1,1,'{\"trip\":\"cancelled\"}','2020-01-01 13:46:44.785582','cancelled by trip.Cancelled','2020-01-01 11:46:41.952607',NULL,'2020-01-01 11:46:44.785559',NULL,'2020-01-01 11:46:44.804401'),
('01a2f869-f805-7c3d-a455-b7be1f35ce67','01a2f869-f805-7c3c-ae32-99e876b2c115','trip','confirmed',1,'seat',1,'SUCCEEDED','2065c563-4264-5995-9f20-65c56346d2ee',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.970403','2020-01-01 11:46:41.970403',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-a56a-57c1b5fb0322','01a2f869-f805-7c3c-ae32-99e876b2c115','trip','confirmed',2,'pay',1,'SUCCEEDED','1da5a7b1-4090-5902-8a1d-a5a7b1a3accf',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:46:48.242914Z]','2020-01-01 11:46:41.970403','2020-01-01 11:46:48.242914',NULL,NULL,'2020-01-01 11:46:48.243034'),
('01a2f869-f805-7c3d-a64a-0059b2d3978c','01a2f869-f805-7c3c-b2d7-3200f2e32b4d','trip','cut',1,'seat',1,'STUCK','46a8d985-c8b2-520e-a146-a8d9852eb758','f23f6005-bc1a-5bd2-8ff2-3f6005572e5f',1,7,'{\"args\":{\"trip\":\"cut\"},\"id\":\"cut\"}','2020-01-01 11:57:24.590035','[operator: retry compensation 2020-01-01T11:46:48.232487Z] ééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé','2020-01-01 11:46:41.970543','2020-01-01 11:46:41.970543','2020-01-01 11:46:44.785666',NULL,'2020-01-01 11:56:49.680555'),
('01a2f869-f805-7c3d-a786-ebfa34616e2c','01a2f869-f805-7c3c-b2d7-3200f2e32b4d','trip','cut',2,'pay',1,'FAILED','339fea8c-d9dd-5882-9f33-9fea8ca08538',NULL,1,0,NULL,NULL,'pay.Refused','2020-01-01 11:46:41.970543','2020-01-01 11:46:44.785666',NULL,NULL,'2020-01-01 11:46:44.804401'),
('01a2f869-f805-7c3d-a88e-c7ef1cb31793','01a2f869-f805-7c3c-b6eb-6e7d7ce32dee','trip','doubled',1,'seat',1,'SUCCEEDED','ee4a6712-4629-5a66-81ee-4a6712cf4d3a',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.970650','2020-01-01 11:46:41.970650',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-a9ef-8dfe7bc38d51','01a2f869-f805-7c3c-b6eb-6e7d7ce32dee','trip','doubled',2,'pay',1,'SKIPPED','a1b003ec-d167-5206-a9a1-b003ec282b71',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:48.241631Z] replaced by round 2','2020-01-01 11:46:41.970650',NULL,NULL,NULL,'2020-01-01 11:46:48.243034'),
('01a2f869-f805-7c3d-aaa5-ee4595427e1b','01a2f869-f805-7c3c-bab0-6b22b24cb55c','trip','rejected',1,'seat',1,'FAILED','7afdefd5-c3c3-5007-a67a-fdefd54c183a',NULL,1,0,NULL,NULL,'[full] no seat for \"Zoë\", \\ 茶; sorry','2020-01-01 11:46:41.970754','2020-01-01 11:46:41.970754',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-abd8-0725c596def4','01a2f869-f805-7c3c-bcb9-7c31c05487a1','trip','replaced',1,'seat',1,'SUCCEEDED','a85d4ba8-6c2f-5ee8-b0a8-5d4ba8109298',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.970884','2020-01-01 11:46:41.970884',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-ac0f-8a5ea2422c92','01a2f869-f805-7c3c-bcb9-7c31c05487a1','trip','replaced',2,'pay',1,'SKIPPED','34e9b51b-6dca-514c-b634-e9b51b6e2b30',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:48.236186Z] replaced by round 2','2020-01-01 11:46:41.970884',NULL,NULL,NULL,'2020-01-01 11:46:48.243034'),
('01a2f869-f805-7c3d-ad37-58f43caafef4','01a2f869-f805-7c3d-808b-abda12bc49dd','trip','replaced-declined',1,'seat',1,'SUCCEEDED','6bd2182e-934c-5c16-ab6b-d2182e1b3180',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.970986','2020-01-01 11:46:41.970986',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-aefa-5ecf9a73467c','01a2f869-f805-7c3d-808b-abda12bc49dd','trip','replaced-declined',2,'pay',1,'SKIPPED','7e70ca2b-2185-50e6-897e-70ca2be02745',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:48.239116Z] replaced by round 2; declined later','2020-01-01 11:46:41.970986',NULL,NULL,NULL,'2020-01-01 11:46:50.764893'),
('01a2f869-f805-7c3d-af6c-01367a11d9a2','01a2f869-f805-7c3d-845a-5e80f3a0e361','trip','replaced-undo',1,'seat',1,'SUCCEEDED','f21de5d7-e52f-5bd4-a1f2-1de5d745ae1e',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.971092','2020-01-01 11:46:41.971092',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-b045-9417116211d1','01a2f869-f805-7c3d-845a-5e80f3a0e361','trip','replaced-undo',2,'pay',1,'SKIPPED','d960f368-1209-52b7-99d9-60f368c0f242','29b6528f-81c5-55ed-ab29-b6528ff4b431',1,1,NULL,NULL,'[operator: fresh compensation 2020-01-01T11:46:48.240601Z] replaced by round 2','2020-01-01 11:46:41.971092','2020-01-01 11:46:44.804238','2020-01-01 11:46:44.804288',NULL,'2020-01-01 11:46:48.243034'),
('01a2f869-f805-7c3d-b12e-9697b4365540','01a2f869-f805-7c3d-881e-55fbb9e206ae','trip','stopped',1,'seat',1,'COMPENSATED','26985268-2121-5058-a226-9852682b7cba','6db78ee2-7756-505d-956d-b78ee2066112',1,1,NULL,NULL,NULL,'2020-01-01 11:46:41.971232','2020-01-01 11:46:41.971232','2020-01-01 11:46:50.954732','2020-01-01 11:46:50.954732','2020-01-01 11:46:50.962506'),
('01a2f869-f805-7c3d-b2e7-f03c8bef02ec','01a2f869-f805-7c3d-881e-55fbb9e206ae','trip','stopped',2,'pay',1,'COMPENSATED','c3e296e0-4b5f-557d-b9c3-e296e0ff5bc7','376127ba-ff68-5cb4-ad37-6127ba63febe',1,1,NULL,NULL,'[operator: cancel 2020-01-01T11:46:48.242865Z, confirm compensation 2020-01-01T11:46:50.954732Z] cancelled by an operator','2020-01-01 11:46:41.971232',NULL,'2020-01-01 11:46:48.242865','2020-01-01 11:46:50.954732','2020-01-01 11:46:50.962506'),
('01a2f869-f805-7c3d-b3fc-3820d7480802','01a2f869-f805-7c3d-8cc5-724775a240bf','trip','to-cancel',1,'seat',1,'SUCCEEDED','c491cb9d-38dc-513a-afc4-91cb9dffad8e',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.971316','2020-01-01 11:46:41.971316',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-b426-44fb9c7fa1e2','01a2f869-f805-7c3d-8cc5-724775a240bf','trip','to-cancel',2,'pay',1,'SENT','40ff85b0-ed69-5e81-9640-ff85b0c834f6',NULL,2,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:48.236113','[operator: retry 2020-01-01T11:46:48.236150Z] cancellation requested','2020-01-01 11:46:41.971316',NULL,NULL,NULL,'2020-01-01 11:46:48.243034'),
('01a2f869-f805-7c3d-b598-bde56e3dbb7d','01a2f869-f805-7c3d-9001-f31fabac982b','trip','to-confirm',1,'seat',1,'SUCCEEDED','93f7afe1-df1b-5106-9293-f7afe133e441',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.971431','2020-01-01 11:46:41.971431',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-b630-640061765861','01a2f869-f805-7c3d-9001-f31fabac982b','trip','to-confirm',2,'pay',1,'SENT','75c43611-19af-5e87-a875-c4361198683d',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:41.971429',NULL,'2020-01-01 11:46:41.971431',NULL,NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-b7ed-dc42859d825b','01a2f869-f805-7c3d-9435-deb811f663dc','trip','to-replace',1,'seat',1,'SUCCEEDED','1c6f4197-73c4-5f08-971c-6f4197f2838a',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.971526','2020-01-01 11:46:41.971526',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-b8b3-936461f7bced','01a2f869-f805-7c3d-9435-deb811f663dc','trip','to-replace',2,'pay',1,'SENT','b403282f-9251-5dd4-9eb4-03282fd579c5',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:41.971509',NULL,'2020-01-01 11:46:41.971526',NULL,NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-b9db-e48485ff9cc5','01a2f869-f805-7c3d-9810-c74eda6d9efd','trip','to-retry',1,'seat',1,'SUCCEEDED','ee8213f2-b9a6-588c-a6ee-8213f2f9157b',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.971605','2020-01-01 11:46:41.971605',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-ba97-78693e87de6f','01a2f869-f805-7c3d-9810-c74eda6d9efd','trip','to-retry',2,'pay',1,'SENT','6a2bf993-1e27-5089-a86a-2bf99310f902',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:41.971610',NULL,'2020-01-01 11:46:41.971605',NULL,NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-bb05-3ba351f39aaa','01a2f869-f805-7c3d-9cdd-d73dfbea2f06','trip','to-supply',1,'seat',1,'SUCCEEDED','efb711bb-ff8f-5d41-98ef-b711bba49a7f',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:41.971707','2020-01-01 11:46:41.971707',NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f869-f805-7c3d-bc76-b0296ae354bd','01a2f869-f805-7c3d-9cdd-d73dfbea2f06','trip','to-supply',2,'pay',1,'SENT','28000c2d-4b4e-51c5-ad28-000c2d394a74',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:41.971690',NULL,'2020-01-01 11:46:41.971707',NULL,NULL,NULL,'2020-01-01 11:46:41.971792'),
('01a2f86a-0183-7c21-97ef-28739fcd9d3f','01a2f869-f805-7c3c-a695-457815fb67d5','trip','bounced',3,'pack',1,'SUCCEEDED','66139495-7a07-5c9f-9166-139495d2349c',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:44.785269','2020-01-01 11:46:44.785440',NULL,NULL,'2020-01-01 11:46:44.804401'),
('01a2f86a-0183-7c21-9865-256a9e0aedc7','01a2f869-f805-7c3c-a695-457815fb67d5','trip','bounced',4,'ship',1,'SUCCEEDED','92c473d3-30cd-5e10-a292-c473d30b86fe',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:44.785440','2020-01-01 11:46:44.785484',NULL,NULL,'2020-01-01 11:46:44.804401'),
('01a2f86a-0183-7c21-99c5-ee3144153812','01a2f869-f805-7c3c-a695-457815fb67d5','trip','bounced',5,'mail',1,'OVERDUE','f857700b-03c4-52dd-aff8-57700bde05db',NULL,1,0,'{\"trip\":\"bounced\"}','2020-01-01 13:46:44.785458','mail.Refused','2020-01-01 11:46:44.785484',NULL,NULL,NULL,'2020-01-01 11:46:44.804401'),
('01a2f86a-0183-7c21-9af3-4a85f1097336','01a2f869-f805-7c3d-845a-5e80f3a0e361','trip','replaced-undo',3,'pack',1,'FAILED','d5a61504-4cc5-51f9-a4d5-a615042960fc',NULL,1,0,NULL,NULL,'pack.Refused','2020-01-01 11:46:44.804238','2020-01-01 11:46:44.804288',NULL,NULL,'2020-01-01 11:46:44.804401'),
('01a2f86a-10a2-7c35-9556-187cdd09ff4b','01a2f869-f805-7c3c-bcb9-7c31c05487a1','trip','replaced',2,'pay',2,'SENT','fa1176f8-ef29-56bc-b7fa-1176f87c1908',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:48.239033',NULL,'2020-01-01 11:46:48.236186',NULL,NULL,NULL,'2020-01-01 11:46:48.243034'),
('01a2f86a-10a2-7c35-96ec-0ef42f9d82c2','01a2f869-f805-7c3d-808b-abda12bc49dd','trip','replaced-declined',2,'pay',2,'SENT','f56c3f91-6e6b-5d0d-9df5-6c3f912885c6',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:46:48.240523',NULL,'2020-01-01 11:46:48.239116',NULL,NULL,NULL,'2020-01-01 11:46:48.243034'),
('01a2f86a-10a2-7c35-972d-050f80be87a8','01a2f869-f805-7c3d-845a-5e80f3a0e361','trip','replaced-undo',2,'pay',2,'COMPENSATING','d960f368-1209-52b7-99d9-60f368c0f242','d2f66da2-a58f-586e-86d2-f66da2f5983c',1,1,'{\"trip\":\"replaced-undo\"}','2020-01-01 13:46:48.241556',NULL,'2020-01-01 11:46:41.971092','2020-01-01 11:46:44.804238','2020-01-01 11:46:48.240601',NULL,'2020-01-01 11:46:48.243034'),
('01a2f86a-10a2-7c35-98c3-f5df3db32366','01a2f869-f805-7c3c-b6eb-6e7d7ce32dee','trip','doubled',2,'pay',2,'SUCCEEDED','f5c33360-c17d-5b19-94f5-c33360d65e4b',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:48.241631','2020-01-01 11:46:50.762948',NULL,NULL,'2020-01-01 11:46:50.764893'),
('01a2f86a-10a2-7c35-9943-849cb2a4213e','01a2f869-f805-7c3c-ae32-99e876b2c115','trip','confirmed',3,'pack',1,'SENT','6a1c2de7-1b15-5b08-8c6a-1c2de7f9227f',NULL,1,0,'{\"receipt\":\"R-2\"}','2020-01-01 13:47:18.242886',NULL,'2020-01-01 11:46:48.242914',NULL,NULL,NULL,'2020-01-01 11:46:48.243034'),
('01a2f86a-18fa-7c00-b61f-fef1d4ec72ce','01a2f869-f805-7c3c-b6eb-6e7d7ce32dee','trip','doubled',3,'pack',1,'SENT','e9be1947-4013-5c6a-bfe9-be1947cdb0c7',NULL,1,0,'{\"receipt\":\"R-1\"}','2020-01-01 13:47:20.764567',NULL,'2020-01-01 11:46:50.762948',NULL,NULL,NULL,'2020-01-01 11:46:50.764893'),
('01a2f86a-18fa-7c00-b76e-d4daed81ffd8','01a2f869-f805-7c3c-b6eb-6e7d7ce32dee','trip','doubled',2,'pay',3,'SUCCEEDED','a1b003ec-d167-5206-a9a1-b003ec282b71',NULL,0,0,NULL,NULL,NULL,'2020-01-01 11:46:41.970650','2020-01-01 11:46:50.764636',NULL,NULL,'2020-01-01 11:46:50.764893'),
('01a2f86a-243d-7c0b-b677-100ae3c04ee8','01a2f86a-243d-7c0b-a6cc-c1f347cd0e97','sale','done',1,'pay',1,'SUCCEEDED','fc098899-2be8-59e2-a2d4-122925f54a35',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:53.669120','2020-01-01 11:46:54.038164',NULL,NULL,'2020-01-01 11:46:54.038265'),
('01a2f86a-243d-7c0b-b73c-cf0eeb28dff5','01a2f86a-243d-7c0b-a8dd-b08fd51a5bf7','sale','pay-busy',1,'pay',1,'SENT','f257a289-a038-5ae8-bfb4-1261a0b51244',NULL,1,0,NULL,'2020-01-02 11:46:53.669255',NULL,'2020-01-01 11:46:53.669290',NULL,NULL,NULL,'2020-01-01 11:46:53.669575'),
('01a2f86a-243d-7c0b-b8e8-b6260145807c','01a2f86a-243d-7c0b-aa0a-9e9dcc445c91','sale','pay-declined',1,'pay',1,'FAILED','3e33052c-b841-5c21-ae7a-e829c9e9dc29',NULL,1,0,NULL,NULL,'declined','2020-01-01 11:46:53.669341','2020-01-01 11:46:54.037755',NULL,NULL,'2020-01-01 11:46:54.038265'),
('01a2f86a-243d-7c0b-b948-df26da413e0a','01a2f86a-243d-7c0b-acd5-7bc204015540','sale','pay-down',1,'pay',1,'SENT','ae1c8ea5-dd4f-5606-a118-6ee7e423c6c9',NULL,1,0,NULL,'2020-01-02 11:46:53.669341',NULL,'2020-01-01 11:46:53.669381',NULL,NULL,NULL,'2020-01-01 11:46:53.669575'),
('01a2f86a-243d-7c0b-ba04-2846fe9058f0','01a2f86a-243d-7c0b-ae51-6885fe27124e','sale','pay-down.fresh',1,'pay',1,'SKIPPED','ddc13eee-1522-583c-adae-db343112603f',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:46:56.877224Z] replaced by round 2','2020-01-01 11:46:53.669426',NULL,NULL,NULL,'2020-01-01 11:46:56.878264'),
('01a2f86a-243d-7c0b-bb53-5ba227ebc355','01a2f86a-243d-7c0b-b0dc-4f8428d181be','sale','pay-down.stopped',1,'pay',1,'COMPENSATED','94539cb4-9993-54d8-9c32-421bf507a03a','2be33a4c-7246-5c09-a573-6cb35c89f15d',1,1,NULL,NULL,'cancelled by sale.Stopped','2020-01-01 11:46:53.669464',NULL,'2020-01-01 11:46:56.606547','2020-01-01 11:46:56.935183','2020-01-01 11:46:56.935389'),
('01a2f86a-243d-7c0b-bc19-6a63482bd462','01a2f86a-243d-7c0b-b264-292a51054e45','sale','ship-declined.refund-down',1,'pay',1,'COMPENSATING','899a6d96-5855-5fce-89d4-81e5447c244a','c6fcd289-b696-5544-8e6a-734215fb889d',1,1,NULL,'2020-01-02 11:46:54.095714',NULL,'2020-01-01 11:46:53.669500','2020-01-01 11:46:54.038030','2020-01-01 11:46:54.095739',NULL,'2020-01-01 11:46:54.095798'),
('01a2f86a-243d-7c0b-bd24-4c7e3298a4f2','01a2f86a-243d-7c0b-b4e9-ab8bb750770b','sale','ship-down',1,'pay',1,'SUCCEEDED','bc628c63-d514-5c08-ba00-f39bcbcf3235',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:53.669542','2020-01-01 11:46:54.038111',NULL,NULL,'2020-01-01 11:46:54.038265'),
('01a2f86a-243d-7c0c-8857-a62460fd7336','01a2f86a-243d-7c0b-b264-292a51054e45','sale','ship-declined.refund-down',2,'ship',1,'FAILED','628eac0e-006e-568e-92db-d514ab1225df',NULL,1,0,NULL,NULL,'declined','2020-01-01 11:46:54.038030','2020-01-01 11:46:54.095739',NULL,NULL,'2020-01-01 11:46:54.095798'),
('01a2f86a-243d-7c0c-8923-7ae8c4a8cf27','01a2f86a-243d-7c0b-b4e9-ab8bb750770b','sale','ship-down',2,'ship',1,'SENT','11383b51-c2cd-598c-a806-028401e30d3f',NULL,1,0,NULL,'2020-01-02 11:46:54.038076',NULL,'2020-01-01 11:46:54.038111',NULL,NULL,NULL,'2020-01-01 11:46:54.038265'),
('01a2f86a-243d-7c0c-8abb-8cd4941fc122','01a2f86a-243d-7c0b-a6cc-c1f347cd0e97','sale','done',2,'ship',1,'SUCCEEDED','217e28bc-0de5-5ba4-9b65-cb85ed92ce77',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:54.038164','2020-01-01 11:46:54.095585',NULL,NULL,'2020-01-01 11:46:54.095798'),
('01a2f86a-243d-7c0c-91e5-9e8d256b2477','01a2f86a-243d-7c0b-a6cc-c1f347cd0e97','sale','done',3,'mail',1,'SUCCEEDED','f5733b15-64e0-5e74-9d43-b671f39a7bba',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:46:54.095585','2020-01-01 11:46:54.138422',NULL,NULL,'2020-01-01 11:46:54.138565'),
('01a2f86a-3110-7c2c-80c0-0eac80d70471','01a2f86a-243d-7c0b-ae51-6885fe27124e','sale','pay-down.fresh',1,'pay',2,'SENT','8dca5ae7-5691-5fcd-b175-769d78629bff',NULL,1,0,NULL,'2020-01-02 11:46:56.878167',NULL,'2020-01-01 11:46:56.877224',NULL,NULL,NULL,'2020-01-01 11:46:56.878264'),
('01a2f86a-6f29-7c2f-a1b7-de4f74035eef','01a2f86a-6f29-7c2f-9ec9-a33626d88fdb','visit','V-1',1,'greet',1,'SENT','c1bffb8e-05d2-5d99-a400-341cb27cc7dc',NULL,1,0,'{\"visit\":\"V-1\"}','2020-01-31 11:47:02.976683',NULL,'2020-01-01 11:47:02.976745',NULL,NULL,NULL,'2020-01-01 11:47:02.976846'),
('01a2f86a-6f29-7c2f-a5a5-34bc19c40721','01a2f86a-6f29-7c2f-a399-1413f0912170','tour','T-1',1,'stay',1,'SENT','1a6d1ccf-66e6-59e4-b10e-6e32c1157e18',NULL,1,0,'{\"tour\":\"T-1\"}','2020-01-31 11:47:02.988409',NULL,'2020-01-01 11:47:02.988508',NULL,NULL,NULL,'2020-01-01 11:47:02.988577');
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
('016f6055-6376-7c33-81aa-3ab42a9ff467','016f6055-6376-7c33-81aa-3ab42a9ff467','','RkZ_hBXWHXfu2FnnZ3y5KXt4','OWNER','2027-01-09 03:06:42.528939',NULL,'',NULL),
('016f60ee-1ba6-7c1b-9952-30de51dcde32','016f60ee-1ba6-7c1b-9952-30de51dcde32','','RkZ_hfoLHg6gmJ4GhGql9nB~','OWNER','2027-01-09 03:07:35.887960',NULL,'files',NULL),
('016f60f4-0836-7c11-804d-768efdc392c4','01a2f86a-a425-7c27-b025-c89a52b5d760','old-host','Cb5GYPrDtl7dYYdMJbMkSMt1','LIVE','2027-01-09 03:07:48.244543','2027-01-09 03:07:48.244543','handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener \'charges\' added, listener \'bills\' added, listener \'reminders\' added, projection \'recoded\' added, projection \'rebuilt\' added, projection \'rebuilt-recoded\' added, projection \'new-name\' added, saga \'fine\' added, saga \'toll\' added, listener \'copyist\' added, listener \'mails\' added, listener \'audit\' added, listener \'ledger\' added, listener \'books\' added, listener \'archive\' added, listener \'office\' added, saga \'visit\' added, saga \'tour\' added, listener \'faults\' added, listener \'patient\' added, listener \'halting\' added, projection \'shapes\' added, listener \'callers\' added, listener \'sales\' added, saga \'sale\' added, saga \'shipping\' added, saga \'alarm\' added, listener \'reception\' added, listener \'counter\' added, saga \'trip\' added, job handler \'fees\' added, job handler \'welcome\' added, job handler \'tasks\' added, job handler \'resting\' added, job handler \'ordered\' added, job handler \'retried\' added, job handler \'watched\' added, job handler \'urgent\' added, job handler \'sale:pay\' added, job handler \'sale:pay:compensation\' added, job handler \'sale:ship\' added, job handler \'sale:mail\' added, aggregate \'card\' added, aggregate \'till\' added, aggregate \'kiosk\' added, aggregate \'seat\' added, event type \'customer.Joined\' added, event type \'fault.Typed\' added, event type \'fee.Due\' added, event type \'task.Due\' added, event type \'task.Ordered\' added, event type \'task.Orphaned\' added, event type \'task.Paused\' added, event type \'task.Retried\' added, event type \'task.Urgent\' added, event type \'task.Watched\' added, event type \'welcome.Due\' added, schedule \'hourly\' added, schedule \'nightly\' added, publisher \'partner\' added, publisher \'post\' added, inbox \'letters\' added, source \'shop\' added',NULL),
('016f60f7-0d1a-7c27-bd72-16ba135215d6','01a2f86a-ab9e-7c0e-bcf6-534e5849d787','old-host','Cb5GYPrDtl7dYYdMJbMkSMt1','LIVE','2027-01-09 03:07:50.097021','2027-01-09 03:08:06.804206','handlers/bills.lua added, handlers/changes.lua added, handlers/desk.lua added, handlers/faults.lua added, handlers/lib/desk.lua added, handlers/sagas.lua added, handlers/stores.lua added, handlers/tasks.lua added, handlers/trips.lua added, sql/tables.sql added; listener \'charges\' added, listener \'bills\' added, listener \'reminders\' added, projection \'recoded\' added, projection \'rebuilt\' added, projection \'rebuilt-recoded\' added, projection \'new-name\' added, saga \'fine\' added, saga \'toll\' added, listener \'copyist\' added, listener \'mails\' added, listener \'audit\' added, listener \'ledger\' added, listener \'books\' added, listener \'archive\' added, listener \'office\' added, saga \'visit\' added, saga \'tour\' added, listener \'faults\' added, listener \'patient\' added, listener \'halting\' added, projection \'shapes\' added, listener \'callers\' added, listener \'sales\' added, saga \'sale\' added, saga \'shipping\' added, saga \'alarm\' added, listener \'reception\' added, listener \'counter\' added, saga \'trip\' added, job handler \'fees\' added, job handler \'welcome\' added, job handler \'tasks\' added, job handler \'resting\' added, job handler \'ordered\' added, job handler \'retried\' added, job handler \'watched\' added, job handler \'urgent\' added, job handler \'sale:pay\' added, job handler \'sale:pay:compensation\' added, job handler \'sale:ship\' added, job handler \'sale:mail\' added, aggregate \'card\' added, aggregate \'till\' added, aggregate \'kiosk\' added, aggregate \'seat\' added, event type \'customer.Joined\' added, event type \'fault.Typed\' added, event type \'fee.Due\' added, event type \'task.Due\' added, event type \'task.Ordered\' added, event type \'task.Orphaned\' added, event type \'task.Paused\' added, event type \'task.Retried\' added, event type \'task.Urgent\' added, event type \'task.Watched\' added, event type \'welcome.Due\' added, schedule \'hourly\' added, schedule \'nightly\' added, publisher \'partner\' added, publisher \'post\' added, inbox \'letters\' added, source \'shop\' added',NULL),
('01a2f869-8594-7c32-b222-17ef647d050f','01a2f869-8594-7c32-b222-17ef647d050f','','RkZ_hk53CgNsTK61-3J0qGDd','OWNER','2027-01-09 03:06:34.787162',NULL,'charges',NULL),
('01a2f869-8594-7c32-b3c6-de514276b133','01a2f869-8594-7c32-b3c6-de514276b133','','RkZ_hGlagEGFTK61-3J0qGDd','OWNER','2027-01-09 03:06:34.798896',NULL,'bills',NULL),
('01a2f869-8594-7c32-b4df-c43ff10d252f','01a2f869-8594-7c32-b4df-c43ff10d252f','','RkZ_hDBlma7fTK61-3J0qGDd','OWNER','2027-01-09 03:06:34.810831',NULL,'reminders',NULL),
('01a2f869-8594-7c32-b567-321f40e43b31','01a2f869-8594-7c32-b567-321f40e43b31','','RkZ_hPPtaUBs2FnnZ3y5KXt4','OWNER','2027-01-09 03:06:42.519703',NULL,'',NULL),
('01a2f869-8594-7c32-b63c-46ffb69517a0','01a2f869-8594-7c32-b63c-46ffb69517a0','','Oo8Jfn62v8902FnnZ3y5KXt4','OWNER','2027-01-09 03:06:43.221722',NULL,'',NULL),
('01a2f869-8594-7c32-b73b-bfcfe54fa356','01a2f869-8594-7c32-b73b-bfcfe54fa356','','Oo8JfOKbtRLn2FnnZ3y5KXt4','OWNER','2027-01-09 03:06:42.527689',NULL,'',NULL),
('01a2f869-8594-7c32-ba94-0668b1f1be24','01a2f869-8594-7c32-ba94-0668b1f1be24','','GqRZj_xDE_mS2FnnZ3y5KXt4','OWNER','2027-01-09 03:06:42.530160',NULL,'fine',NULL),
('01a2f869-8594-7c32-bb62-61abac88ee2d','01a2f869-8594-7c32-bb62-61abac88ee2d','','GqRZj_xDE_mS2FnnZ3y5KXt4','OWNER','2027-01-09 03:06:42.532464',NULL,'toll',NULL),
('01a2f869-8594-7c32-bc71-a72f4c867007','01a2f869-8594-7c32-bc71-a72f4c867007','','RkZ_hNLyMZ3I2FnnZ3y5KXt4','OWNER','2027-01-09 03:06:42.534349',NULL,'scribe',NULL),
('01a2f869-8594-7c32-be9e-741b4921e4ac','01a2f869-8594-7c32-be9e-741b4921e4ac','','YD3-xpzfYcYXGJK1prZ8KDcs','OWNER','2027-01-09 03:07:35.861589',NULL,'mails',NULL),
('01a2f869-8594-7c32-bf03-25010d9b68ae','01a2f869-8594-7c32-bf03-25010d9b68ae','','RkZ_h9ZSAColGJK1prZ8KDcs','OWNER','2027-01-09 03:07:35.862433',NULL,'audit',NULL),
('01a2f869-8594-7c33-80b3-df23bb3bd04d','01a2f869-8594-7c33-80b3-df23bb3bd04d','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-09 03:07:35.862866',NULL,'ledger',NULL),
('01a2f869-8594-7c33-81e5-aac8777065e9','01a2f869-8594-7c33-81e5-aac8777065e9','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-09 03:07:35.863280',NULL,'books',NULL),
('01a2f869-8594-7c33-824a-47484fd959e2','01a2f869-8594-7c33-824a-47484fd959e2','','RkZ_h3Wj2CtLGJK1prZ8KDcs','OWNER','2027-01-09 03:07:35.863845',NULL,'archive',NULL),
('01a2f869-8594-7c33-8334-8f6ec8aedb6f','01a2f869-8594-7c33-8334-8f6ec8aedb6f','','RkZ_hUuBavkPGJK1prZ8KDcs','OWNER','2027-01-09 03:07:35.887344',NULL,'office',NULL),
('01a2f869-8594-7c33-847a-e89927162d74','01a2f869-8594-7c33-847a-e89927162d74','','zl0IYXmbFwFaGJK1prZ8KDcs','OWNER','2027-01-09 03:07:35.865351',NULL,'visit',NULL),
('01a2f869-8594-7c33-852e-6dc2bb55fbdd','01a2f869-8594-7c33-852e-6dc2bb55fbdd','','iOjvJ6oMEOECGJK1prZ8KDcs','OWNER','2027-01-09 03:07:35.866900',NULL,'tour',NULL),
('01a2f869-8594-7c33-8640-afed9c8469d5','01a2f869-8594-7c33-8640-afed9c8469d5','','RkZ_hUu2O6dDvS3tSK2Y2SKo','OWNER','2027-01-09 03:06:34.963427',NULL,'faults',NULL),
('01a2f869-8594-7c33-8706-5b517c0254bb','01a2f869-8594-7c33-8706-5b517c0254bb','','RkZ_hMR7JqL8vS3tSK2Y2SKo','OWNER','2027-01-09 03:06:34.975958',NULL,'patient',NULL),
('01a2f869-8594-7c33-883d-47a84b487421','01a2f869-8594-7c33-883d-47a84b487421','','RkZ_hI-bJCsdvS3tSK2Y2SKo','OWNER','2027-01-09 03:06:34.989322',NULL,'halting',NULL),
('01a2f869-8594-7c33-89b0-ae0071f3b8da','01a2f869-8594-7c33-89b0-ae0071f3b8da','','gXGR-U-9q1KOvS3tSK2Y2SKo','OWNER','2027-01-09 03:06:35.003230',NULL,'',NULL),
('01a2f869-8594-7c33-8a3f-cbbc98570a5e','01a2f869-8594-7c33-8a3f-cbbc98570a5e','','RkZ_hgoDI372vS3tSK2Y2SKo','OWNER','2027-01-09 03:06:35.008333',NULL,'callers',NULL),
('01a2f869-8594-7c33-8b6e-84e7cc28423d','01a2f869-8594-7c33-8b6e-84e7cc28423d','','RkZ_hNvTs-TjvS3tSK2Y2SKo','OWNER','2027-01-09 03:06:35.063927',NULL,'sales',NULL),
('01a2f869-8594-7c33-8c23-451de7171901','01a2f869-8594-7c33-8c23-451de7171901','','HFoznA1t2IfFONDQ9xNKIRyF','OWNER','2027-01-09 03:06:35.084526',NULL,'sale',NULL),
('01a2f869-8594-7c33-8ded-a97938f37e1b','01a2f869-8594-7c33-8ded-a97938f37e1b','','6GJ41mUEwSFbONDQ9xNKIRyF','OWNER','2027-01-09 03:06:35.104886',NULL,'shipping',NULL),
('01a2f869-8594-7c33-8e67-67b504e8723b','01a2f869-8594-7c33-8e67-67b504e8723b','','0rDKpK69tGd3ONDQ9xNKIRyF','OWNER','2027-01-09 03:06:35.121112',NULL,'alarm',NULL),
('01a2f869-8594-7c33-8fc5-9b071f0f8d99','01a2f869-8594-7c33-8fc5-9b071f0f8d99','','RkZ_hLK1BISYIcwvrNcDuc7q','OWNER','2027-01-09 03:06:35.137764',NULL,'reception',NULL),
('01a2f869-8594-7c33-903c-98355542a16d','01a2f869-8594-7c33-903c-98355542a16d','','RkZ_hkBwh87abEsRdK8rMtvu','OWNER','2027-01-09 03:06:35.159923',NULL,'counter',NULL),
('01a2f869-8594-7c33-91de-9c17694cea79','01a2f869-8594-7c33-91de-9c17694cea79','','fMFTiUeDFHwF0tzpzptaDHJa','OWNER','2027-01-09 03:06:35.178223',NULL,'trip',NULL);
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
('N-1','01a2f869-8c48-7c17-8df2-0c4d94f248fc','{\"n\":1}');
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
('016f60ee-28c0-7c33-887b-523f52e3e2af','K-1','kiosk',0,'till.Sold',0,'{\"cents\":1}','{\"causation_id\":\"016f60ee-28c0-7c33-87cf-6c91d4e4eb56\",\"correlation_id\":\"016f60ee-28c0-7c33-87cf-6c91d4e4eb56\"}','2020-01-01 11:46:58.368085',0,84),
('016f60ee-29ac-7c1c-a05b-fddbd73bdc90','K-1','kiosk',1,'till.Sold',0,'{\"before\":1,\"cents\":2}','{\"causation_id\":\"016f60ee-29ac-7c1c-9fb6-0b72647d74d7\",\"correlation_id\":\"016f60ee-29ac-7c1c-9fb6-0b72647d74d7\"}','2020-01-01 11:46:58.604127',0,85),
('016f60ee-2a4a-7c39-9324-728077f20cf7','K-1','kiosk',2,'till.Sold',0,'{\"before\":3,\"cents\":3}','{\"causation_id\":\"016f60ee-2a4a-7c39-9282-d358ddb4483f\",\"correlation_id\":\"016f60ee-2a4a-7c39-9282-d358ddb4483f\"}','2020-01-01 11:46:58.762790',0,86);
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
('c6324068-2a4a-8c39-94bb-5b3a0770464e','K-1','kiosk',1,1,'{\"cents\":3}','2020-01-01 11:46:58.762790');
CREATE TABLE `new_name` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `new_name` VALUES
('N-1','01a2f869-8c48-7c17-8c4e-981d40e3e813','{\"n\":1}'),
('N-2','01a2f869-986c-7c1f-8141-bc6a0537179a','{\"n\":1}'),
('N-3','01a2f869-a205-7c2f-bfaf-487c942836bf','{\"n\":1}');
CREATE TABLE `rebuilt` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `rebuilt` VALUES
('1','01a2f869-acf7-7c3c-b8e8-ed8bc63ef4a7','{\"n\":1}'),
('2','01a2f869-acf7-7c3c-b932-ddd94dc48e32','{\"n\":1}'),
('3','01a2f869-acf7-7c3c-ba4b-36fdd47467f7','{\"n\":1}');
CREATE TABLE `rebuilt_recoded` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `rebuilt_recoded` VALUES
('1','01a2f869-986c-7c1f-8070-5c586c2ae68f','{\"n\":1}'),
('2','01a2f869-986c-7c1f-8641-a97be8bcd3a8','{\"n\":1}'),
('3','01a2f869-a205-7c2f-be0b-a84e5fc6473d','{\"n\":2}');
CREATE TABLE `recoded` (
  `read_model_id` varchar(255) NOT NULL,
  `message_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `state` longtext NOT NULL,
  PRIMARY KEY (`read_model_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `recoded` VALUES
('N-1','01a2f869-8c48-7c17-8900-51185eee308e','{\"n\":1}'),
('N-2','01a2f869-986c-7c1e-be10-9ad0cb2eb434','{\"n\":2}'),
('N-3','01a2f869-a205-7c2f-bc67-9e66316ac80e','{\"n\":2}');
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
('01a2f869-8c48-7c17-8f17-89edcf987bce','toll','N-1','{\"euros\":1}',1087489489516395470,NULL),
('01a2f869-986c-7c1f-8342-abe74d9a6b9c','toll','N-2','{\"cents\":200}',234939140504447900,NULL),
('01a2f869-a205-7c30-8110-dddccefe1c8f','toll','N-3','{\"cents\":300}',76805134100601999,NULL);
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
('00000000-0000-4000-8000-0000000000c1','2020-01-01 11:47:07.734221',NULL,7,NULL,'2020-01-01 11:47:07.733678',0,1);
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
('016f60ee-442d-7c20-9cfb-e7df639613e8','2020-01-01 11:47:05.390149',NULL,13,NULL,'2020-01-01 11:47:05.389870',0,'plain'),
('016f60ee-44a8-7c26-9d16-9213578e4110','2020-01-01 11:47:05.512723',NULL,12,NULL,'2020-01-01 11:47:05.512462',0,'fail'),
('016f60ee-4534-7c28-bc54-37b11172ad9d','2020-01-01 11:47:05.653061',NULL,14,NULL,'2020-01-01 11:47:05.652763',0,'refuse'),
('016f60ee-45b8-7c1d-9301-50aa6652e155','2020-01-01 11:47:05.785281',NULL,13,NULL,'2020-01-01 11:47:05.784974',0,'mimic'),
('016f60ee-463a-7c05-b92e-95c1c5a4cc07','2020-01-01 11:47:05.915179',NULL,13,NULL,'2020-01-01 11:47:05.914866',0,'token'),
('016f60ee-46de-7c24-9a8f-b6322193523d','2020-01-01 11:47:06.079251',NULL,14,NULL,'2020-01-01 11:47:06.078835',0,'snooze'),
('016f60ee-49f9-7c10-ab7a-25bf388a9c82','2020-01-01 11:47:06.873670',NULL,12,NULL,'2020-01-01 11:47:06.873397',0,'kept'),
('016f60ee-4aa9-7c11-8ffe-1be088b1e94d','2020-01-01 11:47:07.050571',NULL,17,NULL,'2020-01-01 11:47:07.049125',0,'withdrawn'),
('016f60ee-4b3e-7c2f-8ea3-27a645aaed15','2020-01-01 11:47:07.198561',NULL,14,NULL,'2020-01-01 11:47:07.198299',0,'urgent'),
('016f60f7-499a-7c03-a4b1-7ebfaeccb038','2020-01-01 11:56:56.603245',NULL,12,NULL,'2020-01-01 11:56:56.602976',0,'lock');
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
('016f60ee-48a6-7c14-8027-1d930ceabd1c','2020-01-01 11:47:06.535138','O-1',12,NULL,'2020-01-01 11:47:06.534836',0,'fail'),
('016f60ee-494b-7c3e-b996-13a0aa7dcdec','2020-01-01 11:47:06.699601','O-1',13,NULL,'2020-01-01 11:47:06.699302',0,'plain');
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
('016f6055-5d82-7c37-a56d-ad6e3a1970ba','2020-01-01 09:00:04.866687',NULL,13,NULL,'2020-01-01 09:00:04.866286',0,'plain');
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
('016f60ee-4bdd-7c1d-b6ae-75118bb8844c','2020-01-01 11:47:07.358137',NULL,13,NULL,'2020-01-01 11:47:07.357826',0,'plain'),
('016f60ee-4c64-7c16-a78c-54a08657b3b0','2020-01-01 11:47:07.492576',NULL,13,NULL,'2020-01-01 11:47:07.492304',0,'first');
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
('016f6055-ae6a-7c03-9f5d-d813959fa7ad','2020-01-01 09:00:25.578728',NULL,12,NULL,'2020-01-01 09:00:25.578324',0,'fail'),
('016f60ee-4ce3-7c09-980a-2c00cc89da7d','2020-01-01 11:47:07.619386',NULL,13,NULL,'2020-01-01 11:47:07.619130',0,'token'),
('016f60f7-0e16-7c2b-8bfe-0a3a2fb2621f','2020-01-01 11:56:41.366308',NULL,12,NULL,'2020-01-01 11:56:41.366007',0,'hang');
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
('016f6055-b03f-7c30-b791-655631128c1c','2020-01-01 09:00:26.047779',NULL,13,NULL,'2020-01-01 09:00:26.047042',0,'plain'),
('016f60f4-0020-7c01-a377-0f4a0f83df0f','2020-01-01 11:53:21.187947',NULL,12,NULL,'2020-01-01 11:53:21.184626',0,'spin');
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
('016f60ee-478e-7c11-b4a7-64e9bbf46530','2020-01-01 11:47:06.254930',NULL,12,NULL,'2020-01-01 11:47:06.254671',0,'fail'),
('016f60ee-4822-7c05-88e0-bde42bdf9456','2020-01-01 11:47:06.403120',NULL,14,NULL,'2020-01-01 11:47:06.402800',0,'refuse'),
('016f60f4-0a7b-7c28-960e-1f965a915888','2020-01-01 11:53:23.837608',NULL,12,NULL,'2020-01-01 11:53:23.835586',0,'hang');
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
('01a2f86a-4214-7c10-8e2e-464ae2b03c1d','2020-01-01 11:46:51.783894','C-1',142,'{\"causation_id\":\"016f60ee-098b-7c29-877d-d1f2e4561d4e\",\"correlation_id\":\"016f60ee-098b-7c29-877d-d1f2e4561d4e\"}','2020-01-01 11:46:51.782755',0,'ada@example.com'),
('01a2f86a-4214-7c10-8fae-45642a3961fe','2020-01-01 11:46:51.783895','C-2',144,'{\"causation_id\":\"016f60ee-098b-7c29-88ec-75bacd641148\",\"correlation_id\":\"016f60ee-098b-7c29-88ec-75bacd641148\"}','2020-01-01 11:46:51.782798',0,'grace@example.com');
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
