-- The typed events that a job still needs.
-- ?1 event ids
SELECT event_id FROM ${jobs_table}
 WHERE @in_list(event_id, ?1, uuid) AND status <> 'done'
