-- Conflicts with a move of the start.
UPDATE ${high_water_mark_store_table}
   SET topic_start = @mark(topic_start)
 WHERE topic_name = ?1;
UPDATE ${high_water_mark_store_table}
   SET topic_start = @unmark(topic_start)
 WHERE topic_name = ?1;
