-- The result of consumer_states. A further row changes with each offer and
-- deployment, so that a host needs no statement of its own to notice them.
-- ?1 application
SELECT id::text, state, halt_reason, epoch, state_since
  FROM ${consumers_table}
UNION ALL
SELECT id::text, 'RUNNING', NULL, CASE WHEN expires_at IS NULL THEN 1 ELSE 0 END, deployed_at
  FROM ${releases_table}
 WHERE application = ?1::text
   AND deployment_no = (SELECT max(deployment_no) FROM ${releases_table} WHERE application = ?1::text)
