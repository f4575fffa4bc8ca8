-- Requests for an operator, without their payloads. An empty filter matches all.
-- ?1 status  ?2 first arrival  ?3 limit  ?4 id  ?5 event type
SELECT arrival, id, event_type, requested_at, status, last_error
  FROM ${job_requests_table}
 WHERE (?1::text = '' OR status = ?1::text) AND arrival >= ?2
   AND (?4::text = '' OR @as_text(id) = ?4::text)
   AND (?5::text = '' OR event_type = ?5::text)
 ORDER BY arrival
 LIMIT ?3
