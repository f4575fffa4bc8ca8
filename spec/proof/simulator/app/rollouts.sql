-- The rules of runs with handlers/rollouts.lua. A "deployed" rule holds soon after a rollout in either direction.

-- The positions at which a ready host has declared a handler that only one release has. The added handler stays owed
-- through a rollback.
CREATE TEMP TABLE promises (consumer TEXT, after INTEGER, upto INTEGER);
CREATE TEMP TABLE rollout_ends (place INTEGER);

-- The events of an added aggregate type are owed like those of an added handler.
CREATE TEMP TRIGGER promise_admitted AFTER INSERT ON promises WHEN new.consumer = 'added'
BEGIN
  INSERT INTO promises VALUES ('admitted', new.after, NULL);
END;

CREATE TEMP VIEW owed (consumer, n, place) AS
SELECT value, n, place FROM events, json_each('["regrouped", "moved", "widened"]') WHERE events.type = 'Added'
UNION SELECT value, n, place FROM events, json_each('["kept", "beside", "inside"]') WHERE events.type = 'Credited'
UNION SELECT consumer, n, place FROM events JOIN promises ON place > after AND place <= ifnull(upto, place)
  WHERE type = 'Added';

CREATE TEMP VIEW outcomes (consumer, n) AS
SELECT consumer, n FROM sightings
UNION ALL SELECT 'widened', 0 + read_model_id FROM widened WHERE times = 1
UNION ALL SELECT iif(type = 'Credited', 'beside',
    CASE consumer_name WHEN 'extended' THEN 'added' WHEN 'filtered' THEN 'admitted' WHEN 'reduced' THEN 'removed'
      WHEN 'waiting' THEN 'reserved' ELSE 'moved' END), n
  FROM consumer_undelivered_messages JOIN consumers ON consumers.id = consumer_id JOIN events ON place = message_position
  WHERE consumer_name IN ('extended', 'filtered', 'reduced', 'waiting', 'giver', 'taker');

CREATE TEMP VIEW "always: an effect happens at most once, or is one dead letter" AS
SELECT * FROM outcomes GROUP BY consumer, n HAVING count(*) > 1;

CREATE TEMP VIEW "deployed: no work waits" AS
SELECT consumer, n FROM owed WHERE consumer NOT IN ('added', 'admitted')
  AND place <= (SELECT max(place) FROM rollout_ends)
EXCEPT SELECT * FROM outcomes;

CREATE TEMP VIEW "deployed: a saga has handled the events that a restarted old host reserved" AS
SELECT consumer, n FROM owed WHERE consumer = 'reserved' EXCEPT SELECT consumer, n FROM sightings;

CREATE TEMP VIEW "canary: older scripts leave the added type to the newer ones" AS
SELECT consumer, n FROM owed WHERE consumer IN ('added', 'admitted')
  AND place <= (SELECT max(place) FROM rollout_ends)
EXCEPT SELECT consumer, n FROM sightings;

CREATE TEMP VIEW "absent: no rollback has begun" AS
SELECT * FROM moontide_state WHERE kind = 'rollback' AND state_key IN ('', 'begun');

CREATE TEMP VIEW "returned: each effect has happened, or is a dead letter" AS
SELECT consumer, n FROM owed WHERE place <= (SELECT max(place) FROM rollout_ends) EXCEPT SELECT * FROM outcomes;

CREATE TEMP VIEW "finally: each effect has happened" AS
SELECT consumer, n FROM owed EXCEPT SELECT * FROM outcomes;

-- A deployment aligns checkpoints in the transaction that changes their owner. The rules above check those moves.
CREATE TRIGGER excuse_aligning AFTER UPDATE OF generation ON partition_ownership
WHEN new.instance_id IS old.instance_id
  AND new.consumer_name IN ('extended', 'filtered', 'reduced', 'waiting', 'regrouped', 'giver', 'taker')
BEGIN
  DELETE FROM unleased_moves WHERE consumer = new.consumer_name AND mover = current_instance();
  DELETE FROM outdated_moves WHERE consumer = new.consumer_name AND mover = current_instance();
END;
