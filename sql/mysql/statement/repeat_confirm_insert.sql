-- Like repeat_confirm, for a user who may only emit typed events.
-- not for: sqlite postgres mysql8 h2 hsqldb
INSERT INTO ${typed_types_table} (event_type, digest)
SELECT CONCAT('moontide.repeat ', CONNECTION_ID()), '' FROM DUAL WHERE @@rpl_semi_sync_master_enabled
