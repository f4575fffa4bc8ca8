-- Returns a row unless another session is creating the table's indexes. The lock ends with the session.
-- not for: sqlite mysql
-- ?1 table  ?2 whether the session can keep a lock
SELECT 1 WHERE CASE WHEN ?2::boolean
                    THEN pg_try_advisory_lock(1836019567, hashtext(current_schema() || '.' || ?1::text))
                    ELSE true END
