-- The generator's own account of each event. `text` and `ref` are the values before they were spelled as JSON.
CREATE TABLE given (n INTEGER PRIMARY KEY, id TEXT, entrance TEXT, type TEXT, key TEXT, ref TEXT, text BLOB,
  fate INTEGER, later INTEGER, payload TEXT, metadata TEXT);

-- The messages that the relay and the route have sent.
CREATE TABLE sent (publisher TEXT, id TEXT, type TEXT, key TEXT, payload TEXT, metadata TEXT);

CREATE VIEW noted AS SELECT * FROM given WHERE type IN ('app.Noted', 'app.Legacy');

CREATE VIEW letters AS
SELECT consumer_name AS consumer, status, failure_reason AS reason, given.*
  FROM CONSUMER_UNDELIVERED_MESSAGES
  JOIN CONSUMERS ON CONSUMERS.id = consumer_id
  LEFT JOIN EVENT_STORE ON source_name = 'event-store' AND global_position = message_position
  LEFT JOIN given ON given.id = EVENT_STORE.id;

-- A batch has ended when no retry is left.
CREATE VIEW retrying AS
SELECT status FROM CONSUMER_UNDELIVERED_MESSAGES WHERE status IN ('FAILED', 'WAITING')
UNION ALL SELECT status FROM SAGA_DEADLINES WHERE status = 'FAILED'
UNION ALL SELECT status FROM MOONTIDE_JOBS WHERE status NOT IN ('done', 'failed', 'scheduled')
UNION ALL SELECT status FROM OUTBOX WHERE status IN ('pending', 'processing');

CREATE VIEW scheduled AS
SELECT 1 FROM SAGA_DEADLINES WHERE status = 'PENDING'
UNION ALL SELECT 1 FROM MOONTIDE_JOBS WHERE status = 'scheduled'
UNION ALL SELECT 1 FROM MOONTIDE_OUTBOX_DELAYS;

CREATE VIEW wanted AS
SELECT n, later FROM noted WHERE fate < 2 UNION ALL SELECT n, later FROM given WHERE type = 'app.Wanted';

CREATE VIEW expected_failures AS
SELECT column1 AS consumer, n FROM noted, (VALUES ('things'), ('teller'), ('herald')) WHERE fate >= 2
UNION ALL SELECT 'timer', n FROM given WHERE type = 'app.Asked' AND fate >= 2;

CREATE VIEW expected AS
SELECT column1 AS consumer, n FROM noted, (VALUES ('teller'), ('herald'), ('echo'), ('app.Mailed')) WHERE fate < 2
UNION ALL SELECT column1, n FROM noted, (VALUES ('firsts'), ('joined'), ('app.Mapped'))
UNION ALL SELECT column1, n FROM given, (VALUES ('planner'), ('app.Answered')) WHERE type = 'app.Claimed'
UNION ALL SELECT 'joined', n FROM given WHERE type = 'app.Captured'
UNION ALL SELECT 'joined', n FROM given WHERE type IN ('app.Noted', 'app.Legacy', 'app.Captured') AND key <> ref
UNION ALL SELECT 'account', n FROM noted WHERE fate < 2 AND later <> 2
UNION ALL SELECT 'wallet', n FROM given WHERE entrance = 'command' AND later <> 2
UNION ALL SELECT 'inline', n FROM wanted
UNION ALL SELECT iif(later < 2, 'work', 'gave up'), n FROM wanted
UNION ALL SELECT column1, n FROM given, (VALUES ('claim'), ('app.Reminded')) WHERE type = 'app.Asked'
UNION ALL SELECT 'timer', n FROM given WHERE type = 'app.Asked' AND fate < 2
UNION ALL SELECT 'packed', n FROM given WHERE type = 'app.Packed'
UNION ALL SELECT 'scanned', n FROM given WHERE type = 'app.Scanned';

CREATE VIEW applied AS
SELECT consumer, n FROM notes WHERE consumer NOT IN ('chore', 'priced', 'due', 'order')
UNION ALL SELECT 'echo', payload ->> 'n' FROM EVENT_CAPTURE_RECORDS
  WHERE event_type = 'app.Echoed' AND json_type(payload, '$.n') = 'integer'
    AND json_type(metadata, '$.causation_id') IS NOT NULL -- the handler's own value stays, even null
