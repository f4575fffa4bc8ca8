-- The rules of runs with handlers/unrelated.lua.

CREATE TEMP VIEW "always: an unrelated listener repeats no event" AS
SELECT consumer, n FROM sightings GROUP BY consumer, n HAVING count(*) > 1;

CREATE TEMP VIEW "always: an unrelated listener is not held" AS
SELECT consumer_name FROM consumers
WHERE consumer_name IN ('statistics', 'restored', 'vouchers', 'latecomer') AND halt_reason = 'DECLARATION_CHANGED';

CREATE TEMP VIEW "finally: an unrelated listener gets every event" AS
SELECT iif(type = 'Deposited', 'restored', 'latecomer') AS consumer, n FROM events WHERE type IN ('Deposited', 'Credited')
EXCEPT SELECT consumer, n FROM sightings;
