-- List the successes of the steps that 0.6.0 stored.
-- statement: convert
-- That version has one list of successes and failures, so each reply counts.
INSERT INTO ${state_table} (kind, name, state_key, value)
SELECT 'manifest', s.name, replace('successes of #', '#', s.state_key),
       replace(replace(s.value, 'required step[', '['), 'removable step[', '[')
  FROM ${state_table} AS s
 WHERE s.kind = 'manifest' AND s.state_key LIKE 'step %' AND s.value LIKE '% step[%'
   AND NOT EXISTS (SELECT 1 FROM ${state_table} AS o WHERE o.kind = 'manifest' AND o.name = s.name
                      AND o.state_key = replace('successes of #', '#', s.state_key))
