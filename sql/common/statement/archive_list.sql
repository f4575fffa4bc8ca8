-- Every archive, oldest first.
SELECT id, file, state, digest, created_at, events, progress,
       first_position, last_position
  FROM ${archives_table}
 ORDER BY created_at, id
