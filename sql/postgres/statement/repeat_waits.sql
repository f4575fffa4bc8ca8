-- Gives a row if commits wait for a replica.
-- not for: sqlite mysql8 h2 hsqldb
SELECT 1::bigint WHERE current_setting('synchronous_standby_names') <> ''
