-- The rules about awkward text and its spelling. Damaged text stays damaged, so they are checked once, after the run.
-- Stored payloads are compared by their bytes, and those that a handler has encoded by their meaning.

-- Failures leave no row after a successful retry.
CREATE TABLE letters (reason TEXT, copy TEXT);
CREATE TRIGGER note_letter AFTER INSERT ON consumer_undelivered_messages BEGIN
  INSERT INTO letters VALUES (new.failure_reason, new.message_copy);
END;
CREATE TRIGGER note_later_failure AFTER UPDATE OF failure_reason ON consumer_undelivered_messages BEGIN
  INSERT INTO letters VALUES (new.failure_reason, new.message_copy);
END;
CREATE TABLE errors (place TEXT, reason TEXT, event TEXT);
CREATE TRIGGER note_job_error AFTER UPDATE OF last_error ON moontide_jobs
WHEN new.last_error NOT NULL AND new.listener = 'work' BEGIN
  INSERT INTO errors VALUES ('job', new.last_error, new.event_id);
END;
CREATE TRIGGER note_outbox_error AFTER UPDATE OF last_error ON outbox WHEN new.last_error NOT NULL BEGIN
  INSERT INTO errors VALUES ('outbox', new.last_error, NULL);
END;

CREATE TEMP VIEW "always: a dead letter of the inbox has the bytes that were sent" AS
SELECT group_concat(content, '') FROM (SELECT * FROM moontide_inbox_parts WHERE kind = 'body' ORDER BY letter_id, part_no)
GROUP BY letter_id EXCEPT SELECT payload FROM sent;

-- An inbox adds members to the metadata. people.sql has the rules for the events that an erasure changes.
CREATE TEMP VIEW "afterwards: an event, its copy in a dead letter and its routed message have the bytes that were sent" AS
WITH stored (place, type, key, payload, metadata) AS (
  SELECT 'event', event_type, aggregate_id, payload, metadata FROM event_store
  UNION ALL SELECT 'letter', member(copy, 'type'), member(copy, 'key'), member(copy, 'payload'), member(copy, 'metadata')
    FROM letters
  UNION ALL SELECT 'route', type, key, payload, metadata FROM received WHERE destination = 'partner')
SELECT * FROM stored AS s WHERE (member(payload, 'n'), type) IN (SELECT n, type FROM sent)
  AND member(payload, 'name') IS NOT '(erased)' AND NOT EXISTS (
    SELECT 1 FROM sent WHERE n = member(s.payload, 'n') AND (type, key, payload) = (s.type, s.key, s.payload)
      AND iif(member(s.metadata, 'inbox') IS NULL, metadata IS s.metadata,
              ifnull(plain_metadata, '{}') = json_remove(plain(s.metadata), '$.inbox', '$.message_id')));

CREATE TEMP VIEW kept (place, copy) AS
SELECT place, ifnull(member(state, value), member(state, 'first')) FROM json_each('["first", "last"]'), (
  SELECT 'lists' AS place, state FROM lists UNION ALL SELECT 'mirror', state FROM mirror
  UNION ALL SELECT 'teams', state FROM teams UNION ALL SELECT 'echoes', state FROM echoes);

CREATE TEMP VIEW "afterwards: each consumer gets the payload that was sent" AS
WITH copies (place, copy) AS (
  SELECT * FROM kept
  UNION ALL SELECT consumer, copy FROM notes WHERE consumer IN ('relay', 'timer', 'order', 'parcel')
  UNION ALL SELECT destination, payload FROM received WHERE type IN ('Mailed', 'Timed', 'Pay', 'Void')
  UNION ALL SELECT event_type, payload FROM event_capture_records WHERE event_type = 'Echoed'
  UNION ALL SELECT event_type, payload FROM event_store WHERE event_type = 'Claimed'
  UNION ALL SELECT event_type, member(payload, 'args') FROM event_store WHERE aggregate_type = 'account'
  UNION ALL SELECT 'state of an account', member(payload, 'previous') FROM event_store
    WHERE aggregate_type = 'account' AND sequence_no > 0)
