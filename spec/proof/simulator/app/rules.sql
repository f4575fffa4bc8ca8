-- A rule is a view of the rows that break it. An "always" rule holds at any moment,
-- and a "finally" rule holds soon after the last fault. An "afterwards" rule is checked when all work has ended.
-- json_functions.h describes `member` and `plain`.

-- The outside world, which a failover does not undo.
CREATE TEMP TABLE confirmed (n INTEGER, at TEXT DEFAULT (strftime('%Y-%m-%dT%H:%M:%f999Z', 'now')));
CREATE TEMP TABLE offered (place INTEGER PRIMARY KEY, id TEXT, delivered INTEGER);
CREATE TEMP TABLE received (
  place INTEGER PRIMARY KEY, destination TEXT, id TEXT, type TEXT, key TEXT, payload TEXT, metadata TEXT);
CREATE TEMP TABLE sent (
  n INTEGER, type TEXT, key TEXT, payload TEXT, metadata TEXT, plain_payload TEXT, plain_metadata TEXT);
CREATE INDEX sent_numbers ON sent (n);
CREATE TEMP TABLE broker_errors (reason TEXT);
CREATE TEMP TABLE failovers (place INTEGER PRIMARY KEY);
CREATE TEMP TABLE lost (n INTEGER);
CREATE TEMP TABLE faults (kind TEXT);
CREATE TEMP TABLE replaced_workers (place INTEGER PRIMARY KEY);

-- The consumers of `Added` that this run's application lacks.
CREATE TEMP TABLE undeclared (consumer TEXT);

CREATE TEMP VIEW events AS
SELECT global_position AS place, event_type AS type, aggregate_id AS key, member(payload, 'n') AS n,
  payload, metadata, member(metadata, 'message_id') AS message_id, sequence_no
FROM event_store WHERE event_type <> 'subject.Forgotten';

-- A failover may lose the latest writes. The trigger runs while the database is stopped.
CREATE TEMP TRIGGER forget_lost_writes AFTER INSERT ON failovers BEGIN
  INSERT INTO lost SELECT member(payload, 'n') AS number FROM received WHERE number NOT IN (SELECT n FROM events);
  DELETE FROM confirmed WHERE n NOT IN (SELECT n FROM events);
  DELETE FROM offered WHERE delivered AND id NOT IN (SELECT message_id FROM events WHERE message_id NOT NULL);
END;

-- extras.sql replaces these two.
CREATE TEMP VIEW extras_expected AS SELECT '', '', 0, 0 WHERE 0;
CREATE TEMP VIEW extras_applied AS SELECT '', '', 0, 0 WHERE 0;

-- The numbers that each consumer must apply. `place` orders those of one key.
CREATE TEMP VIEW expected (consumer, key, n, place) AS
WITH added AS MATERIALIZED (SELECT key, n, place FROM events WHERE type = 'Added')
SELECT value, added.key, n, place
  FROM added, json_each('["lists", "mirror", "echoes", "journal", "relay", "work", "mail", "partner"]')
UNION ALL SELECT * FROM extras_expected
UNION ALL SELECT 'teams', 'all', n, place FROM added
UNION ALL SELECT 'teams', 'team' || (n % 3), n, place FROM added
UNION ALL SELECT value, '' || n, n, place FROM added, json_each('["tally", "timer", "rekeyed", "accepted"]')
  WHERE value NOT IN undeclared
UNION ALL SELECT 'credit', key, n, place FROM added WHERE n % 2 = 0
UNION ALL SELECT 'chore', '' || n, n, place FROM added WHERE n % 4 = 0
UNION ALL SELECT 'order', member(payload, 'id'), n, place FROM events WHERE type = 'Ordered'
UNION ALL SELECT 'parcel', member(p.payload, 'id'), s.n, s.place
  FROM events p JOIN events s ON s.n / 2 = p.n / 2 WHERE p.type = 'Packed' AND s.type = 'Scanned';

