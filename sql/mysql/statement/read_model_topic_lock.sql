-- Locks a projection's row exclusively. Its batches take a shared lock on that
-- row, so none can run meanwhile.
-- ?1 projection
SELECT 1
  FROM ${consumers_table}
 WHERE consumer_type = 'projection' AND consumer_name = ?1
   FOR UPDATE
