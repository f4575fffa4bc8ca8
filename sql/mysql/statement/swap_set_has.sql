-- Whether there is a table with this suffix, or with this name in any case.
-- ?1 suffix, or empty  ?2 name, or NULL
SELECT 1 FROM information_schema.tables
 WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE'
   AND (CHAR_LENGTH(?1) > 0 AND RIGHT(@name(table_name), CHAR_LENGTH(?1)) = @name(?1)
        OR @name(table_name) = @name(?2))
 LIMIT 1