UNION ALL SELECT type, payload ->> 'n' FROM sent
  WHERE publisher = 'mail' OR (publisher, type) = ('services', 'app.Answered')
UNION ALL SELECT 'app.Mailed', payload ->> 'n' FROM OUTBOX WHERE status = 'parked' AND event_type = 'app.Bounced'
UNION ALL SELECT 'firsts', value FROM firsts, json_each(state, '$.seen')
UNION ALL SELECT 'joined', item.value FROM joined, json_each(state) AS list, json_each(list.value) AS item
UNION ALL SELECT substr(aggregate_type, 5), payload ->> 'n' FROM EVENT_STORE
  WHERE aggregate_type IN ('app.account', 'app.wallet')
UNION ALL SELECT iif(type = 'app.Packed', 'packed', 'scanned'), n FROM letters WHERE consumer = 'parcel';

CREATE VIEW stored AS
SELECT id, event_type AS type, aggregate_id AS key, payload, metadata FROM EVENT_STORE
UNION ALL SELECT id, event_type, message_key, payload, metadata FROM EVENT_CAPTURE_RECORDS;

-- Each row is a fault.
CREATE VIEW faults AS
SELECT 'an event is not stored as it was given', n FROM given
 WHERE entrance <> 'command' AND type <> 'app.Wanted' AND NOT EXISTS (SELECT 1 FROM stored
   WHERE stored.id = given.id AND (stored.type, stored.key, stored.payload) = (given.type, given.key, given.payload)
     AND (entrance = 'inbox' OR stored.metadata IS given.metadata))
UNION ALL
SELECT 'a consumer is not active', consumer_name FROM CONSUMERS WHERE state <> 'ACTIVE'
UNION ALL
SELECT 'a handler failed unasked', printf('%s, event %d: %s', consumer, n, reason) FROM letters
 WHERE NOT coalesce(CASE consumer
   WHEN 'parcel' THEN iif(type = 'app.Scanned',
     ref NOT IN (SELECT ref FROM notes WHERE consumer = 'packed'),
     reason LIKE 'unique: %' AND ref IN (SELECT ref FROM notes WHERE consumer = 'packed'))
   ELSE fate >= 2 AND reason LIKE 'error:%' AND consumer IN ('things', 'teller', 'herald', 'timer', 'order') END, 0)
UNION ALL
SELECT 'a deadline failed unasked', failure_reason FROM SAGA_DEADLINES
 WHERE status <> 'PENDING' AND NOT (name = 'due' AND payload_json ->> 'later' >= 2)
UNION ALL
SELECT 'a dead letter is missing', consumer || n FROM (
  SELECT * FROM expected_failures EXCEPT SELECT consumer, n FROM letters)
UNION ALL
SELECT 'an event is not applied once', printf('%s, event %d: %+d', consumer, n, sum(times))
  FROM (SELECT *, -1 AS times FROM expected UNION ALL SELECT *, 1 FROM applied)
 GROUP BY consumer, n HAVING sum(times) <> 0
UNION ALL
SELECT 'an event is not journaled once', id
  FROM (SELECT id, -1 AS times FROM EVENT_STORE UNION ALL SELECT id, 1 FROM journal) GROUP BY id HAVING sum(times) <> 0
UNION ALL
SELECT 'an event is not routed once, as it is stored', id FROM (
  SELECT id, event_type AS type, aggregate_id AS key, payload, -1 AS times FROM EVENT_STORE
  UNION ALL SELECT id, type, key, payload, 1 FROM sent WHERE publisher = 'partner')
 GROUP BY id, type, key, payload HAVING sum(times) <> 0
UNION ALL
SELECT 'a handler received other text', consumer || n FROM notes JOIN given USING (n)
 WHERE notes.ref <> given.ref OR notes.text <> given.text
