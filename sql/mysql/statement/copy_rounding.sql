-- See the statement for PostgreSQL. MySQL rounds a time and MariaDB cuts it, unless
-- sql_mode says otherwise.
SELECT 'float', 0, SECOND(CAST('2000-01-01 00:00:00.9' AS DATETIME)), 1