SELECT * FROM copies WHERE ifnull(plain(copy), '') NOT IN (SELECT plain_payload FROM sent);

-- Moontide adds the members that are removed here, but keeps a correlation id.
CREATE TEMP VIEW "afterwards: handlers and commands get the metadata that was sent" AS
WITH copies (place, n, copy) AS (
  SELECT event_type, member(payload, 'n'), member(metadata, 'cause') FROM event_capture_records WHERE event_type = 'Echoed'
  UNION ALL SELECT type, n, metadata FROM events WHERE type IN ('Deposited', 'Credited'))
SELECT * FROM copies JOIN sent USING (n) WHERE ifnull(plain_metadata, '{}') IS NOT
  json_remove(plain(ifnull(copy, '{}')), '$.inbox', '$.message_id',
    '$.causation_id', iif(member(metadata, 'correlation_id') IS NULL, '$.correlation_id', '$.inbox'));

-- A step escapes a reason that resembles a list of operator actions, and cuts it if it then does not fit.
CREATE TEMP VIEW "afterwards: a text is unchanged in a column, a job and a rejection" AS
WITH texts (place, n, name, text) AS (
  SELECT 'journal', n, 'text', text FROM journal
  UNION ALL SELECT 'job', n, 'text', member(copy, 'text') FROM notes WHERE consumer = 'work'
  UNION ALL SELECT 'decision', member(payload, 'n'), 'reason', member(metadata, 'reason') FROM event_capture_records
    WHERE event_type = 'Echoed' AND member(payload, 'n') % 3 = 0
      AND member(payload, 'n') NOT IN (SELECT n FROM events WHERE type = 'Claimed')
  UNION ALL SELECT 'details', member(payload, 'n'), 'text', member(member(metadata, 'details'), 'text')
    FROM event_capture_records WHERE event_type = 'Echoed' AND member(metadata, 'reason') NOT NULL
  UNION ALL SELECT 'step', n, 'reason', substr(failure_reason, iif(failure_reason GLOB '[[]operator: ] *', 14, 1))
    FROM saga_steps LEFT JOIN sent ON type = 'Ordered' AND member(payload, 'id') = saga_id
    WHERE step_name = 'reserve' AND state = 'FAILED' AND failure_reason NOT GLOB '[[]operator: ] *?...')
SELECT place, n, text FROM texts LEFT JOIN sent USING (n) WHERE n IS NULL OR text IS NOT member(payload, name);

-- A reason has its class and place, at most 1,000 characters, and `?` for a NUL. The other failures
-- come from faults and deployments.
CREATE TEMP VIEW "afterwards: a failure has the text of its error" AS
WITH failures (reason, text) AS (
  SELECT reason, member(replace(plain_payload, '\u0000', '?'), 'error')
    FROM letters JOIN sent ON n = member(member(copy, 'payload'), 'n') WHERE type = 'Added'
  UNION ALL SELECT reason, member(payload, 'text') FROM errors JOIN typed_wanted ON event_id = event LEFT JOIN sent USING (n))
SELECT * FROM failures WHERE substr(reason, 1, instr(reason, ':')) NOT IN ('crash:', 'conflict:', 'rollback:')
  AND reason NOT GLOB 'error: handlers/changes.lua:* has no apply for *' AND reason NOT GLOB 'publish: redis:*'
  AND reason NOT IN (SELECT 'publish: ' || reason FROM broker_errors)
  AND (reason NOT GLOB 'error: common.lua:[0-9][0-9]: *' OR substr(reason, 23) IS NOT substr(text, 1, 978))
UNION ALL SELECT reason, '' FROM errors WHERE place = 'outbox' AND reason NOT IN broker_errors AND reason NOT GLOB 'redis:*';
