-- The rules of handlers/calls.lua. `id` is the id of the call, also for its compensation.
CREATE TEMP TABLE served (place INTEGER PRIMARY KEY, action TEXT, n INTEGER, step TEXT, id TEXT);

CREATE TEMP VIEW outcomes AS
SELECT member(payload, 'id') AS id, member(payload, 'result') AS result FROM event_capture_records WHERE event_type = 'Answered';
CREATE TEMP VIEW trips AS
SELECT member(payload, 'n') AS n, member(payload, 'outcome') AS outcome FROM event_capture_records WHERE event_type = 'Travelled';

CREATE TEMP VIEW "always: each attempt of a call and of its compensation has the call's id" AS
SELECT n, step FROM served GROUP BY n, step HAVING count(DISTINCT id) > 1;

CREATE TEMP VIEW "always: a call or compensation commits one outcome" AS
SELECT id FROM outcomes GROUP BY id HAVING count(*) > 1;

CREATE TEMP VIEW "always: no call follows its compensation" AS
SELECT c.n, c.step FROM served c JOIN served u USING (id) WHERE c.action = 'call' AND u.action <> 'call' AND c.place > u.place;

CREATE TEMP VIEW "always: a compensation sees the result of its call" AS
SELECT n, step, action FROM served LEFT JOIN outcomes USING (id)
WHERE action <> 'call' AND (action = 'undo') <> (result NOT NULL);

CREATE TEMP VIEW "always: steps are compensated in reverse order" AS
SELECT n FROM served car JOIN served room USING (n)
WHERE car.step = 'car' AND car.action <> 'call' AND room.step = 'room' AND room.place > car.place;

CREATE TEMP VIEW "always: a completed trip has all its bookings, and a cancelled one has none" AS
SELECT n, outcome FROM trips WHERE iif(outcome = 'Completed', 3, 0) <> (
  SELECT count(DISTINCT id) FROM served
  WHERE n = trips.n AND action = 'call' AND id NOT IN (SELECT id FROM served WHERE action <> 'call'));

CREATE TEMP VIEW "finally: each trip ends once" AS
SELECT n FROM events WHERE type = 'Added' AND (SELECT count(*) FROM trips WHERE trips.n = events.n) <> 1;
