-- A text that changes when another server takes over, but not at a restart.
-- A promotion starts a new timeline, which the control file shows only after
-- the next checkpoint.
SELECT (SELECT system_identifier FROM pg_control_system()) || '/' ||
       CASE WHEN pg_is_in_recovery()
            THEN (SELECT upper(lpad(to_hex(timeline_id), 8, '0'))
                    FROM pg_control_checkpoint())
            ELSE left(pg_walfile_name(pg_current_wal_lsn()), 8) END
