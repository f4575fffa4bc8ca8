-- Sets a consumer running with a new epoch, after a rebuild's reset.
-- ?1 id  ?2 epoch  ?3 now
UPDATE ${consumers_table}
   SET state = NULL, halt_reason = NULL, epoch = ?2::bigint,
       state_since = ?3::timestamptz
 WHERE id = ?1::text::uuid
