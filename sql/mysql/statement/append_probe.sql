-- Locks no row, but fails at once if the table cannot be written. It is filled
-- in for one table at a time. In MySQL, NOWAIT applies only to rows.
-- not for: postgres sqlite mysql8
SELECT 1 FROM `${event_store_table}` WHERE FALSE FOR UPDATE NOWAIT
