-- The rules of runs with handlers/changes.lua.

INSERT INTO edits VALUES ('grown', 2), ('helped', 2), ('giver', 2), ('taker', 2), ('taker', 3), ('billing', 2);

DROP VIEW extras_expected;
CREATE TEMP VIEW extras_expected AS
SELECT value, '' || n, n, place FROM events, json_each('["grown", "helped", "billing", "moved"]')
  WHERE events.type = 'Added'
UNION ALL SELECT 'shipped', '' || n, n, place FROM events WHERE type = 'Shipped'
UNION ALL SELECT 'wrapped', '' || n, n, place FROM events WHERE type = 'Wrapped'
  AND (NOT EXISTS (SELECT 1 FROM rollbacks) OR n IN (SELECT n FROM notes WHERE consumer = 'wrapped'));

CREATE TEMP VIEW "always: an added event type uses no attempt" AS
SELECT failure_reason FROM consumer_undelivered_messages
WHERE failure_reason LIKE '%has no apply%' AND failure_count > 0 AND NOT EXISTS (SELECT 1 FROM rollbacks)
  AND NOT EXISTS (SELECT 1 FROM faults WHERE kind LIKE 'kill%');

CREATE TEMP VIEW "always: a newer state uses no attempt of a deadline" AS
SELECT failure_reason FROM saga_deadlines
WHERE failure_reason LIKE '%newer revision%' AND attempts > 0 AND NOT EXISTS (SELECT 1 FROM faults);

CREATE TEMP VIEW "finally: a buffered command has appended once" AS
SELECT n, (SELECT count(*) FROM event_store WHERE event_type = 'Shipped' AND member(payload, 'n') = n) AS shipped
FROM events WHERE type = 'Added' AND shipped <> 1;
