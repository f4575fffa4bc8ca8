-- Conflicts with every other step of the rebuild.
UPDATE ${rebuilds_table}
   SET keep_us = @mark(keep_us)
 WHERE projection = ?1;
UPDATE ${rebuilds_table}
   SET keep_us = @unmark(keep_us)
 WHERE projection = ?1;
