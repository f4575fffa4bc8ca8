-- Locks a request, unless another host has locked it.
-- ?1 arrival  ?2 status
SELECT arrival FROM ${job_requests_table}
 WHERE arrival = ?1 AND status = ?2
   @for_update_skip_locked
