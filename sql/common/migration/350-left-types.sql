-- Store the event types that have left a consumer as missed ranges.
-- key: text, text, text
-- statement: page
-- A row had the consumer's id and the type, but no source.
SELECT s.name, s.state_key, k.source_name, s.value,
       (SELECT max(a.position) FROM ${consumer_checkpoints_table} AS a WHERE a.source_name = k.source_name),
       (SELECT count(*) FROM ${state_table} AS p
         WHERE p.kind = 'passed-type' AND substr(p.name, 1, 36) = s.name AND @contains(p.name, k.source_name)
           AND (p.state_key = s.state_key OR @contains(p.value, s.state_key)))
  FROM ${state_table} AS s
  JOIN ${consumer_checkpoints_table} AS k ON @as_text(k.consumer_id) = s.name AND k.partition_no = 0
 WHERE s.kind = 'left-type'
   AND (s.name > ?1::text OR (s.name = ?1::text
        AND (s.state_key > ?2::text OR (s.state_key = ?2::text AND k.source_name > ?3::text))))
 ORDER BY s.name, s.state_key, k.source_name
 LIMIT ?4::bigint
-- statement: range
INSERT INTO ${state_table} (kind, name, state_key, value) VALUES ('missed-range', ?1::text, ?2::text, ?3::text)
