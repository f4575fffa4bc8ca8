-- The rules of runs with handlers/crashes.lua, in which one number kills every process that handles it.

CREATE TEMP TABLE crashes (site TEXT, n INTEGER);

DROP VIEW extras_expected;
CREATE TEMP VIEW extras_expected AS
SELECT value, '' || n, n, place FROM events, json_each('["fragile", "fragile deadline"]')
WHERE events.type = 'Added' AND n NOT IN (SELECT n FROM crashes WHERE site <> 'deadline' OR value <> 'fragile');

CREATE TEMP VIEW fragile_letters AS
SELECT iif(resolved_key = '', 'key', 'handler') AS site, n, status, failure_count, substr(failure_reason, 1, 6) AS class
  FROM consumer_undelivered_messages JOIN consumers ON consumers.id = consumer_id
  LEFT JOIN events ON place = message_position WHERE consumer_name = 'fragile'
UNION ALL SELECT 'deadline', 0 + saga_id, status, attempts, substr(failure_reason, 1, 6) FROM saga_deadlines;

-- Only a supervisor learns the key that a process was handling.
CREATE TEMP VIEW expected_letters AS
SELECT iif(site = 'handler' AND NOT EXISTS (SELECT 1 FROM replaced_workers), 'key', site), n, 'DEAD_LETTER', 2, 'crash:'
FROM crashes;

CREATE TEMP VIEW "finally: only the fatal number is a dead letter" AS
SELECT * FROM fragile_letters EXCEPT SELECT * FROM expected_letters;

CREATE TEMP VIEW "finally: the fatal number is a dead letter" AS
SELECT * FROM expected_letters EXCEPT SELECT * FROM fragile_letters;

-- Without a supervisor, finding the message takes two more crashes.
CREATE TEMP VIEW "finally: each crash uses an attempt" AS
SELECT count(*) AS crashes FROM crashes
HAVING count(*) NOT BETWEEN 2 AND iif(EXISTS (SELECT 1 FROM replaced_workers), 2, 4);

CREATE TEMP VIEW "always: a crash uses no attempt of another message" AS
SELECT * FROM notes WHERE consumer LIKE 'fragile%' AND attempt > 1;
