INSERT INTO ${high_water_mark_store_table}
       (topic_name, high_water_mark, topic_start)
VALUES ('event-store:archive', 0, 0)
