-- The channel on which the hosts of these tables are notified of new work. The
-- append routine uses it too (schema/18-append.sql).
-- not for: sqlite mysql
SELECT 'moontide_' || '${high_water_mark_store_table}'::regclass::oid
