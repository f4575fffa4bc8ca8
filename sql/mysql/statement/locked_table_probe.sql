-- Reads nothing, but times out if the table is locked. It is filled in for one
-- table at a time, whose name may be a reserved word.
-- not for: postgres sqlite
SELECT 1 FROM `${event_store_table}` WHERE FALSE
