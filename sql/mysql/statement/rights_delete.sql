-- Deletes nothing, but fails if the user lacks the DELETE privilege. It is
-- filled in for one table at a time, whose name may be a reserved word.
-- not for: postgres sqlite
DELETE FROM `${event_store_table}` WHERE FALSE
