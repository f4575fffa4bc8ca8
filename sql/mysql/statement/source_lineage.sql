-- A text that changes when another server takes over, but not at a restart.
-- Replication requires a different id on each server.
SELECT CAST(@@server_id AS CHAR)
