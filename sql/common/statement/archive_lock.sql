-- ?1 id
SELECT id, file, state, digest, created_at, events, progress,
       first_position, last_position
  FROM ${archives_table}
 WHERE id = ?1::uuid
   @for_update
