-- Follows rules.sql in a run that has handlers/extras.lua.

CREATE TABLE legacy (
  id INTEGER PRIMARY KEY, event_id TEXT, type TEXT DEFAULT 'Sold', aggregate_id TEXT, payload TEXT, sent_at TEXT);
CREATE TRIGGER request_errand AFTER INSERT ON legacy BEGIN
  INSERT INTO moontide_job_requests (event_type, payload, options)
  VALUES ('Requested', new.payload, json_object('unique', new.event_id));
END;

DROP VIEW extras_expected;
CREATE TEMP VIEW extras_expected AS
WITH added AS MATERIALIZED (SELECT key, n, place FROM events WHERE type = 'Added')
SELECT value, added.key, n, place FROM added, json_each('["joined added", "joined echoed", "book"]')
UNION ALL SELECT 'firsts', '' || (member(payload, 'n')), n, place FROM added
  JOIN event_store ON aggregate_type = 'thing' AND aggregate_id = key AND sequence_no = 0
UNION ALL SELECT iif(n % 3 = 1, 'Receipted', 'Booked'), type || n, n, place FROM events
  WHERE type IN ('Deposited', 'Credited', 'Reserved', 'Claimed') AND n % 3 <> 2
UNION ALL SELECT 'inline', '' || n, n, place FROM added WHERE n % 4 = 0
UNION ALL SELECT value, '' || n, n, place FROM added, json_each('["later", "shop", "errand"]') WHERE n % 3 = 1;

DROP VIEW extras_applied;
CREATE TEMP VIEW extras_applied AS
SELECT 'joined added', read_model_id, value, key FROM joined, json_each(state, '$.added')
UNION ALL SELECT 'joined echoed', read_model_id, value, key FROM joined, json_each(state, '$.echoed')
UNION ALL SELECT 'firsts', read_model_id, value, key FROM firsts, json_each(state, '$.seen');

CREATE TEMP VIEW "finally: each replaced state is retracted once" AS
SELECT (SELECT state ->> 'count' FROM total) AS total, count(*) AS added FROM events WHERE type = 'Added'
HAVING ifnull(total, 0) <> added;

CREATE TEMP VIEW "finally: each row of another program's outbox is marked as sent" AS
SELECT id FROM legacy WHERE sent_at IS NULL;
