-- Everything in the schema that stores rows.
SELECT t.name FROM sqlite_master AS t
 WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite!_%' ESCAPE '!'
 ORDER BY 1
