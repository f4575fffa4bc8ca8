-- No value is known that both engines report for an identity column.
SELECT 0 WHERE ?1 IS NULL
