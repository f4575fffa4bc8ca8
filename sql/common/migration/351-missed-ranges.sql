-- Store the ranges of missed events as JSON.
-- key: text, text, text
-- statement: page
-- A name was "CONSUMER_ID EPOCH SOURCE".
SELECT s.kind, s.name, s.state_key, s.value,
       (SELECT coalesce(c.epoch, 0) FROM ${consumers_table} AS c WHERE @as_text(c.id) = substr(s.name, 1, 36)),
       (SELECT max(k.position) FROM ${consumer_checkpoints_table} AS k
         WHERE @as_text(k.consumer_id) = substr(s.name, 1, 36) AND @contains(s.name, k.source_name)),
       @now
  FROM ${state_table} AS s
 WHERE s.kind IN ('missed-events', 'passed-type')
   AND (s.kind > ?1::text OR (s.kind = ?1::text
        AND (s.name > ?2::text OR (s.name = ?2::text AND s.state_key > ?3::text))))
 ORDER BY s.kind, s.name, s.state_key
 LIMIT ?4::bigint
-- statement: range
INSERT INTO ${state_table} (kind, name, state_key, value) VALUES ('missed-range', ?1::text, ?2::text, ?3::text)
-- statement: delete
DELETE FROM ${state_table} WHERE kind = ?1::text AND name = ?2::text AND state_key = ?3::text
