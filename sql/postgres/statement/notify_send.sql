-- Notifies waiting hosts when the transaction commits. A full notification
-- queue would make the commit fail, so nothing is sent once it is half full,
-- and hosts rely on polling.
-- not for: sqlite mysql
SELECT pg_notify('moontide_' || '${high_water_mark_store_table}'::regclass::oid,
                 '')
 WHERE pg_notification_queue_usage() < 0.5
