-- The statements that create a table's owed indexes. The concurrent ones can be interrupted anywhere.
-- An unfinished index has the name of its record, so no other one is dropped.
-- not for: sqlite mysql
-- ?1 table  ?2 the columns that no longer want an index, separated by commas
-- ?3 CONCURRENTLY, or empty for a transaction that blocks the table's writers for about two seconds at most
WITH indexes AS (
    SELECT i.indkey[0] AS attnum, c.relname, i.indisvalid
      FROM pg_index AS i JOIN pg_class AS c ON c.oid = i.indexrelid
     WHERE i.indrelid = @table_oid(?1) AND i.indnatts = 1 AND i.indpred IS NULL
), owed AS (
    SELECT m.*, 'idx_' || ?1::text || '_' || m.attname AS usual,
           (SELECT indisvalid FROM indexes WHERE relname = m.name) AS finished,
           m.attname <> ALL (string_to_array(lower(?2::text), ','))
           AND m.attnum NOT IN (SELECT attnum FROM indexes WHERE indisvalid AND relname <> m.name) AS lacks
      FROM @owed_indexes AS m WHERE m.attrelid = @table_oid(?1)
)
SELECT statement FROM (
    SELECT 0, -1, format('SET LOCAL statement_timeout = %s', 1 + 2000 / count(*)) FROM owed
    HAVING ?3::text = '' AND count(*) > 0
    UNION ALL
    -- Pages keep room for updates only if a field has no index.
    SELECT 0, 0, format('ALTER TABLE %I RESET (fillfactor)', relname) FROM pg_class AS t
     WHERE oid = @table_oid(?1) AND 'fillfactor=50' = ANY (reloptions)
       AND EXISTS (SELECT FROM owed) AND NOT EXISTS (
           SELECT FROM pg_attribute
            WHERE attrelid = t.oid AND attnum > 0 AND NOT attisdropped
              AND attname NOT IN ('message_id', 'state')
              AND attnum NOT IN (SELECT attnum FROM indexes WHERE relname NOT IN (SELECT name FROM owed)
                                 UNION SELECT attnum FROM owed WHERE lacks))
    UNION ALL
    SELECT attnum, 1, format('DROP INDEX CONCURRENTLY %I', name) FROM owed
     WHERE NOT finished OR (finished AND NOT lacks)
    UNION ALL
    SELECT attnum, 2, format('CREATE INDEX %s %I ON %I USING %s (%I)', ?3::text, name, ?1::text,
                             CASE WHEN atttypid = 'bytea'::regtype THEN 'hash' ELSE 'btree' END, attname)
      FROM owed WHERE lacks AND finished IS NOT TRUE
    UNION ALL
    SELECT attnum, 3, format('ALTER INDEX %I RENAME TO %I', name,
                             CASE WHEN length(usual) <= 63 AND to_regclass(quote_ident(usual)) IS NULL
                                  THEN usual ELSE 'idx_' || md5(name) END)
      FROM owed WHERE lacks
    UNION ALL
    SELECT attnum, 4, format('DROP STATISTICS %I', name) FROM owed
) AS s (attnum, step, statement)
 -- A transaction cannot drop the remains of a concurrent creation without blocking readers.
 WHERE ?3::text <> '' OR NOT EXISTS (SELECT FROM owed WHERE finished IS NOT NULL)
 ORDER BY step, attnum
