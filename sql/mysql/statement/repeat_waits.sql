SELECT 1 FROM DUAL WHERE @@rpl_semi_sync_master_enabled
