-- Moves the event store's mark to the committed counter, whoever has its lease.
-- It checks the counter again, as mark_advance does.
-- not for: postgres
-- ?1 the counter's value
UPDATE ${high_water_mark_store_table} SET high_water_mark = ?1
 WHERE topic_name = 'event-store' AND high_water_mark < ?1
   AND ?1 <= (SELECT val FROM ${event_store_global_position_table} WHERE id = 1)
