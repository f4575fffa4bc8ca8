-- Whether there is a table with this suffix, or with this name in any case.
-- ?1 suffix, or empty  ?2 name, or NULL
SELECT 1 FROM sqlite_schema
 WHERE type = 'table' AND (?1 <> '' AND substr(name, -length(?1)) = ?1 OR lower(name) = lower(?2))
 LIMIT 1
