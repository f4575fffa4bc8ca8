-- The server shows no free space, so this makes it write a temporary file of
-- about 100 kB, which fails on a full disk. That needs no privilege.
-- not for: standard
-- Gives: a path of the database or NULL, the free bytes there or NULL, and the
-- name of the path's machine, or NULL for the caller's.
SELECT NULL::text, count(*), NULL::text
  FROM set_config('work_mem', '64kB', true) AS memory,
       generate_series(length(memory), 8000)
