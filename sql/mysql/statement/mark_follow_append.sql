-- Moves the event store's mark to the counter, if mark_follow_hold has locked
-- it. Each position up to the counter is committed or commits with this
-- transaction. One statement for both steps would need a temporary table, which
-- takes as long as a commit.
-- not for: sqlite postgres
UPDATE ${high_water_mark_store_table}
   SET high_water_mark = greatest(high_water_mark,
       (SELECT val FROM ${event_store_global_position_table} WHERE id = 1))
 WHERE topic_name = 'event-store' AND @`moontide_mark` = 1
