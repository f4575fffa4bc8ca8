-- Conflicts with a takeover.
UPDATE ${partition_ownership_table}
   SET generation = @mark(generation)
 WHERE consumer_type = ?1 AND consumer_name = ?2 AND instance_id = ?3;
UPDATE ${partition_ownership_table}
   SET generation = @unmark(generation)
 WHERE consumer_type = ?1 AND consumer_name = ?2 AND instance_id = ?3;
