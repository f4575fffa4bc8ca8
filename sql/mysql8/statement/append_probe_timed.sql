-- MySQL refuses it without one of the privileges UPDATE, DELETE and LOCK TABLES.
SELECT /*+ MAX_EXECUTION_TIME(100) */ 1 FROM `${event_store_table}` WHERE FALSE FOR UPDATE
