-- MySQL waits at least a second for a lock, unless a time limit ends the wait.
SELECT /*+ MAX_EXECUTION_TIME(50) */ 1 FROM `${event_store_table}` WHERE FALSE
