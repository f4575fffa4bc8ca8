-- Conflicts with a claim of a job that an emit keeps.
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
  STRAIGHT_JOIN ${jobs_table} AS j
   SET j.attempts = @mark(j.attempts)
 WHERE j.id = these.v;
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
  STRAIGHT_JOIN ${jobs_table} AS j
   SET j.attempts = @unmark(j.attempts)
 WHERE j.id = these.v;