CREATE TEMP VIEW applied (consumer, key, n, place) AS
SELECT consumer, key, n, place FROM notes
UNION ALL SELECT * FROM extras_applied
UNION ALL SELECT 'lists', read_model_id, value, key FROM lists, json_each(state, '$.seen')
UNION ALL SELECT 'mirror', read_model_id, value, key FROM mirror, json_each(state, '$.seen')
UNION ALL SELECT 'teams', read_model_id, value, key FROM teams, json_each(state, '$.seen')
UNION ALL SELECT 'echoes', read_model_id, value, key FROM echoes, json_each(state, '$.seen')
UNION ALL SELECT 'journal', key, n, place FROM journal
UNION ALL SELECT 'tally', '' || n, n, 0 FROM tally
UNION ALL SELECT 'tally', '' || n, n, 1 FROM tally WHERE times <> 1
UNION ALL SELECT 'credit', key, n, place FROM events WHERE type = 'Credited'
-- Only first deliveries are ordered. A destination keeps the messages that a failover has lost.
UNION ALL SELECT destination, key, member(payload, 'n'), min(place) FROM received
  WHERE destination NOT IN ('payments', 'audit')
    AND (NOT EXISTS (SELECT 1 FROM failovers) OR member(payload, 'n') IN (SELECT n FROM events))
  GROUP BY 1, 2, 3, iif(EXISTS (SELECT 1 FROM failovers), '', id);

-- Pairs the nth expected number of each key with the nth applied number.
CREATE TEMP VIEW pairs AS
SELECT consumer, key, nth, max(iif(side = 0, n, NULL)) AS expected, max(iif(side = 1, n, NULL)) AS applied
FROM (
  SELECT *, row_number() OVER (PARTITION BY side, consumer, key ORDER BY place) AS nth
  FROM (SELECT 0 AS side, * FROM expected UNION ALL SELECT 1, * FROM applied))
GROUP BY consumer, key, nth;

CREATE TEMP VIEW "always: no event is skipped, repeated or reordered" AS
SELECT * FROM pairs WHERE applied NOT NULL AND applied IS NOT expected;

CREATE TRIGGER report_takeover AFTER UPDATE OF instance_id ON partition_ownership
WHEN old.instance_id NOT NULL AND new.instance_id IS NOT old.instance_id BEGIN
  SELECT lease_taken(old.instance_id);
END;

-- The checkpoints alone would hide a missing check of the lease.
CREATE TABLE unleased_moves (consumer TEXT, partition_no INTEGER, position INTEGER, transaction_no INTEGER);
CREATE TRIGGER check_lease AFTER UPDATE OF position ON consumer_checkpoints
WHEN new.position > old.position AND current_instance() <> '' BEGIN
  INSERT INTO unleased_moves SELECT consumer_name, partition_no, new.position, current_transaction()
  FROM consumers JOIN partition_ownership USING (consumer_type, consumer_name)
  WHERE id = new.consumer_id AND partition_no = new.partition_no AND instance_id IS NOT current_instance();
END;

CREATE TEMP VIEW "always: only the owner of a lease advances its checkpoint" AS
SELECT * FROM unleased_moves;

-- Each start of a timer notes the latest deadline that its partition has fired. A failed start holds only its own saga.
CREATE TABLE fired (partition_no INTEGER, due_at TEXT);
CREATE TRIGGER note_firing AFTER DELETE ON saga_deadlines WHEN old.saga_type = 'timer' BEGIN
  INSERT INTO fired VALUES (old.partition_no, old.due_at);
END;
CREATE TABLE failed_timers (n TEXT);
CREATE TRIGGER note_failed_timer AFTER INSERT ON consumer_undelivered_messages BEGIN
  INSERT INTO failed_timers SELECT new.resolved_key FROM consumers WHERE id = new.consumer_id AND consumer_name = 'timer';
END;
CREATE TABLE timer_starts (n INTEGER, fired_until TEXT);
CREATE TRIGGER note_timer AFTER INSERT ON saga_deadlines
WHEN new.saga_type = 'timer' AND new.saga_id NOT IN failed_timers BEGIN
  INSERT INTO timer_starts SELECT new.saga_id, max(due_at) FROM fired WHERE partition_no = new.partition_no;
