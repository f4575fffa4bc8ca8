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
('016f60f5-ac87-7c04-b262-257d4e123bad','listener','files',NULL,NULL,NULL,NULL,'2020-01-01 11:55:11.380874'),
('01a2dc01-536f-7c0d-be3d-af3f1d8751d0','listener','charges',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.153697'),
('01a2dc01-536f-7c0d-bf93-2f81cae556e0','listener','bills',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.172314'),
('01a2dc01-536f-7c0e-8083-28aed91cbe22','listener','reminders',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.185313'),
('01a2dc01-536f-7c0e-813d-fd4363a07cdb','listener','mails',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.197918'),
('01a2dc01-536f-7c0e-82ec-f244c696365b','listener','audit','PAUSED',NULL,NULL,NULL,'2020-01-01 11:55:17.903029'),
('01a2dc01-536f-7c0e-834d-fd12ec89da85','listener','ledger',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.221237'),
('01a2dc01-536f-7c0e-844f-96e5cc69bd2b','listener','books',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.233718'),
('01a2dc01-536f-7c0e-85db-e02015b1d8c3','listener','archive',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.255294'),
('01a2dc01-536f-7c0e-8694-545a05149281','listener','office','PAUSED',NULL,NULL,NULL,'2020-01-01 11:55:19.984940'),
('01a2dc01-536f-7c0e-872d-bdf32c9a26e0','saga','visit',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.295848'),
('01a2dc01-536f-7c0e-88ce-2746a54a4f34','saga','tour',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.313263'),
('01a2dc01-536f-7c0e-8963-444a9de3b880','saga','trip',NULL,NULL,NULL,NULL,'2020-01-01 09:00:01.335673');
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
('016f60f5-ac87-7c04-b262-257d4e123bad','event-store',0,72,NULL,NULL,NULL),
('016f60f5-ac87-7c04-b262-257d4e123bad','event-store',1,72,NULL,NULL,NULL),
('01a2dc01-536f-7c0d-be3d-af3f1d8751d0','event-capture',0,24,NULL,NULL,NULL),
('01a2dc01-536f-7c0d-be3d-af3f1d8751d0','event-capture',1,24,NULL,NULL,NULL),
('01a2dc01-536f-7c0d-bf93-2f81cae556e0','event-store',0,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0d-bf93-2f81cae556e0','event-store',1,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-8083-28aed91cbe22','event-store',0,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-8083-28aed91cbe22','event-store',1,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-813d-fd4363a07cdb','event-store',0,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-813d-fd4363a07cdb','event-store',1,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-82ec-f244c696365b','event-store',0,64,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-82ec-f244c696365b','event-store',1,64,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-834d-fd12ec89da85','event-store',0,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-834d-fd12ec89da85','event-store',1,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-844f-96e5cc69bd2b','event-store',0,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-844f-96e5cc69bd2b','event-store',1,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-85db-e02015b1d8c3','event-store',0,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-85db-e02015b1d8c3','event-store',1,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-8694-545a05149281','event-store',0,64,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-8694-545a05149281','event-store',1,72,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-872d-bdf32c9a26e0','event-store',0,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-872d-bdf32c9a26e0','event-store',1,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-88ce-2746a54a4f34','event-store',0,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-88ce-2746a54a4f34','event-store',1,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-8963-444a9de3b880','event-store',0,102,NULL,NULL,NULL),
('01a2dc01-536f-7c0e-8963-444a9de3b880','event-store',1,102,NULL,NULL,NULL);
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
('19801728-51aa-85e5-9054-085c7a457774','01a2dc01-536f-7c0e-8694-545a05149281','event-store',0,67,'',1);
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
('016f60f8-4dfc-7c0c-a170-4674baa25373','01a2dc01-536f-7c0d-be3d-af3f1d8751d0','event-capture','016f60f8-4d5c-7c07-bb3f-6a9fcf49cdce',1812268968149407261,23,1,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 494fc742-7558-8202-8c92-e5baab999aa5','2020-01-01 11:58:03.260591',0,'{\"position\":23,\"id\":\"016f60f8-4d5c-7c07-bb3f-6a9fcf49cdce\",\"partition\":1,\"type\":\"bill.Sent\",\"revision\":0,\"payload\":\"{\\\"held\\\":true}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60f8-4a7f-7c02-8cb8-0578041d89be\\\",\\\"correlation_id\\\":\\\"016f60f8-4a7f-7c02-8cb8-0578041d89be\\\"}\",\"occurred_at\":\"2020-01-01T11:58:03.100429Z\",\"sequence\":-1}'),
('016f60f8-4dfc-7c0c-a231-7dd997b0c3fa','01a2dc01-536f-7c0d-be3d-af3f1d8751d0','event-capture','016f60f8-4d5c-7c07-bce0-97f5dd9c7b4e',-6911012484050951540,24,0,'DEAD_LETTER',1,NULL,'error: handlers/bills.lua:5: unpaid 2a2c6601-cea0-8d03-a9f3-a2477f59d7f6','2020-01-01 11:58:03.260591',0,'{\"position\":24,\"id\":\"016f60f8-4d5c-7c07-bce0-97f5dd9c7b4e\",\"partition\":0,\"type\":\"bill.Sent\",\"revision\":0,\"payload\":\"{}\",\"metadata\":\"{\\\"causation_id\\\":\\\"016f60f8-4a7f-7c02-8d67-e0b01aa25cf0\\\",\\\"correlation_id\\\":\\\"016f60f8-4a7f-7c02-8d67-e0b01aa25cf0\\\"}\",\"occurred_at\":\"2020-01-01T11:58:03.100429Z\",\"sequence\":-1}'),
('01a2dc01-a76d-7c21-a58c-c00076d9720f','01a2dc01-536f-7c0e-813d-fd4363a07cdb','event-store','p61',8703537341732427518,61,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order','2020-01-01 11:55:19.335481',0,'{\"position\":61,\"id\":\"016f60f5-c087-7c02-bd75-d64df2559009\",\"key\":\"order2\",\"partition\":1,\"type\":\"order.Refunded\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:55:15.975047Z\",\"aggregate_type\":\"order\",\"aggregate_id\":\"order2\",\"sequence\":1}'),
('01a2dc01-a76d-7c21-a6cf-c907676bd176','01a2dc01-536f-7c0e-834d-fd12ec89da85','event-store','invoice2',7084048663668551078,63,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order','2020-01-01 11:55:19.360499',0,'{\"position\":63,\"id\":\"016f60f5-c087-7c02-bfe8-d204683116e7\",\"key\":\"invoice2\",\"partition\":0,\"type\":\"Counted\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:55:15.975047Z\",\"aggregate_type\":\"invoice\",\"aggregate_id\":\"invoice2\",\"sequence\":0}'),
('01a2dc01-a76d-7c21-a741-b85c9b9bda00','01a2dc01-536f-7c0e-844f-96e5cc69bd2b','event-store','invoice2',7084048663668551078,63,0,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order','2020-01-01 11:55:19.383897',0,'{\"position\":63,\"id\":\"016f60f5-c087-7c02-bfe8-d204683116e7\",\"key\":\"invoice2\",\"partition\":0,\"type\":\"Counted\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:55:15.975047Z\",\"aggregate_type\":\"invoice\",\"aggregate_id\":\"invoice2\",\"sequence\":0}'),
('01a2dc01-a76d-7c21-a88c-97dfe9033665','01a2dc01-536f-7c0e-85db-e02015b1d8c3','event-store','cart2',-5776872321677172441,64,1,'DEAD_LETTER',1,NULL,'rollback: the event was passed while a rollback had removed its handler; retry it to apply it out of order','2020-01-01 11:55:19.400210',0,'{\"position\":64,\"id\":\"016f60f5-c087-7c03-8071-02af578329a9\",\"key\":\"cart2\",\"partition\":1,\"type\":\"cart.Emptied\",\"revision\":0,\"payload\":\"{}\",\"occurred_at\":\"2020-01-01T11:55:15.975047Z\",\"aggregate_type\":\"cart\",\"aggregate_id\":\"cart2\",\"sequence\":0}'),
('01a2dc01-c29c-7c22-b25b-799eb21d8e39','01a2dc01-536f-7c0e-88ce-2746a54a4f34','event-store','T-1',7795635408622770401,79,1,'FAILED',0,'2020-01-01 11:58:07.732826','held: the saga would skip the step \'fly\', which was moved before \'stay\'; restore the order of these steps, or cancel the saga','2020-01-01 11:55:26.242842',0,'{\"position\":79,\"id\":\"016f60f5-e330-7c0e-9b99-e0af8672e07d\",\"key\":\"T-1\",\"partition\":1,\"type\":\"stay.Done\",\"revision\":0,\"payload\":\"{\\\"tour\\\":\\\"T-1\\\",\\\"receipt\\\":\\\"R-1\\\"}\",\"occurred_at\":\"2020-01-01T11:55:24.848084Z\",\"aggregate_type\":\"tour\",\"aggregate_id\":\"T-1\",\"sequence\":1}');
CREATE TABLE `EVENT_CAPTURE_GLOBAL_POSITION` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_CAPTURE_GLOBAL_POSITION` VALUES
(1,24);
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
('01a2dc01-64a3-7c09-8089-bfbf9f63f1d9',1,1,'trip.Ended',0,'{\"value\":\"rejected Cancelled\"}','{\"causation_id\":\"016f60f5-8658-7c13-add3-b87561f4a358\",\"correlation_id\":\"016f60f5-8658-7c13-add3-b87561f4a358\",\"saga_id\":\"rejected\",\"saga_type\":\"trip\"}','2020-01-01 11:55:02.049988',NULL),
('01a2dc01-8230-7c35-9db1-52fc3d62a92d',2,1,'trip.Ended',0,'{\"value\":\"stopped Cancelled\"}','{\"causation_id\":\"016f60f5-a144-7c06-93fb-d2778e5c4250\",\"correlation_id\":\"016f60f5-8658-7c13-b198-0ec4188d02e9\",\"saga_id\":\"stopped\",\"saga_type\":\"trip\"}','2020-01-01 11:55:10.016712',NULL),
('01a2dc01-8f95-7c2c-bf87-c72a1ce675be',3,0,'mails.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60f5-b0f2-7c0a-a429-48434866957f\",\"correlation_id\":\"016f60f5-b0f2-7c0a-a429-48434866957f\"}','2020-01-01 11:55:13.074677',NULL),
('01a2dc01-8f95-7c2d-80d3-584695d8ee3c',4,1,'mails.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60f5-b0f2-7c0a-a5d1-6d4c911bbf5c\",\"correlation_id\":\"016f60f5-b0f2-7c0a-a5d1-6d4c911bbf5c\"}','2020-01-01 11:55:13.074677',NULL),
('01a2dc01-8f95-7c2d-815e-087972571abf',5,1,'audit.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60f5-b0f2-7c0a-a429-48434866957f\",\"correlation_id\":\"016f60f5-b0f2-7c0a-a429-48434866957f\"}','2020-01-01 11:55:13.115077',NULL),
('01a2dc01-8f95-7c2d-824e-01d0856d6947',6,0,'audit.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60f5-b0f2-7c0a-a5d1-6d4c911bbf5c\",\"correlation_id\":\"016f60f5-b0f2-7c0a-a5d1-6d4c911bbf5c\"}','2020-01-01 11:55:13.115077',NULL),
('01a2dc01-8f95-7c2d-83c9-6a5da0923fd8',7,1,'ledger.Handled',0,'{\"value\":\"invoice1\"}','{\"causation_id\":\"016f60f5-b0f2-7c0a-a7e3-e58f90a2bf74\",\"correlation_id\":\"016f60f5-b0f2-7c0a-a7e3-e58f90a2bf74\"}','2020-01-01 11:55:13.146220',NULL),
('01a2dc01-8f95-7c2d-846b-b0968619315e',8,0,'books.Handled',0,'{\"value\":\"invoice1\"}','{\"causation_id\":\"016f60f5-b0f2-7c0a-a7e3-e58f90a2bf74\",\"correlation_id\":\"016f60f5-b0f2-7c0a-a7e3-e58f90a2bf74\"}','2020-01-01 11:55:13.207482',NULL),
('01a2dc01-8f95-7c2d-8539-e200b98f2ef5',9,0,'archive.Handled',0,'{\"value\":\"cart1\"}','{\"causation_id\":\"016f60f5-b0f2-7c0a-a8eb-32fddee472ec\",\"correlation_id\":\"016f60f5-b0f2-7c0a-a8eb-32fddee472ec\"}','2020-01-01 11:55:13.242089',NULL),
('01a2dc01-8f95-7c2d-8609-285b2d4d91c3',10,1,'office.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60f5-b0f2-7c0a-a429-48434866957f\",\"correlation_id\":\"016f60f5-b0f2-7c0a-a429-48434866957f\"}','2020-01-01 11:55:13.270014',NULL),
('01a2dc01-8f95-7c2d-87df-3a1bb54427ce',11,1,'files.Handled',0,'{\"value\":\"order1\"}','{\"causation_id\":\"016f60f5-b0f2-7c0a-a659-65d21e28b2cf\",\"correlation_id\":\"016f60f5-b0f2-7c0a-a659-65d21e28b2cf\"}','2020-01-01 11:55:13.300641',NULL),
('01a2dc01-9fcb-7c0d-9d25-77ae6a53d40b',12,0,'mails.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60f5-c087-7c02-bc89-a6b9cb7b5d4a\",\"correlation_id\":\"016f60f5-c087-7c02-bc89-a6b9cb7b5d4a\"}','2020-01-01 11:55:17.173132',NULL),
('01a2dc01-9fcb-7c0d-9e40-328a2d8844fd',13,1,'audit.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60f5-c087-7c02-bc89-a6b9cb7b5d4a\",\"correlation_id\":\"016f60f5-c087-7c02-bc89-a6b9cb7b5d4a\"}','2020-01-01 11:55:17.205819',NULL),
('01a2dc01-9fcb-7c0d-9f11-e90e584bf6b1',14,1,'office.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60f5-c087-7c02-bc89-a6b9cb7b5d4a\",\"correlation_id\":\"016f60f5-c087-7c02-bc89-a6b9cb7b5d4a\"}','2020-01-01 11:55:17.287463',NULL),
('01a2dc01-9fcb-7c0d-a05e-a2b0eb757d65',15,0,'office.Handled',0,'{\"value\":\"order2\"}','{\"causation_id\":\"016f60f5-c087-7c02-be01-9faf972ba690\",\"correlation_id\":\"016f60f5-c087-7c02-be01-9faf972ba690\"}','2020-01-01 11:55:17.287463',NULL),
('01a2dc01-b46c-7c1b-878b-e94755b9fa60',16,1,'mails.Handled',0,'{\"value\":\"order3\"}','{\"causation_id\":\"016f60f5-d0ee-7c31-8601-063e2c831626\",\"correlation_id\":\"016f60f5-d0ee-7c31-8601-063e2c831626\"}','2020-01-01 11:55:22.383559',NULL),
('01a2dc01-b46c-7c1b-8817-c6310f82e756',17,1,'mails.Handled',0,'{\"value\":\"order3\"}','{\"causation_id\":\"016f60f5-d0ee-7c31-87e0-7d1d226d8691\",\"correlation_id\":\"016f60f5-d0ee-7c31-87e0-7d1d226d8691\"}','2020-01-01 11:55:22.383559',NULL),
('01a2dc01-b46c-7c1b-899b-8ac654ca715b',18,1,'ledger.Handled',0,'{\"value\":\"invoice3\"}','{\"causation_id\":\"016f60f5-d0ee-7c31-89da-4d7a67fe51e9\",\"correlation_id\":\"016f60f5-d0ee-7c31-89da-4d7a67fe51e9\"}','2020-01-01 11:55:22.423964',NULL),
('01a2dc01-b46c-7c1b-8a75-58fea8d0f5d6',19,0,'books.Handled',0,'{\"value\":\"invoice3\"}','{\"causation_id\":\"016f60f5-d0ee-7c31-89da-4d7a67fe51e9\",\"correlation_id\":\"016f60f5-d0ee-7c31-89da-4d7a67fe51e9\"}','2020-01-01 11:55:22.446044',NULL),
('01a2dc01-b46c-7c1b-8b81-8db386cb46ee',20,0,'archive.Handled',0,'{\"value\":\"cart3\"}','{\"causation_id\":\"016f60f5-d0ee-7c31-8a39-7e4a03806d08\",\"correlation_id\":\"016f60f5-d0ee-7c31-8a39-7e4a03806d08\"}','2020-01-01 11:55:22.468149',NULL),
('01a2dc01-b46c-7c1b-8c75-b1b45c94e7ae',21,0,'files.Handled',0,'{\"value\":\"order3\"}','{\"causation_id\":\"016f60f5-d0ee-7c31-889e-e96b7d1cc732\",\"correlation_id\":\"016f60f5-d0ee-7c31-889e-e96b7d1cc732\"}','2020-01-01 11:55:22.490219',NULL),
('01a2dc01-c29c-7c22-b1d2-179d0c653bf9',22,0,'mails.Handled',0,'{\"value\":\"order4\"}','{\"causation_id\":\"016f60f5-e1f4-7c09-b9d6-46dc36c249f8\",\"correlation_id\":\"016f60f5-e1f4-7c09-b9d6-46dc36c249f8\"}','2020-01-01 11:55:26.068683',NULL),
('016f60f8-4d5c-7c07-bb3f-6a9fcf49cdce',23,1,'bill.Sent',0,'{\"held\":true}','{\"causation_id\":\"016f60f8-4a7f-7c02-8cb8-0578041d89be\",\"correlation_id\":\"016f60f8-4a7f-7c02-8cb8-0578041d89be\"}','2020-01-01 11:58:03.100429',NULL),
('016f60f8-4d5c-7c07-bce0-97f5dd9c7b4e',24,0,'bill.Sent',0,'{}','{\"causation_id\":\"016f60f8-4a7f-7c02-8d67-e0b01aa25cf0\",\"correlation_id\":\"016f60f8-4a7f-7c02-8d67-e0b01aa25cf0\"}','2020-01-01 11:58:03.100429',NULL);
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
('016f6055-50fe-7c28-928c-b92ed961c694','declined-late','trip',0,'trip.Booked',0,'{\"trip\":\"declined-late\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:01.662588',0,1),
('016f6055-50fe-7c28-9371-6640badad792','overdue','trip',0,'trip.Booked',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:01.662588',1,2),
('016f6055-50fe-7c28-9495-4d7b4dd30e66','timed-out','trip',0,'trip.Booked',0,'{\"trip\":\"timed-out\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:01.662588',1,3),
('01a2dc01-56df-7c36-8a30-6a61f0e6da44','declined-late','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f6055-50fe-7c28-928c-b92ed961c694\",\"correlation_id\":\"016f6055-50fe-7c28-928c-b92ed961c694\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 09:00:02.437096',0,4),
('01a2dc01-56df-7c36-8e17-d6e9b6376330','overdue','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f6055-50fe-7c28-9371-6640badad792\",\"correlation_id\":\"016f6055-50fe-7c28-9371-6640badad792\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 09:00:02.437496',1,5),
('01a2dc01-56df-7c36-9234-a1bf766b3265','timed-out','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f6055-50fe-7c28-9495-4d7b4dd30e66\",\"correlation_id\":\"016f6055-50fe-7c28-9495-4d7b4dd30e66\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 09:00:02.437713',1,6),
('016f6055-58ec-7c32-a346-4b7c2366af99','declined-late','trip',1,'pay.Done',0,'{\"trip\":\"declined-late\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:03.692459',0,7),
('016f6055-58ec-7c32-a43a-f88e86e97fea','overdue','trip',1,'pay.Done',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:03.692459',1,8),
('016f6055-58ec-7c32-a5a2-949d6f3108d6','overdue','trip',2,'pack.Done',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 09:00:03.692459',1,9),
('016f60f5-8658-7c13-a830-6ac06cdc00d3','bounced','trip',0,'trip.Booked',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',1,10),
('016f60f5-8658-7c13-a97a-e2c77ebc8c73','cancelled','trip',0,'trip.Booked',0,'{\"trip\":\"cancelled\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',0,11),
('016f60f5-8658-7c13-aaa6-55ef1f8d3e9e','confirmed','trip',0,'trip.Booked',0,'{\"trip\":\"confirmed\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',0,12),
('016f60f5-8658-7c13-ab45-385c93528f14','cut','trip',0,'trip.Booked',0,'{\"trip\":\"cut\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',1,13),
('016f60f5-8658-7c13-ac58-f4986069d65c','doubled','trip',0,'trip.Booked',0,'{\"trip\":\"doubled\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',0,14),
('016f60f5-8658-7c13-add3-b87561f4a358','rejected','trip',0,'trip.Booked',0,'{\"trip\":\"rejected\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',1,15),
('016f60f5-8658-7c13-aea5-067d63a3c070','replaced','trip',0,'trip.Booked',0,'{\"trip\":\"replaced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',1,16),
('016f60f5-8658-7c13-afc5-29c3fc10cf1d','replaced-declined','trip',0,'trip.Booked',0,'{\"trip\":\"replaced-declined\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',0,17),
('016f60f5-8658-7c13-b0a5-08cd47957586','replaced-undo','trip',0,'trip.Booked',0,'{\"trip\":\"replaced-undo\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',0,18),
('016f60f5-8658-7c13-b198-0ec4188d02e9','stopped','trip',0,'trip.Booked',0,'{\"trip\":\"stopped\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',0,19),
('016f60f5-8658-7c13-b2dd-24c8cdb587bd','to-cancel','trip',0,'trip.Booked',0,'{\"trip\":\"to-cancel\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',1,20),
('016f60f5-8658-7c13-b3fd-f66d59fb7d6c','to-confirm','trip',0,'trip.Booked',0,'{\"trip\":\"to-confirm\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',1,21),
('016f60f5-8658-7c13-b4ba-d9ba1265aefa','to-replace','trip',0,'trip.Booked',0,'{\"trip\":\"to-replace\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',1,22),
('016f60f5-8658-7c13-b511-23ea1e7a3fb0','to-retry','trip',0,'trip.Booked',0,'{\"trip\":\"to-retry\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',1,23),
('016f60f5-8658-7c13-b659-f211d7618427','to-supply','trip',0,'trip.Booked',0,'{\"trip\":\"to-supply\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:01.080351',0,24),
('01a2dc01-64a3-7c07-abab-c2f822512244','bounced','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-a830-6ac06cdc00d3\",\"correlation_id\":\"016f60f5-8658-7c13-a830-6ac06cdc00d3\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.032514',1,25),
('01a2dc01-64a3-7c07-afd2-cb442ab7ea2d','cancelled','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-a97a-e2c77ebc8c73\",\"correlation_id\":\"016f60f5-8658-7c13-a97a-e2c77ebc8c73\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"cancelled\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.032844',0,26),
('01a2dc01-64a3-7c07-b33c-b481d63c4b28','confirmed','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-aaa6-55ef1f8d3e9e\",\"correlation_id\":\"016f60f5-8658-7c13-aaa6-55ef1f8d3e9e\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"confirmed\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.032997',0,27),
('01a2dc01-64a3-7c07-b72e-0d42e3a2bd23','cut','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-ab45-385c93528f14\",\"correlation_id\":\"016f60f5-8658-7c13-ab45-385c93528f14\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"cut\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.033127',1,28),
('01a2dc01-64a3-7c07-bb59-d3e136783722','doubled','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-ac58-f4986069d65c\",\"correlation_id\":\"016f60f5-8658-7c13-ac58-f4986069d65c\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.033249',0,29),
('01a2dc01-64a3-7c08-815d-ae901620dd84','replaced','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-aea5-067d63a3c070\",\"correlation_id\":\"016f60f5-8658-7c13-aea5-067d63a3c070\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"replaced\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.033510',1,30),
('01a2dc01-64a3-7c08-85e0-cd2209281a60','replaced-declined','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-afc5-29c3fc10cf1d\",\"correlation_id\":\"016f60f5-8658-7c13-afc5-29c3fc10cf1d\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.033672',0,31),
('01a2dc01-64a3-7c08-892f-8bde48f48e23','replaced-undo','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-b0a5-08cd47957586\",\"correlation_id\":\"016f60f5-8658-7c13-b0a5-08cd47957586\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.033843',0,32),
('01a2dc01-64a3-7c08-8d73-ac97a1caec32','stopped','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-b198-0ec4188d02e9\",\"correlation_id\":\"016f60f5-8658-7c13-b198-0ec4188d02e9\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.035371',0,33),
('01a2dc01-64a3-7c08-9123-1853e2487f6d','to-cancel','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-b2dd-24c8cdb587bd\",\"correlation_id\":\"016f60f5-8658-7c13-b2dd-24c8cdb587bd\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.035505',1,34),
('01a2dc01-64a3-7c08-9541-63ad44e1d950','to-confirm','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-b3fd-f66d59fb7d6c\",\"correlation_id\":\"016f60f5-8658-7c13-b3fd-f66d59fb7d6c\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-confirm\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.035682',1,35),
('01a2dc01-64a3-7c08-99cf-9c04e23b5bcc','to-replace','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-b4ba-d9ba1265aefa\",\"correlation_id\":\"016f60f5-8658-7c13-b4ba-d9ba1265aefa\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-replace\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.035803',1,36),
('01a2dc01-64a3-7c08-9d82-16a5f3e36a2f','to-retry','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-b511-23ea1e7a3fb0\",\"correlation_id\":\"016f60f5-8658-7c13-b511-23ea1e7a3fb0\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-retry\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.035923',1,37),
('01a2dc01-64a3-7c08-a141-78803f30bf59','to-supply','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f5-8658-7c13-b659-f211d7618427\",\"correlation_id\":\"016f60f5-8658-7c13-b659-f211d7618427\",\"kind\":\"command\",\"round\":1,\"saga_id\":\"to-supply\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:02.036042',0,38),
('016f60f5-8be9-7c0c-8906-f381b7c59a46','bounced','trip',1,'pay.Done',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',1,39),
('016f60f5-8be9-7c0c-8a11-9f148cb78a5a','bounced','trip',2,'pack.Done',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',1,40),
('016f60f5-8be9-7c0c-8bec-c3ca50158011','bounced','trip',3,'ship.Done',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',1,41),
('016f60f5-8be9-7c0c-8cfc-eace1bb2d186','bounced','trip',4,'mail.Refused',0,'{\"trip\":\"bounced\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',1,42),
('016f60f5-8be9-7c0c-8d37-a20fbdb05ec0','cancelled','trip',1,'trip.Cancelled',0,'{\"trip\":\"cancelled\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',0,43),
('016f60f5-8be9-7c0c-8e96-3f2ffc4482f6','cut','trip',1,'pay.Refused',0,'{\"trip\":\"cut\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',1,44),
('016f60f5-8be9-7c0c-8f71-ff5425355003','declined-late','trip',2,'pack.Refused',0,'{\"trip\":\"declined-late\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',0,45),
('016f60f5-8be9-7c0c-907f-d116d8825638','overdue','trip',3,'trip.Cancelled',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',1,46),
('016f60f5-8be9-7c0c-9130-79d8f251aed3','overdue','trip',4,'trip.Booked',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',1,47),
('016f60f5-8be9-7c0c-924a-4cd0268e55bb','overdue','trip',5,'mail.Done',0,'{\"trip\":\"overdue\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',1,48),
('016f60f5-8be9-7c0c-931a-c5d06515f3c5','replaced-undo','trip',1,'pay.Done',0,'{\"trip\":\"replaced-undo\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',0,49),
('016f60f5-8be9-7c0c-946d-d61f0fc5bc79','replaced-undo','trip',2,'pack.Refused',0,'{\"trip\":\"replaced-undo\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:02.505761',0,50),
('016f60f5-a23e-7c2c-bf4b-0e0e3fddf62e','doubled','trip',1,'pay.Done',0,'{\"trip\":\"doubled\",\"receipt\":\"R-1\"}','{\"command_id\":\"2e6b85f8-a215-5a23-b02e-6b85f8e235da\"}','2020-01-01 11:55:08.222859',0,51),
('016f60f5-a23e-7c2d-8050-e4c9ede42e62','doubled','trip',2,'pay.Done',0,'{\"trip\":\"doubled\",\"receipt\":\"R-1\"}','{\"command_id\":\"09e40bee-8093-50f7-a809-e40bee5adaf0\"}','2020-01-01 11:55:08.222859',0,52),
('016f60f5-a23e-7c2d-815c-a20fccf379d8','replaced-declined','trip',1,'pay.Refused',0,'{\"trip\":\"replaced-declined\",\"receipt\":\"R-1\"}','{\"command_id\":\"c68e785b-06dd-5f70-84c6-8e785be90ebf\"}','2020-01-01 11:55:08.222859',0,53),
('01a2dc01-8230-7c35-9a3c-bde600fb18ef','stopped','seat',1,'seat.Released',0,'{}','{\"causation_id\":\"016f60f5-a144-7c06-93fb-d2778e5c4250\",\"correlation_id\":\"016f60f5-8658-7c13-b198-0ec4188d02e9\",\"kind\":\"compensation\",\"round\":1,\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"seat\"}','2020-01-01 11:55:09.991679',0,54),
('016f60f5-b0f2-7c0a-a429-48434866957f','order1','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:55:11.986552',0,55),
('016f60f5-b0f2-7c0a-a5d1-6d4c911bbf5c','order1','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:55:11.986552',0,56),
('016f60f5-b0f2-7c0a-a659-65d21e28b2cf','order1','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:55:11.986552',0,57),
('016f60f5-b0f2-7c0a-a7e3-e58f90a2bf74','invoice1','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:55:11.986552',1,58),
('016f60f5-b0f2-7c0a-a8eb-32fddee472ec','cart1','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:55:11.986552',0,59),
('016f60f5-c087-7c02-bc89-a6b9cb7b5d4a','order2','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:55:15.975047',1,60),
('016f60f5-c087-7c02-bd75-d64df2559009','order2','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:55:15.975047',1,61),
('016f60f5-c087-7c02-be01-9faf972ba690','order2','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:55:15.975047',1,62),
('016f60f5-c087-7c02-bfe8-d204683116e7','invoice2','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:55:15.975047',0,63),
('016f60f5-c087-7c03-8071-02af578329a9','cart2','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:55:15.975047',1,64),
('016f60f5-d0ee-7c31-8601-063e2c831626','order3','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:55:20.174280',0,65),
('016f60f5-d0ee-7c31-87e0-7d1d226d8691','order3','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:55:20.174280',0,66),
('016f60f5-d0ee-7c31-889e-e96b7d1cc732','order3','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:55:20.174280',0,67),
('016f60f5-d0ee-7c31-89da-4d7a67fe51e9','invoice3','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:55:20.174280',1,68),
('016f60f5-d0ee-7c31-8a39-7e4a03806d08','cart3','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:55:20.174280',0,69),
('016f60f5-d1b5-7c23-a1a3-f84327ae51cb','K-1','card',0,'card.Frozen',0,'{}',NULL,'2020-01-01 11:55:20.373030',0,70),
('016f60f5-d2a4-7c2b-9425-4168798c671f','V-1','visit',0,'visit.Begun',0,'{\"visit\":\"V-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:20.612517',1,71),
('016f60f5-d423-7c00-aff9-7b61ed9dc788','T-1','tour',0,'tour.Begun',0,'{\"tour\":\"T-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:20.995400',1,72),
('016f60f5-e1f4-7c09-b9d6-46dc36c249f8','order4','order',0,'order.Placed',0,'{}',NULL,'2020-01-01 11:55:24.532670',1,73),
('016f60f5-e1f4-7c09-ba04-9fb82c224b9a','order4','order',1,'order.Refunded',0,'{}',NULL,'2020-01-01 11:55:24.532670',1,74),
('016f60f5-e1f4-7c09-bb96-36479c418317','order4','order',2,'order.Closed',0,'{}',NULL,'2020-01-01 11:55:24.532670',1,75),
('016f60f5-e1f4-7c09-bc59-fcb8e7b08bba','invoice4','invoice',0,'Counted',0,'{}',NULL,'2020-01-01 11:55:24.532670',0,76),
('016f60f5-e1f4-7c09-bd8a-7e071b83d227','cart4','cart',0,'cart.Emptied',0,'{}',NULL,'2020-01-01 11:55:24.532670',1,77),
('016f60f5-e28d-7c07-9c70-93456d55019a','V-1','visit',1,'greet.Done',0,'{\"visit\":\"V-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:24.685335',1,78),
('016f60f5-e330-7c0e-9b99-e0af8672e07d','T-1','tour',1,'stay.Done',0,'{\"tour\":\"T-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:55:24.848084',1,79),
('016f60f8-4a7f-7c02-8cb8-0578041d89be','B-1','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01 11:58:02.367593',1,80),
('016f60f8-4a7f-7c02-8d67-e0b01aa25cf0','rejected','bill',0,'bill.Due',0,'{}',NULL,'2020-01-01 11:58:02.367593',1,81),
('016f60f8-4be1-7c0e-8961-db1b167fc7db','B-1','bill',1,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,82),
('016f60f8-4be1-7c0e-8af0-da76a2e8d445','B-1','bill',2,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,83),
('016f60f8-4be1-7c0e-8b2a-4d23196010cb','B-1','bill',3,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,84),
('016f60f8-4be1-7c0e-8cf0-9d33ed98e024','B-1','bill',4,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,85),
('016f60f8-4be1-7c0e-8d60-4029949a9753','B-1','bill',5,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,86),
('016f60f8-4be1-7c0e-8ebc-57da9e53797a','B-1','bill',6,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,87),
('016f60f8-4be1-7c0e-8fcc-30d55be4a5e6','B-1','bill',7,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,88),
('016f60f8-4be1-7c0e-90d7-030b8af3f24c','B-1','bill',8,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,89),
('016f60f8-4be1-7c0e-91aa-6512e3e17011','B-1','bill',9,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,90),
('016f60f8-4be1-7c0e-9239-b37419144b4c','B-1','bill',10,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,91),
('016f60f8-4be1-7c0e-930c-79ad8cc28615','B-1','bill',11,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,92),
('016f60f8-4be1-7c0e-9433-864196d44211','B-1','bill',12,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,93),
('016f60f8-4be1-7c0e-95ae-9d1cfb47fa02','B-1','bill',13,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,94),
('016f60f8-4be1-7c0e-9664-78107530640a','B-1','bill',14,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,95),
('016f60f8-4be1-7c0e-978d-34af94c9f1a9','B-1','bill',15,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,96),
('016f60f8-4be1-7c0e-98e3-c695259b8c0a','B-1','bill',16,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,97),
('016f60f8-4be1-7c0e-993e-d5b7525fb360','B-1','bill',17,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,98),
('016f60f8-4be1-7c0e-9a4c-fd4575589199','B-1','bill',18,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,99),
('016f60f8-4be1-7c0e-9b8b-e1682106c4e0','B-1','bill',19,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,100),
('016f60f8-4be1-7c0e-9c97-7a141ff21c50','B-1','bill',20,'bill.Late',0,'{\"bill\":\"B-1\",\"receipt\":\"R-1\"}',NULL,'2020-01-01 11:58:02.721968',1,101),
('016f60f8-4d41-7c25-bfc7-6069f054e3f2','B-1','seat',0,'seat.Held',0,'{}','{\"causation_id\":\"016f60f8-4a7f-7c02-8cb8-0578041d89be\",\"correlation_id\":\"016f60f8-4a7f-7c02-8cb8-0578041d89be\"}','2020-01-01 11:58:03.073989',1,102);
CREATE TABLE `EVENT_STORE_GLOBAL_POSITION` (
  `id` tinyint(4) NOT NULL CHECK (`id` = 1),
  `val` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `EVENT_STORE_GLOBAL_POSITION` VALUES
(1,102);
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
('event-capture',24,NULL,NULL,0,NULL,NULL),
('event-store',102,NULL,NULL,0,NULL,NULL);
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
(-1,'016f60f8-4e1d-7c31-a8b2-4dd50cbbbf60','',0,0,-4619838219381920570,'handlers/bills.lua:5'),
(23,'01a2dc01-536f-7c0d-be3d-af3f1d8751d0','event-capture',1,1812268968149407261,-4619838219381920570,'handlers/bills.lua:5'),
(24,'01a2dc01-536f-7c0d-be3d-af3f1d8751d0','event-capture',0,-6911012484050951540,-4619838219381920570,'handlers/bills.lua:5');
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
('016f60f8-4e1d-7c31-a8b2-4dd50cbbbf60','fees','fee.Due','00000000-0000-4000-8000-0000000000c1',7,NULL,'2020-01-01 11:58:03.293915','failed','2020-01-01 11:58:03.352407',1,NULL,'error: handlers/bills.lua:5: unpaid 6544bd44-31e0-5e6d-871d-e705c7c7056f','2020-01-01 11:58:03.323382',NULL);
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
('016f60f8-4e1d-7c31-a8b2-4dd50cbbbf60',NULL,NULL,NULL,NULL,'{\"attempt\":1,\"at\":\"2020-01-01T11:58:03.353494Z\",\"error\":\"error: handlers/bills.lua:5: unpaid 6544bd44-31e0-5e6d-871d-e705c7c7056f\"}\n');
CREATE TABLE `MOONTIDE_JOB_LISTENERS` (
  `listener` varchar(255) NOT NULL,
  `rate_at` datetime(6) DEFAULT NULL,
  `paused_at` datetime(6) DEFAULT NULL,
  PRIMARY KEY (`listener`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_JOB_LISTENERS` VALUES
('fees',NULL,NULL);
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
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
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
(1,1,'2027-01-03 14:43:23.785036',NULL);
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
('applied-type','seat','seat.Held',''),
('applied-type','seat','seat.Released',''),
('delivery-generation','archive','listener','0 01a2dc01-536f-7c0e-85db-e02015b1d8c3'),
('delivery-generation','audit','listener','0 01a2dc01-536f-7c0e-82ec-f244c696365b'),
('delivery-generation','bills','listener','0 01a2dc01-536f-7c0d-bf93-2f81cae556e0'),
('delivery-generation','books','listener','0 01a2dc01-536f-7c0e-844f-96e5cc69bd2b'),
('delivery-generation','charges','listener','0 01a2dc01-536f-7c0d-be3d-af3f1d8751d0'),
('delivery-generation','files','listener','0 016f60f5-ac87-7c04-b262-257d4e123bad'),
('delivery-generation','ledger','listener','0 01a2dc01-536f-7c0e-834d-fd12ec89da85'),
('delivery-generation','mails','listener','0 01a2dc01-536f-7c0e-813d-fd4363a07cdb'),
('delivery-generation','office','listener','0 01a2dc01-536f-7c0e-8694-545a05149281'),
('delivery-generation','reminders','listener','0 01a2dc01-536f-7c0e-8083-28aed91cbe22'),
('delivery-generation','tour','saga','0 01a2dc01-536f-7c0e-88ce-2746a54a4f34'),
('delivery-generation','trip','saga','0 01a2dc01-536f-7c0e-8963-444a9de3b880'),
('delivery-generation','visit','saga','0 01a2dc01-536f-7c0e-872d-bdf32c9a26e0'),
('delivery-keyed','016f60f5-ac87-7c04-b262-257d4e123bad','','false'),
('delivery-keyed','01a2dc01-536f-7c0d-be3d-af3f1d8751d0','','false'),
('delivery-keyed','01a2dc01-536f-7c0d-bf93-2f81cae556e0','','false'),
('delivery-keyed','01a2dc01-536f-7c0e-8083-28aed91cbe22','','false'),
('delivery-keyed','01a2dc01-536f-7c0e-813d-fd4363a07cdb','','true'),
('delivery-keyed','01a2dc01-536f-7c0e-82ec-f244c696365b','','false'),
('delivery-keyed','01a2dc01-536f-7c0e-834d-fd12ec89da85','','false'),
('delivery-keyed','01a2dc01-536f-7c0e-844f-96e5cc69bd2b','','false'),
('delivery-keyed','01a2dc01-536f-7c0e-85db-e02015b1d8c3','','false'),
('delivery-keyed','01a2dc01-536f-7c0e-8694-545a05149281','','false'),
('figures','activity','','[[\"bills\",\"database\",\"\",81222,1577879887191127],[\"bills\",\"host\",\"\",660,1577879887191127],[\"bills\",\"lua\",\"\",11627,1577879887191127],[\"bills\",\"messages\",\"\",2,1577879887191127],[\"bills\",\"trips\",\"\",21,1577879887191127],[\"charges\",\"database\",\"\",30481,1577879887191127],[\"charges\",\"host\",\"\",275,1577879887191127],[\"charges\",\"lua\",\"\",232,1577879887191127],[\"charges\",\"messages\",\"\",2,1577879887191127],[\"charges\",\"trips\",\"\",11,1577879887191127],[\"fees\",\"database\",\"\",38770,1577879887191127],[\"fees\",\"host\",\"\",217,1577879887191127],[\"fees\",\"lua\",\"\",113,1577879887191127],[\"fees\",\"trips\",\"\",17,1577879887191127],[\"reminders\",\"database\",\"\",21796,1577879887191127],[\"reminders\",\"host\",\"\",81,1577879887191127],[\"reminders\",\"key\",\"1 104 100 event-store\",20,1577879887191127],[\"reminders\",\"lua\",\"\",62,1577879887191127],[\"reminders\",\"messages\",\"\",20,1577879887191127],[\"reminders\",\"trips\",\"\",3,1577879887191127],[\"tour\",\"database\",\"\",252945,1577879887191127],[\"tour\",\"host\",\"\",1920,1577879887191127],[\"tour\",\"lua\",\"\",334,1577879887191127],[\"tour\",\"trips\",\"\",76,1577879887191127],[\"trip\",\"database\",\"\",126765,1577879887191127],[\"trip\",\"host\",\"\",624,1577879887191127],[\"trip\",\"lua\",\"\",475,1577879887191127],[\"trip\",\"messages\",\"\",1,1577879887191127],[\"trip\",\"trips\",\"\",32,1577879887191127],[\"visit\",\"database\",\"\",139739,1577879887191127],[\"visit\",\"host\",\"\",771,1577879887191127],[\"visit\",\"lua\",\"\",59,1577879887191127],[\"visit\",\"trips\",\"\",30,1577879887191127]]'),
('figures','activity','lock',''),
('figures','notes','','[[\"bills\",\"dispatch_rejected\",\"seat.hold\",1,1577879883235744],[\"trip\",\"cancel_refused\",\"trip.Cancelled\",1,1577879703819645],[\"trip\",\"reply_ignored\",\"mail.Done\",1,1577879703819645],[\"trip\",\"start_ignored\",\"trip.Booked\",1,1577879703819645],[\"trip\",\"step_timed_out\",\"pack\",1,1577879702231662],[\"trip\",\"step_timed_out\",\"pay\",1,1577879702231662],[\"trip\",\"step_timed_out\",\"ship\",1,1577879702231662]]'),
('figures','notes','lock',''),
('installation','moontide:causes','00000000','0 '),
('job-listener','fees','OsdsLfk5bTxtKGPJP0wST-Ji','20821'),
('job-listener','fees','YEYL4xFzQ_st1G_9Vm6K_Qzq','20821'),
('job-route','','','marks'),
('job-route','fee.Due','fees','YEYL4xFzQ_st1G_9Vm6K_Qzq\n+'),
('left-type','016f60f5-ac87-7c04-b262-257d4e123bad','order.Closed','[\"office\",\"heir\",\"office\"]'),
('left-type','01a2dc01-536f-7c0e-813d-fd4363a07cdb','order.Refunded','[\"\",\"event-store\",\"72 72 72\",\"heir\",\"\"]'),
('left-type','01a2dc01-536f-7c0e-82ec-f244c696365b','order.Refunded','[\"\",\"event-store\",\"64 64 64\",\"heir\",\"\"]'),
('left-type','01a2dc01-536f-7c0e-85db-e02015b1d8c3','*','[\"\",\"event-store\",\"72 72 72\",\"aggregate\",\"cart\",\"heir\",\"\"]'),
('left-type','01a2dc01-536f-7c0e-85db-e02015b1d8c3','order.Closed','[\"office\",\"event-store\",\"72 72 72\",\"aggregate\",\"cart\",\"heir\",\"office\"]'),
('left-type','01a2dc01-536f-7c0e-872d-bdf32c9a26e0','greet.Done','[\"\",\"event-store\",\"72 72 72\",\"heir\",\"\"]'),
('lost-type','card','card.Frozen','69'),
('manifest','archive','facts','[\"RkZ_h3Wj2CtLGJK1prZ8KDcs\",\"1\",\"false\",\"\",\"6ZA84hZH10_5xMJRL9h2kqK3\",\"\",\"Counted\"]'),
('manifest','archive','key',''),
('manifest','archive','read revisions','[\"Counted\",\"0\"]'),
('manifest','archive','release','3'),
('manifest','archive','scope','[\"RkZ_h3Wj2CtLGJK1prZ8KDcs\",\"false\",\"event-store\",\"\",\"cart\"]'),
('manifest','archive','script','handlers/lib/desk.lua'),
('manifest','archive','start','now'),
('manifest','archive','strict','false'),
('manifest','archive','version','RkZ_h3Wj2CtLGJK1prZ8KDcs'),
('manifest','audit','facts','[\"RkZ_h9ZSAColGJK1prZ8KDcs\",\"1\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Placed\"]'),
('manifest','audit','key',''),
('manifest','audit','read revisions','[\"order.Placed\",\"0\"]'),
('manifest','audit','release','3'),
('manifest','audit','scope','[\"RkZ_h9ZSAColGJK1prZ8KDcs\",\"false\",\"event-store\",\"\"]'),
('manifest','audit','script','handlers/lib/desk.lua'),
('manifest','audit','start','now'),
('manifest','audit','strict','false'),
('manifest','audit','version','RkZ_h9ZSAColGJK1prZ8KDcs'),
('manifest','bills','facts','[\"RkZ_hGlagEGFTK61-3J0qGDd\",\"3\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"bill.Due\"]'),
('manifest','bills','key',''),
('manifest','bills','read revisions','[\"bill.Due\",\"0\"]'),
('manifest','bills','release','3'),
('manifest','bills','scope','[\"RkZ_hGlagEGFTK61-3J0qGDd\",\"false\",\"event-store\",\"\"]'),
('manifest','bills','script','handlers/bills.lua'),
('manifest','bills','start','beginning'),
('manifest','bills','strict','false'),
('manifest','bills','version','RkZ_hGlagEGFTK61-3J0qGDd'),
('manifest','books','facts','[\"RkZ_h52Zqg-TGJK1prZ8KDcs\",\"1\",\"false\",\"\",\"BusKzWfS8T1gpX-ms_64UoIK\",\"\",\"Counted\"]'),
('manifest','books','key',''),
('manifest','books','read revisions','[\"Counted\",\"0\"]'),
('manifest','books','release','3'),
('manifest','books','scope','[\"RkZ_h52Zqg-TGJK1prZ8KDcs\",\"false\",\"event-store\",\"\",\"order\"]'),
('manifest','books','script','handlers/lib/desk.lua'),
('manifest','books','start','now'),
('manifest','books','strict','false'),
('manifest','books','version','RkZ_h52Zqg-TGJK1prZ8KDcs'),
('manifest','card','applied revisions','[\"card.Used\",\"0\"]'),
('manifest','card','release','3'),
('manifest','charges','facts','[\"RkZ_hk53CgNsTK61-3J0qGDd\",\"3\",\"false\",\"\",\"acG_LuvvkRzt79R5j-mZUFbq\",\"\",\"bill.Sent\"]'),
('manifest','charges','key',''),
('manifest','charges','read revisions','[\"bill.Sent\",\"0\"]'),
('manifest','charges','release','3'),
('manifest','charges','scope','[\"RkZ_hk53CgNsTK61-3J0qGDd\",\"false\",\"event-capture\",\"\"]'),
('manifest','charges','script','handlers/bills.lua'),
('manifest','charges','start','beginning'),
('manifest','charges','strict','false'),
('manifest','charges','version','RkZ_hk53CgNsTK61-3J0qGDd'),
('manifest','fees','release','3+'),
('manifest','files','facts','[\"RkZ_hfoLHg6gmJ4GhGql9nB-\",\"3\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Closed\"]'),
('manifest','files','key',''),
('manifest','files','read revisions','[\"order.Closed\",\"0\"]'),
('manifest','files','release','3'),
('manifest','files','scope','[\"RkZ_hfoLHg6gmJ4GhGql9nB-\",\"false\",\"event-store\",\"\"]'),
('manifest','files','script','handlers/lib/desk.lua'),
('manifest','files','start','now'),
('manifest','files','strict','false'),
('manifest','files','version','RkZ_hfoLHg6gmJ4GhGql9nB-'),
('manifest','ledger','facts','[\"RkZ_h52Zqg-TGJK1prZ8KDcs\",\"1\",\"false\",\"\",\"BusKzWfS8T1gpX-ms_64UoIK\",\"\",\"Counted\"]'),
('manifest','ledger','key',''),
('manifest','ledger','read revisions','[\"Counted\",\"0\"]'),
('manifest','ledger','release','3'),
('manifest','ledger','scope','[\"RkZ_h52Zqg-TGJK1prZ8KDcs\",\"false\",\"event-store\",\"\",\"order\"]'),
('manifest','ledger','script','handlers/lib/desk.lua'),
('manifest','ledger','start','now'),
('manifest','ledger','strict','false'),
('manifest','ledger','version','RkZ_h52Zqg-TGJK1prZ8KDcs'),
('manifest','mails','facts','[\"YD3-xpzfYcYXGJK1prZ8KDcs\",\"1\",\"true\",\"4bc402dca60318b609e1e5fab4c90843\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Placed\"]'),
('manifest','mails','key','4f850edc7bd3cb5a89d587c206397e85'),
('manifest','mails','key-core','[\"YD3-xpzfYcYXGJK1prZ8KDcs\",\"4f850edc7bd3cb5a89d587c206397e85\",\"4bc402dca60318b609e1e5fab4c90843\"]'),
('manifest','mails','read revisions','[\"order.Placed\",\"0\"]'),
('manifest','mails','release','3'),
('manifest','mails','scope','[\"YD3-xpzfYcYXGJK1prZ8KDcs\",\"false\",\"event-store\",\"\"]'),
('manifest','mails','script','handlers/lib/desk.lua'),
('manifest','mails','start','now'),
('manifest','mails','strict','false'),
('manifest','mails','version','YD3-xpzfYcYXGJK1prZ8KDcs'),
('manifest','office','facts','[\"RkZ_hUuBavkPGJK1prZ8KDcs\",\"1\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"order.Closed\",\"order.Placed\"]'),
('manifest','office','key',''),
('manifest','office','read revisions','[\"order.Closed\",\"0\",\"order.Placed\",\"0\"]'),
('manifest','office','release','3'),
('manifest','office','scope','[\"RkZ_hUuBavkPGJK1prZ8KDcs\",\"false\",\"event-store\",\"\"]'),
('manifest','office','script','handlers/lib/desk.lua'),
('manifest','office','start','now'),
('manifest','office','strict','false'),
('manifest','office','version','RkZ_hUuBavkPGJK1prZ8KDcs'),
('manifest','reminders','facts','[\"RkZ_hDBlma7fTK61-3J0qGDd\",\"3\",\"false\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"bill.Late\"]'),
('manifest','reminders','key',''),
('manifest','reminders','read revisions','[\"bill.Late\",\"0\"]'),
('manifest','reminders','release','3'),
('manifest','reminders','scope','[\"RkZ_hDBlma7fTK61-3J0qGDd\",\"false\",\"event-store\",\"\"]'),
('manifest','reminders','script','handlers/bills.lua'),
('manifest','reminders','start','beginning'),
('manifest','reminders','strict','false'),
('manifest','reminders','version','RkZ_hDBlma7fTK61-3J0qGDd'),
('manifest','seat','applied revisions','[\"seat.Held\",\"0\",\"seat.Released\",\"0\"]'),
('manifest','seat','release','3'),
('manifest','tour','confirmations','[]'),
('manifest','tour','deadlines','[]'),
('manifest','tour','facts','[\"iOjvJ6oMEOECGJK1prZ8KDcs\",\"1\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"fly.Done\",\"stay.Done\",\"tour.Begun\"]'),
('manifest','tour','id members','[\"fly.Do\",\"tour\",\"stay.Do\",\"tour\"]'),
('manifest','tour','key',''),
('manifest','tour','key-core','[\"iOjvJ6oMEOECGJK1prZ8KDcs\",\"\",\"\"]'),
('manifest','tour','read revisions','[\"fly.Done\",\"0\",\"stay.Done\",\"0\",\"tour.Begun\",\"0\"]'),
('manifest','tour','release','3'),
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
('manifest','tour','version','iOjvJ6oMEOECGJK1prZ8KDcs'),
('manifest','trip','confirmations','[\"pay.Undone\",\"pay\",\"pack.Undone\",\"pack\"]'),
('manifest','trip','deadlines','[]'),
('manifest','trip','facts','[\"fMFTiUeDFHwF0tzpzptaDHJa\",\"3\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"mail.Done\",\"mail.Refused\",\"pack.Done\",\"pack.Refused\",\"pack.Undone\",\"pay.Done\",\"pay.Refused\",\"pay.Undone\",\"ship.Done\",\"ship.Refused\",\"trip.Booked\",\"trip.Cancelled\"]'),
('manifest','trip','id members','[\"hold\",\"trip\",\"release\",\"trip\",\"pay.Undo\",\"trip\",\"pack.Undo\",\"trip\",\"ship.Do\",\"trip\",\"mail.Do\",\"trip\"]'),
('manifest','trip','key',''),
('manifest','trip','key-core','[\"fMFTiUeDFHwF0tzpzptaDHJa\",\"\",\"\"]'),
('manifest','trip','read revisions','[\"mail.Done\",\"0\",\"mail.Refused\",\"0\",\"pack.Done\",\"0\",\"pack.Refused\",\"0\",\"pack.Undone\",\"0\",\"pay.Done\",\"0\",\"pay.Refused\",\"0\",\"pay.Undone\",\"0\",\"ship.Done\",\"0\",\"ship.Refused\",\"0\",\"trip.Booked\",\"0\",\"trip.Cancelled\",\"0\"]'),
('manifest','trip','release','3'),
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
('manifest','trip','version','fMFTiUeDFHwF0tzpzptaDHJa'),
('manifest','visit','confirmations','[]'),
('manifest','visit','deadlines','[]'),
('manifest','visit','facts','[\"zl0IYXmbFwFaGJK1prZ8KDcs\",\"1\",\"true\",\"\",\"RWHO1OgQXwxyLTuk_dxIsxpQ\",\"\",\"book.Done\",\"visit.Begun\"]'),
('manifest','visit','id members','[\"book.Do\",\"visit\"]'),
('manifest','visit','key',''),
('manifest','visit','key-core','[\"zl0IYXmbFwFaGJK1prZ8KDcs\",\"\",\"\"]'),
('manifest','visit','read revisions','[\"book.Done\",\"0\",\"visit.Begun\",\"0\"]'),
('manifest','visit','release','3'),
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
('manifest','visit','suspended-deadlines','[\"remind\"]'),
('manifest','visit','version','zl0IYXmbFwFaGJK1prZ8KDcs'),
('missed-events','01a2dc01-536f-7c0e-82ec-f244c696365b 0 event-store','01a2dc01-a76d-7c21-a0d8-37e04a25e49d','59 64 0 2 59 59 0 2 64 64 14:order.Refunded'),
('passed-type','01a2dc01-536f-7c0e-813d-fd4363a07cdb 0 event-store','order.Refunded','72 9223372036854775807 737710529943895637 2 72 72 0 0 14:order.Refunded'),
('passed-type','01a2dc01-536f-7c0e-82ec-f244c696365b 0 event-store','order.Refunded','64 9223372036854775807 0 2 64 64 0 0 14:order.Refunded'),
('passed-type','01a2dc01-536f-7c0e-834d-fd12ec89da85 0 event-store','01a2dc01-ba61-7c00-8943-38ccf6101546','72 9223372036854775807 0 2 72 72 0 0 7:Counted^ 5:order'),
('passed-type','01a2dc01-536f-7c0e-844f-96e5cc69bd2b 0 event-store','01a2dc01-ba61-7c00-887b-09f0945119de','72 9223372036854775807 0 2 72 72 0 0 7:Counted= 7:invoice'),
('passed-type','01a2dc01-536f-7c0e-85db-e02015b1d8c3 0 event-store','*','72 9223372036854775807 0 2 72 72 0 0 1:* 7:Counted 12:order.Closed'),
('passed-type','01a2dc01-536f-7c0e-872d-bdf32c9a26e0 0 event-store','greet.Done','72 9223372036854775807 3908611040562091079 2 72 72 0 0 10:greet.Done'),
('release','OsdsLfk5bTxtKGPJP0wST-Ji','','3 2'),
('release','YEYL4xFzQ_st1G_9Vm6K_Qzq','','1 1'),
('rollback','3','','1'),
('rollback','3','begun','');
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
CREATE TABLE `MOONTIDE_TYPED_TYPES` (
  `event_type` varchar(255) NOT NULL,
  `digest` varchar(255) NOT NULL,
  PRIMARY KEY (`event_type`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
INSERT INTO `MOONTIDE_TYPED_TYPES` VALUES
('fee.Due','MeJ5zJlkYFm0xMXyb2aYzHm8');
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
('01a2dc01-56df-7c36-9a8a-2986d45a4d78','partner','3479e9a0-2541-5d3f-a134-79e9a0b1480e','pay.Do',NULL,NULL,'016f6055-50fe-7c28-928c-b92ed961c694','016f6055-50fe-7c28-928c-b92ed961c694','2020-01-01 09:00:02.437308','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 09:00:02.447951',NULL,NULL,NULL,0,'2020-01-01 09:00:02.447951','declined-late',NULL,NULL,NULL,NULL,'{\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-56df-7c36-9b10-551cd229f0e7','partner','7a63302c-0494-5325-8d7a-63302c93115a','pay.Do',NULL,NULL,'016f6055-50fe-7c28-9371-6640badad792','016f6055-50fe-7c28-9371-6640badad792','2020-01-01 09:00:02.437598','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 09:00:02.447951',NULL,NULL,NULL,0,'2020-01-01 09:00:02.447951','overdue',NULL,NULL,NULL,NULL,'{\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-56df-7c36-9c63-72451104955d','partner','fc61f8d1-a0d9-5b03-bcfc-61f8d1dc72e2','pay.Do',NULL,NULL,'016f6055-50fe-7c28-9495-4d7b4dd30e66','016f6055-50fe-7c28-9495-4d7b4dd30e66','2020-01-01 09:00:02.437792','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 09:00:02.447951',NULL,NULL,NULL,0,'2020-01-01 09:00:02.447951','timed-out',NULL,NULL,NULL,NULL,'{\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-5f67-7c0d-96ad-1f6ad307019e','partner','c5921444-56e4-5d45-92c5-92144458db8a','pack.Do',NULL,NULL,'016f6055-50fe-7c28-928c-b92ed961c694','016f6055-58ec-7c32-a346-4b7c2366af99','2020-01-01 09:00:04.703822','{\"receipt\":\"R-1\"}','pending','2020-01-01 09:00:04.712953',NULL,NULL,NULL,0,'2020-01-01 09:00:04.712953','declined-late',NULL,NULL,NULL,NULL,'{\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-5f67-7c0d-9757-e39e28c40f91','partner','a3f83fb6-b262-5498-9ea3-f83fb6586bf2','pack.Do',NULL,NULL,'016f6055-50fe-7c28-9371-6640badad792','016f6055-58ec-7c32-a43a-f88e86e97fea','2020-01-01 09:00:04.703927','{\"receipt\":\"R-1\"}','pending','2020-01-01 09:00:04.712953',NULL,NULL,NULL,0,'2020-01-01 09:00:04.712953','overdue',NULL,NULL,NULL,NULL,'{\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-5f67-7c0d-9840-008c9c908dc0','partner','bacc6472-dee6-5af5-98ba-cc64725486e5','ship.Do',NULL,NULL,'016f6055-50fe-7c28-9371-6640badad792','016f6055-58ec-7c32-a5a2-949d6f3108d6','2020-01-01 09:00:04.703969','{\"trip\":\"overdue\"}','pending','2020-01-01 09:00:04.712953',NULL,NULL,NULL,0,'2020-01-01 09:00:04.712953','overdue',NULL,NULL,NULL,NULL,'{\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-816b-c0254a2f02f9','partner','6ef16a10-fbdc-51bf-916e-f16a10d8d0d8','pay.Do',NULL,NULL,'016f60f5-8658-7c13-a830-6ac06cdc00d3','016f60f5-8658-7c13-a830-6ac06cdc00d3','2020-01-01 11:55:02.032730','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','bounced',NULL,NULL,NULL,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-820d-f4eb660d3ccd','partner','bf8a28d4-a207-57b9-81bf-8a28d489afbf','pay.Do',NULL,NULL,'016f60f5-8658-7c13-a97a-e2c77ebc8c73','016f60f5-8658-7c13-a97a-e2c77ebc8c73','2020-01-01 11:55:02.032912','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','cancelled',NULL,NULL,NULL,NULL,'{\"saga_id\":\"cancelled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-83d3-c59ea0fc7e52','partner','f9877ac6-72e0-5723-b1f9-877ac6998f4d','pay.Do',NULL,NULL,'016f60f5-8658-7c13-aaa6-55ef1f8d3e9e','016f60f5-8658-7c13-aaa6-55ef1f8d3e9e','2020-01-01 11:55:02.033059','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','confirmed',NULL,NULL,NULL,NULL,'{\"saga_id\":\"confirmed\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-848f-1fbeb9890e81','partner','d874dfc3-8fd4-5efc-94d8-74dfc3bea9aa','pay.Do',NULL,NULL,'016f60f5-8658-7c13-ab45-385c93528f14','016f60f5-8658-7c13-ab45-385c93528f14','2020-01-01 11:55:02.033176','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','cut',NULL,NULL,NULL,NULL,'{\"saga_id\":\"cut\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-85a2-e2152370c2af','partner','09e40bee-8093-50f7-a809-e40bee5adaf0','pay.Do',NULL,NULL,'016f60f5-8658-7c13-ac58-f4986069d65c','016f60f5-8658-7c13-ac58-f4986069d65c','2020-01-01 11:55:02.033300','{\"cause\":\"trip.Booked\"}','cancelled','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','doubled',NULL,NULL,NULL,NULL,'{\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-8657-069eb8462ce4','partner','e217cac1-3b40-58f3-b3e2-17cac126580d','pay.Do',NULL,NULL,'016f60f5-8658-7c13-aea5-067d63a3c070','016f60f5-8658-7c13-aea5-067d63a3c070','2020-01-01 11:55:02.033592','{\"cause\":\"trip.Booked\"}','cancelled','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','replaced',NULL,NULL,NULL,NULL,'{\"saga_id\":\"replaced\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-87f2-d6a922706bf5','partner','c68e785b-06dd-5f70-84c6-8e785be90ebf','pay.Do',NULL,NULL,'016f60f5-8658-7c13-afc5-29c3fc10cf1d','016f60f5-8658-7c13-afc5-29c3fc10cf1d','2020-01-01 11:55:02.033728','{\"cause\":\"trip.Booked\"}','cancelled','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','replaced-declined',NULL,NULL,NULL,NULL,'{\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-880f-2081eb1f185f','partner','333abfc7-8bdc-5313-b133-3abfc7035f69','pay.Do',NULL,NULL,'016f60f5-8658-7c13-b0a5-08cd47957586','016f60f5-8658-7c13-b0a5-08cd47957586','2020-01-01 11:55:02.035272','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','replaced-undo',NULL,NULL,NULL,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-89fb-ff0afe84d8eb','partner','e223ac25-9741-5416-a4e2-23ac25c907dc','pay.Do',NULL,NULL,'016f60f5-8658-7c13-b198-0ec4188d02e9','016f60f5-8658-7c13-b198-0ec4188d02e9','2020-01-01 11:55:02.035437','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','stopped',NULL,NULL,NULL,NULL,'{\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-8a89-90fba2ebf090','partner','bff0c3da-a59f-59fa-b0bf-f0c3daa6c067','pay.Do',NULL,NULL,'016f60f5-8658-7c13-b2dd-24c8cdb587bd','016f60f5-8658-7c13-b2dd-24c8cdb587bd','2020-01-01 11:55:02.035598','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','to-cancel',NULL,NULL,NULL,NULL,'{\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-8b96-7c9ca44ae864','partner','5e991f26-d411-529c-945e-991f26dce820','pay.Do',NULL,NULL,'016f60f5-8658-7c13-b3fd-f66d59fb7d6c','016f60f5-8658-7c13-b3fd-f66d59fb7d6c','2020-01-01 11:55:02.035740','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','to-confirm',NULL,NULL,NULL,NULL,'{\"saga_id\":\"to-confirm\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-8c6c-a688bc9b2897','partner','cf80e2bf-04f7-5797-91cf-80e2bf213b4e','pay.Do',NULL,NULL,'016f60f5-8658-7c13-b4ba-d9ba1265aefa','016f60f5-8658-7c13-b4ba-d9ba1265aefa','2020-01-01 11:55:02.035858','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','to-replace',NULL,NULL,NULL,NULL,'{\"saga_id\":\"to-replace\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-8dfd-7b6dc13f626c','partner','016d080d-212c-5439-bb01-6d080d62e65a','pay.Do',NULL,NULL,'016f60f5-8658-7c13-b511-23ea1e7a3fb0','016f60f5-8658-7c13-b511-23ea1e7a3fb0','2020-01-01 11:55:02.035981','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','to-retry',NULL,NULL,NULL,NULL,'{\"saga_id\":\"to-retry\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-8ee1-1b2d1ec68123','partner','a65a55fe-7453-58eb-b8a6-5a55fe23cea3','pay.Do',NULL,NULL,'016f60f5-8658-7c13-b659-f211d7618427','016f60f5-8658-7c13-b659-f211d7618427','2020-01-01 11:55:02.036102','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:02.062023',NULL,NULL,NULL,0,'2020-01-01 11:55:02.062023','to-supply',NULL,NULL,NULL,NULL,'{\"saga_id\":\"to-supply\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-64a3-7c09-9277-4f01b1fc6da3','partner','2d4ced12-8186-5033-8e2d-4ced122cc13b','pay.Undo',NULL,NULL,'016f6055-50fe-7c28-9495-4d7b4dd30e66','01a2dc01-5acb-7c2c-b8b1-9af3cffe4219','2020-01-01 11:55:02.207633','{\"trip\":\"timed-out\"}','pending','2020-01-01 11:55:02.212787',NULL,NULL,NULL,0,'2020-01-01 11:55:02.212787','timed-out',NULL,NULL,NULL,NULL,'{\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2dc01-64a3-7c09-9354-73b2dda510be','partner','91daa9d7-1c6c-501e-8391-daa9d7e060f1','pack.Undo',NULL,NULL,'016f6055-50fe-7c28-928c-b92ed961c694','01a2dc01-5f67-7c0d-9075-3fb2d6d46458','2020-01-01 11:55:02.207743','{\"trip\":\"declined-late\"}','pending','2020-01-01 11:55:02.212787',NULL,NULL,NULL,0,'2020-01-01 11:55:02.212787','declined-late',NULL,NULL,NULL,NULL,'{\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"compensation\",\"round\":1}'),
('01a2dc01-6aab-7c30-81fd-ecbf0ee16251','partner','73fbe3c6-fff9-56c2-9373-fbe3c63fc11c','pack.Do',NULL,NULL,'016f60f5-8658-7c13-a830-6ac06cdc00d3','016f60f5-8be9-7c0c-8906-f381b7c59a46','2020-01-01 11:55:03.723517','{\"receipt\":\"R-1\"}','pending','2020-01-01 11:55:03.744580',NULL,NULL,NULL,0,'2020-01-01 11:55:03.744580','bounced',NULL,NULL,NULL,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-6aab-7c30-8215-a0ae067490a4','partner','a6db198e-384e-5ac3-86a6-db198e5b8e86','ship.Do',NULL,NULL,'016f60f5-8658-7c13-a830-6ac06cdc00d3','016f60f5-8be9-7c0c-8a11-9f148cb78a5a','2020-01-01 11:55:03.723620','{\"trip\":\"bounced\"}','pending','2020-01-01 11:55:03.744580',NULL,NULL,NULL,0,'2020-01-01 11:55:03.744580','bounced',NULL,NULL,NULL,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"ship\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-6aab-7c30-8338-bbae65eb7fff','partner','f33c2de8-590b-5462-b1f3-3c2de89451c0','mail.Do',NULL,NULL,'016f60f5-8658-7c13-a830-6ac06cdc00d3','016f60f5-8be9-7c0c-8bec-c3ca50158011','2020-01-01 11:55:03.723696','{\"trip\":\"bounced\"}','pending','2020-01-01 11:55:03.744580',NULL,NULL,NULL,0,'2020-01-01 11:55:03.744580','bounced',NULL,NULL,NULL,NULL,'{\"saga_id\":\"bounced\",\"saga_type\":\"trip\",\"step\":\"mail\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-6aab-7c30-847d-fdb48a941ef3','partner','c2dd9ce8-2681-5c98-a4c2-dd9ce87f6406','pay.Undo',NULL,NULL,'016f60f5-8be9-7c0c-8d37-a20fbdb05ec0','016f60f5-8be9-7c0c-8d37-a20fbdb05ec0','2020-01-01 11:55:03.723845','{\"trip\":\"cancelled\"}','pending','2020-01-01 11:55:03.744580',NULL,NULL,NULL,0,'2020-01-01 11:55:03.744580','cancelled',NULL,NULL,NULL,NULL,'{\"saga_id\":\"cancelled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2dc01-6aab-7c30-85e2-af2a6cbbb37f','partner','f5639fa4-f800-5d7e-b7f5-639fa498419b','pack.Do',NULL,NULL,'016f60f5-8658-7c13-b0a5-08cd47957586','016f60f5-8be9-7c0c-931a-c5d06515f3c5','2020-01-01 11:55:03.736277','{\"receipt\":\"R-1\"}','pending','2020-01-01 11:55:03.744580',NULL,NULL,NULL,0,'2020-01-01 11:55:03.744580','replaced-undo',NULL,NULL,NULL,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-6aab-7c30-864e-59cd49128736','partner','516d40a3-8e72-584c-8a51-6d40a3c8a3d7','pay.Undo',NULL,NULL,'016f60f5-8658-7c13-b0a5-08cd47957586','016f60f5-8be9-7c0c-946d-d61f0fc5bc79','2020-01-01 11:55:03.736335','{\"trip\":\"replaced-undo\"}','cancelled','2020-01-01 11:55:03.744580',NULL,NULL,NULL,0,'2020-01-01 11:55:03.744580','replaced-undo',NULL,NULL,NULL,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2dc01-77dc-7c25-b312-17e705c3be50','partner','7129efdc-0f3b-5b11-8871-29efdc3bd184','pay.Do',NULL,NULL,'016f60f5-8658-7c13-aea5-067d63a3c070','016f60f5-8658-7c13-aea5-067d63a3c070','2020-01-01 11:55:07.405935','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:07.447665',NULL,NULL,NULL,0,'2020-01-01 11:55:07.447665','replaced',NULL,NULL,NULL,NULL,'{\"saga_id\":\"replaced\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}'),
('01a2dc01-77dc-7c25-b450-3f25aedc487c','partner','ce35a34a-8025-581f-83ce-35a34a421884','pay.Do',NULL,NULL,'016f60f5-8658-7c13-afc5-29c3fc10cf1d','016f60f5-8658-7c13-afc5-29c3fc10cf1d','2020-01-01 11:55:07.412573','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:07.447665',NULL,NULL,NULL,0,'2020-01-01 11:55:07.447665','replaced-declined',NULL,NULL,NULL,NULL,'{\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}'),
('01a2dc01-77dc-7c25-b53a-11f13d5c4473','partner','81f002b0-d98f-584f-bb81-f002b04e16ab','pay.Undo',NULL,NULL,'016f60f5-8658-7c13-b0a5-08cd47957586','016f60f5-8be9-7c0c-946d-d61f0fc5bc79','2020-01-01 11:55:07.413822','{\"trip\":\"replaced-undo\"}','pending','2020-01-01 11:55:07.447665',NULL,NULL,NULL,0,'2020-01-01 11:55:07.447665','replaced-undo',NULL,NULL,NULL,NULL,'{\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":2}'),
('01a2dc01-77dc-7c25-b63a-632ff7dc1589','partner','2e6b85f8-a215-5a23-b02e-6b85f8e235da','pay.Do',NULL,NULL,'016f60f5-8658-7c13-ac58-f4986069d65c','016f60f5-8658-7c13-ac58-f4986069d65c','2020-01-01 11:55:07.424294','{\"cause\":\"trip.Booked\"}','pending','2020-01-01 11:55:07.447665',NULL,NULL,NULL,0,'2020-01-01 11:55:07.447665','doubled',NULL,NULL,NULL,NULL,'{\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"command\",\"round\":2}'),
('01a2dc01-77dc-7c25-b705-071a4325a76d','partner','0b8cd1eb-5643-5a6e-a10b-8cd1ebe61856','pay.Undo',NULL,NULL,'016f60f5-8658-7c13-b198-0ec4188d02e9','016f60f5-97e0-7c31-9b7f-910678c43c24','2020-01-01 11:55:07.424396','{\"trip\":\"stopped\"}','pending','2020-01-01 11:55:07.447665',NULL,NULL,NULL,0,'2020-01-01 11:55:07.447665','stopped',NULL,NULL,NULL,NULL,'{\"saga_id\":\"stopped\",\"saga_type\":\"trip\",\"step\":\"pay\",\"kind\":\"compensation\",\"round\":1}'),
('01a2dc01-77dc-7c25-b860-eca03c66d369','partner','6d88e899-a0a8-5573-846d-88e899d598d7','pack.Do',NULL,NULL,'016f60f5-8658-7c13-aaa6-55ef1f8d3e9e','016f60f5-991c-7c07-bb80-2da086c9d090','2020-01-01 11:55:07.424466','{\"receipt\":\"R-2\"}','pending','2020-01-01 11:55:07.447665',NULL,NULL,NULL,0,'2020-01-01 11:55:07.447665','confirmed',NULL,NULL,NULL,NULL,'{\"saga_id\":\"confirmed\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-8230-7c35-985f-a4af6656b0a5','partner','a71d2707-017c-5170-afa7-1d27077c6fae','pack.Do',NULL,NULL,'016f60f5-8658-7c13-ac58-f4986069d65c','016f60f5-a23e-7c2c-bf4b-0e0e3fddf62e','2020-01-01 11:55:09.787317','{\"receipt\":\"R-1\"}','pending','2020-01-01 11:55:09.796437',NULL,NULL,NULL,0,'2020-01-01 11:55:09.796437','doubled',NULL,NULL,NULL,NULL,'{\"saga_id\":\"doubled\",\"saga_type\":\"trip\",\"step\":\"pack\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-b46c-7c1b-915b-0525498fc61d','partner','3274dc4f-8dcd-5c73-9936-d0cb56eb7298','greet.Do',NULL,NULL,'016f60f5-d2a4-7c2b-9425-4168798c671f','016f60f5-d2a4-7c2b-9425-4168798c671f','2020-01-01 11:55:22.528594','{\"visit\":\"V-1\"}','pending','2020-01-01 11:55:22.543659',NULL,NULL,NULL,0,'2020-01-01 11:55:22.543659','V-1',NULL,NULL,NULL,NULL,'{\"saga_id\":\"V-1\",\"saga_type\":\"visit\",\"step\":\"greet\",\"kind\":\"command\",\"round\":1}'),
('01a2dc01-b46c-7c1b-953c-9e81807dc092','partner','0f60d021-06da-5a28-8f93-bd7f1229941e','stay.Do',NULL,NULL,'016f60f5-d423-7c00-aff9-7b61ed9dc788','016f60f5-d423-7c00-aff9-7b61ed9dc788','2020-01-01 11:55:22.580081','{\"tour\":\"T-1\"}','pending','2020-01-01 11:55:22.580858',NULL,NULL,NULL,0,'2020-01-01 11:55:22.580858','T-1',NULL,NULL,NULL,NULL,'{\"saga_id\":\"T-1\",\"saga_type\":\"tour\",\"step\":\"stay\",\"kind\":\"command\",\"round\":1}');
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
('listener','archive',0,NULL,28),
('listener','archive',1,NULL,28),
('listener','audit',0,NULL,24),
('listener','audit',1,NULL,24),
('listener','bills',0,NULL,17),
('listener','bills',1,NULL,17),
('listener','books',0,NULL,24),
('listener','books',1,NULL,24),
('listener','charges',0,NULL,17),
('listener','charges',1,NULL,17),
('listener','files',0,NULL,9),
('listener','files',1,NULL,9),
('listener','ledger',0,NULL,24),
('listener','ledger',1,NULL,24),
('listener','mails',0,NULL,24),
('listener','mails',1,NULL,24),
('listener','office',0,NULL,27),
('listener','office',1,NULL,27),
('listener','reminders',0,NULL,17),
('listener','reminders',1,NULL,17),
('saga','tour',0,NULL,21),
('saga','tour',1,NULL,21),
('saga','trip',0,NULL,17),
('saga','trip',1,NULL,17),
('saga','visit',0,NULL,24),
('saga','visit',1,NULL,24);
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
('016f60f8-4cbc-7c2c-83b5-b2d11d0d4c72','trip','cut','moontide:step','01a2dc01-64a3-7c07-b5f3-02f760000d35','2020-01-01 11:58:29.153563','{\"step\":\"seat\",\"round\":1,\"state\":\"STUCK\"}','{\"correlation_id\":\"016f60f5-8658-7c13-ab45-385c93528f14\",\"causation_id\":\"01a2dc01-c29c-7c22-b47e-49a1ea2c13a7\",\"saga_id\":\"cut\",\"saga_type\":\"trip\",\"built_from\":\"016f60f5-8be9-7c0c-8e96-3f2ffc4482f6\"}',1,'PENDING',0,'2020-01-01 11:58:29.153563',NULL),
('016f60f8-5ee9-7c36-b0f9-fb75da72e226','trip','to-cancel','moontide:cancel','01a2dc01-64a3-7c08-8f67-0dd84d4e8d7e','2020-01-01 11:58:07.593833','{\"operator\":\"cancel\",\"step\":\"pay\",\"message_id\":\"bff0c3da-a59f-59fa-b0bf-f0c3daa6c067\"}','{\"correlation_id\":\"016f60f5-8658-7c13-b2dd-24c8cdb587bd\",\"causation_id\":\"016f60f5-93f1-7c33-97cb-485f38c0d8cc\",\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"built_from\":\"016f60f5-8658-7c13-b2dd-24c8cdb587bd\"}',1,'PENDING',0,'2020-01-01 11:58:07.593833',NULL),
('016f60f8-5f9a-7c32-b0aa-6d2731855508','trip','to-retry','moontide:step','01a2dc01-64a3-7c08-9bd4-06c891151b1c','2020-01-01 11:58:07.770758','{\"operator\":\"retry\",\"step\":\"pay\"}','{\"correlation_id\":\"016f60f5-8658-7c13-b511-23ea1e7a3fb0\",\"causation_id\":\"016f60f5-8658-7c13-b511-23ea1e7a3fb0\",\"saga_id\":\"to-retry\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 11:58:07.770758',NULL),
('016f60f8-6055-7c36-ab71-e2921fc865f0','trip','to-confirm','moontide:step','01a2dc01-64a3-7c08-936a-f5b2d44193ba','2020-01-01 11:58:07.957252','{\"operator\":\"confirm\",\"step\":\"pay\"}','{\"correlation_id\":\"016f60f5-8658-7c13-b3fd-f66d59fb7d6c\",\"causation_id\":\"016f60f5-8658-7c13-b3fd-f66d59fb7d6c\",\"saga_id\":\"to-confirm\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 11:58:07.957252',NULL),
('016f60f8-611f-7c26-b5ed-f1e21efab3e5','trip','to-replace','moontide:repair','01a2dc01-64a3-7c08-9776-bea3bfbc9564','2020-01-01 11:58:08.159255','{\"operator\":\"retry\",\"step\":\"pay\",\"message_id\":\"cf80e2bf-04f7-5797-91cf-80e2bf213b4e\"}','{\"correlation_id\":\"016f60f5-8658-7c13-b4ba-d9ba1265aefa\",\"causation_id\":\"016f60f5-8658-7c13-b4ba-d9ba1265aefa\",\"saga_id\":\"to-replace\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 11:58:08.159255',NULL),
('016f60f8-61fd-7c1d-8500-4e78d2d0471d','trip','to-supply','moontide:repair','01a2dc01-64a3-7c08-9f44-e2ff6d2ce05d','2020-01-01 11:58:08.381051','{\"operator\":\"confirm\",\"step\":\"pay\",\"message_id\":\"a65a55fe-7453-58eb-b8a6-5a55fe23cea3\",\"payload\":{\"receipt\":\"R-3\"}}','{\"correlation_id\":\"016f60f5-8658-7c13-b659-f211d7618427\",\"causation_id\":\"016f60f5-8658-7c13-b659-f211d7618427\",\"saga_id\":\"to-supply\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 11:58:08.381051',NULL),
('01a2dc01-64a3-7c08-9ae3-321e444beb07','trip','to-replace','moontide:step','01a2dc01-64a3-7c08-9776-bea3bfbc9564','2020-01-01 13:55:02.035787','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-8658-7c13-b4ba-d9ba1265aefa\",\"causation_id\":\"016f60f5-8658-7c13-b4ba-d9ba1265aefa\",\"saga_id\":\"to-replace\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 13:55:02.035787',NULL),
('01a2dc01-64a3-7c08-a2f8-e3ea67610ec5','trip','to-supply','moontide:step','01a2dc01-64a3-7c08-9f44-e2ff6d2ce05d','2020-01-01 13:55:02.036031','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-8658-7c13-b659-f211d7618427\",\"causation_id\":\"016f60f5-8658-7c13-b659-f211d7618427\",\"saga_id\":\"to-supply\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:55:02.036031',NULL),
('01a2dc01-64a3-7c09-90ee-34b906fe622a','trip','overdue','moontide:step','01a2dc01-56df-7c36-8c76-6c1432f9d156','2020-01-01 13:55:02.207618','{\"step\":\"ship\",\"round\":1,\"state\":\"OVERDUE\"}','{\"correlation_id\":\"016f6055-50fe-7c28-9371-6640badad792\",\"causation_id\":\"01a2dc01-5f67-7c0d-922a-13f0ea1783aa\",\"saga_id\":\"overdue\",\"saga_type\":\"trip\",\"built_from\":\"016f6055-58ec-7c32-a5a2-949d6f3108d6\"}',1,'PENDING',0,'2020-01-01 13:55:02.207618',NULL),
('01a2dc01-64a3-7c09-914d-5fcfbfa7cfa3','trip','declined-late','moontide:step','01a2dc01-56df-7c36-88f0-b3f6d86b95d4','2020-01-01 13:55:32.207681','{\"step\":\"pack\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f6055-50fe-7c28-928c-b92ed961c694\",\"causation_id\":\"01a2dc01-5f67-7c0d-9075-3fb2d6d46458\",\"saga_id\":\"declined-late\",\"saga_type\":\"trip\",\"built_from\":\"\"}',0,'PENDING',0,'2020-01-01 13:55:32.207681',NULL),
('01a2dc01-6aab-7c2f-b7a0-6a6543e3509e','trip','bounced','moontide:step','01a2dc01-64a3-7c07-a9fc-230cba7b64d9','2020-01-01 13:55:03.723589','{\"step\":\"mail\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-8658-7c13-a830-6ac06cdc00d3\",\"causation_id\":\"016f60f5-8be9-7c0c-8bec-c3ca50158011\",\"saga_id\":\"bounced\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 13:55:03.723589',NULL),
('01a2dc01-6aab-7c2f-b8de-9bdbe3eed7eb','trip','cancelled','moontide:step','01a2dc01-64a3-7c07-ad39-7dfcfdc47963','2020-01-01 13:55:03.723744','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60f5-8be9-7c0c-8d37-a20fbdb05ec0\",\"causation_id\":\"016f60f5-8be9-7c0c-8d37-a20fbdb05ec0\",\"saga_id\":\"cancelled\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:55:03.723744',NULL),
('01a2dc01-77dc-7c25-a40c-fbee082a852e','trip','timed-out','moontide:step','01a2dc01-56df-7c36-9083-43dc3245830b','2020-01-01 13:55:07.377187','{\"step\":\"pay\",\"round\":1,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f6055-50fe-7c28-9495-4d7b4dd30e66\",\"causation_id\":\"016f60f5-926f-7c16-bb6e-c972ed5f903c\",\"saga_id\":\"timed-out\",\"saga_type\":\"trip\",\"built_from\":\"\"}',1,'PENDING',0,'2020-01-01 13:55:07.377187',NULL),
('01a2dc01-77dc-7c25-a79a-418a622e8d3d','trip','to-cancel','moontide:step','01a2dc01-64a3-7c08-8f67-0dd84d4e8d7e','2020-01-01 13:55:07.394596','{\"step\":\"pay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-8658-7c13-b2dd-24c8cdb587bd\",\"causation_id\":\"016f60f5-93f1-7c33-97cb-485f38c0d8cc\",\"saga_id\":\"to-cancel\",\"saga_type\":\"trip\",\"built_from\":\"016f60f5-8658-7c13-b2dd-24c8cdb587bd\"}',1,'PENDING',0,'2020-01-01 13:55:07.394596',NULL),
('01a2dc01-77dc-7c25-a844-8f8d300d2c9e','trip','replaced','moontide:step','01a2dc01-64a3-7c07-bf8c-39a3739e64dc','2020-01-01 13:55:07.405848','{\"step\":\"pay\",\"round\":2,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-8658-7c13-aea5-067d63a3c070\",\"causation_id\":\"016f60f5-8658-7c13-aea5-067d63a3c070\",\"saga_id\":\"replaced\",\"saga_type\":\"trip\"}',1,'PENDING',0,'2020-01-01 13:55:07.405848',NULL),
('01a2dc01-77dc-7c25-a976-cc6cbb265d61','trip','replaced-declined','moontide:step','01a2dc01-64a3-7c08-83d9-ffa24473dff2','2020-01-01 13:55:07.412491','{\"step\":\"pay\",\"round\":2,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-8658-7c13-afc5-29c3fc10cf1d\",\"causation_id\":\"016f60f5-8658-7c13-afc5-29c3fc10cf1d\",\"saga_id\":\"replaced-declined\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:55:07.412491',NULL),
('01a2dc01-77dc-7c25-aa3f-f55cfd152808','trip','replaced-undo','moontide:step','01a2dc01-64a3-7c08-8722-b0a026b17271','2020-01-01 13:55:07.413730','{\"step\":\"pay\",\"round\":2,\"state\":\"COMPENSATING\"}','{\"correlation_id\":\"016f60f5-8658-7c13-b0a5-08cd47957586\",\"causation_id\":\"016f60f5-8be9-7c0c-946d-d61f0fc5bc79\",\"saga_id\":\"replaced-undo\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:55:07.413730',NULL),
('01a2dc01-77dc-7c25-ad6b-adafc1b45a9c','trip','confirmed','moontide:step','01a2dc01-64a3-7c07-b1f5-81a3df696894','2020-01-01 13:55:37.424366','{\"step\":\"pack\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-8658-7c13-aaa6-55ef1f8d3e9e\",\"causation_id\":\"016f60f5-991c-7c07-bb80-2da086c9d090\",\"saga_id\":\"confirmed\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:55:37.424366',NULL),
('01a2dc01-8230-7c35-950d-54bdff407963','trip','doubled','moontide:step','01a2dc01-64a3-7c07-b9e2-0c9bc0dd87a6','2020-01-01 13:55:39.787294','{\"step\":\"pack\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-8658-7c13-ac58-f4986069d65c\",\"causation_id\":\"016f60f5-a23e-7c2c-bf4b-0e0e3fddf62e\",\"saga_id\":\"doubled\",\"saga_type\":\"trip\"}',0,'PENDING',0,'2020-01-01 13:55:39.787294',NULL),
('01a2dc01-b46c-7c1b-8e56-acac4dbeb608','visit','V-1','remind','01a2dc01-b46c-7c1b-8dfa-88e4c753d02e','2020-01-01 11:56:22.528428',NULL,'{\"causation_id\":\"016f60f5-d2a4-7c2b-9425-4168798c671f\",\"correlation_id\":\"016f60f5-d2a4-7c2b-9425-4168798c671f\",\"saga_id\":\"V-1\",\"saga_type\":\"visit\"}',1,'PENDING',0,'2020-01-01 11:58:07.616964','rollback: only later scripts handle this deadline; deploy them again'),
('01a2dc01-b46c-7c1b-8f75-d9454f7a9c63','visit','V-1','moontide:step','01a2dc01-b46c-7c1b-8dfa-88e4c753d02e','2020-01-31 11:55:22.528539','{\"step\":\"greet\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-d2a4-7c2b-9425-4168798c671f\",\"causation_id\":\"016f60f5-d2a4-7c2b-9425-4168798c671f\",\"saga_id\":\"V-1\",\"saga_type\":\"visit\"}',1,'PENDING',0,'2020-01-31 11:55:22.528539',NULL),
('01a2dc01-b46c-7c1b-9318-d8ef7068e1c8','tour','T-1','moontide:step','01a2dc01-b46c-7c1b-92d3-b4816fd4fb32','2020-01-31 11:55:22.580006','{\"step\":\"stay\",\"round\":1,\"state\":\"SENT\"}','{\"correlation_id\":\"016f60f5-d423-7c00-aff9-7b61ed9dc788\",\"causation_id\":\"016f60f5-d423-7c00-aff9-7b61ed9dc788\",\"saga_id\":\"T-1\",\"saga_type\":\"tour\"}',1,'PENDING',0,'2020-01-31 11:55:22.580006',NULL);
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
('01a2dc01-56df-7c36-88f0-b3f6d86b95d4','trip','declined-late','{\"receipt\":\"R-1\"}',644212619488237015,NULL),
('01a2dc01-56df-7c36-8c76-6c1432f9d156','trip','overdue','{\"receipt\":\"R-1\"}',898024009717371225,NULL),
('01a2dc01-56df-7c36-9083-43dc3245830b','trip','timed-out','{}',1189869339571225358,NULL),
('01a2dc01-64a3-7c07-a9fc-230cba7b64d9','trip','bounced','{\"receipt\":\"R-1\"}',3025331587261359322,NULL),
('01a2dc01-64a3-7c07-ad39-7dfcfdc47963','trip','cancelled','{}',3258774330922006884,NULL),
('01a2dc01-64a3-7c07-b1f5-81a3df696894','trip','confirmed','{\"receipt\":\"R-2\"}',3599926017980459158,NULL),
('01a2dc01-64a3-7c07-b5f3-02f760000d35','trip','cut','{}',3887454164841663804,NULL),
('01a2dc01-64a3-7c07-b9e2-0c9bc0dd87a6','trip','doubled','{\"receipt\":\"R-1\"}',4170910067993708457,NULL),
('01a2dc01-64a3-7c07-bd44-cc5279cccfb4','trip','rejected','{}',4414878189332778932,'2020-01-01 11:55:02.036034'),
('01a2dc01-64a3-7c07-bf8c-39a3739e64dc','trip','replaced','{}',4579098295311164638,NULL),
('01a2dc01-64a3-7c08-83d9-ffa24473dff2','trip','replaced-declined','{}',277533924458225653,NULL),
('01a2dc01-64a3-7c08-8722-b0a026b17271','trip','replaced-undo','{\"receipt\":\"R-1\"}',514167509364077172,NULL),
('01a2dc01-64a3-7c08-8b70-5cf216a98ecf','trip','stopped','{}',824260926640852690,'2020-01-01 11:55:09.992271'),
('01a2dc01-64a3-7c08-8f67-0dd84d4e8d7e','trip','to-cancel','{}',1109871055831207296,NULL),
('01a2dc01-64a3-7c08-936a-f5b2d44193ba','trip','to-confirm','{}',1399200782666011578,NULL),
('01a2dc01-64a3-7c08-9776-bea3bfbc9564','trip','to-replace','{}',1690748320629953893,NULL),
('01a2dc01-64a3-7c08-9bd4-06c891151b1c','trip','to-retry','{}',2005235192584018716,NULL),
('01a2dc01-64a3-7c08-9f44-e2ff6d2ce05d','trip','to-supply','{}',2253175300268286046,NULL),
('01a2dc01-b46c-7c1b-8dfa-88e4c753d02e','visit','V-1','{}',1007267982848806958,NULL),
('01a2dc01-b46c-7c1b-92d3-b4816fd4fb32','tour','T-1','{}',1356626380788661042,NULL);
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
('01a2dc01-56df-7c36-941e-ff232e02ba10','01a2dc01-56df-7c36-88f0-b3f6d86b95d4','trip','declined-late',1,'seat',1,'SUCCEEDED','000e3fd4-2aef-527a-af00-0e3fd4cbe968',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T09:00:02.428214Z]','2020-01-01 09:00:02.428214','2020-01-01 09:00:02.428214',NULL,NULL,'2020-01-01 09:00:02.437851'),
('01a2dc01-56df-7c36-9507-502770a322bd','01a2dc01-56df-7c36-88f0-b3f6d86b95d4','trip','declined-late',2,'pay',1,'SUCCEEDED','3479e9a0-2541-5d3f-a134-79e9a0b1480e',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:02.428214','2020-01-01 09:00:04.703769',NULL,NULL,'2020-01-01 09:00:04.703988'),
('01a2dc01-56df-7c36-9690-461526d99701','01a2dc01-56df-7c36-8c76-6c1432f9d156','trip','overdue',1,'seat',1,'SUCCEEDED','5831efb1-c4cf-5914-9458-31efb1523e5e',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T09:00:02.437402Z]','2020-01-01 09:00:02.437402','2020-01-01 09:00:02.437402',NULL,NULL,'2020-01-01 09:00:02.437851'),
('01a2dc01-56df-7c36-9798-0253eb128e8b','01a2dc01-56df-7c36-8c76-6c1432f9d156','trip','overdue',2,'pay',1,'SUCCEEDED','7a63302c-0494-5325-8d7a-63302c93115a',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:02.437402','2020-01-01 09:00:04.703894',NULL,NULL,'2020-01-01 09:00:04.703988'),
('01a2dc01-56df-7c36-98d5-cc1eef2cd39f','01a2dc01-56df-7c36-9083-43dc3245830b','trip','timed-out',1,'seat',1,'SUCCEEDED','962fb748-7219-5c98-b196-2fb7483d8760',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T09:00:02.437642Z]','2020-01-01 09:00:02.437642','2020-01-01 09:00:02.437642',NULL,NULL,'2020-01-01 09:00:02.437851'),
('01a2dc01-56df-7c36-99f8-36e9fc5b3df9','01a2dc01-56df-7c36-9083-43dc3245830b','trip','timed-out',2,'pay',1,'COMPENSATING','fc61f8d1-a0d9-5b03-bcfc-61f8d1dc72e2','2d4ced12-8186-5033-8e2d-4ced122cc13b',2,2,'{\"trip\":\"timed-out\"}','2020-01-01 13:55:07.377187','[operator: retry 2020-01-01T09:00:03.343232Z, retry compensation 2020-01-01T11:55:07.377226Z] no answer within 120 min','2020-01-01 09:00:02.437642',NULL,'2020-01-01 11:55:02.207500',NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-5f67-7c0d-930b-be0dc5e6ad04','01a2dc01-56df-7c36-88f0-b3f6d86b95d4','trip','declined-late',3,'pack',1,'COMPENSATING','c5921444-56e4-5d45-92c5-92144458db8a','91daa9d7-1c6c-501e-8391-daa9d7e060f1',1,1,'{\"trip\":\"declined-late\"}','2020-01-01 13:55:32.207681','no answer within 7230 s; declined later','2020-01-01 09:00:04.703769',NULL,'2020-01-01 11:55:02.207707',NULL,'2020-01-01 11:55:03.736426'),
('01a2dc01-5f67-7c0d-94ed-42a687f2a4ce','01a2dc01-56df-7c36-8c76-6c1432f9d156','trip','overdue',3,'pack',1,'SUCCEEDED','a3f83fb6-b262-5498-9ea3-f83fb6586bf2',NULL,1,0,NULL,NULL,NULL,'2020-01-01 09:00:04.703894','2020-01-01 09:00:04.703956',NULL,NULL,'2020-01-01 09:00:04.703988'),
('01a2dc01-5f67-7c0d-95b9-3f7ece109e1c','01a2dc01-56df-7c36-8c76-6c1432f9d156','trip','overdue',4,'ship',1,'OVERDUE','bacc6472-dee6-5af5-98ba-cc64725486e5',NULL,2,0,'{\"trip\":\"overdue\"}','2020-01-01 13:55:02.207618',NULL,'2020-01-01 09:00:04.703956',NULL,NULL,NULL,'2020-01-01 11:55:02.207763'),
('01a2dc01-64a3-7c08-a3ee-9cdf6d9c0b04','01a2dc01-64a3-7c07-a9fc-230cba7b64d9','trip','bounced',1,'seat',1,'SUCCEEDED','37605a77-c0d9-52fc-ac37-605a77674192',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.004085Z]','2020-01-01 11:55:02.004085','2020-01-01 11:55:02.004085',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-a456-0d9af1d64d48','01a2dc01-64a3-7c07-a9fc-230cba7b64d9','trip','bounced',2,'pay',1,'SUCCEEDED','6ef16a10-fbdc-51bf-916e-f16a10d8d0d8',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:55:02.004085','2020-01-01 11:55:03.723412',NULL,NULL,'2020-01-01 11:55:03.736426'),
('01a2dc01-64a3-7c08-a545-efbe1d64feaf','01a2dc01-64a3-7c07-ad39-7dfcfdc47963','trip','cancelled',1,'seat',1,'SUCCEEDED','bbb1610c-3c29-583a-89bb-b1610cf07b7f',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.032785Z]','2020-01-01 11:55:02.032785','2020-01-01 11:55:02.032785',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-a679-a70e1c684ffc','01a2dc01-64a3-7c07-ad39-7dfcfdc47963','trip','cancelled',2,'pay',1,'COMPENSATING','bf8a28d4-a207-57b9-81bf-8a28d489afbf','c2dd9ce8-2681-5c98-a4c2-dd9ce87f6406',1,1,'{\"trip\":\"cancelled\"}','2020-01-01 13:55:03.723744','cancelled by trip.Cancelled','2020-01-01 11:55:02.032785',NULL,'2020-01-01 11:55:03.723748',NULL,'2020-01-01 11:55:03.736426'),
('01a2dc01-64a3-7c08-a76b-a4ebf559d37f','01a2dc01-64a3-7c07-b1f5-81a3df696894','trip','confirmed',1,'seat',1,'SUCCEEDED','0f4a5211-c354-57f2-9f0f-4a5211d74b79',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.032944Z]','2020-01-01 11:55:02.032944','2020-01-01 11:55:02.032944',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-a888-88685b44fedb','01a2dc01-64a3-7c07-b1f5-81a3df696894','trip','confirmed',2,'pay',1,'SUCCEEDED','f9877ac6-72e0-5723-b1f9-877ac6998f4d',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:07.424421Z]','2020-01-01 11:55:02.032944','2020-01-01 11:55:07.424421',NULL,NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-64a3-7c08-a9e2-c27a3f246c92','01a2dc01-64a3-7c07-b5f3-02f760000d35','trip','cut',1,'seat',1,'STUCK','86d98fab-97fa-5328-b086-d98fab8ffb52','79f56518-8532-5140-ac79-f5651884ef1b',1,7,'{\"args\":{\"trip\":\"cut\"},\"id\":\"cut\"}','2020-01-01 11:58:29.153563','[operator: confirm 2020-01-01T11:55:02.033083Z, retry compensation 2020-01-01T11:55:07.377314Z] éééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé...','2020-01-01 11:55:02.033083','2020-01-01 11:55:02.033083','2020-01-01 11:55:03.723881',NULL,'2020-01-01 11:58:02.940471'),
('01a2dc01-64a3-7c08-aad8-ef3674f5b9d3','01a2dc01-64a3-7c07-b5f3-02f760000d35','trip','cut',2,'pay',1,'FAILED','d874dfc3-8fd4-5efc-94d8-74dfc3bea9aa',NULL,1,0,NULL,NULL,'pay.Refused','2020-01-01 11:55:02.033083','2020-01-01 11:55:03.723881',NULL,NULL,'2020-01-01 11:55:03.736426'),
('01a2dc01-64a3-7c08-abfd-df2557cb5c7a','01a2dc01-64a3-7c07-b9e2-0c9bc0dd87a6','trip','doubled',1,'seat',1,'SUCCEEDED','f694d287-c6d3-522b-84f6-94d28748550e',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.033199Z]','2020-01-01 11:55:02.033199','2020-01-01 11:55:02.033199',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-acb1-f2a41ae30e1c','01a2dc01-64a3-7c07-b9e2-0c9bc0dd87a6','trip','doubled',2,'pay',1,'SKIPPED','09e40bee-8093-50f7-a809-e40bee5adaf0',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:55:07.413856Z] replaced by round 2','2020-01-01 11:55:02.033199',NULL,NULL,NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-64a3-7c08-ad67-6e6b951e7a30','01a2dc01-64a3-7c07-bd44-cc5279cccfb4','trip','rejected',1,'seat',1,'FAILED','a25288e1-b985-59bd-97a2-5288e19e46dd',NULL,1,0,NULL,NULL,'[full] no seat for \"Zoë\", \\ 茶; sorry','2020-01-01 11:55:02.033320','2020-01-01 11:55:02.033320',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-aec5-c9ba88486de0','01a2dc01-64a3-7c07-bf8c-39a3739e64dc','trip','replaced',1,'seat',1,'SUCCEEDED','e9f4e8cf-58f8-5107-84e9-f4e8cf2057f9',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.033466Z]','2020-01-01 11:55:02.033466','2020-01-01 11:55:02.033466',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-afc0-ca54c24abe89','01a2dc01-64a3-7c07-bf8c-39a3739e64dc','trip','replaced',2,'pay',1,'SKIPPED','e217cac1-3b40-58f3-b3e2-17cac126580d',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:55:07.394715Z] replaced by round 2','2020-01-01 11:55:02.033466',NULL,NULL,NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-64a3-7c08-b0df-473ad56a426b','01a2dc01-64a3-7c08-83d9-ffa24473dff2','trip','replaced-declined',1,'seat',1,'SUCCEEDED','8d08ebb9-f4ea-545f-bb8d-08ebb974779b',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.033616Z]','2020-01-01 11:55:02.033616','2020-01-01 11:55:02.033616',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-b1c9-ea65cfb4320d','01a2dc01-64a3-7c08-83d9-ffa24473dff2','trip','replaced-declined',2,'pay',1,'SKIPPED','c68e785b-06dd-5f70-84c6-8e785be90ebf',NULL,1,0,NULL,NULL,'[operator: fresh 2020-01-01T11:55:07.405978Z] replaced by round 2; declined later','2020-01-01 11:55:02.033616',NULL,NULL,NULL,'2020-01-01 11:55:09.787427'),
('01a2dc01-64a3-7c08-b210-2e76bb07d761','01a2dc01-64a3-7c08-8722-b0a026b17271','trip','replaced-undo',1,'seat',1,'SUCCEEDED','ea0e9e0a-e81d-5a1a-91ea-0e9e0ad4307a',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.033757Z]','2020-01-01 11:55:02.033757','2020-01-01 11:55:02.033757',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-b3ba-39bd2ab08f37','01a2dc01-64a3-7c08-8722-b0a026b17271','trip','replaced-undo',2,'pay',1,'SKIPPED','333abfc7-8bdc-5313-b133-3abfc7035f69','516d40a3-8e72-584c-8a51-6d40a3c8a3d7',1,1,NULL,NULL,'[operator: fresh compensation 2020-01-01T11:55:07.412620Z] replaced by round 2','2020-01-01 11:55:02.033757','2020-01-01 11:55:03.736235','2020-01-01 11:55:03.736304',NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-64a3-7c08-b411-e6eea44d4db3','01a2dc01-64a3-7c08-8b70-5cf216a98ecf','trip','stopped',1,'seat',1,'COMPENSATED','0a4300cd-fe9a-5e1d-9e0a-4300cd30ac0e','a0e74438-bbea-5b59-bda0-e744385579a0',1,1,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.035317Z, confirm compensation 2020-01-01T11:55:09.980967Z]','2020-01-01 11:55:02.035317','2020-01-01 11:55:02.035317','2020-01-01 11:55:09.980967','2020-01-01 11:55:09.980967','2020-01-01 11:55:09.992496'),
('01a2dc01-64a3-7c08-b51f-2c4daa5ad04b','01a2dc01-64a3-7c08-8b70-5cf216a98ecf','trip','stopped',2,'pay',1,'COMPENSATED','e223ac25-9741-5416-a4e2-23ac25c907dc','0b8cd1eb-5643-5a6e-a10b-8cd1ebe61856',1,1,NULL,NULL,'[operator: cancel 2020-01-01T11:55:07.424363Z, confirm compensation 2020-01-01T11:55:09.980967Z] cancelled by an operator','2020-01-01 11:55:02.035317',NULL,'2020-01-01 11:55:07.424363','2020-01-01 11:55:09.980967','2020-01-01 11:55:09.992496'),
('01a2dc01-64a3-7c08-b6a7-5f8addfef521','01a2dc01-64a3-7c08-8f67-0dd84d4e8d7e','trip','to-cancel',1,'seat',1,'SUCCEEDED','8aec099c-9203-5010-b38a-ec099c2ce585',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.035459Z]','2020-01-01 11:55:02.035459','2020-01-01 11:55:02.035459',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-b7de-c9b5b801592f','01a2dc01-64a3-7c08-8f67-0dd84d4e8d7e','trip','to-cancel',2,'pay',1,'SENT','bff0c3da-a59f-59fa-b0bf-f0c3daa6c067',NULL,2,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:55:07.394596','[operator: retry 2020-01-01T11:55:07.394686Z] cancellation requested','2020-01-01 11:55:02.035459',NULL,NULL,NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-64a3-7c08-b87d-208e1c33d98c','01a2dc01-64a3-7c08-936a-f5b2d44193ba','trip','to-confirm',1,'seat',1,'SUCCEEDED','69b84be4-8f3a-536f-b269-b84be41040d1',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.035626Z]','2020-01-01 11:55:02.035626','2020-01-01 11:55:02.035626',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-b9c2-2a6a61637aef','01a2dc01-64a3-7c08-936a-f5b2d44193ba','trip','to-confirm',2,'pay',1,'SENT','5e991f26-d411-529c-945e-991f26dce820',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:55:02.035669',NULL,'2020-01-01 11:55:02.035626',NULL,NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-bac3-731fc4820af3','01a2dc01-64a3-7c08-9776-bea3bfbc9564','trip','to-replace',1,'seat',1,'SUCCEEDED','94a5205d-9058-569a-9a94-a5205d4b884f',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.035762Z]','2020-01-01 11:55:02.035762','2020-01-01 11:55:02.035762',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-bb84-480bbaa7ad73','01a2dc01-64a3-7c08-9776-bea3bfbc9564','trip','to-replace',2,'pay',1,'SENT','cf80e2bf-04f7-5797-91cf-80e2bf213b4e',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:55:02.035787',NULL,'2020-01-01 11:55:02.035762',NULL,NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-bc07-f89fdd19ab5b','01a2dc01-64a3-7c08-9bd4-06c891151b1c','trip','to-retry',1,'seat',1,'SUCCEEDED','d00ed8ed-4ac7-5be0-afd0-0ed8ed8875a4',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.035880Z]','2020-01-01 11:55:02.035880','2020-01-01 11:55:02.035880',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-bd22-08e4ff75e8ac','01a2dc01-64a3-7c08-9bd4-06c891151b1c','trip','to-retry',2,'pay',1,'SENT','016d080d-212c-5439-bb01-6d080d62e65a',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:55:02.035909',NULL,'2020-01-01 11:55:02.035880',NULL,NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-bef5-c7a203958984','01a2dc01-64a3-7c08-9f44-e2ff6d2ce05d','trip','to-supply',1,'seat',1,'SUCCEEDED','0f0a21c9-e07c-5a9a-a30f-0a21c9e3f930',NULL,1,0,NULL,NULL,'[operator: confirm 2020-01-01T11:55:02.036002Z]','2020-01-01 11:55:02.036002','2020-01-01 11:55:02.036002',NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-64a3-7c08-bfae-498131ef8a6b','01a2dc01-64a3-7c08-9f44-e2ff6d2ce05d','trip','to-supply',2,'pay',1,'SENT','a65a55fe-7453-58eb-b8a6-5a55fe23cea3',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:55:02.036031',NULL,'2020-01-01 11:55:02.036002',NULL,NULL,NULL,'2020-01-01 11:55:02.036202'),
('01a2dc01-6aab-7c2f-bd3f-3889ab8d69fd','01a2dc01-64a3-7c07-a9fc-230cba7b64d9','trip','bounced',3,'pack',1,'SUCCEEDED','73fbe3c6-fff9-56c2-9373-fbe3c63fc11c',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:55:03.723412','2020-01-01 11:55:03.723589',NULL,NULL,'2020-01-01 11:55:03.736426'),
('01a2dc01-6aab-7c2f-becb-29d3c74ccfb1','01a2dc01-64a3-7c07-a9fc-230cba7b64d9','trip','bounced',4,'ship',1,'SUCCEEDED','a6db198e-384e-5ac3-86a6-db198e5b8e86',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:55:03.723589','2020-01-01 11:55:03.723655',NULL,NULL,'2020-01-01 11:55:03.736426'),
('01a2dc01-6aab-7c2f-bf77-918d9364d276','01a2dc01-64a3-7c07-a9fc-230cba7b64d9','trip','bounced',5,'mail',1,'OVERDUE','f33c2de8-590b-5462-b1f3-3c2de89451c0',NULL,1,0,'{\"trip\":\"bounced\"}','2020-01-01 13:55:03.723589','mail.Refused','2020-01-01 11:55:03.723655',NULL,NULL,NULL,'2020-01-01 11:55:03.736426'),
('01a2dc01-6aab-7c30-8023-50a4f30d9609','01a2dc01-64a3-7c08-8722-b0a026b17271','trip','replaced-undo',3,'pack',1,'FAILED','f5639fa4-f800-5d7e-b7f5-639fa498419b',NULL,1,0,NULL,NULL,'pack.Refused','2020-01-01 11:55:03.736235','2020-01-01 11:55:03.736304',NULL,NULL,'2020-01-01 11:55:03.736426'),
('01a2dc01-77dc-7c25-ae6e-3c60de28523b','01a2dc01-64a3-7c07-bf8c-39a3739e64dc','trip','replaced',2,'pay',2,'SENT','7129efdc-0f3b-5b11-8871-29efdc3bd184',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:55:07.405848',NULL,'2020-01-01 11:55:07.394715',NULL,NULL,NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-77dc-7c25-af70-9693eae735e5','01a2dc01-64a3-7c08-83d9-ffa24473dff2','trip','replaced-declined',2,'pay',2,'SENT','ce35a34a-8025-581f-83ce-35a34a421884',NULL,1,0,'{\"cause\":\"trip.Booked\"}','2020-01-01 13:55:07.412491',NULL,'2020-01-01 11:55:07.405978',NULL,NULL,NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-77dc-7c25-b08b-a5328cb2b60b','01a2dc01-64a3-7c08-8722-b0a026b17271','trip','replaced-undo',2,'pay',2,'COMPENSATING','333abfc7-8bdc-5313-b133-3abfc7035f69','81f002b0-d98f-584f-bb81-f002b04e16ab',1,1,'{\"trip\":\"replaced-undo\"}','2020-01-01 13:55:07.413730',NULL,'2020-01-01 11:55:02.033757','2020-01-01 11:55:03.736235','2020-01-01 11:55:07.412620',NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-77dc-7c25-b1b8-08ccf38a40bb','01a2dc01-64a3-7c07-b9e2-0c9bc0dd87a6','trip','doubled',2,'pay',2,'SUCCEEDED','2e6b85f8-a215-5a23-b02e-6b85f8e235da',NULL,1,0,NULL,NULL,NULL,'2020-01-01 11:55:07.413856','2020-01-01 11:55:09.787249',NULL,NULL,'2020-01-01 11:55:09.787427'),
('01a2dc01-77dc-7c25-b2a2-870c6d4c11cf','01a2dc01-64a3-7c07-b1f5-81a3df696894','trip','confirmed',3,'pack',1,'SENT','6d88e899-a0a8-5573-846d-88e899d598d7',NULL,1,0,'{\"receipt\":\"R-2\"}','2020-01-01 13:55:37.424366',NULL,'2020-01-01 11:55:07.424421',NULL,NULL,NULL,'2020-01-01 11:55:07.424596'),
('01a2dc01-8230-7c35-966f-f5892ceef8c5','01a2dc01-64a3-7c07-b9e2-0c9bc0dd87a6','trip','doubled',3,'pack',1,'SENT','a71d2707-017c-5170-afa7-1d27077c6fae',NULL,1,0,'{\"receipt\":\"R-1\"}','2020-01-01 13:55:39.787294',NULL,'2020-01-01 11:55:09.787249',NULL,NULL,NULL,'2020-01-01 11:55:09.787427'),
('01a2dc01-8230-7c35-97de-2b934bc9ebe9','01a2dc01-64a3-7c07-b9e2-0c9bc0dd87a6','trip','doubled',2,'pay',3,'SUCCEEDED','09e40bee-8093-50f7-a809-e40bee5adaf0',NULL,0,0,NULL,NULL,NULL,'2020-01-01 11:55:02.033199','2020-01-01 11:55:09.787375',NULL,NULL,'2020-01-01 11:55:09.787427'),
('01a2dc01-b46c-7c1b-9069-efb72d240994','01a2dc01-b46c-7c1b-8dfa-88e4c753d02e','visit','V-1',1,'greet',1,'SENT','3274dc4f-8dcd-5c73-9936-d0cb56eb7298',NULL,1,0,'{\"visit\":\"V-1\"}','2020-01-31 11:55:22.528539',NULL,'2020-01-01 11:55:22.528401',NULL,NULL,NULL,'2020-01-01 11:55:22.528643'),
('01a2dc01-b46c-7c1b-94c9-c3415920e701','01a2dc01-b46c-7c1b-92d3-b4816fd4fb32','tour','T-1',1,'stay',1,'SENT','0f60d021-06da-5a28-8f93-bd7f1229941e',NULL,1,0,'{\"tour\":\"T-1\"}','2020-01-31 11:55:22.580006',NULL,'2020-01-01 11:55:22.579985',NULL,NULL,NULL,'2020-01-01 11:55:22.580119');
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
('016f60f5-ac87-7c04-b262-257d4e123bad','016f60f5-ac87-7c04-b262-257d4e123bad','','RkZ_hfoLHg6gmJ4GhGql9nB~','OWNER','2027-01-03 14:43:50.928171',NULL,'files',NULL),
('016f60f8-4a38-7c01-893e-ec45b9912416','01a2dc01-cc24-7c2a-acf4-350da2339846','old-host','YEYL4xFzQ_st1G_9Vm6K_Qzq','LIVE','2027-01-03 14:43:55.258236',NULL,'handlers/bills.lua added, handlers/desk.lua added, handlers/lib/desk.lua added, handlers/trips.lua added; listener \'charges\' added, listener \'bills\' added, listener \'reminders\' added, listener \'mails\' added, listener \'audit\' added, listener \'ledger\' added, listener \'books\' added, listener \'archive\' added, listener \'office\' added, saga \'visit\' added, saga \'tour\' added, saga \'trip\' added',NULL),
('01a2dc01-536f-7c0d-be3d-af3f1d8751d0','01a2dc01-536f-7c0d-be3d-af3f1d8751d0','','RkZ_hk53CgNsTK61-3J0qGDd','OWNER','2027-01-03 14:43:24.160982',NULL,'charges',NULL),
('01a2dc01-536f-7c0d-bf93-2f81cae556e0','01a2dc01-536f-7c0d-bf93-2f81cae556e0','','RkZ_hGlagEGFTK61-3J0qGDd','OWNER','2027-01-03 14:43:24.173620',NULL,'bills',NULL),
('01a2dc01-536f-7c0e-8083-28aed91cbe22','01a2dc01-536f-7c0e-8083-28aed91cbe22','','RkZ_hDBlma7fTK61-3J0qGDd','OWNER','2027-01-03 14:43:24.186089',NULL,'reminders',NULL),
('01a2dc01-536f-7c0e-813d-fd4363a07cdb','01a2dc01-536f-7c0e-813d-fd4363a07cdb','','YD3-xpzfYcYXGJK1prZ8KDcs','OWNER','2027-01-03 14:43:50.860121',NULL,'mails',NULL),
('01a2dc01-536f-7c0e-82ec-f244c696365b','01a2dc01-536f-7c0e-82ec-f244c696365b','','RkZ_h9ZSAColGJK1prZ8KDcs','OWNER','2027-01-03 14:43:50.861882',NULL,'audit',NULL),
('01a2dc01-536f-7c0e-834d-fd12ec89da85','01a2dc01-536f-7c0e-834d-fd12ec89da85','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-03 14:43:50.863253',NULL,'ledger',NULL),
('01a2dc01-536f-7c0e-844f-96e5cc69bd2b','01a2dc01-536f-7c0e-844f-96e5cc69bd2b','','RkZ_h52Zqg-TGJK1prZ8KDcs','OWNER','2027-01-03 14:43:50.869024',NULL,'books',NULL),
('01a2dc01-536f-7c0e-85db-e02015b1d8c3','01a2dc01-536f-7c0e-85db-e02015b1d8c3','','RkZ_h3Wj2CtLGJK1prZ8KDcs','OWNER','2027-01-03 14:43:50.870440',NULL,'archive',NULL),
('01a2dc01-536f-7c0e-8694-545a05149281','01a2dc01-536f-7c0e-8694-545a05149281','','RkZ_hUuBavkPGJK1prZ8KDcs','OWNER','2027-01-03 14:43:50.926991',NULL,'office',NULL),
('01a2dc01-536f-7c0e-872d-bdf32c9a26e0','01a2dc01-536f-7c0e-872d-bdf32c9a26e0','','zl0IYXmbFwFaGJK1prZ8KDcs','OWNER','2027-01-03 14:43:50.880029',NULL,'visit',NULL),
('01a2dc01-536f-7c0e-88ce-2746a54a4f34','01a2dc01-536f-7c0e-88ce-2746a54a4f34','','iOjvJ6oMEOECGJK1prZ8KDcs','OWNER','2027-01-03 14:43:50.882152',NULL,'tour',NULL),
('01a2dc01-536f-7c0e-8963-444a9de3b880','01a2dc01-536f-7c0e-8963-444a9de3b880','','fMFTiUeDFHwF0tzpzptaDHJa','OWNER','2027-01-03 14:43:24.336468',NULL,'trip',NULL);
CREATE TABLE `TOPIC_COMPACTION` (
  `topic_name` varchar(255) NOT NULL,
  `compacted_through` bigint(20) NOT NULL,
  PRIMARY KEY (`topic_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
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
('00000000-0000-4000-8000-0000000000c1','2020-01-01 11:58:03.293915',NULL,7,NULL,'2020-01-01 11:58:03.289572',0,1);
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
