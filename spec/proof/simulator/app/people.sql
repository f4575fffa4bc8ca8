-- The rules of runs with erasures. An id begins like `person3` and a name like `secret3x`, and awkward text follows.
-- A search for the start also finds a name that was cut, or is escaped in another way.
CREATE TEMP TABLE persons (person TEXT, name TEXT, city TEXT, id_start TEXT, name_start TEXT);
CREATE TEMP TABLE leavers (person TEXT);

-- A repeated request is pending again, but its subject must stay forgotten.
CREATE TABLE forgotten (person TEXT);
CREATE TRIGGER record_forgotten AFTER UPDATE ON moontide_erasures WHEN new.state = 'done' BEGIN
  INSERT INTO forgotten SELECT new.subject_value EXCEPT SELECT person FROM forgotten;
END;

CREATE TEMP VIEW remembered (consumer, key, copy, place) AS
SELECT consumer, read_model_id, value, key FROM (
  SELECT 'people' AS consumer, read_model_id, state FROM people
  UNION ALL SELECT 'crowd', read_model_id, state FROM crowd
  UNION ALL SELECT 'profiles', read_model_id, state FROM profiles
  UNION ALL SELECT 'sightings', read_model_id, state FROM sightings), json_each(state, '$.seen');

DROP VIEW extras_expected;
CREATE TEMP VIEW extras_expected AS
WITH named AS MATERIALIZED (SELECT key, n, place FROM events WHERE type = 'Named')
SELECT value, named.key, n, place
  FROM named, json_each('["people", "profiles", "sightings", "cards", "greetings", "courier"]')
UNION ALL SELECT 'crowd', 'all', n, place FROM named
UNION ALL SELECT 'welcome', '' || n, n, place FROM named;

DROP VIEW extras_applied;
CREATE TEMP VIEW extras_applied AS
SELECT consumer, key, copy ->> 'n', place FROM remembered
UNION ALL SELECT 'cards', person, n, rowid FROM cards
UNION ALL SELECT 'welcome', '' || (member(payload, 'n')), member(payload, 'n'), global_position
  FROM event_capture_records WHERE event_type = 'Welcomed';

-- Only the rules of text.sql use `letters`.
CREATE TEMP VIEW searched AS SELECT name FROM main.sqlite_schema WHERE type = 'table' AND name <> 'letters';

CREATE TEMP VIEW "always: an erased name is in no table once its request is done" AS
WITH found AS MATERIALIZED (SELECT name, rows_with(name, 'secret') AS text FROM searched)
SELECT person, found.name FROM forgotten JOIN persons USING (person) CROSS JOIN found WHERE instr(text, name_start);

-- A resumed request can erase an outdated copy, so these rules do not wait until it is done.
CREATE VIEW erased_numbers AS SELECT member(payload, 'n') FROM event_store WHERE member(payload, 'name') = '(erased)';
CREATE TABLE outdated_copies (place TEXT, n INTEGER);
CREATE TRIGGER check_message AFTER INSERT ON outbox WHEN instr(new.payload, 'secret') BEGIN
  INSERT INTO outdated_copies SELECT 'outbox', member(new.payload, 'n') AS n WHERE n IN erased_numbers;
END;
CREATE TRIGGER check_saga AFTER INSERT ON saga_instances WHEN instr(new.state_json, 'secret') BEGIN
  INSERT INTO outdated_copies SELECT 'saga', new.state_json ->> '$.guest.n' AS n WHERE n IN erased_numbers;
END;

CREATE TEMP VIEW "always: an erased event is not applied or kept in its earlier form" AS
SELECT * FROM outdated_copies
UNION ALL SELECT consumer, copy ->> 'n' AS n FROM remembered
  WHERE consumer IN ('people', 'crowd') AND instr(copy, 'secret') AND n IN erased_numbers
UNION ALL SELECT 'undelivered', member(member(message_copy, 'payload'), 'n') AS n FROM consumer_undelivered_messages
  WHERE member(member(message_copy, 'payload'), 'name') <> '(erased)' AND n IN erased_numbers;

CREATE TEMP VIEW copies (place, copy) AS
SELECT consumer, copy FROM remembered
UNION ALL SELECT 'events', payload FROM event_store WHERE event_type = 'Named'
UNION ALL SELECT 'captured events', payload FROM event_capture_records WHERE event_type IN ('Seen', 'Welcomed')
UNION ALL SELECT 'topics', value FROM read_model_capture_records, json_each(payload, '$.seen')
UNION ALL SELECT 'cards', json_object('person', person, 'name', name) FROM cards
UNION ALL SELECT 'outbox', payload FROM outbox
UNION ALL SELECT 'broker', payload FROM received
UNION ALL SELECT 'sagas', state_json -> 'guest' FROM saga_instances;

CREATE TEMP VIEW "always: the other people keep their names and their city" AS
SELECT place, copy FROM copies LEFT JOIN persons ON person = member(copy, 'person')
WHERE member(copy, 'person') NOT IN leavers AND member(copy, 'person') NOT NULL
  AND (member(copy, 'name') IS NOT name OR member(copy, 'city') IS NOT city AND place <> 'cards');

-- This rule also covers errors, results and dead letters. A person's own text may contain the marker.
CREATE TEMP VIEW "always: only rows of people who have left are redacted" AS
WITH found AS MATERIALIZED (
  SELECT name, rows_with(name, value) AS text FROM searched, json_each('["***", "(erased)"]'))
SELECT found.name, value FROM found, json_each(text)
WHERE value GLOB '*person[0-9]*' AND NOT EXISTS (
  SELECT 1 FROM persons WHERE instr(value, id_start)
    AND (person IN leavers OR instr(person || persons.name || city, '***')));

CREATE TEMP VIEW "finally: every request is done" AS
SELECT person FROM leavers
EXCEPT SELECT person FROM forgotten JOIN moontide_erasures ON subject_value = person WHERE state = 'done';

-- A failover may lose all events of a person.
CREATE TEMP VIEW "finally: each person who has left has an erased event" AS
SELECT person FROM leavers WHERE NOT EXISTS (SELECT 1 FROM failovers)
EXCEPT SELECT key FROM events WHERE member(payload, 'name') = '(erased)';

CREATE TEMP VIEW "finally: each erasure is announced" AS
SELECT person FROM leavers EXCEPT SELECT member(payload, 'subject') FROM event_store WHERE event_type = 'subject.Forgotten';

CREATE TEMP VIEW "afterwards: an erasure replaces the personal members of an event, and no others" AS
SELECT e.* FROM events AS e JOIN sent USING (n, type) WHERE member(e.payload, 'name') = '(erased)'
  AND (plain(e.payload), plain(e.metadata)) IS NOT (
    json_set(plain_payload, '$.name', '(erased)', '$.city', '(erased)'), json_set(plain_metadata, '$.signed', '(erased)'));

CREATE TEMP VIEW "afterwards: the other people's rejections keep their names" AS
SELECT outcome FROM command_results JOIN persons ON person = aggregate_id
WHERE command_results.name = 'refuse' AND person NOT IN leavers
  AND ifnull(member(member(outcome, 'rejected'), 'reason'), '') NOT IN ('known as ' || persons.name, 'known as nobody');
