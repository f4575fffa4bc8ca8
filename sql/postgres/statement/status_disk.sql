-- The server shows no free space, so this makes it write a temporary file of
-- about 100 kB, which fails on a full disk. That needs no privilege.
-- not for: mysql8 standard
-- Gives: a path of the database or NULL, and the free bytes there. If those are
-- NULL, the path is on this machine.
SELECT NULL::text, count(*)
  FROM set_config('work_mem', '64kB', true) AS memory,
       generate_series(length(memory), 8000)
