-- The capture topic's mark. It may have passed positions that were rolled back.
SELECT high_water_mark FROM ${high_water_mark_store_table}
 WHERE topic_name = 'event-capture'
