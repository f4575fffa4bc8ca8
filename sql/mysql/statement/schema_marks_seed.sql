-- An existing mark is kept.
INSERT INTO ${high_water_mark_store_table}
       (topic_name, high_water_mark, topic_start)
VALUES ('event-store', 0, 0), ('event-capture', 0, 0)
    ON DUPLICATE KEY UPDATE topic_name = topic_name
