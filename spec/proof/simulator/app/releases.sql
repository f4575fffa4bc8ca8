-- The rules for the switch between releases. referee.c has those for who deploys.

-- `place` is the last event before the switch.
CREATE TABLE switches (number INTEGER PRIMARY KEY, release INTEGER, origin TEXT, chosen INTEGER, place INTEGER);
CREATE TEMP VIEW current AS SELECT * FROM switches ORDER BY number DESC LIMIT 1;

-- After a rollback, the older scripts may pass an event type that they lack.
CREATE TEMP VIEW rollbacks AS
SELECT * FROM switches AS s WHERE release < (SELECT max(release) FROM switches WHERE number < s.number);

-- The offers that may have changed something.
CREATE TABLE begun (id TEXT PRIMARY KEY, release INTEGER);

CREATE TRIGGER report_offer AFTER INSERT ON moontide_releases BEGIN
  SELECT offered(release_of(new.digest), new.origin, new.accepts = 'all'), deployment_reached(new.state);
END;

CREATE TRIGGER report_beginning AFTER UPDATE OF state ON moontide_releases
WHEN new.state = 'BEGUN' AND old.state <> 'BEGUN' BEGIN
  INSERT INTO begun VALUES (new.id, release_of(new.digest));
  SELECT deployment_reached(new.state);
END;

-- A switch levels, aligns and hands over checkpoints without their leases. The rules on events check those moves.
CREATE TRIGGER note_switch AFTER UPDATE OF state ON moontide_releases WHEN new.state = 'DEPLOYED' BEGIN
  INSERT INTO switches SELECT new.deployment_no, release_of(new.digest), new.origin,
    new.origin IN ('deploy', 'rollback'), ifnull(max(global_position), 0) FROM event_store;
  DELETE FROM begun WHERE id = new.id;
  DELETE FROM unleased_moves WHERE transaction_no = current_transaction();
  DELETE FROM outdated_moves WHERE transaction_no = current_transaction();
END;

-- The releases in which a consumer differs from the release before, as read from app/handlers.
CREATE TABLE edits (consumer TEXT, release INTEGER);
INSERT INTO edits SELECT consumer.value, release.value
FROM json_each('["teams", "tally", "rekeyed"]') AS consumer, json_each('[2, 3]') AS release
UNION ALL SELECT 'accepted', 3;

CREATE TABLE outdated_moves (consumer TEXT, position INTEGER, running INTEGER, deployed INTEGER, transaction_no INTEGER);
CREATE TRIGGER check_release AFTER UPDATE OF position ON consumer_checkpoints
WHEN new.position > ifnull(old.position, 0) AND running_release() > 0 BEGIN
  INSERT INTO outdated_moves
  SELECT DISTINCT consumer, new.position, running_release(), current.release, current_transaction()
  FROM consumers JOIN edits ON consumer = consumer_name,
    (SELECT release FROM switches ORDER BY number DESC LIMIT 1) AS current
  WHERE id = new.consumer_id AND edits.release > min(running_release(), current.release)
    AND edits.release <= max(running_release(), current.release);
END;

CREATE TEMP VIEW "always: only the current release advances a changed consumer" AS
SELECT * FROM outdated_moves;

CREATE TEMP VIEW "finally: no deployment is under way" AS
SELECT deployment_no, state FROM moontide_releases WHERE state = 'BEGUN';