END;

CREATE TEMP VIEW "always: no deadline overtakes an event that was confirmed before it was due" AS
SELECT * FROM confirmed JOIN timer_starts USING (n) WHERE at < fired_until;

CREATE TEMP VIEW "always: a confirmed write is stored" AS
SELECT n FROM confirmed EXCEPT SELECT n FROM events;

CREATE TEMP VIEW "always: a write is stored once" AS
SELECT type, n FROM events GROUP BY type, n, message_id HAVING count(*) > 1;

CREATE TEMP VIEW "always: a command sees its whole stream" AS
SELECT * FROM events WHERE member(payload, 'before') <> sequence_no;

CREATE TEMP VIEW "always: a seat is claimed once" AS
SELECT member(payload, 'seat') AS seat FROM events WHERE type = 'Claimed' GROUP BY 1 HAVING count(*) > 1;

-- After a failover, a message can be published again from an event that has since been erased.
CREATE TEMP VIEW "always: a message id has one content" AS
SELECT id FROM received GROUP BY destination, id
HAVING count(DISTINCT iif(destination = 'greetings' AND EXISTS (SELECT 1 FROM failovers), member(payload, 'n'), payload)) > 1;

-- A failover may lose an event that its writer then stores again, which is another cause.
CREATE TEMP VIEW "always: one cause has one message id" AS
SELECT type, member(payload, 'n') AS n FROM received
WHERE type IN ('Mailed', 'Done', 'Timed', 'Pay') AND n NOT IN lost
GROUP BY 1, 2 HAVING count(DISTINCT id) > 1;

CREATE TEMP VIEW "always: an order is completed only if it is paid and reserved" AS
SELECT member(payload, 'n') AS n FROM event_capture_records
WHERE event_type LIKE 'order.%' AND (event_type = 'order.Completed') <> (
  SELECT count(DISTINCT type) = 2 FROM events
  WHERE n = member(event_capture_records.payload, 'n') AND type IN ('Paid', 'Reserved'));

CREATE TEMP VIEW "always: a schedule fires once for each due time" AS
SELECT * FROM (
  SELECT occurred_at, unixepoch(occurred_at) - lag(unixepoch(occurred_at)) OVER (ORDER BY global_position) AS gap
  FROM event_capture_records WHERE event_type = 'Tick')
WHERE gap <> 2;

CREATE TEMP VIEW "always: no refusal of the database is blamed on a message" AS
SELECT * FROM (
  SELECT 'message' AS kind, failure_reason AS reason FROM consumer_undelivered_messages
  UNION ALL SELECT 'deadline', failure_reason FROM saga_deadlines
  UNION ALL SELECT 'step', failure_reason FROM saga_steps
  UNION ALL SELECT 'job', last_error FROM moontide_jobs
  UNION ALL SELECT 'job request', last_error FROM moontide_job_requests
  UNION ALL SELECT 'outbox', last_error FROM outbox
  UNION ALL SELECT 'outbox claim', last_error FROM moontide_outbox_claims
  UNION ALL SELECT 'inbox', reason FROM moontide_inbox_letters)
WHERE reason LIKE '%simulated refusal%';

-- A recovering worker counts an attempt in advance. If a refusal then outlasts its lease, the next owner sees a crash.
CREATE TABLE counts_taken_over (consumer TEXT, place INTEGER);
CREATE TRIGGER note_counts AFTER UPDATE OF instance_id ON partition_ownership
WHEN old.instance_id NOT NULL AND new.instance_id NOT NULL AND new.instance_id <> old.instance_id BEGIN
  INSERT INTO counts_taken_over SELECT consumer_name, message_position
  FROM consumer_undelivered_messages JOIN consumers ON consumers.id = consumer_id
  WHERE consumer_name = new.consumer_name AND partition_no = new.partition_no AND failure_reason LIKE 'crash:%';
END;

