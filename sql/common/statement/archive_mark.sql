-- The highest archived position. There is no row before the first archive.
SELECT topic_start FROM ${high_water_mark_store_table}
 WHERE topic_name = 'event-store:archive'
