-- Move the counters in the errors of jobs into columns.
-- key: uuid
-- statement: page
SELECT id, last_error, gave_up
  FROM ${jobs_table}
 WHERE id > ?1::uuid AND last_error IS NOT NULL
   AND (last_error LIKE 'conflict: postponed, wait %'
        OR coalesce(gave_up, last_error) LIKE '%; requests that had succeeded: %'
        OR coalesce(gave_up, last_error) LIKE 'crash: the worker stopped responding %')
 ORDER BY id
 LIMIT ?2::bigint
-- statement: store
UPDATE ${jobs_table}
   SET lock_waits = ?2::bigint, confirmed_calls = ?3::bigint, lease_expired = ?4::boolean
 WHERE id = ?1::uuid
