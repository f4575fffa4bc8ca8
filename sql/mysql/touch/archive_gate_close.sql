-- The first row aborts the holders of archive_gate_pass. The second conflicts
-- with those that are already committing.
UPDATE ${schema_version_table}
   SET version = @mark(version)
 WHERE id = 1;
UPDATE ${schema_version_table}
   SET version = @unmark(version)
 WHERE id = 1;
UPDATE ${high_water_mark_store_table}
   SET topic_start = @mark(topic_start)
 WHERE topic_name = 'event-store:archive';
UPDATE ${high_water_mark_store_table}
   SET topic_start = @unmark(topic_start)
 WHERE topic_name = 'event-store:archive';
