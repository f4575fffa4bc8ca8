-- Counts the listed transactions that write, but have not drawn a position.
-- Drawing one locks the sequence.
-- not for: sqlite mysql
-- ?1 virtual transaction ids, separated by spaces  ?2 the sequence, or NULL
SELECT count(*) FROM (
    SELECT FROM pg_catalog.pg_locks AS l
     WHERE l.virtualtransaction = ANY (string_to_array(?1::text, ' '))
     GROUP BY l.virtualtransaction
    HAVING bool_or(l.locktype = 'transactionid' OR l.mode = 'RowExclusiveLock')
       AND bool_or(l.granted AND l.mode = 'RowExclusiveLock'
                   AND l.relation = to_regclass(?2::text)) IS NOT TRUE
) AS waiters
