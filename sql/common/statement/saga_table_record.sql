-- Records the table of a saga's instances. A new epoch fences other hosts.
-- ?1 consumer id  ?2 table, or NULL for the shared one
UPDATE ${consumers_table}
   SET saga_table = ?2::text, epoch = coalesce(epoch, 0) + 1
 WHERE id = ?1::text::uuid
