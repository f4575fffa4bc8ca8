-- Marks a run as live until the session ends. Gives the start of its schemas'
-- names, or no row if the lock is taken.
-- ?1 24 hexadecimal digits
-- not for: sqlite h2 hsqldb
SELECT run FROM concat('moontide_scratch_00000000', ?1::text) AS run
 WHERE pg_try_advisory_lock(1836019566, hashtext(run) & 2147483647)