UNION ALL
SELECT 'an order has not sent its first command once', key FROM (
  SELECT DISTINCT key, -1 AS times FROM given WHERE type = 'app.Ordered' AND fate < 2
  UNION ALL SELECT key, 1 FROM sent WHERE publisher = 'services' AND type = 'app.Pay')
 GROUP BY key HAVING sum(times) <> 0
UNION ALL
SELECT 'a total is wrong', ref FROM (
  SELECT ref, count FROM things UNION ALL SELECT read_model_id, -(state ->> 'count') FROM totals)
 GROUP BY ref HAVING sum(count) <> 0
UNION ALL
SELECT 'a tally is wrong', ref FROM (SELECT ref, times FROM tally UNION ALL SELECT ref, -1 FROM noted)
 GROUP BY ref HAVING sum(times) <> 0
UNION ALL
SELECT 'a command had a wrong state', id FROM EVENT_STORE
 WHERE event_type = 'app.Booked' AND payload ->> 'before' <> sequence_no
UNION ALL
SELECT 'a decision missed an event', given.n FROM EVENT_STORE AS seat
  JOIN given ON given.type = 'app.Claimed' AND given.ref = seat.aggregate_id
  JOIN EVENT_STORE AS earlier ON earlier.id = given.id AND earlier.global_position < seat.global_position
 WHERE seat.aggregate_type = 'app.seat'
UNION ALL
SELECT 'a seat is claimed twice', aggregate_id FROM EVENT_STORE WHERE aggregate_type = 'app.seat' AND sequence_no > 0;

-- These rows depend neither on the batch size nor on the spelling.
CREATE VIEW results AS
SELECT * FROM (SELECT json_array('note', consumer, key, n, detail_json) FROM notes ORDER BY consumer, key, rowid)
UNION ALL
SELECT * FROM (
  SELECT json_array('things', read_model_id, ref, count, at, state) FROM things
  UNION ALL SELECT json_array('totals', read_model_id, state) FROM totals
  UNION ALL SELECT json_array('firsts', read_model_id, name, state) FROM firsts
  UNION ALL SELECT json_array('joined', read_model_id, state) FROM joined
  UNION ALL SELECT json_array('journal', type, key, payload) FROM journal
  UNION ALL SELECT json_array('saga', saga_type, saga_id, state_json, completed_at IS NULL) FROM SAGA_INSTANCES
  UNION ALL SELECT json_array('step', saga_id, step_name, round, state, message_json) FROM SAGA_STEPS
  UNION ALL SELECT json_array('deadline', saga_id, status, failure_reason) FROM SAGA_DEADLINES
  UNION ALL SELECT json_array('letter', consumer, n, status, reason) FROM letters
  UNION ALL SELECT json_array('sent', type, key, payload) FROM sent WHERE publisher <> 'partner'
  ORDER BY 1);

CREATE VIEW text_columns AS
SELECT t.name AS table_name, c.name, c.name GLOB '*_json' OR c.name GLOB '*metadata'
    OR c.name IN ('payload', 'message_copy') OR (t.name, c.name) = ('COMMAND_RESULTS', 'outcome')
    OR (c.name = 'state' AND t.sql LIKE '%read_model_id%') AS is_json
  FROM sqlite_schema AS t, pragma_table_info(t.name) AS c
 WHERE t.type = 'table' AND c.type = 'TEXT' AND c.name NOT GLOB '*_at' AND c.name NOT IN ('id', 'consumer_id')
   AND t.name NOT GLOB 'PARTITION_*';

-- This statement creates the view `texts`, which has each stored text, its column, and whether it must be JSON.
CREATE VIEW texts_definition AS
SELECT 'CREATE VIEW texts AS ' || group_concat(query, ' UNION ALL ') FROM (
  SELECT printf('SELECT column1, column2, CASE column1 %s END FROM "%w" CROSS JOIN (VALUES %s)',
      group_concat(printf('WHEN %Q THEN "%w"', table_name || '.' || name, name), ' '), table_name,
      group_concat(printf('(%Q, %d)', table_name || '.' || name, is_json))) AS query
    FROM text_columns GROUP BY table_name);
