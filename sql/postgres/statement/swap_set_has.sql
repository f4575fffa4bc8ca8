-- Whether there is a table with this suffix, or with this name in any case.
-- ?1 suffix, or empty  ?2 name, or NULL
SELECT 1 FROM pg_class
 WHERE relkind IN ('r', 'p') AND pg_table_is_visible(oid)
   AND (?1::text <> '' AND right(relname::text, length(?1::text)) = ?1::text
        OR lower(relname::text) = lower(?2::text))
 LIMIT 1
