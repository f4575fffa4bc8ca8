-- The rules of runs with handlers/rollouts.lua. A "settled" rule holds soon after each round of rollouts.c.
-- So does a "running" rule, unless every host stands by.

CREATE TEMP TABLE round_ends (place INTEGER);

INSERT INTO edits SELECT value, 2
FROM json_each('["extended", "reduced", "filtered", "regrouped", "giver", "taker", "waiting", "widened", "priced"]');
INSERT INTO edits VALUES ('priced', 3);

-- The releases that have each handler. A handler is owed the events since the first of them was deployed.
CREATE TEMP TABLE handlers (name TEXT, type TEXT, first INTEGER, last INTEGER);
INSERT INTO handlers VALUES
  ('regrouped', 'Added', 1, 3), ('moved', 'Added', 1, 3), ('widened', 'Added', 1, 3), ('priced', 'Added', 1, 3),
  ('kept', 'Credited', 1, 3), ('beside', 'Credited', 1, 3), ('inside', 'Credited', 1, 3),
  ('added', 'Added', 2, 3), ('admitted', 'Added', 2, 3), ('removed', 'Added', 1, 1), ('started', 'Added', 1, 1);

-- The events of an absent handler stay owed until it returns.
CREATE TEMP VIEW owed (consumer, n, place) AS
SELECT name, n, events.place FROM handlers JOIN events USING (type), current
WHERE current.release BETWEEN first AND last
  AND (first = 1 OR events.place > (SELECT min(place) FROM switches WHERE release >= first));

CREATE TEMP VIEW outcomes (consumer, n) AS
SELECT consumer, n FROM sightings
UNION ALL SELECT 'widened', 0 + read_model_id FROM widened WHERE times = 1
UNION ALL SELECT iif(type = 'Credited',
    CASE consumer_name WHEN 'extended' THEN 'kept' WHEN 'filtered' THEN 'inside' ELSE 'beside' END,
    CASE consumer_name WHEN 'extended' THEN 'added' WHEN 'filtered' THEN 'admitted' WHEN 'reduced' THEN 'removed'
      WHEN 'waiting' THEN 'started' ELSE 'moved' END), n
  FROM consumer_undelivered_messages JOIN consumers ON consumers.id = consumer_id JOIN events ON place = message_position
  WHERE consumer_name IN ('extended', 'filtered', 'reduced', 'waiting', 'giver', 'taker');

CREATE TEMP VIEW "always: an effect happens at most once, or is one dead letter" AS
SELECT * FROM outcomes GROUP BY consumer, n HAVING count(*) > 1;

CREATE TEMP VIEW "settled: an interrupted deployment is completed" AS
SELECT * FROM begun JOIN moontide_releases USING (id);

CREATE TEMP VIEW "running: each effect has happened, or is a dead letter" AS
SELECT consumer, n FROM owed WHERE place <= (SELECT max(place) FROM round_ends) EXCEPT SELECT * FROM outcomes;

CREATE TEMP VIEW "finally: each effect has happened" AS
SELECT consumer, n FROM owed EXCEPT SELECT * FROM outcomes;
