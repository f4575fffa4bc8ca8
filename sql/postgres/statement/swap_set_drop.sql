-- Statements that drop a set of tables.
-- ?1 suffix
SELECT 'DROP TABLE ' || string_agg(quote_ident(name), ', ') FROM @set_of(?1) AS t
HAVING count(*) > 0
