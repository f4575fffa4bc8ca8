-- The highest archived position. There is no row before the first archive, so
-- hosts need no optional table to learn that nothing is archived.
SELECT topic_start FROM ${high_water_mark_store_table}
 WHERE topic_name = 'event-store:archive'
