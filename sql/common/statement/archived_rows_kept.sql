-- The projections whose last rebuild kept the rows of archived streams.
SELECT c.consumer_name, s.value
  FROM ${state_table} AS s
  JOIN ${consumers_table} AS c ON @as_text(c.id) = s.name
 WHERE s.kind = 'kept-rows'
 ORDER BY c.consumer_name
