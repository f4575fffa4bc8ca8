-- Conflicts with archive_gate_close. The row exists once an archive has begun.
UPDATE ${high_water_mark_store_table}
   SET topic_start = @mark(topic_start)
 WHERE topic_name = 'event-store:archive';
UPDATE ${high_water_mark_store_table}
   SET topic_start = @unmark(topic_start)
 WHERE topic_name = 'event-store:archive';
