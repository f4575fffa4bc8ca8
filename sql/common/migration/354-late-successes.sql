-- Keep late successes from before the upgrade from raising problems, for the steps that 0.6.0 stored.
-- statement: convert
INSERT INTO ${state_table} (kind, name, state_key, value)
SELECT 'late-success', s.name, replace(replace('# *', '*', h.topic_name), '#', s.state_key),
       replace('{"position":0,"raises_after":#}', '#', @as_text(h.high_water_mark))
  FROM ${state_table} AS s, ${high_water_mark_store_table} AS h
 WHERE s.kind = 'manifest' AND s.state_key LIKE 'step %' AND s.value LIKE '% step[%'
   AND h.topic_name IN ('event-store', 'event-capture')
   AND NOT EXISTS (SELECT 1 FROM ${state_table} AS o WHERE o.name = s.name
                      AND ((o.kind = 'manifest' AND o.state_key = replace('successes of #', '#', s.state_key))
                           OR (o.kind = 'late-success' AND substr(o.state_key, 1, length(s.state_key)) = s.state_key)))
