-- Appenders queue for the counter, so this returns after those that have waited
-- for a locked table. It is filled in for one counter at a time.
-- not for: postgres sqlite
SELECT 1 FROM `${event_store_table}` @for_share
