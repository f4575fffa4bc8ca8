-- The rules of runs with archives. `sales` is the history of a store that never archived.
CREATE TABLE sales (place INTEGER PRIMARY KEY, id TEXT, key TEXT, payload TEXT);
CREATE TRIGGER record_sale AFTER INSERT ON event_store WHEN new.event_type = 'Sold' BEGIN
  INSERT OR IGNORE INTO sales VALUES (new.global_position, new.id, new.aggregate_id, new.payload);
END;

DROP VIEW extras_expected;
CREATE TEMP VIEW extras_expected AS SELECT 'tills', key, member(payload, 'n'), place FROM sales;
DROP VIEW extras_applied;
CREATE TEMP VIEW extras_applied AS SELECT 'tills', read_model_id, value, key FROM tills, json_each(state, '$.seen');

CREATE TEMP VIEW archived AS
SELECT aggregate_id AS key, c.global_position AS place FROM moontide_closed_streams c
JOIN moontide_archives a ON a.id = archive_id WHERE state IN ('deleting', 'archived', 'restoring');

CREATE TEMP VIEW "always: an event is in the store, or its stream is in a recorded file" AS
SELECT * FROM sales WHERE key NOT IN (SELECT key FROM archived)
  AND (place, id, key, payload) NOT IN (SELECT global_position, id, aggregate_id, payload FROM event_store);

CREATE TEMP VIEW "always: the id of an archived event stays known" AS
SELECT id FROM sales EXCEPT SELECT id FROM event_store EXCEPT SELECT event_id FROM moontide_archived_events;

CREATE TEMP VIEW "always: the read model of an archived stream is complete" AS
SELECT key FROM archived LEFT JOIN tills ON read_model_id = key
WHERE ifnull(json_array_length(state, '$.seen'), 0) <> (SELECT count(*) FROM sales WHERE key = archived.key);

CREATE TEMP VIEW "always: nothing follows a closing event" AS
SELECT s.* FROM sales s JOIN moontide_closed_streams ON aggregate_id = key WHERE place > global_position;

-- With the first rule, this shows that each recorded file was complete.
CREATE TEMP VIEW "finally: every archive is restored" AS
SELECT file, state FROM moontide_archives WHERE state <> 'restored'
UNION ALL SELECT event_id, 'digest' FROM moontide_archived_events;