-- Other faults can look like the crash of a worker, which counts as an attempt.
CREATE TEMP VIEW "always: a refusal of the database uses no attempt" AS
SELECT consumer, n, attempt FROM notes JOIN events USING (n)
WHERE attempt > 1 + (member(payload, 'flaky') AND consumer IN ('relay', 'work')) AND member(payload, 'needs') = 1
  AND (consumer, n) NOT IN (SELECT consumer, n FROM counts_taken_over JOIN events USING (place))
  AND NOT EXISTS (SELECT 1 FROM failovers) AND NOT EXISTS (SELECT 1 FROM rollbacks)
  AND NOT EXISTS (SELECT 1 FROM faults WHERE kind NOT IN ('deny', 'disk-full', 'read-only'));

-- A scan waits for ever if a failover has lost its parcel. The version that a side-by-side
-- rebuild has replaced keeps its undelivered messages for a rollback. crashes.sql has the rules for `fragile`.
CREATE TEMP VIEW "finally: no work is left" AS
SELECT consumer_name AS kind, resolved_key || ' ' || status || ' ' || ifnull(failure_reason, '') AS item
  FROM consumer_undelivered_messages JOIN consumers ON consumers.id = consumer_id
  WHERE resolved_key NOT IN (
    SELECT 'association:label=' || member(payload, 'label') FROM events WHERE type = 'Scanned'
    EXCEPT SELECT 'association:label=' || member(payload, 'label') FROM events WHERE type = 'Packed')
  AND consumer_name <> 'fragile'
  -- The last release has no handler for these dead letters.
  AND consumer_name NOT IN ('reduced', 'waiting')
  AND consumer_name NOT IN (SELECT projection || '@shadow' FROM moontide_rebuilds WHERE phase = 'KEPT')
UNION ALL SELECT 'deadline', saga_type || ' ' || saga_id || ' ' || status FROM saga_deadlines WHERE saga_type <> 'fragile'
UNION ALL SELECT 'job', listener || ' ' || status FROM moontide_jobs WHERE status <> 'done'
UNION ALL SELECT 'outbox', outbox_route || ' ' || status FROM outbox WHERE status NOT IN ('published', 'cancelled')
UNION ALL SELECT 'job request', status FROM moontide_job_requests
UNION ALL SELECT 'inbox', reason FROM moontide_inbox_letters
UNION ALL SELECT 'consumer', consumer_name || ' ' || state FROM consumers
  WHERE state <> 'RUNNING' AND consumer_name NOT LIKE '%@%'
UNION ALL SELECT 'replay', consumer_name FROM consumer_checkpoints JOIN consumers ON id = consumer_id
  WHERE replay_through > position AND consumer_name NOT LIKE '%@%';

CREATE TEMP VIEW "finally: the inbox stores every message" AS
SELECT id FROM offered EXCEPT SELECT message_id FROM events;

CREATE TEMP VIEW "finally: every event is applied" AS
SELECT * FROM pairs WHERE applied IS NULL;

CREATE TEMP VIEW "finally: every wanted seat is claimed" AS
SELECT member(payload, 'seat') AS seat FROM events WHERE type = 'Added' AND n % 3 = 0
EXCEPT SELECT member(payload, 'seat') FROM events WHERE type = 'Claimed';

CREATE TEMP VIEW "finally: a payment is voided unless its order is completed" AS
SELECT n FROM events WHERE type = 'Paid' AND n IN (SELECT n FROM events WHERE type = 'Ordered')
EXCEPT SELECT n FROM events WHERE type IN ('Reserved', 'Voided');

-- A new worker cannot always tell a lost schedule from a removed one; see docs/reference/rules/data.md.
CREATE TEMP VIEW "finally: the schedule is registered" AS
SELECT 'tick' WHERE NOT EXISTS (SELECT 1 FROM failovers, replaced_workers)
EXCEPT SELECT schedule_name FROM moontide_schedules;

CREATE TEMP VIEW "finally: the schedule is not late" AS
SELECT next_at FROM moontide_schedules WHERE unixepoch(next_at) < unixepoch() - 1;

CREATE TEMP VIEW "finally: each side-by-side rebuild has switched" AS
SELECT projection, phase FROM moontide_rebuilds WHERE phase IN ('BUILDING', 'SWITCHING', 'SYNCING');
