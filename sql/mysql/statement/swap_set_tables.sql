-- Statements that replace a set of tables atomically.
-- ?1 live suffix  ?2 incoming suffix  ?3 new suffix of the live tables
-- A test of the privileges renames a set and renames it back, with ?2 equal to ?3.
WITH stems AS (
    SELECT stem FROM @set_of(?2) AS t
    UNION SELECT stem FROM @set_of(?1) AS t WHERE CHAR_LENGTH(?1) > 0
), renames AS (
    SELECT 1 AS step, CONCAT(s.stem, @name(?1)) AS name, CONCAT(s.stem, @name(?3)) AS target
      FROM stems AS s
      JOIN information_schema.tables AS l
        ON l.table_schema = DATABASE() AND l.table_type = 'BASE TABLE'
       AND CAST(@name(l.table_name) AS BINARY) = CAST(CONCAT(s.stem, @name(?1)) AS BINARY)
    UNION ALL SELECT 2, CONCAT(stem, @name(?2)), CONCAT(stem, @name(?1)) FROM stems
)
SELECT CONCAT('RENAME TABLE ',
              GROUP_CONCAT(@quoted(name), ' TO ', @quoted(target) ORDER BY step SEPARATOR ', '))
  FROM renames
