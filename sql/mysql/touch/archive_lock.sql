-- Conflicts with another program that works on this archive.
UPDATE ${archives_table}
   SET events = @mark(events)
 WHERE id = ?1;
UPDATE ${archives_table}
   SET events = @unmark(events)
 WHERE id = ?1;
