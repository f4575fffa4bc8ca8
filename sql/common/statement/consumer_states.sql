-- The state of all consumers, which hosts poll for changes.
SELECT id::text, state, halt_reason, epoch, state_since
  FROM ${consumers_table}
